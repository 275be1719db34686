import { describe, expect, it } from "vitest";
import type { Observer } from "../../../sim/observer.ts";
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

/** Remembers what the gateway is told. */
class Told implements Observer {
  readonly all: { origin: string; value: number; stampMs: number; atUs: number }[] = [];

  delivered(_: number, origin: string, stampMs: number, value: number, _hops: number, atUs: number): void {
    this.all.push({ origin, value, stampMs, atUs });
  }

  of(name: string, fromMin: number, untilMin: number) {
    return this.all.filter(({ origin, atUs }) => origin === name && atUs >= fromMin * MIN && atUs < untilMin * MIN);
  }
}

function watched(faults: readonly object[], change = (text: string) => text) {
  const told: { [protocol: string]: Told } = {};
  const result = runText(change(scenario(faults)), [], {
    observers: (protocol) => {
      told[protocol] = new Told();
      return [told[protocol]];
    },
  });
  return { told, result, digests: Object.values(result.protocols).map(({ digest }) => digest) };
}

const plain = watched([]);
const PROTOCOLS = ["mqtt", "deadband", "resonance"] as const;
const metricsOf = ({ result }: typeof plain, protocol: string) => result.protocols[protocol]!.metrics;

describe("a wrong sensor", () => {
  const stuck = watched([{ kind: "sensor-stuck", at: "1 min" }]);
  const off = watched([{ kind: "sensor-drift", at: "5 min", for: "20 min", offset: "8 °C", within: "10 min" }]);

  it.each(PROTOCOLS)("hides alarms where it is stuck, and is judged by the truth: %s", (protocol) => {
    expect(metricsOf(plain, protocol).missedEvents).toBe(0);
    expect(metricsOf(stuck, protocol).missedEvents).toBe(metricsOf(stuck, protocol).trueEvents);
    expect(metricsOf(stuck, protocol).trueEvents).toBe(metricsOf(plain, protocol).trueEvents);
  });

  it.each(PROTOCOLS)("raises false alarms where it drifts: %s", (protocol) => {
    expect(metricsOf(plain, protocol).falseAlarms).toBe(0);
    expect(metricsOf(off, protocol).falseAlarms).toBeGreaterThan(0);
  });

  it("grows evenly to its offset and is right again afterwards", () => {
    const meanOf = (told: Told, from: number, until: number) => {
      const calm = told.of("node-1", from, until).map(({ value }) => value);
      return calm.sort((a, b) => a - b)[Math.floor(calm.length / 2)]!;
    };
    const gap = (from: number, until: number) =>
      meanOf(off.told.mqtt!, from, until) - meanOf(plain.told.mqtt!, from, until);
    expect(gap(0, 5)).toBe(0);
    expect(gap(9.5, 10.5)).toBeGreaterThan(3);
    expect(gap(9.5, 10.5)).toBeLessThan(5);
    expect(gap(16, 25)).toBeCloseTo(8, 0);
    expect(gap(26, 30)).toBe(0);
  });

  it("adds noise of its own to each node, which one more fault leaves as it is", () => {
    const noisy = { kind: "sensor-noise", who: ["node-1"], at: "5 min", noise: "2 °C" };
    const valuesOf = (faults: readonly object[]) =>
      watched(faults)
        .told.mqtt!.of("node-1", 6, 30)
        .map((t) => t.value);
    const right = plain.told.mqtt!.of("node-1", 6, 30).map(({ value }) => value);
    const wrong = valuesOf([noisy]);
    const spread = Math.sqrt(wrong.reduce((sum, value, i) => sum + (value - right[i]!) ** 2, 0) / wrong.length);
    expect(spread).toBeGreaterThan(1.5);
    expect(spread).toBeLessThan(2.5);
    expect(valuesOf([{ ...noisy, who: ["node-1", "node-2"] }])).toEqual(wrong);
  });
});

describe("a wrong clock", () => {
  it("stamps messages with its own time, and they count as new when it is set back", () => {
    const { told } = watched([{ kind: "clock", who: ["node-2"], at: "10 min", for: "10 min", ahead: "1 h" }]);
    const gaps = (from: number, until: number) => {
      const right = plain.told.mqtt!.of("node-2", from, until);
      return told.mqtt!.of("node-2", from, until).map(({ stampMs }, i) => stampMs - right[i]!.stampMs);
    };
    expect(new Set(gaps(0, 10))).toEqual(new Set([0]));
    expect(new Set(gaps(10.5, 20))).toEqual(new Set([3_600_000]));
    const after = told.mqtt!.of("node-2", 20.5, 30).map(({ stampMs }) => stampMs);
    expect(after).toHaveLength(plain.told.mqtt!.of("node-2", 20.5, 30).length);
    expect(after).toEqual([...new Set(after)].sort((a, b) => a - b));
  });
});

describe("a clock that is set wrong for a while", () => {
  const all = [...PROTOCOLS, "coap", "mqtt-sn"] as const;
  // Reports are far apart, so that each node has to know when it spoke last.
  const change = (text: string) =>
    text
      .replace("encoder:", "reporting: { apart: 30 s }\nencoder:")
      .replace("mqtt: ,", "mqtt: , mqtt-sn: { delta: 0.1 °C }, coap: { delta: 0.1 °C },");
  const right = watched([], change);
  const told = ({ told }: typeof right, protocol: string) =>
    told[protocol]!.all.map(({ origin, value, atUs }) => [origin, value, atUs]);

  it.each(["ahead", "behind"])("%s changes what messages say of time, and nothing else", (way) => {
    const wrong = watched([{ kind: "clock", at: "5 min", for: "3 min", [way]: "3 h" }], change);
    for (const protocol of all) {
      expect(told(wrong, protocol), protocol).toEqual(told(right, protocol));
      const stamps = wrong.told[protocol]!.all.map(({ stampMs }) => stampMs);
      expect(stamps, protocol).not.toEqual(right.told[protocol]!.all.map(({ stampMs }) => stampMs));
    }
  });
});

describe("frames that arrive twice or late", () => {
  it("are told as duplicates, or later", () => {
    const twice = watched([{ kind: "duplicated", who: "gateways", at: "0 s" }]);
    const late = watched([{ kind: "delayed", who: "gateways", at: "0 s", by: "5 s", share: "50 %" }]);
    expect(metricsOf(plain, "deadband").duplicates).toBe(0);
    expect(metricsOf(twice, "deadband").duplicates).toBeGreaterThan(0);
    expect(metricsOf(twice, "deadband").deliveryRatio).toBe(metricsOf(plain, "deadband").deliveryRatio);
    expect(metricsOf(plain, "deadband").latencyS!.max).toBeLessThan(1);
    expect(metricsOf(late, "deadband").latencyS!.max).toBeGreaterThan(5);
    expect(metricsOf(late, "deadband").latencyS!.p10 ?? 0).toBeLessThan(1);
  });
});

it("wrong nodes replay as they were drawn, and those that change nothing are told", () => {
  const byChance = [
    { kind: "sensor-noise", pick: 2, every: "5 min", for: "3 min", noise: "3 °C" },
    { kind: "sensor-drift", pick: 1, every: "4 min", gain: 1.1, offset: "-2 °C" },
    { kind: "clock", pick: 1, every: "4 min", for: "2 min", behind: "1 min", drift: "500 ppm" },
    { kind: "duplicated", every: "4 min", for: "5 min", share: "20 %" },
    { kind: "delayed", pick: "50 %", every: "4 min", for: "5 min", share: "20 %", by: "300 ms" },
  ];
  const { result, digests } = watched(byChance);
  expect(new Set(result.faults!.map(({ kind }) => kind)).size).toBe(5);
  const replayed = watched(result.faults!);
  expect(replayed.result.faults).toEqual(result.faults);
  expect(replayed.digests).toEqual(digests);
  const { warnings } = watched([{ kind: "sensor-stuck", who: "gateways", at: "1 min" }]).result;
  expect(warnings.join()).toContain("1 of 1 fault changed nothing. The first affected gateway after 1 min.");
});
