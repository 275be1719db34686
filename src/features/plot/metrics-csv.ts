/** The estimates of a study as CSV. */
import type { CsvTable } from "../../../reports/csv.ts";
import type { MatchedStudy } from "../../study/matched-comparison.ts";
import { buildSeries } from "../../study/series.ts";
import type { Study } from "../../study/study.ts";
import { numberColumns, sweptCell, valuesByPath } from "../../study/swept-values.ts";
import { ESTIMATE_COLUMNS, estimateCells, referenceCells, unitOf } from "../../views/estimate-cells.ts";
import { axisPaths } from "./plot.ts";
import { curvesOf } from "./reference-marks.ts";

/** A row for each metric, protocol and combination of swept values, unrounded and in the metric's own unit. Reference curves follow. */
export function metricsCsv(study: Study, metrics: readonly string[]): CsvTable {
  const paths = axisPaths(study.axes);
  const numbers = numberColumns(valuesByPath(study.axes));
  const rows = metrics.flatMap((metric) => {
    const { method, points } = buildSeries(study, metric);
    return points.map(({ protocol, parameters, estimate }) => [
      protocol,
      ...paths.map((path) => sweptCell(parameters[path])),
      ...estimateCells(metric, estimate, method, unitOf(metric, study)),
      ...numbers.cells(parameters),
    ]);
  });
  const references = metrics.flatMap((metric) =>
    paths.flatMap((against) =>
      curvesOf(study, metric, against).flatMap(({ label, points }) =>
        points.map(([x, y]) => {
          const inNumbers = numbers.names.map((name) => (name.startsWith(`${against} [`) ? x : undefined));
          const isPlain = inNumbers.every((cell) => cell === undefined);
          const swept = paths.map((path) => (path === against && isPlain ? x : undefined));
          return [label, ...swept, ...referenceCells(metric, y, unitOf(metric, study)), ...inNumbers];
        }),
      ),
    ),
  );
  return { columns: ["protocol", ...paths, ...ESTIMATE_COLUMNS, ...numbers.names], rows: [...rows, ...references] };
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
      return metrics.map((metric) => [
        arm.protocol,
        ...paths.map((path) => sweptCell(parameters[path])),
        ...estimateCells(metric, estimates[metric], comparison.method, baseline ? "" : unitOf(metric, study)),
        ...[baseline, setting?.path, setting?.value, setting?.unit],
        ...numbers.cells(parameters),
      ]);
    });
  });
  const added = ["baseline", "setting", "settingValue", "settingUnit"];
  return { columns: ["protocol", ...paths, ...ESTIMATE_COLUMNS, ...added, ...numbers.names], rows };
}
