// The latency of a message, as the record of a run computes it. A message is identified by its origin and its timestamp.
import { describe, expect, it } from "vitest";
import type { NumberColumn } from "../../../src/run/base/number-column.ts";
import { RunRecord } from "../../../src/run/recorders/run-record.ts";
import { runText } from "../../support/scenarios.ts";

/** A record of sensors with these names and one sink. Times are in µs. */
function recordOf(sensors: readonly string[]) {
  const sink = sensors.length;
  const subscriberOfNode = Int32Array.of(...sensors.map(() => -1), sink);
  const record = new RunRecord({
    nodes: [...sensors, "sink"].map((name) => ({ name })),
    subscribers: subscriberOfNode,
  });
  return {
    publish: ({ from, sample, timestampMs, takenUs, sentUs }) =>
      record.published(sensors.indexOf(from), sample, timestampMs, takenUs, sentUs),
    deliver: ({ from, timestampMs, atUs, value = 1, hops = 1 }) =>
      record.delivered(sink, from, timestampMs, value, hops, atUs),
    latenciesS: () => Array.from((record.latencyS as NumberColumn).values()),
  };
}

describe("latency", () => {
  it("counts from the sample time, or from publication for a message that repeats a sample", () => {
    const { publish, deliver, latenciesS } = recordOf(["a"]);
    publish({ from: "a", sample: 7, timestampMs: 1000, takenUs: 1_000_000, sentUs: 1_200_000 });
    deliver({ from: "a", timestampMs: 1000, atUs: 1_500_000 });
    publish({ from: "a", sample: 7, timestampMs: 9000, takenUs: 1_000_000, sentUs: 9_000_000 });
    deliver({ from: "a", timestampMs: 9000, atUs: 9_250_000 });
    publish({ from: "a", sample: 8, timestampMs: 9500, takenUs: 9_400_000, sentUs: 9_500_000 });
    deliver({ from: "a", timestampMs: 9500, atUs: 9_600_000 });
    expect(latenciesS()).toEqual([0.5, 0.25, 0.2]);
  });

  it("distinguishes the samples of different nodes", () => {
    const { publish, deliver, latenciesS } = recordOf(["a", "b"]);
    for (const from of ["a", "b"])
      publish({ from, sample: 7, timestampMs: 1000, takenUs: 1_000_000, sentUs: 1_500_000 });
    deliver({ from: "b", timestampMs: 1000, atUs: 2_000_000 });
    expect(latenciesS()).toEqual([1]);
  });

  it("does not include the age of a sample that a heartbeat repeats", () => {
    const { metrics } = runText(`
title: heartbeats
duration: 2 h
nodes: { count: 2, bootSpread: 0 s, clockDrift: 0 ppm }
topology: { kind: line, link: { kind: ideal, latency: 10 ms } }
sensor: { kind: vibration, every: 90 min, probability: 0 % }
encoder: { kind: level-hdc, range: [20 Hz, 80 Hz] }
audience: all
protocols: { resonance: { threshold: 2, jitter: 0 s, heartbeat: 5 min } }
`).protocols.resonance;
    expect(metrics.transmissions).toBeGreaterThan(20);
    expect(metrics.deliveries).toBeGreaterThan(20);
    // Encoding takes milliseconds, the link 10 ms; the sample that is repeated is up to two hours old.
    expect(metrics.latencyS!.max).toBeLessThan(0.1);
  });
});
