// Resonance in whole networks, with its optional parts: V-Frame framing, phase locking (`phase`), and alignment. Nodes send readings as
// vectors; with different encoders, they must first align their vector spaces from anchors (reference vectors that both encode).
// `alignedShare` and `lockedShare` are the shares of nodes that are aligned and phase-locked. Equal digests mean identical runs.
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import type { Host, Protocol } from "../../../../sim/host.ts";
import { encodeEvent } from "../../../../sim/protocol/resonance/semantic-event.ts";
import { decodeFrame } from "../../../../sim/protocol/resonance/v-frames/decode.ts";
import { DTYPE, TYPE } from "../../../../sim/protocol/resonance/v-frames/frame-format.ts";
import { framings } from "../../../../sim/protocol/resonance/v-frames/v-frames.ts";
import { World } from "../../../../sim/world.ts";
import { runProtocol } from "../../../../src/run/phases/protocol-run.ts";
import { build } from "../../../../src/run/setup/build.ts";
import { damagedOrGarbage } from "../../../support/damaged-bytes.ts";
import { ifKind } from "../../../support/kinds.ts";
import { assertProperty, reach } from "../../../support/properties.ts";
import { runShipped, runText, scenarioOf } from "../../../support/scenarios.ts";

const BASE = {
  seed: "stack",
  title: "stack",
  duration: "10 min",
  nodes: { count: 6, gateways: 1, clockDrift: "20 ppm" },
  topology: "line",
  sensor: {
    kind: "episodes",
    every: "10 s",
    baseline: "50 Hz",
    noise: "1 Hz",
    episode: { every: "3 min", lasts: "1 min", magnitude: ["15 Hz", "25 Hz"] },
  },
  encoder: { kind: "level-hdc", dimensions: 16, range: ["10 Hz", "90 Hz"] },
  audience: { who: "sink" },
};
const LPL = { kind: "ieee802154", listening: { kind: "lpl", interval: "125 ms", phase: "steered" } };
const ALIGNMENT = { anchors: 32, encoders: 3 };
const ALL_PARTS = { threshold: 0.15, route: "flood", ttl: 8, framing: "v-frame", alignment: ALIGNMENT, phase: {} };
/** The encoder's levels are 10 Hz wide: a value that was read correctly is within half of that. */
const HALF_LEVEL_HZ = 5;

const scenarioText = (resonance: object, changes: object = {}) =>
  JSON.stringify({ ...BASE, ...changes, protocols: { resonance } });
const resultOf = (resonance: object, changes?: object) => runText(scenarioText(resonance, changes)).protocols.resonance;

function sampleOf(sensor, ordinal: number): number {
  const values = new Float64Array(1);
  sensor.read(ordinal, ordinal + 1, values, new Uint8Array(1));
  return values[0];
}

/** Runs a scenario with the invariants of `--check`, and compares each delivery with what was sent. */
function runChecked(text: string, change = (protocol: Protocol) => protocol) {
  const built = build(scenarioOf(text), () => "");
  const [one] = built.protocols;
  const { nodes } = built.world;
  const sent = new Map<string, number>();
  const found = { misread: 0, hopsMax: 0, deliveries: 0 };
  const observer = {
    published: (node, ordinal, timestampMs) =>
      sent.set(`${nodes[node].name}/${timestampMs}`, sampleOf(nodes[node].sensor, ordinal)),
    delivered(_node, origin, timestampMs, value, hops) {
      found.deliveries++;
      found.hopsMax = Math.max(found.hopsMax, hops);
      if (!(Math.abs(value - sent.get(`${origin}/${timestampMs}`)) <= HALF_LEVEL_HZ)) found.misread++;
    },
  };
  const steps = runProtocol(
    built,
    { ...one, protocol: change(one.protocol) },
    { observers: [observer], isChecked: true },
  );
  for (;;) {
    const step = steps.next();
    if (step.done) return { ...found, ...step.value.result };
  }
}

const parts = fc
  .record({
    route: fc.constantFrom("tree", "flood"),
    ttl: fc.integer({ min: 1, max: 8 }),
    forward: fc.constantFrom("flood", "probabilistic", "counter"),
    framing: fc.constantFrom("protobuf", "v-frame"),
    alignment: fc.constantFrom(
      "off",
      { ...ALIGNMENT, with: "neighbour" },
      { anchors: 32, with: "neighbour" },
      { ...ALIGNMENT, with: "gateway" },
    ),
    phase: fc.constantFrom("off", { coupling: "mean" }, { coupling: "kuramoto" }),
  })
  .map((drawn) => ({ threshold: 0.15, vector: drawn.alignment.with === "gateway" ? "i8" : "trit5", ...drawn }));

/** All faults end within 4 min. */
const fault = fc.constantFrom(
  { who: "gateways", at: "5 s", for: "1 min" },
  { who: "all", pick: 2, at: "20 s", for: "2 min" },
  { who: "all", pick: 3, at: "3 min", for: "30 s" },
  { kind: "jammed", who: "all", pick: 2, at: "10 s", for: "3 min" },
  { kind: "duplicated", who: "all", at: "1 s", for: "3 min" },
);

const networks = fc.record({
  seed: fc.integer({ min: 0, max: 9999 }).map(String),
  kind: fc.constantFrom("line", "ring", "grid", "complete"),
  count: fc.integer({ min: 4, max: 7 }),
  gateways: fc.integer({ min: 1, max: 2 }),
  hasRadio: fc.boolean(),
  faults: fc.uniqueArray(fault, { maxLength: 2 }),
});

function networkSettings({ seed, kind, count, gateways, hasRadio, faults }) {
  return {
    seed,
    duration: "14 min",
    nodes: { ...BASE.nodes, count, gateways },
    topology: { kind, link: { kind: "lossy", loss: "3 %" } },
    ...(hasRadio && { radio: LPL }),
    ...(faults.length > 0 && { faults }),
  };
}

describe("any combination of parts, topology and faults", () => {
  it("keeps the invariants and the TTL, reads no vector wrongly, and is aligned and locked 10 min after the faults", async () => {
    await assertProperty(
      [
        "an event is delivered over several hops",
        "aligned nodes deliver despite faults",
        "locked nodes deliver despite faults",
      ],
      fc.property(parts, networks, (resonance, network) => {
        const found = runChecked(scenarioText(resonance, networkSettings(network)));
        reach("an event is delivered over several hops", found.hopsMax > 1);
        reach(
          "aligned nodes deliver despite faults",
          found.deliveries > 0 && network.faults.length > 0 && resonance.alignment !== "off",
        );
        reach(
          "locked nodes deliver despite faults",
          found.deliveries > 0 && network.faults.length > 0 && resonance.phase !== "off",
        );
        // The recovery invariant needs a delivery from each node, which a short TTL rules out.
        const isTtlShort = resonance.route === "flood" && resonance.ttl < network.count + network.gateways;
        expect(found.violations.filter(({ invariant }) => !(isTtlShort && invariant === "recovery"))).toEqual([]);
        expect(found.misread).toBe(0);
        if (resonance.route === "flood") expect(found.hopsMax).toBeLessThanOrEqual(resonance.ttl);
        expect(found.metrics.alignedShare).toBe(resonance.alignment === "off" ? null : 1);
        expect(found.metrics.lockedShare).toBe(resonance.phase === "off" ? null : 1);
      }),
      { numRuns: 25 },
    );
  });

  /** Wraps a protocol so that its nodes see a modified host. */
  const withHost = (change: (host: Host) => object) => (protocol: Protocol) => ({
    ...protocol,
    create: (host: Host) => protocol.create(Object.assign(Object.create(host), change(host))),
  });

  it("fails the checks if vectors are decoded in the wrong space", () => {
    const replaced = runChecked(
      scenarioText({ ...ALL_PARTS, alignment: { ...ALIGNMENT, replaced: "2 min", probe: "off" } }),
    );
    expect(replaced.misread).toBeGreaterThan(0);
    expect(replaced.metrics.alignedShare).toBe(0);
  });

  it("fails the checks on a duplicate delivery, or one that was never sent", () => {
    const violatedByCopyShifted = (shiftMs: number) =>
      runChecked(
        scenarioText(ALL_PARTS),
        withHost((host) => ({
          deliver(origin, timestampMs, value, hops) {
            host.deliver(origin, timestampMs, value, hops);
            host.deliver(origin, timestampMs + shiftMs, value, hops);
          },
        })),
      ).violations.map(({ invariant }) => invariant);
    expect(violatedByCopyShifted(0)).toContain("twice");
    expect(violatedByCopyShifted(-7)).toContain("unsent");
  });

  it("shows in the checked metrics if a TTL is exceeded, or a node never aligns or locks", () => {
    expect(runChecked(scenarioText({ ...ALL_PARTS, ttl: 2 })).hopsMax).toBe(2);
    expect(runChecked(scenarioText(ALL_PARTS)).hopsMax).toBeGreaterThan(2);
    const { metrics } = resultOf(ALL_PARTS, { faults: [{ kind: "jammed", who: "node-5", at: "0 s" }] });
    expect(metrics.alignedShare).toBeLessThan(1);
    expect(metrics.lockedShare).toBeLessThan(1);
  });
});

describe("the presets", () => {
  it("are the same protocol with other defaults", () => {
    const protocols = {
      "resonance-por": { threshold: 0.15 },
      locked: { kind: "resonance", threshold: 0.15, phase: {} },
      "resonance-aligned": { threshold: 0.15, alignment: { anchors: 32 } },
      aligned: { kind: "resonance", threshold: 0.15, vector: "i8", alignment: { anchors: 32, with: "gateway" } },
    };
    const found = runText(JSON.stringify({ ...BASE, radio: LPL, protocols })).protocols;
    expect(found.locked.digest).toBe(found["resonance-por"].digest);
    expect(found.aligned.digest).toBe(found["resonance-aligned"].digest);
    expect(found.aligned.digest).not.toBe(found.locked.digest);
  });
});

describe("alignment with neighbours", () => {
  it("lets every node decode every other's vectors, with an error that stays small over 20 hops", () => {
    const text = scenarioText(
      { threshold: 0.15, ttl: 40, alignment: { anchors: 32 } },
      { nodes: { count: 40, gateways: 1 }, audience: { who: "all" }, warmup: "6 min" },
    );
    const { metrics, misread } = runChecked(text);
    const errors = Object.values(metrics.alignmentErrorByHops);
    expect(errors.length).toBeGreaterThanOrEqual(20);
    expect(errors.at(-1)).toBeLessThan(3 * errors[0]);
    expect(metrics.alignmentError.max).toBeLessThan(0.001);
    expect(metrics.deliveryRatio).toBeGreaterThan(0.99);
    expect(misread).toBe(0);
  });

  it("serves many neighbours with one broadcast", () => {
    const metricsWith = (count: number) =>
      resultOf(
        { threshold: 0.15, alignment: { anchors: 128 } },
        {
          nodes: { count, gateways: 1 },
          topology: "complete",
          radio: { kind: "ieee802154", listening: "always-on" },
          duration: "1 min",
        },
      ).metrics;
    const [few, many] = [metricsWith(2), metricsWith(20)];
    expect(many.alignedShare).toBe(1);
    expect(many.setUp.bytes).toBeLessThan(4 * few.setUp.bytes);
  });

  it("reaches leaves that miss broadcasts while asleep, and routes around a failed parent", () => {
    const leaves = {
      kind: "ieee802154",
      listening: "always-on",
      leaves: { kind: "sleepy-leaf", pollInterval: "20 s" },
    };
    const sleepy = { topology: "complete", radio: leaves, nodes: { count: 4, gateways: 1, mains: "relays" } };
    expect(resultOf({ threshold: 0.15, alignment: ALIGNMENT }, sleepy).metrics.alignedShare).toBe(1);
    for (const who of ["node-1", "node-3", "node-6"])
      expect(resultOf(ALL_PARTS, { topology: "ring", faults: [{ who, at: "0 s" }] }).metrics.alignedShare).toBe(1);
  });

  it("realigns a replaced encoder without extra set-up bytes, and charges CPU energy for each solution", () => {
    const once = resultOf({ threshold: 0.15, alignment: { ...ALIGNMENT, probe: "1 min" } }).metrics;
    const twice = resultOf({ threshold: 0.15, alignment: { ...ALIGNMENT, probe: "1 min", replaced: "5 min" } }).metrics;
    expect(twice.alignedShare).toBe(1);
    // Each of the six nodes drifts once and aligns twice.
    expect(twice.facts).toMatchObject({ drifted: 6, aligned: 12 });
    expect(once.setUp.bytes).toBeGreaterThan(0);
    expect(twice.setUp.bytes).toBe(once.setUp.bytes);
    expect(twice.energyByStateJ.cpu).toBeGreaterThan(once.energyByStateJ.cpu);
  });

  it("has as many vector spaces as there are encoders", () => {
    // Each space has its own alignment error, so the distinct errors count the spaces.
    const spaces = (encoders?: number) => {
      const errors = new Set<number>();
      const noted = (_node, fact, _atUs, amount) => fact === "alignment-error" && errors.add(amount);
      runText(scenarioText({ threshold: 0.15, alignment: { anchors: 32, encoders } }), [], {
        observers: () => [{ noted }],
      });
      return errors.size;
    };
    expect(spaces(1)).toBe(1);
    expect(spaces(3)).toBe(3);
    // By default, each of the six nodes has its own encoder.
    expect(spaces()).toBe(6);
  });

  it("relays at nodes that are not aligned yet", () => {
    // node-1 receives no anchors, and lies between other nodes and the gateway.
    const dropAnchors = (protocol: Protocol) => ({
      ...protocol,
      create(host: Host) {
        const node = protocol.create(host);
        const onFrame = node.onFrame.bind(node);
        if (host.name === "node-1")
          node.onFrame = (frame, ...rest) => protocol.isSetUp(frame) || onFrame(frame, ...rest);
        return node;
      },
    });
    const built = build(scenarioOf(scenarioText(ALL_PARTS, { topology: "ring" })), () => "");
    const facts: string[] = [];
    const noted = (node, fact) => built.world.nodes[node].name === "node-1" && facts.push(fact);
    new World(built.world, dropAnchors(built.protocols[0].protocol), [{ noted }]).runUntil(built.world.durationUs);
    expect(facts).toContain("forwarded");
    expect(facts).not.toContain("aligned");
  });

  it("takes less airtime with phase locking, but not much, since a burst needs only one wake-up", () => {
    const airtimeS = (phase: unknown) =>
      resultOf({ ...ALL_PARTS, alignment: { anchors: 800 }, phase }, { radio: LPL, duration: "15 min" }).metrics.setUp
        .airtimeS;
    const ratio = airtimeS({}) / airtimeS("off");
    expect(ratio).toBeLessThan(1);
    expect(ratio).toBeGreaterThan(0.7);
  });
});

describe("V-Frames as framing", () => {
  it("hold the protobuf event unchanged in one I8 slice of a Think frame, in 43 more bytes", () => {
    const event = encodeEvent({ nodeId: "a", timestampMs: 5, vector: Uint8Array.of(1, 2), dimensions: 10, ttl: 2 });
    const bytes = framings["v-frame"].wrap(event, 77);
    expect(bytes.length - event.length).toBe(43);
    expect(decodeFrame(bytes)).toMatchObject({
      type: TYPE.think,
      spaceHash32: 77,
      slices: [{ dtype: DTYPE.i8, payload: event }],
    });
    const copy = framings["v-frame"].forwardedCopy(framings["v-frame"].decode(bytes));
    expect(framings["v-frame"].decode(copy)).toMatchObject({ ttl: 1, spaceHash32: 77, nodeId: "a" });
  });

  it("of another space are rejected and counted", () => {
    const resonance = { threshold: 0.15, framing: "v-frame" };
    const theirs = build(scenarioOf(scenarioText(resonance, { seed: "other" })), () => "");
    const foreign = (protocol: Protocol) => ({
      ...protocol,
      create: (host: Host) => (host.isGateway ? theirs.protocols[0].protocol : protocol).create(host),
    });
    const { metrics } = runChecked(scenarioText(resonance), foreign);
    expect(metrics.deliveries).toBe(0);
    expect(metrics.facts["unknown-space"]).toBeGreaterThan(0);
    expect(metrics.facts["unknown-space"]).toBe(runChecked(scenarioText(resonance)).metrics.deliveries);
  });

  it("leave a node's state unchanged if malformed, as do anchor frames", async () => {
    const built = build(scenarioOf(scenarioText(ALL_PARTS)), () => "");
    const { protocol } = built.protocols[0];
    const frames: Uint8Array[] = [];
    const recording = {
      ...protocol,
      create(host: Host) {
        const node = protocol.create(host);
        const onFrame = node.onFrame.bind(node);
        node.onFrame = (frame, ...rest) => {
          frames.push(frame.slice());
          onFrame(frame, ...rest);
        };
        return node;
      },
    };
    const world = new World(built.world, recording);
    world.runUntil(20_000_000);
    const ofKind = (isSetUp: boolean) =>
      fc.constantFrom(...frames.filter((frame) => protocol.isSetUp(frame) === isSetUp));
    const malformed = damagedOrGarbage(fc.oneof(ofKind(true), ofKind(false)), 80).filter((bytes) =>
      frames.every((frame) => Buffer.compare(frame, bytes) !== 0),
    );
    // Any frame shows the phase lock that its sender is still in reach.
    world.protocolNode(1).onFrame(new Uint8Array(), 0);
    const before = structuredClone(world.protocolNode(1).snapshot());
    await assertProperty(
      ["the bytes begin as a set-up frame", "the bytes begin as another frame"],
      fc.property(malformed, (bytes) => {
        reach(protocol.isSetUp(bytes) ? "the bytes begin as a set-up frame" : "the bytes begin as another frame");
        world.protocolNode(1).onFrame(bytes, 0);
      }),
    );
    expect(world.protocolNode(1).snapshot()).toEqual(before);
  });
});

describe("the whole stack", () => {
  it("warns if the radio is incompatible with a part", () => {
    const codesWith = (resonance: object, changes: object) =>
      build(scenarioOf(scenarioText(resonance, changes)), () => "")
        .protocols[0].diagnostics.filter(({ code }) => code !== "rotated-spaces")
        .map(({ code }) => code);
    const wifi = (sleep: string) => ({
      topology: "complete",
      nodes: { count: 3, board: "esp32" },
      radio: { kind: "wifi", sleep },
    });
    expect(codesWith(ALL_PARTS, { radio: LPL })).toEqual([]);
    expect(codesWith(ALL_PARTS, { radio: "ieee802154" })).toEqual(["phase-not-followed"]);
    expect(codesWith(ALL_PARTS, wifi("off"))).toEqual(["phase-not-followed"]);
    // Sleep defeats phase locking, but not alignment.
    for (const sleep of ["light", "deep"])
      expect(codesWith(ALL_PARTS, wifi(sleep))).toEqual(["phase-not-followed", "beacons-missed"]);
    expect(codesWith({ threshold: 0.15 }, wifi("deep"))).toEqual([]);
  });

  it("counts nodes as aligned without a filter too", () => {
    expect(resultOf({ threshold: 0, alignment: ALIGNMENT }, { duration: "2 min" }).metrics.alignedShare).toBe(1);
  });

  it.each([
    ...ifKind("text", ["machine-messages", ["encoder.dimensions=64", "duration=6 h"], 0.7]),
    ...ifKind("quantities", ["studies/several-quantities", ["encoder.dimensions=96", "duration=2 h"], 0.1]),
  ])("decodes the same states in %s as with a shared encoder", (name, set, threshold) => {
    const values = (alignment: string) => {
      const last = new Map<string, number>();
      const delivered = (_node, origin, _timestampMs, value) => last.set(origin, value);
      const protocols = `protocols={ resonance: { threshold: ${threshold}, vector: i8, alignment: ${alignment} } }`;
      runShipped(name, [...set, "nodes.count=2", "sweep=null", protocols], { observers: () => [{ delivered }] });
      return Object.fromEntries(last);
    };
    const shared = values("off");
    expect(Object.values(shared).filter(Number.isFinite).length).toBe(2);
    expect(values("{ anchors: 192, with: neighbour }")).toEqual(shared);
    expect(values("{ anchors: 192, with: gateway }")).toEqual(shared);
  });

  it.each([
    ["wifi", { kind: "wifi", sleep: "off" }, "complete"],
    ["lora", { kind: "lora" }, "complete"],
    ["csl", { kind: "ieee802154", listening: "always-on", leaves: "csl" }, "complete"],
  ])("aligns and delivers over %s", (_, radio, topology) => {
    const { metrics } = resultOf(
      { ...ALL_PARTS, route: "tree", phase: { search: "1 min", beacon: "10 min" } },
      {
        radio,
        topology,
        duration: "1 h",
        sensor: { ...BASE.sensor, every: "2 min" },
        nodes: {
          count: 3,
          gateways: 1,
          mains: "relays",
          ...(radio.kind !== "ieee802154" && { board: radio.kind === "wifi" ? "esp32" : "rak4631" }),
        },
      },
    );
    expect(metrics.alignedShare).toBe(1);
    expect(metrics.deliveries).toBeGreaterThan(2);
  });
});
