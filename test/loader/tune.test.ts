import { describe, expect, it } from "vitest";
import { parseScenario } from "../../src/loader/load.ts";
import { loadSweep } from "../../src/loader/sweep/load-sweep.ts";
import { openScenario } from "../../src/platform/node/scenario-file.ts";
import { build } from "../../src/run/setup/build.ts";
import { selectInSweep, selectionOverrides, selectProtocols } from "../../src/study/protocol-selection.ts";
import { computeCacheKeys } from "../../src/study/store/cache-keys.ts";
import { answersIn } from "../scenario/support.ts";
import { scenarioOf } from "../support/scenarios.ts";

const SITE = `title: Hall
duration: 10 min
nodes: { count: 4, placement: { kind: random, width: 10 m, height: 10 m } }
channel: { environment: ideal }
sensor: { kind: vibration }
encoder: { kind: level-hdc, range: [20 Hz, 80 Hz] }
audience: { tolerance: 3 Hz }
verdict: { by: lifetime, require: [pdr >= 95 %] }
`;
const TUNED = `${SITE}protocols: [mqtt-deadband, mqtt-sn, resonance]\ntune: auto\n`;
const PLAIN = `${SITE}protocols:\n  - mqtt-sn\n  - resonance\n`;
/** The questions that only a search would answer. */
const ANSWERS = ["radio.listening=lpl", "protocols.resonance.threshold=0.35"];
const withTune = (tune: string) => TUNED.replace("tune: auto", `tune: ${tune}`);

function sweepOf(text: string, set: string[] = []) {
  const loaded = loadSweep(text, { file: "s.yaml", set });
  if (!loaded.ok) throw new Error(JSON.stringify(loaded.problems));
  return loaded;
}

function problemsOf(text: string, set: string[] = []) {
  const loaded = loadSweep(text, { file: "s.yaml", set });
  return loaded.ok ? [] : loaded.problems;
}

const keysOf = (text: string, set: string[] = []) => computeCacheKeys(scenarioOf(text, set), []);
const codesOf = (text: string, set: string[] = []) =>
  build(scenarioOf(text, set), () => "").diagnostics.map(({ code }) => code);

describe("tune", () => {
  it("is switched on and off by overrides", () => {
    expect(sweepOf(PLAIN, ANSWERS).tune).toBeUndefined();
    expect(sweepOf(PLAIN, ["tune=auto"]).tune).toEqual({ narrowed: {}, budget: 1500, seeds: 24 });
    expect(sweepOf(PLAIN, ["tune=auto", "tune=null", ...ANSWERS]).tune).toBeUndefined();
    expect(sweepOf(TUNED, ["tune.budget=200"]).tune?.budget).toBe(200);
  });

  it("reads lists and ranges, and leaves out what the command line fixes or omits", () => {
    const text = withTune("{ radio.txPower: [0 dBm, 4 dBm, 0 dBm], protocols.resonance.ttl: 2..4, seeds: 2 }");
    const power = { "radio.txPower": ["0 dBm", "4 dBm"] };
    expect(sweepOf(text).tune).toMatchObject({
      narrowed: { ...power, "protocols.resonance.ttl": [2, 3, 4] },
      seeds: 2,
    });
    expect(sweepOf(text, ["protocols.resonance.ttl=3"]).tune?.narrowed).toEqual(power);
    expect(selectInSweep(sweepOf(text), ["mqtt-sn"]).tune?.narrowed).toEqual(power);
  });

  it.each([
    ["yes", "tune"],
    ["{ seeds: 1 }", "tune.seeds"],
    ["{ budget: 2.5 }", "tune.budget"],
    ["{ budgt: 20 }", "tune.budgt"],
    ["{ radio.txPowr: [0 dBm] }", "radio.txPowr"],
    ["{ radio.txPower: [0 dBm, 4 m] }", "radio.txPower"],
    ["{ protocols.coap.delta: [1 Hz] }", "tune.protocols.coap.delta"],
    ["{ nodes.count: [4, 5] }", "tune.nodes.count"],
    ["{ routing: [known, rpl] }", "tune.routing"],
    ["{ radio.retries: [1, 2] }\nsweep: { radio.retries: [3, 4] }", "tune.radio.retries"],
  ])("locates the error in %s", (tune, path) => {
    expect(problemsOf(withTune(tune))).toMatchObject([{ path, line: 10 }]);
  });

  it("cannot be swept, and needs limits and a direction", () => {
    expect(problemsOf(`${PLAIN}sweep: { tune: [auto, null] }`)).toMatchObject([{ path: "sweep.tune" }]);
    expect(problemsOf(TUNED, ["verdict.require=null"])).toMatchObject([{ path: "tune" }]);
    const openWith = (by: string) =>
      openScenario({ file: "s.yaml", text: TUNED, set: [`verdict.by=${by}`], seed: undefined });
    expect(openWith("recorded.queue.mean")).toMatchObject({ problems: [{ path: "verdict.by" }] });
    expect(openWith("min recorded.queue.mean").ok).toBe(true);
  });

  it("changes no cache key beyond its defaults", () => {
    expect(keysOf(PLAIN, ["tune={ budget: 9 }"])).toEqual(keysOf(PLAIN, ["routing=rpl"]));
    expect(keysOf(PLAIN, ["tune=auto"])).not.toEqual(keysOf(PLAIN));
  });

  it("fills in routing and filters, but not as written", () => {
    const { settings, readable, written, placeholders } = scenarioOf(TUNED);
    expect(settings).toMatchObject({ routing: "rpl", protocols: { "mqtt-deadband": { delta: 3 } } });
    expect(readable).toMatchObject({ routing: "rpl", protocols: { "mqtt-deadband": { delta: "3 Hz" } } });
    expect([written.routing, written.protocols]).toEqual([
      undefined,
      { "mqtt-deadband": {}, "mqtt-sn": {}, resonance: {} },
    ]);
    expect(placeholders).toEqual(["protocols.mqtt-deadband.delta"]);
    expect(scenarioOf(TUNED, ["protocols.mqtt-deadband.delta=1 Hz"]).placeholders).toEqual([]);
    expect(scenarioOf(TUNED, ["audience=sink", "protocols=[prediction]"]).placeholders).toHaveLength(1);
    expect(parseScenario(TUNED, { file: "s.yaml", set: ["tune=null"] }).ok).toBe(false);
  });

  it("warns of a placeholder, also in a selection of protocols", () => {
    const selected = selectProtocols(scenarioOf(TUNED), ["mqtt-deadband"]);
    expect(codesOf(TUNED)).toContain("placeholder-filter");
    expect(codesOf(TUNED, [...selectionOverrides(selected, "s.yaml")])).toContain("placeholder-filter");
    expect(codesOf(TUNED, ["protocols.mqtt-deadband.delta=3 Hz"])).not.toContain("placeholder-filter");
  });

  it.each([
    [["routing=known"], "known"],
    [["audience=all", "protocols=[resonance]"], "known"],
    [["radio=wifi"], "known"],
    [["radio=ble", "protocols=[deadband]"], "known"],
    [["radio=lora", "protocols=[mqtt-deadband, resonance]"], "known"],
    [["radio=lora", "protocols=[deadband]"], "rpl"],
    [["protocols=[resonance]"], "rpl"],
  ])("with %j, routing is %s, without a warning that it is unused", (set, routing) => {
    const all = [...set, "sensor.every=5 min"];
    expect(scenarioOf(TUNED, all).settings.routing).toBe(routing);
    const { diagnostics } = build(scenarioOf(TUNED, all), () => "");
    expect(diagnostics.filter(({ path }) => path === "routing")).toEqual([]);
  });
});

it("a flood with its own radio leaves the common RPL unused only if no other protocol runs it", () => {
  const set = ["routing=rpl", "protocols.resonance={ route: flood, radio: { txPower: 4 dBm } }"];
  expect(codesOf(PLAIN, set)).not.toContain("rpl-unused");
  expect(codesOf(PLAIN, [...set, "protocols.mqtt-sn.routing=known"])).toContain("rpl-unused");
});

describe("a list of protocols", () => {
  it("is the mapping of these kinds, also under overrides", () => {
    const mapping = `${SITE}protocols: { mqtt-sn: { qos: 1 }, resonance: }`;
    const set = ["protocols.mqtt-sn.qos=1"];
    expect(scenarioOf(PLAIN, set).readable).toEqual(scenarioOf(mapping).readable);
    expect(keysOf(mapping, ["protocols=[mqtt-sn, resonance]", ...set])).toEqual(keysOf(mapping));
    expect(sweepOf(PLAIN, ["protocols.mqtt-sn.qos=0,1", ...ANSWERS]).axes).toHaveLength(1);
  });

  it.each([
    ["mqtt-sn", "protocols[2]"],
    ["mqt", "protocols[2]"],
    ["{ kind: mqtt }", "protocols[2]"],
    ["deadband", "protocols.deadband.delta"],
  ])("locates the error in a further entry %s", (entry, path) => {
    const problems = problemsOf(`${PLAIN}  - ${entry}\n`).filter((problem) => answersIn(problem).length === 0);
    expect(problems).toMatchObject([{ path, line: 12, column: 5 }]);
  });
});

describe("a protocol's own encoder.dimensions", () => {
  const OWN = "protocols.resonance.encoder.dimensions";

  it("resizes the scenario's encoder for it alone", () => {
    expect(keysOf(PLAIN, [`${OWN}=64`])).toEqual(keysOf(PLAIN, ["encoder.dimensions=64"]));
    const set = [`${OWN}=64`, "protocols.wide=resonance"];
    const { protocols } = build(scenarioOf(PLAIN, set), () => "");
    expect(protocols.map(({ encoder }) => encoder?.encoder.dimensions)).toEqual([undefined, 64, 384]);
    expect(codesOf(PLAIN, [`${OWN}=64`])).not.toContain("no-effect");
    expect(codesOf(PLAIN, ["protocols.mqtt-sn.encoder.dimensions=64"])).toContain("no-effect");
    expect(sweepOf(PLAIN, [`${OWN}=32,64`, ...ANSWERS]).axes[0].isChoice).toBe(true);
  });

  it.each([[`${OWN}=1`], ["resolved=true", "encoder=null"]])("is refused with %s", (...changes) => {
    expect(problemsOf(PLAIN, [`${OWN}=64`, ...ANSWERS, ...changes])).toMatchObject([{ path: OWN }]);
  });
});
