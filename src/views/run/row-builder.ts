/** Reads the rows that metrics declare from the results of all protocols. */

import type { UnitScale } from "../../../models/base/number-format.ts";
import type { MetricFormat } from "../../run/base/metric-types.ts";
import { METRICS, type MetricName } from "../../run/metrics/catalogue.ts";
import { hasRunTimeNames, RAW, rawColumn } from "../../run/metrics/metric-columns.ts";
import { metricValue } from "../../run/metrics/metric-value.ts";
import { describeMetric } from "../../run/metrics/registry.ts";
import type { Metrics } from "../../run/result/result.ts";

export const TIME_UNITS: readonly UnitScale[] = [
  { unit: "s", perBase: 1 },
  { unit: "ms", perBase: 1e3 },
  { unit: "µs", perBase: 1e6 },
];
export const ENERGY_UNITS: readonly UnitScale[] = [
  { unit: "J", perBase: 1 },
  { unit: "mJ", perBase: 1e3 },
  { unit: "µJ", perBase: 1e6 },
];
export const POWER_UNITS: readonly UnitScale[] = ENERGY_UNITS.map(({ unit, perBase }) => ({
  unit: unit.replace("J", "W"),
  perBase,
}));

/** One number of a result, for all protocols. */
export interface NumberRow {
  readonly path: string;
  readonly label: string;
  readonly as: MetricFormat;
  /** In the metric's own unit, in protocol order. */
  readonly values: readonly (number | null)[];
}

/**
 * The rows that these metrics declare, each followed by its stored field if that differs. A metric with run-time names has them for each
 * name that any protocol uses.
 */
export function metricRows(all: readonly Metrics[], ...names: readonly MetricName[]): readonly NumberRow[] {
  return names.flatMap((metric) => {
    const { type, rows = [] } = METRICS[metric];
    const parts = hasRunTimeNames(type)
      ? [...new Set(all.flatMap((metrics) => Object.keys(metrics[metric] ?? {})))].sort()
      : undefined;
    return (parts ?? [undefined]).flatMap((name) =>
      rows.flatMap(({ at, as, per }) => {
        const toRow = (path: string): NumberRow => {
          const values = all.map((metrics) => {
            const value = metricValue(metrics, path);
            const whole = per === undefined ? 1 : metricValue(metrics, per);
            return value === undefined || !whole ? null : value / whole;
          });
          return { path, label: describeMetric(path).label, as, values };
        };
        const row = toRow([metric, name, at].filter((step) => step !== undefined).join("."));
        if (rawColumn(row.path) === undefined) return row;
        const raw = toRow(RAW + row.path);
        return raw.values.some((value, i) => value !== null && value !== row.values[i]) ? [row, raw] : row;
      }),
    );
  });
}
