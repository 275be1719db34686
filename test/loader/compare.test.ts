// `compare` and thresholds in the sensor's unit, as the loader expands them. Tests apply overrides to SITE, as `--set` does.

import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { effectiveDeadband } from "../../models/base/encoder.ts";
import { parseScenario } from "../../src/loader/load.ts";
import { loadSweep } from "../../src/loader/sweep/load-sweep.ts";
import { protocolSettings } from "../../src/loader/tune/protocol-settings.ts";
import { selectionOverrides, selectProtocols } from "../../src/study/protocol-selection.ts";
import { searchSpace } from "../../src/study/search/space/search-space.ts";
import { assertProperty, reach } from "../support/properties.ts";
import { derivedScenarioOf, runDerived } from "../support/scenarios.ts";

const SITE = `
duration: 4 h
nodes: { count: 4, placement: { kind: line, spacing: 30 m } }
channel: { environment: ideal }
radio: { listening: lpl }
sensor: { kind: episodes, every: 1 min, baseline: 4 °C, noise: 0.15 °C, episode: { every: 1 h, lasts: 15 min, magnitude: [3 °C, 6 °C] } }
encoder: { kind: level-hdc, range: [-5 °C, 15 °C] }
compare: { deadband: 1 °C }
`;
const ROWS = ["mqtt", "mqtt-deadband", "mqtt-sn", "resonance", "resonance-full"];
const MINUTE_US = 60e6;

const settingsOf = (...set: string[]) => derivedScenarioOf(SITE, set).settings;
const problemsOf = (...set: string[]) => parseScenario(SITE, { file: "site.yaml", set }).problems ?? [];
const fullRow = (...set: string[]) => derivedScenarioOf(SITE, set).readable.protocols["resonance-full"];

/** The change at which an entry's filter sends, and the encoder's steps in it. */
function filterOf({ threshold, encoder: { range, dimensions, levels = dimensions / 2 + 1 } }) {
  const width = range[1] - range[0];
  const step = width / (levels - 1);
  return { deadband: effectiveDeadband(threshold * width, step), steps: (threshold * width) / step };
}

describe("compare", () => {
  it("gives an added row the deadband, if its kind filters like one of the five", () => {
    const added = [
      "protocols.udp=deadband",
      "protocols.twin=resonance",
      "protocols.own={ kind: mqtt-sn, delta: 2 °C }",
    ];
    const { protocols } = settingsOf(...added, "protocols.gossip={ kind: resonance, route: flood }");
    expect(protocols.twin).toEqual({ ...protocols.resonance, title: undefined });
    expect(protocols).toMatchObject({
      udp: { delta: 1 },
      own: { delta: 2, qos: -1 },
      gossip: { threshold: protocols.resonance.threshold, ttl: "auto" },
    });
  });

  it("expands into five rows with the same deadband and lean payloads", () => {
    const { protocols } = settingsOf();
    expect(Object.keys(protocols)).toEqual(ROWS);
    expect(protocols).toMatchObject({
      mqtt: { qos: 0, payload: "binary" },
      "mqtt-deadband": { delta: 1, payload: "binary" },
      "mqtt-sn": { delta: 1, qos: -1, payload: "binary" },
      resonance: { vector: "binary", alignment: "off", phase: "off", encoder: { dimensions: 220 } },
      "resonance-full": {
        route: "flood",
        framing: "v-frame",
        alignment: { encoders: 3 },
        radio: { listening: { phase: "steered" } },
      },
    });
    expect(filterOf(protocols.resonance)).toEqual({ deadband: expect.closeTo(1), steps: expect.closeTo(5.5) });
    expect(filterOf(protocols["resonance-full"])).toEqual({ deadband: expect.closeTo(1), steps: expect.closeTo(2.5) });
  });

  describe.each([
    ["low-power listening", []],
    ["subscribers", ["audience=all"]],
    ["TSCH", ["radio.listening=tsch"]],
    ["sleeping leaves", ["radio.listening=sleepy-leaf"]],
    ["Wi-Fi", ["radio={ kind: wifi, sleep: deep }"]],
    ["LoRaWAN", ["radio=lora"]],
    ["LoRaWAN at a written rate", ["radio={ kind: lora, spreadingFactor: 9 }"]],
  ])("with %s", (_, site) => {
    const filters = { mqtt: "", "mqtt-deadband": "delta: 1 °C", "mqtt-sn": "delta: 1 °C" };
    const listOf = (nameOf) => [
      "compare=",
      ...ROWS.map((kind) => `protocols.${nameOf(kind)}={ kind: ${kind}, ${filters[kind] ?? "threshold: 1 °C"} }`),
    ];
    const resultOf = (...set) => runDerived(SITE, ["duration=20 min", ...site, ...set]);
    const digestsOf = ({ protocols }) => Object.values(protocols).map(({ digest }) => digest);

    it("gives the digests of a list of the same rows, on one network", () => {
      const compared = resultOf();
      expect(digestsOf(resultOf(...listOf((kind) => `my-${kind}`)))).toEqual(digestsOf(compared));
      expect(compared.diagnostics.map(({ code }) => code)).not.toContain("mixed-networks");
    });

    it("differs from a list with one other setting", () => {
      const other = resultOf(...listOf((kind) => kind), "protocols.mqtt-sn.qos=1");
      expect(digestsOf(other)).not.toEqual(digestsOf(resultOf()));
    });
  });

  it("leaves the check interval alone", () => {
    for (const [set, intervalUs] of [
      [[], 125_000],
      [["radio.listening={ kind: lpl, interval: 1 s }"], 1e6],
    ]) {
      const { radio, protocols } = settingsOf(...set);
      expect([radio, protocols["resonance-full"].radio].map(({ listening }) => listening.interval)).toEqual([
        intervalUs,
        intervalUs,
      ]);
    }
  });

  it("is stored as ordinary entries, which load to the same settings", () => {
    const { readable, settings } = derivedScenarioOf(SITE);
    expect(readable).not.toHaveProperty("compare");
    expect(derivedScenarioOf(JSON.stringify(readable)).settings).toEqual(settings);
  });

  it("gives way to what the scenario writes, and adds its other protocols last", () => {
    const { protocols } = settingsOf(
      "protocols={ coap: {}, mqtt-sn: { qos: 1 }, resonance: { threshold: 0.2 }, mqtt: send-all }",
    );
    expect(Object.keys(protocols)).toEqual([...ROWS, "coap"]);
    expect(protocols).toMatchObject({
      mqtt: { kind: "send-all" },
      "mqtt-sn": { qos: 1, delta: 1 },
      resonance: { threshold: 0.2, vector: "binary" },
    });
  });

  it.each([
    { set: [], title: "full" },
    { set: ["radio.listening=tsch"], title: "4 parts" },
    { set: ["radio.listening={ kind: lpl, phase: locked }"], title: "4 parts" },
    { set: ["protocols.resonance-full.radio.listening=always-on"], title: "4 parts" },
    { set: ["protocols.resonance-full.radio.listening={ kind: lpl, interval: 1 s }"], title: "full" },
    { set: ["protocols.resonance-full={ phase: off, alignment: off }"], title: "3 parts" },
    { set: ["radio={ kind: wifi, sleep: deep }"], title: "3 parts" },
    { set: ["radio=lora"], title: "3 parts" },
  ])("names the last row by its parts: $title for $set", ({ set, title }) => {
    const row = fullRow(...set);
    expect([row.title, row.phase !== "off"]).toEqual([`Resonance (${title})`, title === "full"]);
  });

  it.each([
    { set: [], warmupMin: 70 },
    { set: ["duration=1 h"], warmupMin: 30 },
    { set: ["warmup=0 s"], warmupMin: 0 },
    { set: ["faults=[{ who: gateways, at: 20 min, for: 5 min }]"], warmupMin: 20 },
  ])("warms up for $warmupMin min with $set", ({ set, warmupMin }) => {
    expect(settingsOf(...set).warmup).toBe(warmupMin * MINUTE_US);
  });

  it("adds a gateway for MQTT's broker where all nodes subscribe, and one link on Wi-Fi", () => {
    expect(settingsOf("audience=all")).toMatchObject({
      nodes: { gateways: 1 },
      protocols: { "resonance-full": { route: "flood", forward: { kind: "counter", gatewayEcho: false } } },
    });
    expect(settingsOf("radio={ kind: wifi, sleep: deep }").radio.link).toBe("access-point");
  });

  it.each([
    { board: "nrf52840", widthC: 20, dimensions: 100, deadband: 1, isCoarser: false },
    { board: "nrf52840", widthC: 30, dimensions: 104, deadband: 1, isCoarser: true },
    { board: "nrf52840", widthC: 104, dimensions: 104, deadband: 3, isCoarser: true },
    { board: "telosb", widthC: 20, dimensions: 20, deadband: 3, isCoarser: true },
  ])("fits the last row to the RAM of $board, for a range of $widthC deadbands", ({ board, widthC, ...expected }) => {
    const set = [`nodes.board=${board}`, `encoder.range=[-5 °C, ${widthC - 5} °C]`, "duration=1 min"];
    const row = settingsOf(...set).protocols["resonance-full"];
    const codes = runDerived(SITE, [...set, "compare.only=[resonance-full]"]).diagnostics.map(({ code }) => code);
    expect({
      dimensions: row.encoder.dimensions,
      deadband: filterOf(row).deadband,
      isCoarser: codes.includes("coarser-filter"),
    }).toEqual({ ...expected, deadband: expect.closeTo(expected.deadband) });
    expect(codes).not.toContain("alignment-memory");
  });

  it.each([
    { set: ["radio=ble"], path: "compare" },
    { set: ["radio={ kind: lora, preset: LongFast }"], path: "compare" },
    { set: ["nodes.placement=", "topology=line", "radio="], path: "compare" },
    { set: ["sensor=bearing", "encoder="], path: "compare" },
    { set: ["sensor=", "traffic={ kind: poisson, every: 1 min, size: 20 B }"], path: "compare" },
    { set: ["nodes.gateways=0", "audience=all"], path: "compare" },
    { set: ["encoder=letter-grams"], path: "compare.deadband" },
    { set: ["encoder.dimensions=16"], path: "compare.deadband" },
    { set: ["compare.deadband=0.001 °C"], path: "compare.deadband" },
    { set: ["compare.deadband=30 °C"], path: "compare.deadband" },
    { set: ["compare.deadband=1 Hz"], path: "compare.deadband" },
    { set: ["compare={}"], path: "compare.deadband" },
  ])("is refused at $path, which the user wrote, for $set", ({ set, path }) => {
    expect(problemsOf(...set).map((problem) => problem.path)).toEqual([path]);
  });

  it("keeps a selection of its rows when the scenario is loaded again", () => {
    const selected = selectProtocols(derivedScenarioOf(SITE), ["mqtt-sn", "resonance-full"]);
    const reloaded = settingsOf(...selectionOverrides(selected, "site.yaml"));
    for (const settings of [reloaded, derivedScenarioOf(JSON.stringify(selected.written)).settings])
      expect(settings).toEqual(selected.settings);
  });

  it("makes a swept deadband a factor", () => {
    const { axes } = loadSweep(SITE, { file: "site.yaml", set: ["compare.deadband=1 °C,2 °C"] });
    expect(axes).toMatchObject([{ paths: ["compare.deadband"], isChoice: false }]);
  });

  it("leaves a search the same parameters as a listed full stack has", () => {
    const spaceOf = (...set) =>
      searchSpace(derivedScenarioOf(SITE, set), () => "", "resonance-full", {
        latencyLimitUs: 2e6,
        narrowed: {},
      }).parameters.map(({ name, patches, start }) => ({ name, patches, start }));
    expect(spaceOf("compare=", "protocols.resonance-full.threshold=1 °C")).toEqual(spaceOf());
  });

  it("fixes only the filters for a search", () => {
    const { isWritten } = protocolSettings(derivedScenarioOf(SITE, ["protocols.mqtt-sn.topic=t/{node}"]), "mqtt-sn");
    expect(["delta", "topic", "qos", "payload"].map(isWritten)).toEqual([true, true, false, false]);
  });

  it("runs without a warning, and its filters send about as often as each other", () => {
    const { protocols, diagnostics } = runDerived(SITE, ["radio.listening={ kind: lpl, interval: 500 ms }"]);
    expect(diagnostics.filter(({ level }) => level === "warning")).toEqual([]);
    expect(protocols.resonance.metrics.updates / protocols["mqtt-sn"].metrics.updates).toBeCloseTo(1, 0.7);
    expect(protocols["resonance-full"].metrics).toMatchObject({ alignedShare: 1, lockedShare: 1 });
  });
});

describe("a threshold in the sensor's unit", () => {
  const withThreshold = (entry: string) => ["compare=", `protocols.mine={ kind: resonance, ${entry} }`];

  it("equals that deadband with any encoder that resolves it, whose range it only widens", async () => {
    const sites = fc.record({ tenthsC: fc.integer({ min: 1, max: 80 }), half: fc.integer({ min: 8, max: 200 }) });
    await assertProperty(
      ["the encoder resolves it", "the encoder is too coarse"],
      fc.property(sites, ({ tenthsC, half }) => {
        const set = withThreshold(`threshold: ${tenthsC / 10} °C, encoder: { dimensions: ${2 * half} }`);
        // The range is 200 tenths wide, and 1.5 steps are the least.
        const isResolved = tenthsC * half >= 300;
        reach(isResolved ? "the encoder resolves it" : "the encoder is too coarse");
        expect(problemsOf(...set).map(({ path }) => path)).toEqual(isResolved ? [] : ["protocols.mine.threshold"]);
        if (!isResolved) return;
        const { mine } = settingsOf(...set).protocols;
        expect(filterOf(mine).deadband).toBeCloseTo(tenthsC / 10, 6);
        expect(mine.encoder.range[0] <= -5 && mine.encoder.range[1] >= 15).toBe(true);
      }),
      { numRuns: 200 },
    );
  });

  it("uses the encoder's levels where they are written", () => {
    const { mine } = settingsOf(...withThreshold("threshold: 2 °C"), "encoder.levels=49").protocols;
    expect(filterOf(mine)).toEqual({ deadband: expect.closeTo(2), steps: expect.closeTo(4.5) });
  });

  it("leaves a plain number and the scenario's encoder as they are", () => {
    const { protocols, encoder } = settingsOf(...withThreshold("threshold: 0.1"));
    expect([protocols.mine.threshold, protocols.mine.encoder, encoder.range]).toEqual([0.1, undefined, [-5, 15]]);
  });
});
