/** The rows that metrics declare. */
import { METRICS, type MetricName } from "../src/experiment/metrics/catalogue.ts";
import type { MetricRow } from "../src/experiment/metrics/declaration.ts";
import type { Metrics } from "../src/experiment/result.ts";
import type { UnitScale } from "./number.ts";
import { ENERGY_UNITS, type MetricSelector, type Row, type RowBuilder, share, TIME_UNITS } from "./row-maker.ts";

/** A row declared by a metric, before formatting. */
interface RowSpec extends MetricRow {
  readonly metric: MetricName;
  readonly pick: MetricSelector;
}

/** Builds the rows that these metrics declare. All energies share one unit, as do the times of one metric. */
export function metricRows(rows: RowBuilder, ...metrics: readonly MetricName[]): readonly Row[] {
  const all = metrics.flatMap((metric) => (METRICS[metric].rows ?? []).flatMap((row) => expandRowSpec(rows, metric, row)));
  const scaled = (one: RowSpec, scales: readonly UnitScale[], others: readonly RowSpec[]) =>
    rows.scaled(
      scales,
      others.map(({ label, pick }) => [label, pick]),
    )[others.indexOf(one)]!;
  return all.map((one) => {
    const { label, as, pick, metric } = one;
    if (as === "number") return rows.number(label, one.unit ?? METRICS[metric].unit ?? "", pick);
    if (as === "percent") return rows.percent(label, pick, one.unit);
    const alike = all.filter((other) => other.as === as);
    if (as === "energy") return scaled(one, ENERGY_UNITS, alike);
    if (as !== "time") return rows[as](label, pick);
    return scaled(
      one,
      TIME_UNITS,
      alike.filter((other) => other.metric === metric),
    );
  });
}

/** Returns one row, or one per name for a metric of named counts. */
function expandRowSpec(rows: RowBuilder, metric: MetricName, row: MetricRow): readonly RowSpec[] {
  const { at, per, label } = row;
  if (METRICS[metric].type !== "counts") {
    const part = (metrics: Metrics) => metricValue(metrics, metric, at);
    const pick: MetricSelector =
      per === undefined ? part : (metrics) => share(part(metrics), metricValue(metrics, per as MetricName));
    return [{ ...row, metric, pick }];
  }
  // Stored results may lack metrics added later.
  const counts = (metrics: Metrics) => (metrics[metric] ?? {}) as { readonly [name: string]: number };
  return rows.names(counts).map((name) => ({
    ...row,
    metric,
    label: `${label}: ${name}`,
    pick: (metrics) => counts(metrics)[name] ?? (row.as === "number" ? null : 0),
  }));
}

function metricValue(metrics: Metrics, metric: MetricName, at?: string): number | null {
  const value: unknown = metrics[metric] ?? null;
  if (value === null || at === undefined) return value as number | null;
  return (value as { readonly [part: string]: number })[at] ?? null;
}
