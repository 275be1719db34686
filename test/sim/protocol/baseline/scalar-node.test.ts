// The raw UDP baselines, send-all and deadband, on fake hosts that record what a node sends, delivers and counts (`notes`).
// `scanSamples(block, from, to)` returns the index of the next sample to send, or `to`. In a lossless `FakeNetwork`,
// `sample(node, value)` takes a reading, and `settle()` runs until the network is idle.
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { publishedSamples } from "../../../../models/sensor/published-vibration.ts";
import type { Protocol } from "../../../../sim/host.ts";
import { deadband, sendAll } from "../../../../sim/protocol/baseline/scalar-protocols.ts";
import { decodeScalar, encodeScalar, scalarCodec } from "../../../../sim/protocol/gossip/scalar-message.ts";
import { damagedOrGarbage } from "../../../support/damaged-bytes.ts";
import { EPOCH_US, FakeHost } from "../../../support/fake-host.ts";
import { FakeNetwork, lineOf } from "../../../support/fake-network.ts";
import { assertProperty, reach } from "../../../support/properties.ts";

const settings = {
  route: undefined,
  ttl: 3,
  forward: { kind: "flood" },
  jitter: 20_000,
  seenCache: 4096,
  heartbeat: "off",
  batch: "off",
} as const;
const context = { encoder: undefined, epochMs: EPOCH_US / 1000, audience: "all" } as const;
const blockOf = (values: readonly number[]) => ({
  firstOrdinal: 0,
  values: Float64Array.from(values),
  labels: new Uint8Array(values.length),
});
const withDelta = (delta: number) => deadband.build({ ...settings, delta }, context);

/** The indices of the values that a node sends. */
function sentOf(protocol: Protocol, values: readonly number[]): number[] {
  const host = new FakeHost();
  const node = protocol.create(host);
  const block = blockOf(values);
  for (
    let at = node.scanSamples(block, 0, values.length);
    at < values.length;
    at = node.scanSamples(block, at + 1, values.length)
  )
    node.onSample(block, at, EPOCH_US + at * 300_000);
  return host.publications.map(({ ordinal }) => ordinal);
}

describe("sample selection", () => {
  test("send-all sends every sample, and the deadband matches a reference model", async () => {
    const samples = fc.array(fc.integer({ min: -5, max: 5 }), { maxLength: 30 });
    await fc.assert(
      fc.property(samples, fc.nat(4), (values, delta) => {
        expect(sentOf(sendAll.build(settings, context), values)).toEqual(values.map((_, i) => i));
        let last: number | undefined;
        const expected = values.flatMap((value, i) => {
          if (last !== undefined && Math.abs(value - last) <= delta) return [];
          last = value;
          return [i];
        });
        expect(sentOf(withDelta(delta), values)).toEqual(expected);
      }),
    );
  });

  test("a change of exactly delta is suppressed", () => {
    expect(sentOf(withDelta(5), [50, 55, 45, 55.5])).toEqual([0, 3]);
  });

  test("a 5 Hz deadband sends 1,112 of the published benchmark's 12,000 samples", () => {
    expect(sentOf(withDelta(5), [...publishedSamples(12_000).values]).length).toBe(1112);
  });

  test("timestamps are unique within one millisecond", () => {
    const host = new FakeHost();
    const node = sendAll.build(settings, context).create(host);
    for (const value of [1, 2]) node.onSample(blockOf([value]), 0, EPOCH_US);
    expect(host.sent.map(({ frame }) => decodeScalar(frame).timestampMs - EPOCH_US / 1000)).toEqual([0, 1]);
  });

  test("a heartbeat repeats the last value", () => {
    const host = new FakeHost();
    const node = deadband.build({ ...settings, delta: 5, heartbeat: 1_000_000 }, context).create(host);
    node.start();
    node.onSample(blockOf([42]), 0, EPOCH_US);
    host.advance(2_000_000, node);
    expect(host.sent.map(({ frame }) => decodeScalar(frame).value)).toEqual([42, 42, 42]);
  });
});

describe("routing", () => {
  test("floods up to the TTL if all nodes subscribe", () => {
    const network = new FakeNetwork(sendAll.build(settings, context), lineOf(6));
    network.sample(0, 42.5);
    network.settle();
    const delivered = network.hosts.map((host) => host.deliveries.map(({ value, hops }) => ({ value, hops })));
    expect(delivered).toEqual([
      [],
      [{ value: 42.5, hops: 1 }],
      [{ value: 42.5, hops: 2 }],
      [{ value: 42.5, hops: 3 }],
      [],
      [],
    ]);
  });

  test("uses the tree by default if only the sink subscribes", () => {
    const towardsZero = (i: number) => ({ isGateway: i === 0, ...(i === 0 ? {} : { nextHopToGateway: i - 1 }) });
    const sink = { ...context, audience: "sink" } as const;
    const tree = new FakeNetwork(sendAll.build(settings, sink), lineOf(6), towardsZero);
    tree.sample(5, 42.5);
    tree.settle();
    expect(tree.hosts.map((host) => host.deliveries.length)).toEqual([1, 0, 0, 0, 0, 0]);
    expect(tree.hosts[0].deliveries[0].hops).toBe(5);
    const flood = new FakeNetwork(sendAll.build({ ...settings, route: "flood" }, sink), lineOf(3), towardsZero);
    flood.sample(2, 42.5);
    flood.settle();
    // A flood is delivered at the relay too.
    expect(flood.hosts.map((host) => host.deliveries.length)).toEqual([1, 1, 0]);
  });
});

test("a node restored from a snapshot behaves identically", async () => {
  const step = fc.tuple(fc.constantFrom("sample", "frame", "wait"), fc.nat(9));
  await fc.assert(
    fc.property(fc.array(step, { maxLength: 20 }), fc.nat(19), (steps, at) => {
      const run = ({ restoreAt }: { restoreAt?: number }) => {
        const protocol = withDelta(3);
        const host = new FakeHost({ draws: [0.3, 0.9] });
        let node = protocol.create(host);
        steps.forEach(([kind, n], i) => {
          if (i === restoreAt) node = protocol.restore(host, structuredClone(node.snapshot()));
          if (kind === "wait") host.advance(n * 2000, node);
          else if (kind === "frame")
            node.onFrame(encodeScalar({ nodeId: "other", timestampMs: n, ttl: n % 3, value: n }), n);
          else if (node.scanSamples(blockOf([n]), 0, 1) === 0) node.onSample(blockOf([n]), 0, host.nowUs);
        });
        return [host.sent, host.deliveries, host.notes, host.publications, [...host.timers]];
      };
      expect(run({ restoreAt: at })).toEqual(run({}));
    }),
  );
});

test("undecodable bytes are counted as malformed", async () => {
  const frames = fc.nat(1000).map((n) => encodeScalar({ nodeId: "other", timestampMs: n, ttl: n % 3, value: n }));
  await assertProperty(
    ["the bytes decode", "the bytes are refused"],
    fc.property(damagedOrGarbage(frames, 30), (bytes) => {
      const host = new FakeHost();
      sendAll.build(settings, context).create(host).onFrame(bytes, 1);
      const message = scalarCodec.decode(bytes);
      reach(message === undefined ? "the bytes are refused" : "the bytes decode");
      if (message === undefined) expect([host.notes, host.deliveries]).toEqual([["malformed"], []]);
      else expect([host.count("malformed"), host.deliveries.length]).toEqual([0, 1 + message.earlier.length]);
    }),
    { numRuns: 300 },
  );
});

test("the notes state the deadband and the route", () => {
  const sink = { ...context, audience: "sink", sensorUnit: "Hz" } as const;
  const treeNotes = deadband.notes({ ...settings, delta: 5 }, sink);
  expect(treeNotes).toEqual([expect.stringContaining(" 5 Hz"), expect.stringContaining("hop by hop")]);
  expect(sendAll.notes(settings, context)).toEqual([expect.stringContaining(" 3 hops")]);
});
