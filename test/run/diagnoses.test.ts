// A diagnosis explains why some nodes' messages do not arrive, or which practical limit is exceeded: its `kind`, the `setting` to
// change and the affected `nodes`. Some are predicted before the run, others found after it. Each test applies overrides (as
// `--set` does) to SCENARIO, whose protocol is named `p`. In `line(n)` node-k is k hops from the gateway.
import { describe, expect, it } from "vitest";
import { isNodeDiagnostic, PREDICTED_CAUSES } from "../../src/run/base/diagnosis.ts";
import { SetupError } from "../../src/run/base/setup-error.ts";
import { build } from "../../src/run/setup/build.ts";
import { builtInCatalogues } from "../../src/scenario/built-in-catalogues.ts";
import { runAsStudy } from "../../src/study/single-run-study.ts";
import { bearings, runText, scenarioOf } from "../support/scenarios.ts";

const SCENARIO = `
title: Diagnoses
duration: 8 min
nodes: { count: 2 }
sensor: { kind: episodes, every: 60 s, episode: { every: 5 min, lasts: 2 min } }
encoder: { kind: level-hdc, dimensions: 16, range: [20, 80] }
audience: sink
protocols: { p: { kind: send-all } }
`;

const protocol = (kind: string, settings = "") => `protocols={ p: { kind: ${kind}, ${settings} } }`;
const line = (count: number) => [`nodes.count=${count}`, "topology={ kind: line, gateway: first }"];
const metresApart = (metres: number, kind = "line") => `nodes.placement={ kind: ${kind}, spacing: ${metres} m }`;
const built = (set: readonly string[]) => build(scenarioOf(SCENARIO, set), () => "");
const toData = ({ code, path, values }) => ({
  kind: code,
  ...(path !== null && { setting: path }),
  nodes: values.nodes,
});
const beforeRun = (...set: string[]) => built(set).protocols[0].diagnoses.map(toData);

const afterRun = (...set: string[]) => runText(SCENARIO, set).diagnostics.filter(isNodeDiagnostic).map(toData);

describe("every pair of radio and protocol", () => {
  const RADIOS = [
    "{ listening: always-on }",
    "{ listening: lpl }",
    "{ listening: sleepy-leaf }",
    "{ listening: csl }",
    "{ kind: lora, preset: ShortFast }",
    "{ kind: lora, preset: DR5 }",
    "{ kind: wifi }",
    "{ kind: wifi, sleep: light }",
    "{ kind: wifi, sleep: off }",
    "{ kind: ble }",
    "{ kind: ble, scan: relays }",
  ];
  const SETTINGS: Record<string, string> = {
    "resonance-aligned": "alignment: { anchors: 32 }",
    "latent-stream": "dimensions: 16, tokens: 1",
    deadband: "delta: 1",
    "mqtt-deadband": "delta: 1",
    prediction: "delta: 1",
    asking: "who: gateway, weights: 64",
  };
  const SENSORS = {
    asking: ["sensor={ kind: text, questions: { every: 1 min } }", "encoder={ kind: letter-grams, form: steps }"],
    "label-on-change": bearings("1 min"),
  };
  // These two send no readings.
  const kinds = Object.keys(builtInCatalogues.protocols).filter((kind) => kind !== "por" && kind !== "inference");

  const protocols = [...kinds.map((kind) => [kind, SETTINGS[kind] ?? ""]), ["latent-stream", "dimensions: 4096"]];

  it.each(protocols)("%s { %s } is rejected, delivers, or gets a warning before the run", (kind, settings) => {
    const outcomes = RADIOS.flatMap((radio) => {
      const set = [metresApart(3), `radio=${radio}`, protocol(kind, settings), ...(SENSORS[kind] ?? [])];
      try {
        const { diagnostics, protocols } = runText(SCENARIO, set);
        const { metrics } = protocols.p!;
        const isWarned = diagnostics.some(({ code }) => PREDICTED_CAUSES.has(code));
        // Under a duty-cycle limit, the first hour's airtime allowance lets a few messages through.
        const negligibleRatio = diagnostics.some(({ code }) => code === "duty-cycle") ? 0.25 : 0;
        return [{ radio, isWarned, isSilent: !(metrics.deliveryRatio! > negligibleRatio) }];
      } catch (error) {
        if (error instanceof SetupError) return [];
        throw error;
      }
    });
    expect(outcomes.length).toBeGreaterThan(0);
    expect(outcomes.filter(({ isWarned, isSilent }) => isWarned !== isSilent)).toEqual([]);
  });
});

describe("nodes whose messages never arrive", () => {
  it.each([
    { kind: "send-all", setting: "ttl", short: "route: flood, ttl: 3", enough: "route: flood, ttl: 4" },
    { kind: "resonance", setting: "ttl", short: "route: flood, ttl: 3", enough: "route: flood, ttl: 4" },
    { kind: "bluetooth-mesh", setting: "ttl", short: "ttl: 3", enough: "ttl: 4" },
    { kind: "meshtastic", setting: "hopLimit", short: "hopLimit: 2", enough: "hopLimit: 3" },
    {
      kind: "meshcore",
      setting: "floodMax",
      short: "repeaters: 100 %, floodMax: 2",
      enough: "repeaters: 100 %, floodMax: 3",
    },
  ])("beyond the hop limit of $kind", ({ kind, short, setting, enough }) => {
    const set = [...line(4), "duration=1 h"];
    expect(afterRun(...set, protocol(kind, short))).toEqual([
      { kind: "hop-limit", setting: `protocols.*.${setting}`, nodes: ["node-4"] },
    ]);
    expect(afterRun(...set, protocol(kind, enough))).toEqual([]);
  });

  it.each(["send-all", "mqtt", "coap", "mqtt-sn"])("beyond 64 hops of %s", (kind) => {
    expect(afterRun(...line(65), "duration=4 min", protocol(kind))).toEqual([
      { kind: "hop-limit", setting: "nodes.gateways", nodes: ["node-65"] },
    ]);
  });

  it("behind a node that does not forward", () => {
    expect(afterRun(...line(3), protocol("bluetooth-mesh", "relays: [node-1]"))).toEqual([
      { kind: "no-relay", setting: "protocols.*.relays", nodes: ["node-3"] },
    ]);
  });

  it("behind sleeping Wi-Fi stations, unless sleep is off", () => {
    const set = [...line(3), "radio=wifi"];
    expect(afterRun(...set)).toEqual([{ kind: "relays-asleep", setting: "radio.sleep", nodes: ["node-2", "node-3"] }]);
    expect(afterRun(...set, "radio={ kind: wifi, sleep: off }")).toEqual([]);
  });

  it.each(["mqtt", "coap", "mqtt-sn"])("beyond the access point with %s", (kind) => {
    const set = [...line(3), "radio=wifi", protocol(kind)];
    const expected = [{ kind: "beyond-access-point", setting: "nodes.gateways", nodes: ["node-2", "node-3"] }];
    expect(beforeRun(...set)).toEqual(expected);
    expect(afterRun(...set)).toEqual(expected);
  });

  it("beyond the access point get one warning, or two if another protocol could use relays", () => {
    const set = [...line(5), "radio=wifi", "nodes.mains=[node-1, node-2]"];
    const count = (protocols: string) =>
      built([...set, protocols]).diagnostics.filter(({ values }) => values.nodes?.includes("node-5")).length;
    expect(count("protocols={ mqtt: }")).toBe(1);
    expect(count("protocols={ mqtt: , send-all: }")).toBe(2);
  });

  it("that have a relay only under Bluetooth mesh, which does not affect other protocols' runs", () => {
    const both = "protocols={ p: { kind: send-all }, bluetooth-mesh: }";
    // A digest is a hash of all events of a run.
    const digest = (...set: string[]) => runText(SCENARIO, ["radio=ble", metresApart(5), ...set]).protocols.p!.digest;
    expect(digest(both)).toBe(digest());
    expect(digest(both, "nodes.mains=[node-1]")).toBe(digest("nodes.mains=[node-1]"));
    expect(afterRun(...line(3), "radio=ble", both)).toEqual([
      { kind: "no-scanner", setting: "radio.scan", nodes: ["node-2", "node-3"] },
    ]);
    const withSubscribers = beforeRun(metresApart(5), "radio=ble", both, "audience=all", "nodes.gateways=1");
    expect(withSubscribers.map(({ kind }) => kind)).toEqual(["deaf-subscribers"]);
    expect(afterRun(...line(3), "radio={ kind: ble, scan: relays }", both)).toEqual([]);
  });

  it("out of range", () => {
    const set = ["nodes.count=5", metresApart(3000), "radio={ kind: lora, preset: DR5 }"];
    expect(afterRun(...set)).toEqual([
      { kind: "out-of-range", setting: "nodes.placement", nodes: ["node-1", "node-5"] },
    ]);
  });

  it("whose gateway is down, unless they sent too few messages for a diagnosis", () => {
    const set = [...line(1), "faults=[{ who: gateways, at: 11 s }]", "nodes.bootSpread=1 s", "sensor.every=60 s"];
    expect(afterRun(...set, "warmup=1 min")).toEqual([{ kind: "lost", setting: "faults", nodes: ["node-1"] }]);
    expect(afterRun(...set, "warmup=6 min")).toEqual([]);
  });

  it("behind a relay that is down, which is named first", () => {
    const set = [...line(4), "protocols.p.ttl=9", "faults=[{ who: [node-2], at: 0 s }]"];
    const result = runText(SCENARIO, set);
    expect(result.diagnostics.filter(isNodeDiagnostic).map(toData)).toMatchObject([
      { kind: "relay-down", nodes: ["node-3", "node-4"] },
    ]);
    expect(runAsStudy(result).diagnostics!.find(({ level }) => level === "warning")!.text).toContain("node-2");
    expect(afterRun(...set, "faults=[{ who: [node-2], at: 4 min }]")).toEqual([]);
  });

  it("on a link that loses every frame, with the cause", () => {
    const { diagnostics } = runText(SCENARIO, [...line(1), "topology.link={ kind: lossy, loss: 99.99 % }"]);
    expect(diagnostics!.filter(({ values }) => values.cause)).toMatchObject([
      { code: "lost", values: { cause: "link-loss" } },
    ]);
  });

  it("do not include those that had nothing to report", () => {
    expect(afterRun(...line(4), "warmup=2 min", protocol("deadband", "delta: 1000, route: flood, ttl: 1"))).toEqual([]);
  });
});

describe("warnings about defaults and limits", () => {
  it.each(["send-all", "mqtt"])("heartbeats dominate the traffic of %s", (kind) => {
    const set = [...line(1), "duration=4 d", protocol(kind)];
    expect(afterRun(...set, "sensor.every=12 h")).toMatchObject([{ kind: "heartbeats", setting: "reporting.silence" }]);
    expect(afterRun(...set, "sensor.every=2 h")).toEqual([]);
    expect(afterRun(...set, "sensor.every=12 h", "reporting.silence=off")).toEqual([]);
  });

  it("more than 50 children per parent", () => {
    const crowd = (count: number) => beforeRun(`nodes.count=${count}`, "nodes.mains=relays", metresApart(1, "grid"));
    expect(crowd(51)).toMatchObject([{ kind: "children", nodes: ["gateway"] }]);
    expect(crowd(50)).toEqual([]);
  });

  it("The Things Network's limits on airtime and downlinks", () => {
    const device = (preset: string, settings = "") =>
      afterRun(
        "nodes.count=1",
        metresApart(100),
        "duration=2 h",
        "sensor.every=5 min",
        `radio={ kind: lora, preset: ${preset} }`,
        protocol("lorawan", settings),
      );
    const exceeded = [{ kind: "fair-use", nodes: ["node-1"] }];
    expect(device("DR5")).toEqual([]);
    expect(device("DR0")).toMatchObject(exceeded);
    expect(device("DR5", "confirmed: true")).toMatchObject(exceeded);
    expect(device("DR0", "networkServer: chirpstack")).toEqual([]);
  });

  it("fair use is a note for each protocol", () => {
    const protocols = "protocols={ a: { kind: lorawan }, b: { kind: lorawan, confirmed: true } }";
    const result = runText(SCENARIO, [
      metresApart(100),
      "duration=30 min",
      "radio={ kind: lora, preset: DR3 }",
      protocols,
    ]);
    expect(result.diagnostics.filter(({ code }) => code === "fair-use")).toMatchObject([
      { protocol: "a", level: "note" },
      { protocol: "b", level: "note" },
    ]);
  });

  it("Zephyr's limits on friendships and the replay list", () => {
    const diagnosesWithNodes = (count: number) =>
      beforeRun(
        `nodes.count=${count}`,
        "nodes.mains=relays",
        metresApart(1, "grid"),
        "radio=ble",
        protocol("bluetooth-mesh", "poll: 30 s"),
      ).map(({ kind }) => kind);
    expect(diagnosesWithNodes(2)).toEqual([]);
    expect(diagnosesWithNodes(3)).toEqual(["friends"]);
    expect(diagnosesWithNodes(10)).toEqual(["friends"]);
    expect(diagnosesWithNodes(11)).toEqual(["friends", "replay-list"]);
  });

  it("a stream faster than TCP's square-root law allows (87 kB/s here)", () => {
    const stream = ({ hops, transport, dimensions }) =>
      beforeRun(
        ...line(hops),
        "topology.link={ kind: lossy, latency: 50 ms, bitRate: 10 Mbit/s, retries: 0, loss: 3 % }",
        "sensor.every=20 ms",
        protocol("latent-stream", `tokens: 1, transport: ${transport}, dimensions: ${dimensions}`),
      );
    const exceeded = [{ kind: "congestion-window", setting: "protocols.*.transport", nodes: ["node-1"] }];
    expect(stream({ hops: 1, transport: "quic", dimensions: 1024 })).toEqual(exceeded);
    expect(stream({ hops: 1, transport: "quic", dimensions: 512 })).toEqual([]);
    expect(stream({ hops: 2, transport: "tcp", dimensions: 512 })).toEqual(exceeded);
    expect(stream({ hops: 1, transport: "udp", dimensions: 1024 })).toEqual([]);
  });
});

describe("hints", () => {
  const lora = (region: string, preset: string) => [
    metresApart(100),
    `radio={ kind: lora, region: ${region}, preset: ${preset} }`,
  ];

  it.each([
    ["eu868", "DR0", "DR5"],
    ["eu868", "DR5", undefined],
    ["eu868", "LongFast", "ShortFast"],
    ["us915", "DR0", "DR3"],
    ["us915", "DR3", undefined],
    ["us915", "DR4", undefined],
  ])("in %s, offer a valid preset faster than %s", (region, preset, faster) => {
    const remedies = (name: string) => built([...lora(region, name), protocol("lorawan")]).context.remedies;
    expect(remedies(preset).fasterPreset).toBe(faster);
    expect(remedies(faster ?? preset).fasterPreset).toBeUndefined();
  });

  it("name the region's data rate for a reading that is too long", () => {
    expect(() => built([...lora("us915", "DR0"), protocol("lorawan", "payload: compact")])).toThrow(
      expect.objectContaining({ hint: expect.stringContaining("DR3") }),
    );
  });

  it("distinguish an unsupported region from a typing error", () => {
    expect(() => built(lora("au915", "DR2"))).toThrow(/not modelled/);
    expect(() => built(lora("us951", "DR2"))).toThrow(/mean us915/);
  });
});
