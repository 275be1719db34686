import fc from "fast-check";
import { describe, expect, it } from "vitest";
import type { EstimateRow, StepRow } from "../../../src/run/estimates/evaluation-result.ts";
import { downsampleSeries, type NodeSeries } from "../../../src/run/tables/time-series-tables.ts";

/** One sample per second. Each protocol delivers a subset of them 0.1 s later. */
function linesOf(values: readonly number[], filters: readonly ((sample: number) => boolean)[]): NodeSeries {
  const truth = values.map((value, i): StepRow => ({ node: 0, atS: i, value }));
  const beliefs = filters.map((isDelivered) =>
    truth
      .filter(({ atS }) => isDelivered(atS))
      .map((row): EstimateRow => ({ ...row, atS: row.atS + 0.1, takenS: row.atS })),
  );
  return { truth, beliefs };
}

const at = (rows: readonly StepRow[], atS: number) => rows.findLast((row) => row.atS <= atS);
const rowsOf = ({ truth, beliefs }: NodeSeries) => beliefs.reduce((sum, { length }) => sum + length, truth.length);

/** The number of estimates whose value the plotted ground truth did not have at their sample time. */
const unfounded = ({ truth, beliefs }: NodeSeries) =>
  beliefs.flat().filter(({ takenS, value }) => at(truth, takenS)?.value !== value).length;

/** The number of plotted ground-truth values at which an estimate differs from its full-resolution value. */
const late = (drawn: NodeSeries, whole: NodeSeries, protocol: number) =>
  drawn.truth.filter(({ atS }) => {
    const end = drawn.truth.find((row) => row.atS > atS)?.atS ?? Number.POSITIVE_INFINITY;
    const held = Math.min(end, atS + 1) - 1e-3;
    return at(drawn.beliefs[protocol], held)?.value !== at(whole.beliefs[protocol], held)?.value;
  }).length;

const series = fc.array(fc.integer({ min: 0, max: 1000 }), { minLength: 1, maxLength: 400 });
// Pseudo-random values from 0 to 100, with two spikes. `beliefs` are the estimates, one series per protocol.
const values = Array.from({ length: 4000 }, (_, k) => (k === 1777 ? 999 : k === 2222 ? -999 : (k * 7919) % 101));
const whole = linesOf(values, [() => true, (k) => k % 3 === 0, (k) => k % 50 === 7]);

describe("downsampling of ground truth and estimates", () => {
  it("keeps short series unchanged, and limits long ones to the requested rows", () => {
    fc.assert(
      fc.property(series, fc.integer({ min: 60, max: 600 }), (one, most) => {
        const lines = linesOf(one, [() => true, (k) => k % 4 === 1]);
        const kept = downsampleSeries(lines, most);
        if (rowsOf(lines) <= most) expect(kept).toBe(lines);
        expect(rowsOf(kept)).toBeLessThanOrEqual(Math.max(most, 60));
        for (const rows of [kept.truth, ...kept.beliefs]) {
          expect(rows.map(({ atS }) => atS)).toEqual(rows.map(({ atS }) => atS).sort((a, b) => a - b));
        }
      }),
    );
  });

  it("keeps the first, the last and the extreme ground-truth values", () => {
    const { truth } = downsampleSeries(whole, 600);
    expect([truth[0].atS, truth.at(-1)!.atS]).toEqual([0, 3999]);
    expect([999, -999].map((peak) => truth.find(({ value }) => value === peak)?.atS)).toEqual([1777, 2222]);
  });

  it("keeps the sample behind every estimate, and makes few estimates appear late (none for send-all)", () => {
    const kept = downsampleSeries(whole, 600);
    expect(rowsOf(kept)).toBeGreaterThan(300);
    expect(unfounded(kept)).toBe(0);
    const seemLate = whole.beliefs.map((_, protocol) => late(kept, whole, protocol));
    expect(seemLate[0]).toBe(0);
    for (const few of seemLate) expect(few).toBeLessThan(0.15 * kept.truth.length);
  });

  it("by independent striding fails both checks (broken twin)", () => {
    const every = <Row>(rows: readonly Row[], step: number) => rows.filter((_, i) => i % step === 0);
    const apart = { truth: every(whole.truth, 7), beliefs: whole.beliefs.map((rows) => every(rows, 5)) };
    expect(unfounded(apart)).toBeGreaterThan(100);
    expect(late(apart, whole, 0)).toBeGreaterThan(100);
  });
});
