// Injected node faults (sensor errors, wrong clocks, duplicated or delayed frames) on a line of six sensors, compared with the run
// without faults (`faultless`). The sensors' episodes are the events to detect. A digest is a hash of all events of a run.
import { describe, expect, it } from "vitest";
import type { Observer } from "../../../sim/observer.ts";
import { valuesOf } from "../../support/diagnostics.ts";
import { runText } from "../../support/scenarios.ts";

const MIN = 60e6;

const scenario = (faults: readonly object[]) => `
title: Faults
duration: 30 min
nodes: { count: 6, gateways: 1 }
topology: { kind: line, link: { kind: lossy, latency: 2 ms } }
sensor: { kind: episodes, every: 10 s, baseline: 20 °C, noise: 0.1 °C, episode: { every: 8 min, lasts: 2 min, magnitude: [5 °C, 10 °C] } }
audience: { who: sink, tolerance: 1 °C, alarm: { outside: [16 °C, 24 °C] }, grace: 1 min }
encoder: { kind: level-hdc, range: [0 °C, 40 °C] }
protocols: { mqtt: , deadband: { delta: 1 °C }, resonance: { threshold: 0.01, route: tree } }
faults: ${JSON.stringify(faults)}`;

/** Records the messages delivered to the gateway. */
class DeliveryLog implements Observer {
  readonly all: { origin: string; value: number; stampMs: number; atUs: number }[] = [];

  delivered(_: number, origin: string, stampMs: number, value: number, _hops: number, atUs: number): void {
    this.all.push({ origin, value, stampMs, atUs });
  }

  of(name: string, { fromMin, untilMin }) {
    return this.all.filter(({ origin, atUs }) => origin === name && atUs >= fromMin * MIN && atUs < untilMin * MIN);
  }
}

function simulate(faults: readonly object[], change = (text: string) => text) {
  const deliveries: { [protocol: string]: DeliveryLog } = {};
  const result = runText(change(scenario(faults)), [], {
    observers: (protocol) => {
      deliveries[protocol] = new DeliveryLog();
      return [deliveries[protocol]];
    },
  });
  return { deliveries, result, digests: Object.values(result.protocols).map(({ digest }) => digest) };
}

const faultless = simulate([]);
const PROTOCOLS = ["mqtt", "deadband", "resonance"] as const;
const metricsOf = ({ result }: typeof faultless, protocol: string) => result.protocols[protocol]!.metrics;

describe("a faulty sensor", () => {
  const stuck = simulate([{ kind: "sensor-stuck", at: "1 min" }]);
  const drifting = simulate([{ kind: "sensor-drift", at: "5 min", for: "20 min", offset: "8 °C", within: "10 min" }]);

  it.each(PROTOCOLS)("misses all ground-truth events if it is stuck: %s", (protocol) => {
    expect(metricsOf(faultless, protocol).missedEvents).toBe(0);
    expect(metricsOf(stuck, protocol).missedEvents).toBe(metricsOf(stuck, protocol).trueEvents);
    expect(metricsOf(stuck, protocol).trueEvents).toBe(metricsOf(faultless, protocol).trueEvents);
  });

  it.each(PROTOCOLS)("raises false alarms if it drifts: %s", (protocol) => {
    expect(metricsOf(faultless, protocol).falseAlarms).toBe(0);
    expect(metricsOf(drifting, protocol).falseAlarms).toBeGreaterThan(0);
  });

  it("drifts linearly to its offset, and is correct again after the fault", () => {
    const medianOf = (deliveries: DeliveryLog, period) => {
      const values = deliveries.of("node-1", period).map(({ value }) => value);
      return values.sort((a, b) => a - b)[Math.floor(values.length / 2)]!;
    };
    const offsetIn = (period) =>
      medianOf(drifting.deliveries.mqtt!, period) - medianOf(faultless.deliveries.mqtt!, period);
    // The offset grows from 0 at 5 min to 8 °C at 15 min, and ends at 25 min.
    expect(offsetIn({ fromMin: 0, untilMin: 5 })).toBe(0);
    expect(offsetIn({ fromMin: 9.5, untilMin: 10.5 })).toBeGreaterThan(3);
    expect(offsetIn({ fromMin: 9.5, untilMin: 10.5 })).toBeLessThan(5);
    expect(offsetIn({ fromMin: 16, untilMin: 25 })).toBeCloseTo(8, 0);
    expect(offsetIn({ fromMin: 26, untilMin: 30 })).toBe(0);
  });

  it("adds noise that does not change if the fault also covers another node", () => {
    const noisy = { kind: "sensor-noise", who: ["node-1"], at: "5 min", noise: "2 °C" };
    const valuesOf = (faults: readonly object[]) =>
      simulate(faults)
        .deliveries.mqtt!.of("node-1", { fromMin: 6, untilMin: 30 })
        .map(({ value }) => value);
    const correct = faultless.deliveries.mqtt!.of("node-1", { fromMin: 6, untilMin: 30 }).map(({ value }) => value);
    const wrong = valuesOf([noisy]);
    const spread = Math.sqrt(wrong.reduce((sum, value, i) => sum + (value - correct[i]!) ** 2, 0) / wrong.length);
    expect(spread).toBeGreaterThan(1.5);
    expect(spread).toBeLessThan(2.5);
    expect(valuesOf([{ ...noisy, who: ["node-1", "node-2"] }])).toEqual(wrong);
  });
});

describe("a faulty clock", () => {
  it("shifts timestamps, and messages are still delivered in order after it is reset", () => {
    const { deliveries } = simulate([{ kind: "clock", who: ["node-2"], at: "10 min", for: "10 min", ahead: "1 h" }]);
    const shiftsMsIn = (period) => {
      const correct = faultless.deliveries.mqtt!.of("node-2", period);
      return deliveries.mqtt!.of("node-2", period).map(({ stampMs }, i) => stampMs - correct[i]!.stampMs);
    };
    expect(new Set(shiftsMsIn({ fromMin: 0, untilMin: 10 }))).toEqual(new Set([0]));
    expect(new Set(shiftsMsIn({ fromMin: 10.5, untilMin: 20 }))).toEqual(new Set([3_600_000]));
    const after = deliveries.mqtt!.of("node-2", { fromMin: 20.5, untilMin: 30 }).map(({ stampMs }) => stampMs);
    expect(after).toHaveLength(faultless.deliveries.mqtt!.of("node-2", { fromMin: 20.5, untilMin: 30 }).length);
    expect(after).toEqual([...new Set(after)].sort((a, b) => a - b));
  });
});

describe("a temporary clock offset", () => {
  const all = [...PROTOCOLS, "coap", "mqtt-sn"] as const;
  // A minimum report interval makes each node depend on the time of its last report.
  const change = (text: string) =>
    text
      .replace("encoder:", "reporting: { apart: 30 s }\nencoder:")
      .replace("mqtt: ,", "mqtt: , mqtt-sn: { delta: 0.1 °C }, coap: { delta: 0.1 °C },");
  const correct = simulate([], change);
  const withoutTimestamps = ({ deliveries }: typeof correct, protocol: string) =>
    deliveries[protocol]!.all.map(({ origin, value, atUs }) => [origin, value, atUs]);

  it.each(["ahead", "behind"])("(%s) changes the timestamps of messages and nothing else", (way) => {
    const wrong = simulate([{ kind: "clock", at: "5 min", for: "3 min", [way]: "3 h" }], change);
    for (const protocol of all) {
      expect(withoutTimestamps(wrong, protocol), protocol).toEqual(withoutTimestamps(correct, protocol));
      const stamps = wrong.deliveries[protocol]!.all.map(({ stampMs }) => stampMs);
      expect(stamps, protocol).not.toEqual(correct.deliveries[protocol]!.all.map(({ stampMs }) => stampMs));
    }
  });
});

describe("duplicated and delayed frames", () => {
  it("show up as duplicates and as latency", () => {
    const twice = simulate([{ kind: "duplicated", who: "gateways", at: "0 s" }]);
    const late = simulate([{ kind: "delayed", who: "gateways", at: "0 s", by: "5 s", share: "50 %" }]);
    expect(metricsOf(faultless, "deadband").duplicates).toBe(0);
    expect(metricsOf(twice, "deadband").duplicates).toBeGreaterThan(0);
    expect(metricsOf(twice, "deadband").deliveryRatio).toBe(metricsOf(faultless, "deadband").deliveryRatio);
    expect(metricsOf(faultless, "deadband").latencyS!.max).toBeLessThan(1);
    expect(metricsOf(late, "deadband").latencyS!.max).toBeGreaterThan(5);
    // Only a share of the frames is delayed, so the mean stays well below the delay.
    expect(metricsOf(late, "deadband").latencyS!.mean).toBeLessThan(4);
  });
});

it("random node faults replay identically from the result's fault list", () => {
  const randomFaults = [
    { kind: "sensor-noise", pick: 2, every: "5 min", for: "3 min", noise: "3 °C" },
    { kind: "sensor-drift", pick: 1, every: "4 min", gain: 1.1, offset: "-2 °C" },
    { kind: "clock", pick: 1, every: "4 min", for: "2 min", behind: "1 min", drift: "500 ppm" },
    { kind: "duplicated", every: "4 min", for: "5 min", share: "20 %" },
    { kind: "delayed", pick: "50 %", every: "4 min", for: "5 min", share: "20 %", by: "300 ms" },
  ];
  const { result, digests } = simulate(randomFaults);
  expect(new Set(result.faults!.map(({ kind }) => kind)).size).toBe(5);
  const replayed = simulate(result.faults!);
  expect(replayed.result.faults).toEqual(result.faults);
  expect(replayed.digests).toEqual(digests);
});

it("a fault without effect, a stuck sensor at a gateway that has none, is reported", () => {
  const { diagnostics } = simulate([{ kind: "sensor-stuck", who: "gateways", at: "1 min" }]).result;
  expect(valuesOf(diagnostics, "ineffective-faults")).toEqual({ count: 1, total: 1, firstAtUs: 60e6 });
});
