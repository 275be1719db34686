// `host.record`: the statistics, their limits, and their use in expectations, tables and estimates.
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { evaluateExpectation } from "../../../src/run/expect/check.ts";
import { readExpectation } from "../../../src/run/expect/parse-expectation.ts";
import { findMetric, metricParts } from "../../../src/run/metrics/registry.ts";
import { RECORDED_LIMITS, RecordedValues } from "../../../src/run/recorders/recorded-values.ts";
import { estimateMetric } from "../../../src/study/estimate.ts";
import { createUnflattener, visitNumbers } from "../../../src/study/store/flat-metrics.ts";
import { metricRows } from "../../../src/views/run/row-builder.ts";

function recording(values, name = "x") {
  const recorded = new RecordedValues();
  for (const value of values) recorded.recorded(0, name, value, 0);
  return recorded;
}
const metricsOf = (values, name) => ({ recorded: recording(values, name).summaries() });
const upTo = (count) => Array.from({ length: count }, (_, i) => i + 1);

describe("the statistics of recorded values", () => {
  it("are those of the sorted values, by nearest rank", async () => {
    await fc.assert(
      fc.property(fc.array(fc.integer({ min: -1000, max: 1000 }), { minLength: 1, maxLength: 300 }), (values) => {
        const sorted = values.toSorted((a, b) => a - b);
        const [p50, p90, p99] = [0.5, 0.9, 0.99].map((share) => sorted[Math.ceil(share * values.length) - 1]);
        const mean = values.reduce((sum, value) => sum + value) / values.length;
        const expected = { count: values.length, mean, p50, p90, p99, min: sorted[0], max: sorted.at(-1) };
        expect(recording(values).summaries()).toEqual({ x: expected });
      }),
    );
  });

  it("are exact up to the limit, without a warning", () => {
    const recorded = recording(upTo(RECORDED_LIMITS.valuesPerName));
    expect(recorded.summaries().x).toMatchObject({ p50: 50_000, p90: 90_000, p99: 99_000 });
    expect(recorded.diagnostics()).toEqual([]);
  });

  it("keep count, mean, min and max exact beyond it, and sample the whole run for the quantiles", () => {
    const count = 10 * RECORDED_LIMITS.valuesPerName;
    const recorded = recording(upTo(count));
    const { x } = recorded.summaries();
    expect(x).toMatchObject({ count, mean: (count + 1) / 2, min: 1, max: count });
    // Three standard errors.
    for (const [part, share] of Object.entries({ p50: 0.5, p90: 0.9, p99: 0.99 }))
      expect(Math.abs(x[part] / count - share)).toBeLessThan(0.0048);
    expect(recorded.diagnostics()).toMatchObject([{ code: "sampled-quantiles", values: { metrics: ["recorded.x"] } }]);
  });

  it("leave out names beyond the limit, with a warning", () => {
    const recorded = new RecordedValues();
    for (const i of [...upTo(RECORDED_LIMITS.names + 5), 1]) recorded.recorded(0, `n${i}`, i, 0);
    expect(Object.keys(recorded.summaries())).toHaveLength(RECORDED_LIMITS.names);
    expect(recorded.summaries().n1.count).toBe(2);
    expect(recorded.diagnostics()).toMatchObject([
      { code: "recorded-names-omitted", values: { firstOmitted: "n101" } },
    ]);
  });
});

describe("the metrics recorded.NAME", () => {
  it("are found only with a valid name and a statistic", () => {
    expect(findMetric("recorded.rssi_dbm.min")).toMatchObject({ path: "recorded.rssi_dbm.min", unit: "" });
    for (const path of ["recorded.x", "recorded.x.p95", "recorded.x.mean.more", "recorded.1x.mean"])
      expect(findMetric(path)).toBeUndefined();
    expect(metricParts("recorded.x.p95")).toContain("recorded.x.p99");
  });

  it.each([
    ["recorded.rssi_dbm.mean = -70", true, -70],
    ["recorded.rssi_dbm.min > -75", false, -80],
    // A misspelt name must not pass as zero.
    ["recorded.absent.count < 1", false, null],
    ["recorded.absent.max < 1", false, null],
  ])("can be expected: %s", (text, isMet, value) => {
    const found = evaluateExpectation(readExpectation(text), metricsOf([-80, -60], "rssi_dbm"));
    expect(found).toMatchObject({ isMet, value });
  });

  it("have a row for each statistic; a protocol without the name has only a count of zero", () => {
    const rows = metricRows([metricsOf([1, 3]), metricsOf([])], "recorded");
    expect(rows).toHaveLength(7);
    expect(rows.slice(0, 2).map(({ path, values }) => [path, ...values])).toEqual([
      ["recorded.x.count", 2, 0],
      ["recorded.x.mean", 2, null],
    ]);
  });

  it("are estimated from stored columns; a seed without values counts as zero only for the count", () => {
    const stored = (values) => {
      const columns = new Map(metricParts("recorded.x").map((path) => [path, Number.NaN]));
      visitNumbers(metricsOf(values), (path, value) => columns.set(path, value));
      return createUnflattener([...columns.keys()].entries())([...columns.values()]);
    };
    const estimate = (path) => {
      const arm = { worlds: [[-1, -3], [-6], []].map(stored) };
      return estimateMetric(arm, path, "student");
    };
    expect(estimate("recorded.x.count")).toMatchObject({ mean: 1, n: 3 });
    expect(estimate("recorded.x.mean")).toMatchObject({ mean: -4, n: 2 });
    // Student's t with one degree of freedom is 12.706, and the standard error is 2.
    expect(estimate("recorded.x.mean").interval.low).toBeCloseTo(-4 - 12.706 * 2, 2);
  });
});
