/** The columns in which every CSV has a figure and its qualifiers. */

import type { CsvCell } from "../../reports/csv.ts";
import { metricColumn } from "../run/metrics/metric-columns.ts";
import { readingUnitOf, type SensorUnits } from "../run/metrics/registry.ts";
import { type Estimate, type IntervalMethod, metricMethod, statisticOfMetric } from "../study/estimate.ts";

export const ESTIMATE_COLUMNS = [
  ...["metric", "mean", "low", "high"],
  ...["n", "method", "statistic", "unit", "seeds", "capped", "unreached"],
];

/** The same for the metric on the x axis: `by`, `byMean`, and so on. */
export const BY_COLUMNS = ESTIMATE_COLUMNS.map((name) =>
  name === "metric" ? "by" : `by${name[0].toUpperCase()}${name.slice(1)}`,
);

export function unitOf(metric: string, units: SensorUnits): string {
  return readingUnitOf(metric, units) ?? metricColumn(metric)?.unit ?? "";
}

/** The cells of {@link ESTIMATE_COLUMNS}. */
export function estimateCells(
  metric: string,
  estimate: Estimate | undefined,
  method: IntervalMethod,
  unit: string,
): readonly CsvCell[] {
  const { mean, interval } = estimate ?? {};
  return [metric, mean, interval?.low, interval?.high, ...qualifierCells(metric, estimate, method, unit)];
}

/** Those of them that follow the interval. */
export function qualifierCells(
  metric: string,
  estimate: Estimate | undefined,
  method: IntervalMethod,
  unit: string,
): readonly CsvCell[] {
  const { n = 0, interval, statistic = statisticOfMetric(metric, method), seedSet = "all" } = estimate ?? {};
  const { capped = 0, unreached = 0 } = estimate ?? {};
  return [n, interval ? metricMethod(metric, method) : "none", statistic, unit, seedSet, capped, unreached];
}

/** The cells of a point of a reference curve, which has no seeds. */
export function referenceCells(metric: string, value: number, unit: string): readonly CsvCell[] {
  return [metric, value, undefined, undefined, 0, "none", "reference", unit, undefined, undefined, undefined];
}
