// Whole networks whose nodes sense windows (short stretches) of a synthetic signal, and deliver each as a state: its class.
// `of` selects what is sent of a window, and `delta` how much that must change. `madeUpModel(operations)` is a small classifier.
// The offline rule, `expectedMessages`, computes without a network which windows a node should send, as [ordinal, state].
import { describe, expect, it } from "vitest";
import { boardCatalogue } from "../../../models/board/catalogue.ts";
import { ProtocolSettingError } from "../../../sim/protocol/framework/protocol-model.ts";
import { World } from "../../../sim/world.ts";
import { droppedWindowWarnings } from "../../../src/run/checks/checks.ts";
import { builtInCatalogues } from "../../../src/scenario/built-in-catalogues.ts";
import { defaultsOf } from "../../support/defaults.ts";
import { violationsOf } from "../../support/invariants.ts";
import { expectedMessages, madeUpModel, SIGNAL } from "../../support/made-up-windows.ts";
import { PLAIN, worldOf } from "../../support/worlds.ts";

const [WINDOWS, PERIOD_US] = [60, 1_000_000];
/** The indices of the windows that a node senses, one per period. */
const windowsOf = (node) => Array.from({ length: WINDOWS }, (_, i) => 20 * node + i);

/** A gateway and two nodes in a line. Sampling begins once the sessions are up. */
const plain = worldOf({ ...PLAIN, nodes: 3, samples: WINDOWS + 20 });
const timeUs = (ordinal) => (10 + ordinal) * PERIOD_US;
const spec = {
  ...plain,
  nodes: plain.nodes.map((one, node) => ({
    ...one,
    sensor: one.sensor && {
      signal: SIGNAL,
      count: WINDOWS,
      timeUs,
      countBefore: (us) => Math.min(WINDOWS, Math.max(0, Math.ceil(us / PERIOD_US) - 10)),
      read: (from, to, values) => values.set(windowsOf(node).slice(from, to)),
    },
  })),
};

function build(kind, settings, model = madeUpModel()) {
  const { parameters, build } = builtInCatalogues.protocols[kind];
  const context = { signal: SIGNAL, encoder: { windowModel: model }, epochMs: spec.epochMs, audience: "sink" };
  return build(defaultsOf(parameters, settings), context);
}

/** The gateway's deliveries by origin, as [ordinal, value], and the counters. */
function simulate(protocol, changes = []) {
  const [ordinals, received, counters] = [new Map(), { "node-1": [], "node-2": [] }, {}];
  const observer = {
    published: (node, ordinal, timestampMs) => ordinals.set(`node-${node} ${timestampMs}`, ordinal),
    delivered(node, origin, timestampMs, value) {
      if (node === 0) received[origin].push([ordinals.get(`${origin} ${timestampMs}`), value]);
    },
    noted(_, counter) {
      counters[counter] = (counters[counter] ?? 0) + 1;
    },
  };
  const world = new World(spec, protocol, [observer], changes);
  world.run();
  return { world, received, counters };
}

const RULES = [
  { of: "channels", delta: 1.3 },
  { of: "features", delta: 0.3 },
  { of: "vector", delta: 0.05 },
  { of: "label", delta: 0.4 },
];
const DEADBAND_PROTOCOLS = [
  ["deadband", {}],
  ["deadband", { route: "flood" }],
  ["deadband", { batch: 5_000_000 }],
  ["mqtt-deadband", { payload: "binary", batch: 5_000_000 }],
  ["mqtt-deadband", { payload: "json" }],
  ["mqtt-sn", { payload: "value" }],
  ["coap", { payload: "compact" }],
];
/** [protocol, its settings, the equivalent offline rule] */
const CASES = [
  ...[0, 0.5].flatMap((smoothing) => [
    ...RULES.flatMap((rule) =>
      DEADBAND_PROTOCOLS.map(([kind, settings]) => [
        kind,
        { ...settings, ...rule, filter: { smoothing } },
        { ...rule, smoothing },
      ]),
    ),
    ["label-on-change", { margin: 0.4, filter: { smoothing } }, { of: "label", delta: 0.4, smoothing }],
    ...["trit5", "sparse", "i8", "f16", "float32"].map((vector) => [
      "resonance",
      { threshold: 0.05, vector, filter: { smoothing }, ...(smoothing > 0 && { framing: "v-frame", route: "flood" }) },
      { of: "vector", delta: 0.05, smoothing, isTernary: vector === "trit5" || vector === "sparse" },
    ]),
  ]),
  ["resonance-por", { threshold: 0.05 }, { of: "vector", delta: 0.05, isTernary: true }],
  ["send-all", {}, {}],
  ["mqtt", {}, {}],
  ["mqtt-sn", { of: "features" }, { of: "features" }],
];

describe("windows on lossless links", () => {
  it.each(CASES)("%s %j delivers the states of its offline rule, also when restored midway", (kind, settings, rule) => {
    const expected = [1, 2].map((node) => expectedMessages(madeUpModel(), SIGNAL, windowsOf(node), rule));
    expect(expected[0].length).toBeGreaterThan(3);
    // Windows are suppressed exactly if the rule has a threshold.
    expect(expected[0].length < WINDOWS).toBe(rule.delta !== undefined);
    const restoreMidway = { atUs: 33_500_000, protocol: build(kind, settings) };
    for (const changes of [[], [restoreMidway]]) {
      const { received } = simulate(build(kind, settings), changes);
      expect([received["node-1"], received["node-2"]]).toEqual(expected);
    }
    // The run also keeps the general invariants of `--check`.
    expect(violationsOf(spec, build(kind, settings))).toEqual([]);
  });

  it("lets semantic dedup and mesh scope compare the vectors of different nodes", () => {
    const flood = { threshold: 0.05, vector: "i8", route: "flood" };
    expect(simulate(build("resonance", { ...flood, semanticDedup: 8 })).counters.suppressed).toBeGreaterThan(0);
    const [own, mesh] = ["own", "mesh"].map((scope) => simulate(build("resonance", { ...flood, filter: { scope } })));
    expect(mesh.received).not.toEqual(own.received);
  });

  it.each([
    ["resonance-aligned", {}],
    ["resonance", { vector: "binary" }],
  ])("refuses %s %j", (kind, settings) => {
    expect(() => build(kind, settings)).toThrow(ProtocolSettingError);
  });
});

describe("a node that needs 2.5 periods for a window", () => {
  const model = madeUpModel(2.5 * boardCatalogue.nrf52840.operationsPerS);
  const protocol = build("label-on-change", { margin: 0.2 }, model);

  it("processes every third window, is charged CPU time for those, and counts the others as dropped", () => {
    const { world, received, counters } = simulate(protocol);
    const processed = windowsOf(1).filter((_, i) => i % 3 === 0);
    const expected = expectedMessages(model, SIGNAL, processed, { of: "label", delta: 0.2 });
    expect(received["node-1"]).toEqual(expected.map(([position, value]) => [3 * position, value]));
    // Each of the two nodes processes 20 of its 60 windows, and drops 40.
    expect(counters["window-dropped"]).toBe(2 * 40);
    expect(world.processors.busyUs(1, spec.durationUs) / PERIOD_US).toBeCloseTo(20 * 2.5, 3);
    expect(world.spec.nodes[1].sensor.count).toBe(WINDOWS);
    expect(violationsOf(spec, protocol)).toEqual([]);
  });

  it("gets a warning, unlike one that keeps up", () => {
    expect(droppedWindowWarnings(protocol, spec.nodes)).toMatchObject([
      { code: "windows-dropped", values: { droppedShare: expect.closeTo(2 / 3) } },
    ]);
    expect(droppedWindowWarnings(build("label-on-change", {}), spec.nodes)).toEqual([]);
    expect(simulate(build("label-on-change", {})).counters["window-dropped"]).toBeUndefined();
  });
});
