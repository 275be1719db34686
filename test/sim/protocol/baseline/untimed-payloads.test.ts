/** Payloads without a timestamp. To measure latency, the simulator recovers it from the origin's record of published values. */
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { createBernoulli } from "../../../../models/link/loss-catalogue.ts";
import { PublishedValues } from "../../../../sim/node/published-values.ts";
import { recoverTimestamp } from "../../../../sim/protocol/baseline/reading-timestamps.ts";
import { FakeHost } from "../../../support/fake-host.ts";
import { runText } from "../../../support/scenarios.ts";
import { tallied } from "../../../support/tally.ts";
import { PLAIN, worldOf } from "../../../support/worlds.ts";
import { protocol } from "./mqtt/support.ts";

const S = 1_000_000;
const runHour = (protocols) =>
  runText(`
title: an hour
duration: 1 h
nodes: { count: 3 }
topology: { kind: line }
sensor: { kind: vibration, every: 60 s }
audience: { who: sink, tolerance: 1 Hz }
protocols: ${protocols}
`).protocols;

describe("a reading sent as a bare number", () => {
  it.each(["mqtt", "mqtt-sn", "coap"])(
    "over %s yields the same deliveries in fewer bytes than compact JSON",
    (kind) => {
      const { compact, value } = runHour(
        `{ compact: { kind: ${kind}, payload: compact }, value: { kind: ${kind}, payload: value } }`,
      );
      const { deliveries, latencyS, nrmse, aoiS } = compact.metrics;
      expect(value.metrics).toMatchObject({ deliveries, nrmse, facts: {} });
      expect(value.metrics.latencyS.p50).toBeCloseTo(latencyS.p50, 2);
      expect(value.metrics.aoiS.mean).toBeCloseTo(aoiS.mean, 1);
      // The JSON around the number, {"t":…,"v":}, takes more than 20 bytes.
      expect(value.metrics.bytesOnAir).toBeLessThan(compact.metrics.bytesOnAir - 20 * deliveries);
    },
  );

  it("is delivered exactly once with QoS 1, despite frame loss", async () => {
    await fc.assert(
      fc.property(fc.integer({ min: 2, max: 4 }), fc.constantFrom(0, 0.2), (nodes, loss) => {
        const plain = worldOf({ ...PLAIN, nodes, samples: 12, periodUs: 5 * S, retries: 1 });
        const medium = { ...plain.medium, loss: createBernoulli(loss) };
        const spec = { ...plain, durationUs: plain.durationUs + 1800 * S, medium };
        // `compare` lists the messages that node 0, the gateway, should have received and those that it got.
        const { tally } = tallied(spec, protocol({ qos: 1, payload: "value", keepAlive: 60 * S, queueMessages: 100 }));
        const { expected, got } = tally.compare(spec, 0);
        expect(expected).toHaveLength(12 * (nodes - 1));
        expect(got).toEqual(expected);
      }),
      { numRuns: 20 },
    );
  });

  it("cannot be batched, because it has no timestamp", () => {
    expect(() => runHour("{ mqtt: { payload: value, batch: 10 min } }")).toThrow("protocols.mqtt.batch");
  });

  it("gets the current time if no publication is recorded, and always a later time than its predecessor", () => {
    const host = new FakeHost();
    const recoverAfter = (previousMs) => recoverTimestamp(host, "a", 1, previousMs);
    const nowMs = host.nowUs / 1000;
    expect(recoverAfter(0)).toBe(nowMs);
    const farFutureMs = 1000 * nowMs;
    expect(recoverAfter(farFutureMs)).toBe(farFutureMs + 1);
  });
});

describe("timestamp recovery for untimed payloads", () => {
  it("searches forward from the last timestamp, and resynchronises after a loss once the value changes", () => {
    const published = new PublishedValues();
    const find = ({ origin = "a", value, afterMs }) => published.findTimestamp(origin, value, afterMs);
    // Timestamps 10 to 14.
    for (const [i, value] of [7, 7, 7, 8, 7].entries()) published.add("a", 10 + i, value);
    expect(find({ value: 7, afterMs: 0 })).toBe(10);
    expect(find({ value: 7, afterMs: 10 })).toBe(11);
    // The one at 12 was lost.
    expect(find({ value: 8, afterMs: 11 })).toBe(13);
    expect(find({ value: 7, afterMs: 13 })).toBe(14);
    // A copy, a late value, and one that was never sent.
    expect([7, 8, 9].map((value) => find({ value, afterMs: 14 }))).toEqual([14, 13, undefined]);
    expect(find({ origin: "b", value: 7, afterMs: 0 })).toBeUndefined();
  });

  it("continues from each receiver's own match after a reboot", () => {
    const published = new PublishedValues();
    for (const [i, value] of [7, 8, 7].entries()) published.add("a", 10 + i, value);
    published.identify(1, "a", 8, 10);
    expect([1, 2].map((receiver) => published.identify(receiver, "a", 7, 0))).toEqual([12, 10]);
  });

  it("discards old publications", () => {
    const published = new PublishedValues();
    for (let i = 1; i <= 10_000; i++) published.add("a", i, i);
    const timestampOf = (value) => published.findTimestamp("a", value, 0);
    expect(timestampOf(1)).toBeUndefined();
    expect(timestampOf(9999)).toBe(9999);
  });
});
