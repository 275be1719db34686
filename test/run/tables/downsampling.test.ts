// For plotting, a node's true readings (`truth`) and each protocol's estimates of them (`beliefs`) are reduced to a limited number
// of rows. The reduction must not make a protocol look wrong or late.
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import type { EstimateRow, StepRow } from "../../../src/run/evaluation/evaluation-result.ts";
import { downsampleSeries, type NodeSeries } from "../../../src/run/tables/time-series-tables.ts";

/** One sample per second. Each protocol delivers a subset of them 0.1 s later. */
function seriesOf(values: readonly number[], filters: readonly ((sample: number) => boolean)[]): NodeSeries {
  const truth = values.map((value, i): StepRow => ({ node: 0, atS: i, value }));
  const beliefs = filters.map((isDelivered) =>
    truth
      .filter(({ atS }) => isDelivered(atS))
      .map((row): EstimateRow => ({ ...row, atS: row.atS + 0.1, takenS: row.atS })),
  );
  return { truth, beliefs };
}

const rowAt = (rows: readonly StepRow[], atS: number) => rows.findLast((row) => row.atS <= atS);
const rowsOf = ({ truth, beliefs }: NodeSeries) => beliefs.reduce((sum, { length }) => sum + length, truth.length);

/** The number of estimates whose value the plotted ground truth did not have at their sample time. */
const countWithoutSample = ({ truth, beliefs }: NodeSeries) =>
  beliefs.flat().filter(({ takenS, value }) => rowAt(truth, takenS)?.value !== value).length;

/** The number of plotted ground-truth values at which an estimate differs from its full-resolution value. */
const countLate = (drawn: NodeSeries, whole: NodeSeries, protocol: number) =>
  drawn.truth.filter(({ atS }) => {
    const end = drawn.truth.find((row) => row.atS > atS)?.atS ?? Number.POSITIVE_INFINITY;
    const held = Math.min(end, atS + 1) - 1e-3;
    return rowAt(drawn.beliefs[protocol], held)?.value !== rowAt(whole.beliefs[protocol], held)?.value;
  }).length;

const series = fc.array(fc.integer({ min: 0, max: 1000 }), { minLength: 1, maxLength: 400 });
// Pseudo-random values from 0 to 100, with two spikes.
const values = Array.from({ length: 4000 }, (_, k) => (k === 1777 ? 999 : k === 2222 ? -999 : (k * 7919) % 101));
/** Three protocols, which deliver every sample (send-all), every third and every fiftieth. */
const whole = seriesOf(values, [() => true, (k) => k % 3 === 0, (k) => k % 50 === 7]);
const SEND_ALL = 0;
const MAX_ROWS = 600;

describe("downsampling of ground truth and estimates", () => {
  it("keeps short series unchanged, and limits long ones to the requested rows", async () => {
    await fc.assert(
      fc.property(series, fc.integer({ min: 60, max: 600 }), (one, maxRows) => {
        const lines = seriesOf(one, [() => true, (k) => k % 4 === 1]);
        const kept = downsampleSeries(lines, maxRows);
        if (rowsOf(lines) <= maxRows) expect(kept).toBe(lines);
        expect(rowsOf(kept)).toBeLessThanOrEqual(Math.max(maxRows, 60));
        for (const rows of [kept.truth, ...kept.beliefs]) {
          expect(rows.map(({ atS }) => atS)).toEqual(rows.map(({ atS }) => atS).sort((a, b) => a - b));
        }
      }),
    );
  });

  it("keeps the first, the last and the extreme ground-truth values", () => {
    const { truth } = downsampleSeries(whole, MAX_ROWS);
    expect(truth[0].atS).toBe(0);
    expect(truth.at(-1)!.atS).toBe(3999);
    expect(truth.find(({ value }) => value === 999)?.atS).toBe(1777);
    expect(truth.find(({ value }) => value === -999)?.atS).toBe(2222);
  });

  it("keeps the sample behind every estimate, and makes few estimates appear late (none for send-all)", () => {
    const kept = downsampleSeries(whole, MAX_ROWS);
    expect(rowsOf(kept)).toBeGreaterThan(300);
    expect(countWithoutSample(kept)).toBe(0);
    const seemLate = whole.beliefs.map((_, protocol) => countLate(kept, whole, protocol));
    expect(seemLate[SEND_ALL]).toBe(0);
    for (const few of seemLate) expect(few).toBeLessThan(0.15 * kept.truth.length);
  });

  it("fails both checks if it is deliberately done by striding each series independently", () => {
    const every = <Row>(rows: readonly Row[], step: number) => rows.filter((_, i) => i % step === 0);
    const apart = { truth: every(whole.truth, 7), beliefs: whole.beliefs.map((rows) => every(rows, 5)) };
    expect(countWithoutSample(apart)).toBeGreaterThan(100);
    expect(countLate(apart, whole, SEND_ALL)).toBeGreaterThan(100);
  });
});
