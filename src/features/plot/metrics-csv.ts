/** The estimates of a study as CSV. */
import type { CsvCell, CsvTable } from "../../../reports/csv.ts";
import { metricColumn } from "../../run/metrics/metric-columns.ts";
import { ALARM_DELAY, MISSED_ALARMS, readingUnitOf, type SensorUnits } from "../../run/metrics/registry.ts";
import { type Estimate, type IntervalMethod, metricMethod, statisticOf } from "../../study/estimate.ts";
import type { MatchedStudy } from "../../study/matched-comparison.ts";
import { buildSeries } from "../../study/series.ts";
import type { Study } from "../../study/study.ts";
import { numberColumns, sweptCell, valuesByPath } from "../../study/swept-values.ts";
import { axisPaths } from "./plot.ts";

export const ESTIMATE_COLUMNS = ["metric", "mean", "low", "high", "n", "method", "statistic", "unit"];

export function unitCell(metric: string, units: SensorUnits): string {
  return readingUnitOf(metric, units) ?? metricColumn(metric)?.unit ?? "";
}

/** The cells of {@link ESTIMATE_COLUMNS}. */
export function estimateCells(
  metric: string,
  estimate: Estimate | undefined,
  method: IntervalMethod,
  units: SensorUnits = {},
): readonly CsvCell[] {
  return [
    metric,
    estimate?.mean,
    estimate?.interval?.low,
    estimate?.interval?.high,
    estimate?.n ?? 0,
    estimate?.interval === undefined ? "none" : metricMethod(metric, method),
    metric === MISSED_ALARMS ? "pooled" : metric === ALARM_DELAY ? "max" : statisticOf(method),
    unitCell(metric, units),
  ];
}

/** A row for each metric, protocol and combination of swept values, unrounded and in the metric's own unit. */
export function metricsCsv(study: Study, metrics: readonly string[]): CsvTable {
  const paths = axisPaths(study.axes);
  const numbers = numberColumns(valuesByPath(study.axes));
  const rows = metrics.flatMap((metric) => {
    const { method, points } = buildSeries(study, metric);
    return points.map(({ protocol, parameters, estimate }) => [
      protocol,
      ...paths.map((path) => sweptCell(parameters[path])),
      ...estimateCells(metric, estimate, method, study),
      ...numbers.cells(parameters),
    ]);
  });
  return { columns: ["protocol", ...paths, ...ESTIMATE_COLUMNS, ...numbers.names], rows };
}

/** A row for each metric and each row of a comparison at one value; that of a ratio names its `baseline`. */
export function matchedCsv(
  { study, matched: { comparison, settings } }: MatchedStudy,
  metrics: readonly string[],
): CsvTable {
  const paths = axisPaths(study.axes);
  const numbers = numberColumns(valuesByPath(study.axes));
  const rows = comparison.groups.flatMap(({ factors, arms, pairs }) => {
    const find = (id: string) => arms.find(({ arm }) => arm === id)!;
    const entries = [
      ...arms.map((arm) => ({ arm, estimates: arm.estimates, baseline: undefined })),
      ...pairs.map(({ arm, baseline, ratios }) => ({
        arm: find(arm),
        estimates: ratios,
        baseline: find(baseline).protocol,
      })),
    ];
    return entries.flatMap(({ arm, estimates, baseline }) => {
      const parameters = { ...factors, ...arm.settings };
      const setting = baseline === undefined ? settings[arm.arm] : undefined;
      const cellsOf = (metric: string) => estimateCells(metric, estimates[metric], comparison.method, study);
      return metrics.map((metric) => [
        arm.protocol,
        ...paths.map((path) => sweptCell(parameters[path])),
        ...(baseline ? cellsOf(metric).with(-1, "") : cellsOf(metric)),
        ...[baseline, setting?.path, setting?.value, setting?.unit],
        ...numbers.cells(parameters),
      ]);
    });
  });
  const added = ["baseline", "setting", "settingValue", "settingUnit"];
  return { columns: ["protocol", ...paths, ...ESTIMATE_COLUMNS, ...added, ...numbers.names], rows };
}
