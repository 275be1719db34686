/** Batching in the baseline protocols. In the metrics, `transmissions` counts the readings that nodes published, not frames. */
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { decodeReadings, encodeReadings } from "../../../../sim/protocol/baseline/payload.ts";
import { BATCH_TIMER, SampleReporter } from "../../../../sim/protocol/baseline/sample-reporter.ts";
import { assertProperty, reach } from "../../../support/properties.ts";
import { runText } from "../../../support/scenarios.ts";
import { damagedPayloads } from "./damaged-payloads.ts";

const runProtocols = (protocols) =>
  runText(`
title: an alarm
duration: 3 h
nodes: { count: 3 }
topology: { kind: line }
sensor: { kind: vibration, every: 60 s }
audience: sink
protocols: ${protocols}
`).protocols;

describe("batched readings", () => {
  it.each([
    ["mqtt", "payload: compact"],
    ["mqtt-sn", "payload: compact"],
    ["coap", "payload: compact"],
    ["send-all", "route: tree"],
    ["deadband", "delta: 0 Hz"],
  ])("are all delivered over %s, later and in fewer bytes", (kind, setting) => {
    const { alone, together } = runProtocols(
      `{ alone: { kind: ${kind}, ${setting} }, together: { kind: ${kind}, ${setting}, batch: 10 min } }`,
    );
    const [unbatched, batched] = [alone.metrics, together.metrics];
    // The last batch may still wait when the run ends: up to 11 readings at each of 3 nodes.
    expect(unbatched.deliveries - batched.deliveries).toBeLessThanOrEqual(3 * 11);
    expect(batched.deliveries).toBe(batched.transmissions);
    expect(batched.bytesOnAir).toBeLessThan(0.85 * unbatched.bytesOnAir);
    // The first reading of a batch waits for the whole 10 min.
    expect(batched.latencyS.max).toBeGreaterThan(590);
    expect(batched.latencyS.max).toBeLessThan(660);
    expect(unbatched.latencyS.max).toBeLessThan(60);
  });

  // With 5 min, the delay ends a batch; with 1 h, its capacity does.
  it.each(["5 min", "1 h"])("of nodes that boot together do not meet, with a batch of %s", (batch) => {
    const { protocols } = runText(`
duration: 30 min
warmup: 10 min
nodes: { count: 25, placement: { kind: grid, spacing: 10 m } }
radio: { kind: ieee802154, queue: 24, listening: tsch }
sensor: { kind: vibration, every: 5 s }
protocols: { mqtt-sn: { qos: -1, batch: ${batch} }, send-all: { batch: ${batch} } }
`);
    for (const { metrics } of Object.values(protocols)) expect(metrics.deliveryRatio).toBeGreaterThan(0.97);
  });

  it("are sent as soon as the batch fills a packet", () => {
    const { mqtt } = runProtocols("{ mqtt: { payload: json, batch: 3 h } }");
    // Of 540 readings. Without the size limit, they would all wait for 3 h.
    expect(mqtt.metrics.deliveries).toBeGreaterThan(300);
    expect(mqtt.metrics.latencyS.max).toBeLessThan(20 * 60);
  });

  it.each([
    ["mqtt", "512 bytes"],
    ["mqtt-sn", "512 bytes"],
    ["coap", "512 bytes"],
    ["send-all", "60 readings"],
  ])("have a note on the size limit of a %s batch", (kind, limit) => {
    const notes = (batch) => runProtocols(`{ ${kind}: { batch: ${batch} } }`)[kind].notes;
    expect(notes("3 h").join()).toMatch(new RegExp(`batched.* 10800 s.* ${limit}`));
    expect(notes("off").join()).not.toContain("batched");
  });

  const alarmMetrics = (set: readonly string[]) => {
    const { protocols } = runText(
      `
title: alarms
duration: 12 h
nodes: { count: 3 }
topology: { kind: line }
sensor: { kind: episodes, every: 60 s, baseline: 50 Hz, noise: 2 Hz, episode: { every: 1 h, lasts: 3 min, magnitude: [15 Hz, 30 Hz] } }
audience: { who: sink, alarm: { outside: [40 Hz, 60 Hz] }, grace: 1 min }
protocols:
  mqtt: { batch: 20 min }
  mqtt-sn: { delta: 6 Hz, batch: 20 min }
  coap: { delta: 6 Hz, batch: 20 min }
  send-all: { batch: 20 min }
  deadband: { delta: 6 Hz, batch: 20 min }
`,
      set,
    );
    return Object.values(protocols).map(({ metrics }) => metrics);
  };

  it("are flushed immediately when an alarm begins or ends", () => {
    for (const { events, missedEvents, detectionDelayS, staleAlarmS } of alarmMetrics([])) {
      expect(events).toBeGreaterThan(20);
      expect(missedEvents).toBe(0);
      // Both include the wait for a sample.
      expect(detectionDelayS!.max).toBeLessThan(61);
      expect(staleAlarmS!.max).toBeLessThan(61);
    }
  });

  it("are not flushed at a node whose own alarm limits are not crossed", () => {
    const withWideLimits = alarmMetrics(["audience.perNode=[{ node: node-1, alarm: { above: 1000 Hz } }]"]);
    // Node 1 no longer flushes its batch early, so the network sends fewer frames.
    for (const [i, { framesOnAir }] of alarmMetrics([]).entries())
      expect(withWideLimits[i]!.framesOnAir).toBeLessThan(framesOnAir);
    // Per-node limits apply to every protocol, so all protocols miss the same number of events.
    expect(new Set(withWideLimits.map(({ missedEvents }) => missedEvents)).size).toBe(1);
  });

  it("do not update the deadband reference if the queue drops them", () => {
    // Equal readings at 0, 1 and 2 s: the full queue drops the first, so the second is sent, and the deadband suppresses the third.
    const published = [];
    const host = { name: "n", note: () => {}, setTimer: () => {}, published: () => {}, rescanSamples: () => {} };
    const format = { form: "compact", decimals: 2, unit: "" };
    const reporter = new SampleReporter(host, { format, delta: 5, batchUs: 1 });
    const outlet = { isFull: true, hasRoom: () => !outlet.isFull, publish: (payload) => published.push(payload) };
    const block = { firstOrdinal: 0, values: new Float64Array([20, 20, 20]) };
    for (const index of [0, 1, 2]) {
      reporter.report(block, index, index * 1e6, outlet);
      reporter.onTimer(BATCH_TIMER, outlet);
      outlet.isFull = false;
    }
    const sentTimesMs = published.map((payload) => decodeReadings(payload, format, "n")![0].timestampMs);
    expect(sentTimesMs).toEqual([1000]);
  });

  const reading = fc.record(
    { timestampMs: fc.nat(2 ** 45), value: fc.integer({ min: -999, max: 999 }), origin: fc.constant("n") },
    { noNullPrototype: true },
  );
  const batch = fc.array(reading, { minLength: 1, maxLength: 9 });
  const FORMS = ["json", "compact", "binary"];

  it.each(FORMS)("decode from a damaged %s payload to finite readings or to nothing", async (form) => {
    const payloads = batch.map((readings) => encodeReadings(readings, { form, decimals: 2, unit: "Hz" }));
    await assertProperty(
      ["the bytes decode", "the bytes are refused"],
      fc.property(damagedPayloads(payloads, 40), (bytes) => {
        const readings = decodeReadings(bytes, { form }, "n");
        reach(readings === undefined ? "the bytes are refused" : "the bytes decode");
        for (const { timestampMs, value } of readings ?? [])
          expect([timestampMs, value].every(Number.isFinite)).toBe(true);
      }),
      { numRuns: 200 },
    );
  });

  it("round-trip through their payload, and truncated JSON decodes to undefined", async () => {
    await fc.assert(
      fc.property(batch, fc.constantFrom(...FORMS), (readings, form) => {
        const payload = encodeReadings(readings, { form, decimals: 2, unit: "Hz" });
        expect(decodeReadings(payload, { form }, "n")).toEqual(readings);
        if (form !== "binary") expect(decodeReadings(payload.subarray(1), { form }, "n")).toBeUndefined();
      }),
    );
    expect(decodeReadings(new TextEncoder().encode("[]"), { form: "json" }, "n")).toBeUndefined();
    expect(decodeReadings(new TextEncoder().encode('[{"t":1,"v":1},7]'), { form: "compact" }, "n")).toBeUndefined();
  });
});
