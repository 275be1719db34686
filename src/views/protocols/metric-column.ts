/** How a metric is titled and scaled in tables and on axes. */

import type { Cell, Column } from "../../../reports/answer/answer.ts";
import { threeDigits } from "../../../reports/answer/cell-text.ts";
import { fittingScale, type UnitScale } from "../../../reports/number-format.ts";
import { describeMetric, LIFETIME } from "../../run/metrics/registry.ts";
import { medianOf } from "../../run/statistics/averages.ts";
import { DAYS_PER_YEAR, type Limit, POWER } from "../../study/conclusion/index.ts";
import type { Estimate } from "../../study/estimate.ts";
import type { Study } from "../../study/study.ts";
import { hasFollowedLife, markProjected } from "../conclusion/life-notes.ts";
import { ENERGY_UNITS, POWER_UNITS, TIME_UNITS } from "../run/row-builder.ts";

const SCALES: { readonly [unit: string]: readonly UnitScale[] } = {
  s: TIME_UNITS,
  J: ENERGY_UNITS,
  W: POWER_UNITS,
  A: ["A", "mA", "µA"].map((unit, i) => ({ unit, perBase: 1000 ** i })),
  B: ["GB", "MB", "kB", "B"].map((unit, i) => ({ unit, perBase: 1000 ** (i - 3) })),
  "bit/s": ["Gbit/s", "Mbit/s", "kbit/s", "bit/s"].map((unit, i) => ({ unit, perBase: 1000 ** (i - 3) })),
  d: [
    { unit: "years", perBase: 1 / DAYS_PER_YEAR },
    { unit: "days", perBase: 1 },
  ],
};

/** A column with the factor from the metric's own unit to the column's. */
export interface ScaledColumn extends Column, UnitScale {
  readonly metric: string;
}

/** @param values that the column will hold: the unit suits their median */
export function columnFor(metric: string, values: readonly number[]): ScaledColumn {
  const { label, unit: baseUnit } = metric === POWER ? { label: "power", unit: "W" } : describeMetric(metric);
  const sizes = values.filter((value) => value > 0 && Number.isFinite(value));
  const scale =
    baseUnit === "share"
      ? { unit: "%", perBase: 100 }
      : fittingScale([sizes.length === 0 ? 1 : medianOf(sizes)], SCALES[baseUnit] ?? [{ unit: baseUnit, perBase: 1 }]);
  const showsIntervals = ["deliveryRatio", "settledDeliveryRatio", LIFETIME, "tokensPerS", "throughputBps"].includes(
    metric,
  );
  return { metric, title: label, ...scale, ...(showsIntervals && { showsIntervals }) };
}

/** {@link columnFor}, with a title that marks a projection among a study's followed lifetimes. */
export function studyColumn(study: Study, metric: string, values: readonly number[]): ScaledColumn {
  const column = columnFor(metric, values);
  return { ...column, title: markProjected(column.title, metric, hasFollowedLife(study)) };
}

/** An estimate as a cell. @param perBase the column's; 1 for a ratio */
export function estimateCell(
  estimate: Pick<Estimate, "mean" | "interval"> | undefined,
  perBase = 1,
  hasFailed = false,
): Cell {
  if (estimate === undefined) return null;
  const { mean, interval } = estimate;
  return {
    value: mean * perBase,
    ...(interval && { low: interval.low * perBase, high: interval.high * perBase }),
    ...(hasFailed && { mark: FAILED_MARK }),
  };
}

/** A value with its unit, for a sentence: "0.03", "95 %", "1.2 years". */
export function valueText(metric: string, value: number): string {
  const { unit, perBase } = columnFor(metric, [value]);
  return `${threeDigits(value * perBase)} ${unit}`.trimEnd();
}

/** Marks a mean that lacks failed runs. */
export const FAILED_MARK = "‡";
export const FAILED_NOTE = `${FAILED_MARK} Some runs failed and are left out, so this value may be biased.`;

/** "NRMSE 0.03": without trailing zeros, as it was given. */
export function targetLabel({ metric, value }: { readonly metric: string; readonly value: number }): string {
  const { title, unit, perBase } = columnFor(metric, [value]);
  return `${title} ${Number((value * perBase).toPrecision(3))} ${unit}`.trimEnd();
}

/** The column of a limited metric, in a unit that suits the limit. */
export function limitColumn({ metric, value, isShare }: Limit): ScaledColumn {
  return { ...columnFor(metric, [value]), ...(isShare && { unit: "%", perBase: 100 }) };
}

/** "NRMSE ≤ 0.04". */
export function limitLabel(limit: Limit): string {
  const { title, unit, perBase } = limitColumn(limit);
  const sign = limit.comparison.replace("<=", "≤").replace(">=", "≥");
  const amount = limit.amount ?? `${Number((limit.value * perBase).toPrecision(6))} ${unit}`;
  return `${title} ${sign} ${amount}`.trimEnd();
}
