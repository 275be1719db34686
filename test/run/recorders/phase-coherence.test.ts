// Phase synchronisation of the nodes' wake-ups. The order parameter is Kuramoto's: 1 if all phases are equal, 0 if they cancel.
// A node that reports a guard time (`guardUs`) considers itself locked.
import { describe, expect, it } from "vitest";
import { computeMetricGroup } from "../../../src/run/base/metric-types.ts";
import { COHERENCE_METRICS } from "../../../src/run/metrics/declared/startup-metrics.ts";
import { CoherenceRecord } from "../../../src/run/recorders/phase-coherence.ts";
import { outputOfShipped } from "../../support/scenarios.ts";

const PERIOD_US = 100_000;
const GUARD_US = 5000;

const metricsOf = (record: CoherenceRecord) => computeMetricGroup(COHERENCE_METRICS, record);

const endSlice = (record: CoherenceRecord, nowUs: number, neighbours = (_node: number): number[] => []) =>
  record.sliceEnds(1, { kernel: { nowUs }, linkLayer: { neighbours } } as never);

/** Records that a node wakes up at `wakeUs` and every `periodUs` from then on. */
function reportWakeUps(record: CoherenceRecord, { node, wakeUs = 0, periodUs = PERIOD_US, guardUs, atUs = 0 }) {
  record.keptRhythm(node, wakeUs, periodUs, guardUs, atUs);
}

/** A record of nodes at these phases (in cycles), sampled once. */
function recordOf(phases: readonly number[], guardUs?: number): CoherenceRecord {
  const record = new CoherenceRecord(phases.length);
  phases.forEach((phase, node) => {
    reportWakeUps(record, { node, wakeUs: -phase * PERIOD_US, guardUs, atUs: 1000 + node });
  });
  endSlice(record, 2_000_000);
  return record;
}

describe("CoherenceRecord", () => {
  it("neither waits for an excluded node nor plots it", () => {
    const record = new CoherenceRecord(2);
    record.excludedFromLock(0);
    record.booted(0);
    reportWakeUps(record, { node: 1, guardUs: 1, atUs: 5 });
    expect([record.lockedUs, record.snapshots[0].lockedShare, record.shown]).toEqual([5, 1, [1]]);
  });

  it("has null metrics if no node reports a phase", () => {
    const record = new CoherenceRecord(3);
    endSlice(record, 1);
    expect(metricsOf(record)).toEqual({
      orderParameter: null,
      lockTimeS: null,
      residualJitterUs: null,
      neighbourOffsetUs: null,
      settlingTimeS: null,
      lockedShare: null,
    });
    expect(record.snapshots).toEqual([]);
  });

  it("computes the order parameter whether or not nodes consider themselves locked", () => {
    expect(metricsOf(recordOf([0.2, 0.2, 0.2])).orderParameter).toBeCloseTo(1, 12);
    expect(metricsOf(recordOf([0, 0.25, 0.5, 0.75])).orderParameter).toBeLessThan(1e-9);
    expect(metricsOf(recordOf([0.2, 0.2, 0.2]))).toMatchObject({
      lockTimeS: null,
      residualJitterUs: null,
    });
  });

  it("measures offsets from the mean phase once nearly all nodes are locked", () => {
    const record = recordOf([0.1, 0.1, 0.13, 0.07], GUARD_US);
    // The last node reports at 1000 + 3 µs.
    expect(metricsOf(record).lockTimeS).toBeCloseTo(0.001003, 12);
    // Two are off by 0.03 of a cycle, 3000 µs, and two are not.
    expect(metricsOf(record).residualJitterUs!).toBeCloseTo(3000 / Math.SQRT2, 6);
    expect([...record.snapshots.at(-1)!.aheadUs].map(Math.round)).toEqual([0, 0, 3000, -3000]);
    expect(record.snapshots.at(-1)!.lockedShare).toBe(1);
  });

  it("measures the offset between neighbours, which in a line is far below that between its ends", () => {
    const record = new CoherenceRecord(9);
    for (let node = 0; node < 9; node++) reportWakeUps(record, { node, wakeUs: 100 * node, guardUs: GUARD_US });
    endSlice(record, 1e6, (node) => [node - 1, node + 1].filter((other) => other >= 0 && other < 9));
    expect(metricsOf(record).neighbourOffsetUs).toBeCloseTo(100, 6);
    expect(metricsOf(record).residualJitterUs).toBeCloseTo(100 * Math.sqrt(60 / 9), 3);
    record.warmupEnds();
    expect(metricsOf(record)).toMatchObject({ neighbourOffsetUs: null, residualJitterUs: null });
  });

  it.each([
    ["when the jitter falls below 50 µs for good", (minute) => (minute >= 30 ? 49 : 51), 30 * 60],
    ["only after an early relapse", (minute) => (minute < 10 || minute === 39 ? 51 : 0), 40 * 60],
    ["despite a later one", (minute) => (minute < 10 || minute === 41 ? 51 : 0), 10 * 60],
    ["in the last fifth of a run", (minute) => (minute >= 80 ? 0 : 51), 80 * 60],
    ["never if the jitter stays higher", () => 51, null],
    ["never through a dip at the end", (minute) => (minute >= 95 ? 0 : 51), null],
  ])("lets the lock settle %s", (_, jitterUs, settlingTimeS) => {
    const record = new CoherenceRecord(2);
    reportWakeUps(record, { node: 0, guardUs: GUARD_US });
    for (let minute = 1; minute <= 100; minute++) {
      reportWakeUps(record, { node: 1, wakeUs: 2 * jitterUs(minute), guardUs: GUARD_US, atUs: minute * 60e6 });
      endSlice(record, minute * 60e6);
      if (minute === 70) record.warmupEnds();
    }
    expect(metricsOf(record).settlingTimeS).toBe(settlingTimeS);
  });

  it("follows clocks that drift apart", () => {
    const record = new CoherenceRecord(2);
    reportWakeUps(record, { node: 0, guardUs: GUARD_US });
    reportWakeUps(record, { node: 1, periodUs: PERIOD_US * 1.001, guardUs: GUARD_US });
    // After ten periods the second clock is 1,000 µs behind the first, and each is half of that from the mean.
    endSlice(record, 10 * PERIOD_US);
    const [first, second] = record.snapshots.at(-1)!.aheadUs;
    expect(first - second).toBeCloseTo(1000, -1);
  });

  it("excludes dead nodes, and includes them again when they boot", () => {
    const record = recordOf([0, 0, 0.5], GUARD_US);
    record.died(2);
    record.died(2);
    endSlice(record, 3_000_000);
    expect(metricsOf(record).orderParameter).toBeCloseTo(1, 12);
    expect(record.snapshots.at(-1)!.lockedShare).toBe(1);
    expect(record.snapshots.at(-1)!.aheadUs[2]).toBeNaN();
    record.booted(2);
    endSlice(record, 4_000_000);
    expect(record.snapshots.at(-1)!.lockedShare).toBeCloseTo(2 / 3, 12);
  });

  it("shows at most 48 nodes", () => {
    expect(new CoherenceRecord(10).shown).toHaveLength(10);
    expect(new CoherenceRecord(1000).shown).toHaveLength(48);
  });
});

describe("the phase-locking scenario", () => {
  // Its protocols are resonance, resonance-por (the same with phase locking) and beacons-only (phase locking without data).
  const { result, tables } = outputOfShipped("por-locking", ["duration=30 min"], { tables: true });
  const metricsFor = (name: string) => result.protocols[name].metrics;

  it("locks, reports lock time and jitter, and keeps its delivery ratio", () => {
    const locked = metricsFor("resonance-por");
    expect(locked.orderParameter!).toBeGreaterThan(0.99);
    expect(locked.lockTimeS!).toBeLessThan(600);
    expect(locked.residualJitterUs!).toBeLessThan(2500);
    expect(locked.deliveryRatio!).toBeGreaterThan(metricsFor("resonance").deliveryRatio! - 0.02);
    expect(metricsFor("resonance")).toMatchObject({ orderParameter: null, lockTimeS: null, residualJitterUs: null });
  });

  it("uses less than half the transmit energy per broadcast, including beacons", () => {
    const broadcasts = (name: string) =>
      metricsFor(name).transmissions + metricsFor(name).forwards + (metricsFor(name).facts.beacon ?? 0);
    expect(metricsFor("resonance-por").energyByStateJ.transmit / broadcasts("resonance-por")).toBeLessThan(
      metricsFor("resonance").energyByStateJ.transmit / broadcasts("resonance") / 2,
    );
    expect(metricsFor("beacons-only").transmissions).toBe(0);
    expect(metricsFor("beacons-only").energyByStateJ.transmit).toBeGreaterThan(0);
  });

  it("fills the coherence and phase tables", () => {
    const { coherence, phases } = tables!;
    expect(new Set(coherence.protocol)).toEqual(new Set(["resonance-por", "beacons-only"]));
    // One row for each of 25 nodes per snapshot.
    expect(phases.node).toHaveLength(coherence.protocol.length * 25);
    expect(coherence.orderParameter.every((r) => r >= 0 && r <= 1 + 1e-12)).toBe(true);
    expect(Math.min(...coherence.orderParameter)).toBeLessThan(0.6);
  });
});
