/** How a metric is titled and scaled in tables and on axes. */
import type { Cell, Column } from "../../../reports/answer/answer.ts";
import { fittingScale, type UnitScale } from "../../../reports/number-format.ts";
import { metricColumn } from "../../run/metrics/metric-columns.ts";
import { medianOf } from "../../run/statistics/averages.ts";
import { LIFETIME } from "../../study/comparison.ts";
import { DAYS_PER_YEAR } from "../../study/conclusion/cost-metric.ts";
import { type Estimate, isShare } from "../../study/estimate.ts";
import { ENERGY_UNITS, TIME_UNITS } from "../../views/run/row-builder.ts";

/** Titles that differ from the path's words. */
const TITLES: ReadonlyMap<string, string> = new Map([
  ["transmissions", "messages"],
  ["bytesOnAir", "bytes"],
  ["deliveryRatio", "PDR"],
  [LIFETIME, "lifetime"],
  ["lifeDays.median", "median node lifetime"],
  ["lifeAtWorstDays.firstDead", "worst-case lifetime"],
  ["energyWithoutIdleListeningJ", "non-idle energy"],
  ["startupS", "start-up time"],
  ["startupBytes", "start-up bytes"],
  ["startupEnergyJ", "start-up energy"],
  ["alignedShare", "nodes aligned"],
  ["lockedShare", "nodes locked"],
  ["encodingWakeUpS", "encoder wake-up"],
  ["encodingComputeS", "encoder compute"],
  ["encodingQueueingS", "encoder queueing"],
  ["acceleratorShare", "accelerator energy"],
  ["aliveS", "time alive"],
  ["nrmse", "NRMSE"],
  ["tokensPerS", "tokens/s"],
  ["answerS", "answer time"],
  ["answerTokenJ", "token energy"],
]);

/** A metric's name in tables and figures: "median latency" for "latencyS.p50". */
export function metricLabel(metric: string): string {
  const [name, part] = metric.split(".");
  const words = (text: string) => text.replace(/(?<=[a-z])(?=[A-Z])/g, " ").toLowerCase();
  const baseLabel = words(name.replace(/(?<=[a-z])[SJW]$/, "").replace(/^life(.*)Days$/, "lifetime$1"));
  if (TITLES.has(metric) || part === undefined) return TITLES.get(metric) ?? baseLabel;
  if (!/^(p\d+|mean|max)$/.test(part)) return `${baseLabel}: ${words(part)}`;
  return `${part === "p50" ? "median" : part} ${baseLabel}`;
}

const SCALES: { readonly [unit: string]: readonly UnitScale[] } = {
  s: TIME_UNITS,
  J: ENERGY_UNITS,
  B: ["GB", "MB", "kB", "B"].map((unit, i) => ({ unit, perBase: 1000 ** (i - 3) })),
  d: [
    { unit: "years", perBase: 1 / DAYS_PER_YEAR },
    { unit: "days", perBase: 1 },
  ],
};

/** A column with the factor from the metric's own unit to the column's. */
export interface MetricColumn extends Column, UnitScale {
  readonly metric: string;
}

/** @param values that the column will hold: the unit suits their median */
export function columnFor(metric: string, values: readonly number[]): MetricColumn {
  const baseUnit = metricColumn(metric)?.unit ?? "";
  const sizes = values.filter((value) => value > 0 && Number.isFinite(value));
  const scale =
    isShare(metric) || metric.startsWith("channelLoad.")
      ? { unit: "%", perBase: 100 }
      : fittingScale([sizes.length === 0 ? 1 : medianOf(sizes)], SCALES[baseUnit] ?? [{ unit: baseUnit, perBase: 1 }]);
  const showsIntervals = metric === "deliveryRatio" || metric === LIFETIME || metric === "tokensPerS";
  return { metric, title: metricLabel(metric), ...scale, ...(showsIntervals && { showsIntervals }) };
}

/** An estimate as a cell. @param perBase the column's; 1 for a ratio */
export function estimateCell(estimate: Pick<Estimate, "mean" | "interval"> | undefined, perBase = 1): Cell {
  if (estimate === undefined) return null;
  const { mean, interval } = estimate;
  return { value: mean * perBase, ...(interval && { low: interval.low * perBase, high: interval.high * perBase }) };
}
