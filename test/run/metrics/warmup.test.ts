// The warm-up is the first part of a run, which is simulated but excluded from the metrics. The start-up is the time that a
// protocol needs to align its encoders and lock its phases. A digest is a hash of all events of a run.
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { AlignmentRecord } from "../../../src/run/recorders/alignment-record.ts";
import { CoherenceRecord } from "../../../src/run/recorders/phase-coherence.ts";
import { RunRecord } from "../../../src/run/recorders/run-record.ts";
import { StartupRecord } from "../../../src/run/recorders/startup-cost.ts";
import type { Metrics } from "../../../src/run/result/result.ts";
import { run } from "../../../src/run/run.ts";
import { runText, scenarioOf } from "../../support/scenarios.ts";

const FIELD = `title: warm-up
duration: 20 min
nodes: { count: 4, placement: { kind: grid, spacing: 25 m } }
radio: { kind: ieee802154 }
sensor: { kind: episodes, every: 10 s, baseline: 50 Hz, noise: 2 Hz, episode: { every: 4 min, lasts: 1 min, magnitude: [15 Hz, 30 Hz] } }
encoder: { kind: level-hdc, dimensions: 96, range: [20 Hz, 80 Hz] }
audience: { who: sink, tolerance: 3 Hz, alarm: { outside: [46 Hz, 54 Hz] }, grace: 5 s }
protocols: { mqtt: , resonance: { threshold: 0.15 } }
`;
const ALIGNED = FIELD.replace(/protocols:.*/, "protocols: { resonance-aligned: { alignment: { anchors: 192 } } }");
const S = 1e6;

const sum = (values: ArrayLike<number>) => Array.from(values).reduce((a, b) => a + (b || 0), 0);

describe("a warm-up", () => {
  const whole = runText(FIELD);

  it("changes no digest, and excludes exactly what a run of its length counts", async () => {
    const counts = ["samples", "transmissions", "expectedDeliveries", "events", "falseAlarms", "changes"] as const;
    await fc.assert(
      fc.property(fc.integer({ min: 60, max: 1100 }), (warmupS) => {
        const rest = runText(FIELD, [`warmup=${warmupS} s`]);
        const first = runText(FIELD, [`duration=${warmupS} s`]);
        expect(rest.warmupS).toBe(warmupS);
        for (const [name, { digest, metrics }] of Object.entries(whole.protocols)) {
          const [before, after] = [first, rest].map(({ protocols }) => protocols[name].metrics);
          expect(rest.protocols[name].digest).toBe(digest);
          for (const key of [...counts, "anomalousSamples"] as const)
            expect(before[key]! + after[key]!, key).toBe(metrics[key]);
          for (const key of ["energyJ", "aliveS"] as const)
            expect(before[key] + after[key]).toBeCloseTo(metrics[key], 6);
          expect(after.warmupEnergyJ).toBeCloseTo(before.energyJ, 9);
          expect(after.warmupBytes! + after.bytesOnAir).toBe(metrics.bytesOnAir);
          expect(after.deliveries).toBeLessThanOrEqual(after.expectedDeliveries);
          expect(after.busiestTenthJ / after.energyJ).toSatisfy((share: number) => share >= 0.1 && share < 0.2);
        }
      }),
      { numRuns: 4, seed: 1 },
    );
  });

  it("leaves the normalised load and throughput of steady traffic as they are", () => {
    const steady = `title: steady traffic
duration: 100 s
nodes: { count: 1, bootSpread: 0 s, placement: { kind: line, spacing: 5 m } }
radio: { kind: ieee802154 }
traffic: { kind: periodic, every: 1 s, size: 40 B }
protocols: { p: { kind: send-all } }`;
    const [all, half] = ["0 s", "50 s"].map((warmup) => runText(steady, [`warmup=${warmup}`]).protocols.p.metrics);
    for (const key of ["normalisedLoad", "normalisedThroughput"] as const)
      expect(half[key]! / all[key]!, key).toBeCloseTo(1, 1);
  });

  it("of zero changes nothing", () => {
    expect(runText(FIELD, ["warmup=0 s"])).toEqual(whole);
  });

  it("keeps the estimates that the sink received during it", () => {
    expect(whole.protocols.resonance.metrics.unknownShare).toBeGreaterThan(0);
    expect(runText(FIELD, ["warmup=5 min"]).protocols.resonance.metrics.unknownShare).toBe(0);
  });

  it("has to be shorter than the run", () => {
    expect(() => runText(FIELD, ["warmup=20 min"])).toThrow(expect.objectContaining({ path: ["warmup"] }));
  });

  it("counts a message published during it neither as sent nor as delivered, however late it arrives", () => {
    const counted = (warmupUs: number) => {
      const [SENSOR, SINK] = [0, 1];
      const record = new RunRecord({
        nodes: [{ name: "node" }, { name: "sink" }],
        subscribers: Int32Array.of(-1, SINK),
        warmupUs,
      });
      const publish = ({ sample, timestamp, atS }) => record.published(SENSOR, sample, timestamp, atS * S, atS * S);
      const deliver = ({ timestamp, atS, value = 0, hops = 1 }) =>
        record.delivered(SINK, "node", timestamp, value, hops, atS * S);
      publish({ sample: 0, timestamp: 1, atS: 9 });
      record.noted(SENSOR, "message-sent", 9 * S);
      publish({ sample: 1, timestamp: 2, atS: 11 });
      deliver({ timestamp: 1, atS: 12 });
      deliver({ timestamp: 2, atS: 12 });
      const delayS = 3;
      record.noted(SINK, "message-arrived", 12 * S, delayS);
      const { transmissions, deliveries, latencyS, counters } = record;
      return { transmissions, deliveries, maxLatencyS: latencyS.quantiles()!.max, counters: counters.size };
    };
    expect(counted(10 * S)).toEqual({ transmissions: 1, deliveries: 1, maxLatencyS: 1, counters: 0 });
    expect(counted(0)).toEqual({ transmissions: 2, deliveries: 2, maxLatencyS: 3, counters: 2 });
  });

  it("is excluded from the node table, but included in the timeline", () => {
    const { result, tables } = run(scenarioOf(ALIGNED, ["warmup=5 min"]), () => "", { tables: true });
    const { metrics } = result.protocols["resonance-aligned"];
    const { nodes, timeline, events } = tables!;
    for (const key of ["samples", "transmissions", "deliveries", "bytesOnAir", "missedEvents"] as const)
      expect(sum(nodes[key]), key).toBe(metrics[key]);
    expect(sum(nodes.transmitJ)).toBeCloseTo(metrics.energyByStateJ.transmit, 9);
    expect(events.startS.length).toBe(metrics.events);
    expect(sum(timeline.bytesOnAir)).toBe(metrics.bytesOnAir + metrics.warmupBytes!);
    expect(metrics.setUp.bytes).toBe(0);
  });

  it("applies in a forked run, whose settings change in mid-run, but cannot itself change", () => {
    const forked = (warmup: string) => {
      const forks = [{ atUs: 120 * S, scenario: scenarioOf(FIELD, [`warmup=${warmup}`, "seed=2"]) }];
      return run(scenarioOf(FIELD, ["warmup=5 min"]), () => "", { forks }).result;
    };
    // Four nodes, with a sample every 10 s for 15 min.
    expect(forked("5 min").protocols.mqtt.metrics.samples).toBe(4 * 90);
    expect(() => forked("6 min")).toThrow(expect.objectContaining({ path: ["warmup"] }));
  });
});

describe("a lifetime after a warm-up", () => {
  const metricsOf = (...set: string[]): Metrics => runText(ALIGNED, set).protocols["resonance-aligned"].metrics;

  it("matches the observed battery life, even if the start-up uses much of the battery", () => {
    const small = ["nodes.count=1", "battery.capacity=0.1 mAh"];
    const seen = metricsOf(...small, "duration=6 h").lifeDays!;
    const projected = metricsOf(...small, "warmup=5 min").lifeDays!;
    expect(seen.projected).toBe(false);
    expect(projected.projected).toBe(true);
    expect(Math.abs(projected.firstDead / seen.firstDead - 1)).toBeLessThan(0.02);
    expect(metricsOf(...small).lifeDays!.firstDead / seen.firstDead).toBeLessThan(0.9);
  });

  it("is not known for a node that a fault took down during the warm-up", () => {
    const down = ["nodes.count=1", "faults=[{ kind: down, who: all, at: 2 min }]"];
    expect(metricsOf(...down, "warmup=5 min").lifeDays).toBeNull();
  });
});

describe("the start-up", () => {
  /**
   * One node that aligns after 10 s and locks after 20 s. It uses 1 B and 1 J per second, plus `extra` of each during
   * start-up.
   */
  function started({ extra, isAligned = true }) {
    const [alignment, coherence] = [new AlignmentRecord(1, new Set()), new CoherenceRecord(1)];
    let nowS = 0;
    const startup = new StartupRecord([], alignment, coherence, () => ({
      bytes: nowS + extra,
      energyJ: nowS + extra,
    }));
    alignment.booted(0);
    const observers = [alignment, startup];
    for (const one of observers) one.noted(0, "aligning", 0);
    nowS = 10;
    const [error, limit] = [isAligned ? 0 : 1, 0.1];
    for (const one of observers) one.noted(0, "alignment-error", nowS * S, error, limit);
    // Reporting a wake-up schedule with a guard time means that the node is locked.
    const [wakeUs, periodUs, guardUs] = [0, S, 1];
    for (nowS of [20, 30])
      for (const one of [coherence, startup]) one.keptRhythm(0, wakeUs, periodUs, guardUs, nowS * S);
    nowS = 100;
    return startup;
  }

  it("ends when nodes are both aligned and locked", () => {
    expect(started({ extra: 5 }).completed).toEqual({ endUs: 20 * S, bytes: 25, energyJ: 25 });
    expect(started({ extra: 5, isAligned: false }).completed).toBeUndefined();
  });

  it("costs the same as a warm-up of its length", () => {
    const metricsOf = (...set: string[]) =>
      runText(ALIGNED, ["duration=4 min", ...set]).protocols["resonance-aligned"].metrics;
    const { startupS, alignTimeS, startupBytes, startupEnergyJ } = metricsOf();
    expect(startupS).toBe(alignTimeS);
    const { warmupBytes, warmupEnergyJ } = metricsOf(`warmup=${Math.round(startupS! * S)} us`);
    expect(startupBytes! / warmupBytes!).toBeCloseTo(1, 2);
    expect(startupEnergyJ! / warmupEnergyJ!).toBeCloseTo(1, 2);
  });

  it("gets a warning in a short run only if the protocol aligns", () => {
    const codes = (text: string, duration: string) =>
      runText(text, [`duration=${duration}`])
        .diagnostics!.filter(({ protocol }) => protocol?.startsWith("resonance"))
        .map(({ code }) => code);
    expect(codes(ALIGNED, "4 min")).toContain("not-settled");
    expect(codes(ALIGNED.replace("count: 4,", "count: 4, bootSpread: 0 s,"), "100 ms")).toContain("startup-unfinished");
    expect(codes(FIELD, "4 min")).not.toContain("not-settled");
  });
});
