import { describe, expect, it } from "vitest";
import { PackedQuantities } from "../../../../models/base/packed-quantities.ts";
import { TextTable } from "../../../../models/base/text-table.ts";
import { ProtocolSettingError } from "../../../../sim/protocol/framework/protocol-model.ts";
import { withSmoothing } from "../../../../sim/protocol/semantic-filter/smoothing.ts";
import { World } from "../../../../sim/world.ts";
import { ifKind } from "../../../support/kinds.ts";
import { samplesOf } from "../../../support/laws/sensor.ts";
import { PROTOCOLS } from "../../../support/protocols.ts";
import { runText } from "../../../support/scenarios.ts";
import { PLAIN, worldOf } from "../../../support/worlds.ts";

// No heartbeat coincides with a sample, which the rescan would then skip.
const spec = worldOf({ ...PLAIN, nodes: 3, samples: 40, periodUs: 1_000_300 });

/** The same world, with sensors that give the averages. */
const averaged = {
  ...spec,
  nodes: spec.nodes.map((node) => {
    if (node.sensor === undefined) return node;
    const averages = [...samplesOf(node.sensor).values];
    for (let i = 1; i < averages.length; i++) averages[i] += 0.5 * (averages[i - 1] - averages[i]);
    const read = (from, to, values) => values.set(averages.slice(from, to));
    return { ...node, sensor: { ...node.sensor, read } };
  }),
};

function deliveries(world, protocol, changes = []) {
  const found = [];
  const delivered = (node, origin, timestampMs, value) => found.push(`${node} ${origin} ${timestampMs} ${value}`);
  new World(world, protocol, [{ delivered }], changes).run();
  return found.sort();
}

/** The values that a wrapped node sees. */
function seenBy(values, context) {
  const seen = [];
  const node = { scanSamples: (_, from) => from, onSample: (block, index) => seen.push(block.values[index]) };
  const smoothed = withSmoothing({ sampleWork: {}, create: () => node }, 0.75, context).create({});
  for (const index of values.keys()) smoothed.onSample({ firstOrdinal: 0, values, labels: [] }, index, 0);
  return seen;
}

describe("smoothing", () => {
  it.each(["deadband", "prediction", "resonance, own", "mqtt-sn", "coap, confirmable", "bluetooth-mesh"])(
    "makes %s act as on an averaged sensor, also when restored midway",
    (name) => {
      const smoothed = () => withSmoothing(PROTOCOLS[name], 0.5, {});
      const expected = deliveries(averaged, { ...PROTOCOLS[name], sampleWork: smoothed().sampleWork });
      expect(expected).not.toEqual(deliveries(spec, PROTOCOLS[name]));
      expect(deliveries(spec, smoothed())).toEqual(expected);
      expect(deliveries(spec, smoothed(), [{ atUs: 20_500_000, protocol: smoothed() }])).toEqual(expected);
    },
  );

  it("weights the past, and passes missing readings on", () => {
    expect(seenBy([8, 0, Number.NaN, 2], {})).toEqual([8, 6, Number.NaN, 5]);
  });

  it("averages each quantity", () => {
    const quantities = new PackedQuantities(["a", "b"].map((name) => ({ name, low: 0, step: 1, steps: 100 })));
    const samples = [quantities.numberOf([9, 0]), quantities.numberOf([0, 41])];
    // The averages, 6.75 and 10.25, are each rounded to a step.
    expect([...quantities.readingsOf(seenBy(samples, { quantities })[1])]).toEqual([7, 10]);
  });

  it("leaves the protocol as it is at 0", () => {
    expect(withSmoothing(PROTOCOLS.deadband, 0, {})).toBe(PROTOCOLS.deadband);
  });

  it("adds its work to the protocol's", () => {
    expect(withSmoothing(PROTOCOLS.deadband, 0.5, {}).sampleWork).toEqual({ operations: 6, bytes: 24 });
  });

  it("rejects text sensors", () => {
    const context = { texts: new TextTable(["on"]) };
    expect(() => withSmoothing(PROTOCOLS.deadband, 0.5, context)).toThrow(ProtocolSettingError);
  });

  it.each([
    "deadband, delta: 2",
    "mqtt-deadband, delta: 2",
    "mqtt-sn, delta: 2",
    "coap, delta: 2",
    "lorawan, delta: 2",
    "prediction, delta: 2",
    "resonance, threshold: 0.02",
    ...ifKind("meshtastic", "meshtastic, report: { kind: change, delta: 2 }"),
    ...ifKind("meshcore", "meshcore, report: { kind: change, delta: 2 }"),
    "bluetooth-mesh, report: { kind: change, delta: 2 }",
  ])("saves messages of a noisy sensor, and is off at 0: %s", (entry) => {
    const { protocols } = runText(
      `
title: smoothing
duration: 20 min
nodes: { count: 2 }
topology: line
sensor: { kind: vibration, every: 10 s }
encoder: { kind: level-hdc, range: [0, 100], dimensions: 128 }
protocols:
  plain: { kind: ${entry} }
  zero: { kind: ${entry}, filter: { smoothing: 0 } }
  smooth: { kind: ${entry}, filter: { smoothing: 0.9 } }`,
      [],
      { isChecked: true },
    );
    const { plain, zero, smooth } = protocols;
    expect(zero.digest).toBe(plain.digest);
    expect(smooth.metrics.deliveries).toBeGreaterThan(0);
    expect(smooth.metrics.transmissions).toBeLessThan(plain.metrics.transmissions);
    expect(smooth.violations).toEqual([]);
  });
});

describe("a smoothed node", () => {
  /** Its inner node suppresses values below 5, and returns the value that it is asked to compare. */
  function smoothed(context = {}) {
    const seen = [];
    const inner = {
      scanSamples: ({ values }, from, to) => (values[from] < 5 ? to : from),
      onSample: ({ firstOrdinal, values, labels }, index, atUs) =>
        seen.push({ ordinal: firstOrdinal + index, values: [...values], labels: [...labels], atUs }),
      compare: (value) => value,
      snapshot: () => "all",
    };
    const plain = {
      sampleWork: { operations: 1, bytes: 2 },
      create: () => inner,
      storedOf: (state) => `stored of ${state}`,
    };
    const protocol = withSmoothing(plain, 0.75, context);
    return { plain, protocol, node: protocol.create({}), seen };
  }
  const block = { firstOrdinal: 10, values: [4, 12], labels: [0, 1] };

  it("passes on only the averages that its filter selects, with their ordinal, label and time", () => {
    const { node, seen } = smoothed();
    node.onSample(block, 0, 100);
    node.onSample(block, 1, 200);
    expect(seen).toEqual([{ ordinal: 11, values: [6], labels: [1], atUs: 200 }]);
  });

  it("compares the average that a value would give, without changing its own", () => {
    const { node } = smoothed();
    node.onSample(block, 0, 0);
    expect(node.compare(20, 0)).toBe(8);
    expect(node.snapshot()).toEqual({ averages: [4], inner: "all" });
  });

  it("does not store its averages", () => {
    expect(smoothed().protocol.storedOf({ averages: [4], inner: "all" })).toEqual({
      averages: [],
      inner: "stored of all",
    });
  });

  it("spends 3 operations and 16 bytes on each quantity", () => {
    expect(smoothed({ quantities: { all: ["a", "b"] } }).protocol.sampleWork).toEqual({ operations: 7, bytes: 34 });
  });

  it("is not made for windows, whose models average them", () => {
    const { plain, protocol } = smoothed({ signal: {} });
    expect(protocol).toBe(plain);
  });
});
