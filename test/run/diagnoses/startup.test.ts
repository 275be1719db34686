import { describe, expect, it } from "vitest";
import { runText } from "../../support/scenarios.ts";

const GRID = `title: start-up
duration: 10 min
nodes: { count: 9, placement: { kind: grid, spacing: 47 m } }
radio: { kind: ieee802154 }
protocols: { send-all: }
`;
const TRAFFIC = `${GRID}traffic: { kind: poisson, every: 10 s, size: 20 B }`;
const SENSORS = `${GRID}sensor: { kind: episodes, every: 10 s, baseline: 50 Hz, noise: 2 Hz, episode: { every: 10 min, lasts: 2 min, magnitude: [15 Hz, 30 Hz] } }
encoder: { kind: level-hdc, dimensions: 96, range: [20 Hz, 80 Hz] }`;
const TSCH = ["radio.listening={ kind: tsch, start: cold }", "routing=rpl"];
const GOSSIP = [
  "audience=all",
  "protocols={ resonance: { threshold: 0.11, route: flood, forward: { kind: probabilistic, probability: 0.4 } } }",
];
const LORAWAN = ["radio=lora", "nodes.board=rak4631", "sensor.every=10 min", "duration=12 h", "protocols={ lorawan: }"];

function simulate(text: string, set: readonly string[]) {
  const { diagnostics, protocols } = runText(text, set);
  const found = diagnostics!.find(({ code }) => code === "not-settled")?.values;
  const remedy = [`warmup=${found?.suggestedWarmupS} s`, `duration=${found?.suggestedDurationS} s`];
  return { found, remedy, metrics: Object.values(protocols)[0].metrics };
}

describe("a start-up within the measured time", () => {
  it.each([
    ["boot", TRAFFIC, ["nodes.bootSpread=4 min"]],
    ["tsch-scan", TRAFFIC, TSCH],
    ["rpl-join", TRAFFIC, ["routing=rpl", "rpl.start=cold", "duration=1 min", "nodes.bootSpread=1 s"]],
    ["adr", SENSORS, LORAWAN],
    ["first-estimates", SENSORS, GOSSIP],
  ])("is flagged, until the suggestion is followed: %s", (reason, text, set) => {
    const { found, remedy } = simulate(text, set);
    expect(found).toMatchObject({ reason });
    expect(simulate(text, [...set, ...remedy]).found).toBeUndefined();
  });

  it.each([
    ["lorawan", "10 min", "2 h", 2],
    ["lorawan", "10 min", "2 h", 5],
    ["send-all", "1 h", "8 h", 1],
    ["mqtt-deadband: { delta: 3 °C }", "15 min", "2 h", 1],
  ])("is suggested long enough for the steps of ADR that follow the run: %s every %s", (row, every, duration, seed) => {
    const width = row === "send-all" ? "6 km" : "8 km";
    const text = `duration: ${duration}
seed: ${seed}
nodes: { count: 12, board: rak4631, placement: { kind: random, width: ${width}, height: ${width} } }
channel: { environment: open-field }
radio: { kind: lora, preset: DR5, adaptive: true }
sensor: { kind: episodes, every: ${every}, baseline: 35 °C, noise: 0.5 °C, episode: { every: 24 h, lasts: 2 h, magnitude: [30 °C, 50 °C] } }
protocols: { ${row} }`;
    const { found, remedy } = simulate(text, []);
    expect(found).toMatchObject({ reason: "adr" });
    expect(simulate(text, remedy).found).toBeUndefined();
  });

  it("gives the steady lifetime with the suggested warm-up", () => {
    const lifeDays = (set: string[]) => simulate(TRAFFIC, [...TSCH, ...set]).metrics.lifeDays!.firstDead;
    const steady = lifeDays(["warmup=20 min", "duration=40 min"]);
    expect(lifeDays([]) / steady).toBeLessThan(0.6);
    expect(lifeDays(simulate(TRAFFIC, TSCH).remedy) / steady).toBeCloseTo(1, 1);
  });

  it("is not flagged in a short run that it hardly changes", () => {
    const set = ["protocols={ mqtt: }", "radio.listening=always-on"];
    const [cold, warm] = [simulate(SENSORS, set), simulate(SENSORS, [...set, "warmup=2 min"])];
    expect(cold.metrics.lifeDays!.firstDead / warm.metrics.lifeDays!.firstDead).toBeCloseTo(1, 1);
    expect(cold.found).toBeUndefined();
  });
});

describe("a wait for first estimates", () => {
  const FILTER = ["protocols={ resonance: { threshold: 0.11 } }", "nodes.bootSpread=1 s", "duration=30 min"];
  const OUTAGE = "faults=[{ who: gateways, at: 0 s, for: 1 min }]";

  it.each([OUTAGE, "faults=[{ kind: added, who: gateways, at: 1 min }]"])("is a loss after %s", (fault) => {
    const { values, text } = warningOf(...FILTER, fault);
    expect(values).toMatchObject({ reason: "first-estimates", hides: "loss" });
    expect(text).not.toMatch(/start-up|Set warmup/);
  });

  it("is no loss if the updates are only late", () => {
    const { values } = warningOf(
      ...FILTER,
      "radio=link",
      "nodes={ count: 4, bootSpread: 1 s }",
      "topology={ kind: complete, link: { kind: ideal, latency: 15 s } }",
      "duration=10 min",
      "sensor.episode.every=3 min",
    );
    expect([values.reason, values.hides]).toEqual(["first-estimates", undefined]);
  });

  it("is named where it sets the warm-up for late subscribers", () => {
    const { values, text } = warningOf(
      ...FILTER,
      "nodes.bootSpread=5 min",
      "audience=all",
      "protocols.resonance.ttl=3",
    );
    expect(values.reason).toBe("boot");
    expect(values.suggestedWarmupS).toBeGreaterThan(600);
    expect(text).toContain("estimate");
  });

  it("does not lengthen the warm-up for late boots if it is a loss", () => {
    const { values } = warningOf(
      ...FILTER,
      "nodes.bootSpread=5 min",
      "faults=[{ who: gateways, at: 0 s, for: 12 min }]",
    );
    expect(values.reason).toBe("boot");
    expect(values.suggestedWarmupS).toBeLessThanOrEqual(600);
  });
});

it("advises moving a fault only if the warm-up would cover it", () => {
  const advice = (at: string) =>
    warningOf("nodes.bootSpread=2 min", `faults=[{ who: [node-1], at: ${at}, for: 5 s }]`).text;
  expect(["2 min", "9 min"].map((at) => advice(at).includes("faults"))).toEqual([true, false]);
});

const ALIGNED = [
  "encoder.dimensions=16",
  "protocols={ resonance: { threshold: 0.2, alignment: { encoders: 2, anchors: 1000 } } }",
];
const alignment = (setting: string) => `protocols.resonance.alignment.${setting}`;
const warningOf = (...set: string[]) =>
  runText(SENSORS, set).diagnostics!.find(
    ({ code, values }) => (code === "not-settled" && values.reason !== "jitter") || code === "startup-unfinished",
  );

describe("a large set of anchors", () => {
  const SLOW = [...ALIGNED, "radio.listening=tsch", "warmup=1 min"];

  it.each([
    ["startup-unfinished", ["duration=70 s"]],
    ["not-settled", ["duration=5 min"]],
    ["startup-unfinished", ["warmup=4 min", "duration=5 min", alignment("with=gateway")]],
  ])("is named by %s, and each remedy works: %j", (code, more) => {
    const set = [...SLOW, ...more];
    const found = warningOf(...set)!;
    expect(found).toMatchObject({
      code,
      path: "protocols.*.alignment.anchors",
      values: { anchors: 1000, preloaded: false },
    });
    expect(found.values.isStalled).toBeUndefined();
    expect(found.values.isQueued === true).toBe(more.includes(alignment("with=gateway")));
    expect(warningOf(...set, alignment(`anchors=${found.values.advisedAnchors}`))).toBeUndefined();
    expect(warningOf(...set, alignment("preloaded=true"), alignment("with=neighbour"))).toBeUndefined();
  });

  it("is not blamed for late boots, which are no stall either", () => {
    const { path, values } = warningOf(...ALIGNED, "nodes.bootSpread=10 h", "duration=2 h")!;
    expect([path, values]).toEqual(["duration", { reason: "alignment" }]);
  });
});

describe("a start-up without progress", () => {
  it.each([
    ["alignment", [...ALIGNED, "faults=[{ kind: down, who: gateways, at: 1 s }]"], alignment("preloaded=true")],
    ["phase-lock", ["protocols={ por: { guard: 1 us } }", "nodes.clockDrift=45 ppm"], "protocols.por.guard=5 ms"],
  ])("has stalled once the run is long enough to tell, and the remedy works: %s", (reason, set, remedy) => {
    expect(warningOf(...set, "duration=2 min")!.values).toEqual({ reason });
    const long = [...set, "warmup=10 min", "duration=70 min"];
    expect(warningOf(...long)!.values).toMatchObject({ reason, isStalled: true });
    expect(warningOf(...long, remedy)).toBeUndefined();
  });

  it("names the nodes that no anchors can reach, and the remedy works", () => {
    const apart = [...ALIGNED, "nodes.count=2", "nodes.placement={ kind: line, spacing: 70 m }", "outOfRange=simulate"];
    const set = [...apart, "channel.environment=office", "warmup=5 min"];
    expect(warningOf(...set, "radio.txPower=-20 dBm")).toMatchObject({
      path: "nodes",
      values: { nodes: ["node-1", "node-2"] },
    });
    expect(warningOf(...set, "radio.txPower=8 dBm")).toBeUndefined();
  });

  it("names a lasting partition that keeps two phases apart", () => {
    const set = ["protocols={ por: {} }", "warmup=8 min"];
    const partition = "faults=[{ kind: partition, who: [node-1, node-2, node-3], at: 0 s }]";
    expect(warningOf(...set, partition)).toMatchObject({ path: "faults", values: { isSplit: true } });
    expect(warningOf(...set)).toBeUndefined();
  });

  it("has not stalled between rare beacons", () => {
    const found = warningOf("protocols={ por: { search: 30 min, beacon: 1 h } }", "duration=40 min")!;
    expect(found.values).toEqual({ reason: "phase-lock" });
  });
});

describe("nodes that stay unaligned", () => {
  /** One node's frames are corrupt from the start. That is part of the site, so the run itself gives the lifetime. */
  const island = (count: number) => [
    ...ALIGNED,
    alignment("anchors=24"),
    `nodes={ count: ${count}, placement: { kind: grid, spacing: 3 m } }`,
    "radio.listening=lpl",
    "warmup=5 min",
    "faults=[{ kind: corrupted, who: [node-9], at: 1 s, share: 100 % }]",
  ];

  it("are named if they decide the lifetime, and the remedy works", () => {
    expect(warningOf(...island(25))!.values).toEqual({ reason: "alignment", nodes: ["node-9"] });
    expect(warningOf(...island(25), alignment("preloaded=true"))).toBeUndefined();
  });

  it("do not include a node that is down throughout", () => {
    const faults = "faults=[{ kind: down, who: [node-9], at: 0 s, for: 10 d }]";
    expect(simulate(SENSORS, [...island(9), faults]).metrics.alignTimeS).toBeGreaterThan(0);
  });

  it("are not hidden by a power cut", () => {
    const faults =
      "faults=[{ kind: partition, who: [node-9], at: 1 s }, { kind: down, who: all, at: 2 min, for: 1 min }]";
    expect(simulate(SENSORS, [...island(9), faults]).metrics.alignTimeS).toBeNull();
  });
});

describe("the halves of a run", () => {
  const set = ["protocols={ deadband: { delta: 6 Hz } }", "warmup=2 min"];

  it("split its energy and its error at the midpoint", () => {
    const { halves, nrmse, energyJ } = simulate(SENSORS, set).metrics;
    const first = simulate(SENSORS, [...set, `duration=${halves.midpointS} s`]).metrics;
    expect(halves.firstCurrentA / (halves.firstCurrentA + halves.secondCurrentA)).toBeCloseTo(
      first.energyJ / energyJ,
      9,
    );
    expect(Math.hypot(halves.firstError, halves.secondError) / Math.SQRT2).toBeCloseTo(nrmse!, 9);
    expect(halves.driftExpected).toBe(0);
  });

  it("show a fault in the second", () => {
    const { halves } = simulate(SENSORS, [...set, "faults=[{ kind: down, who: all, at: 6 min, for: 1 d }]"]).metrics;
    expect(halves.secondError).toBeGreaterThan(2 * halves.firstError);
    expect(halves.driftExpected).toBe(1);
  });
});
