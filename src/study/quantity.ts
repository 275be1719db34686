import type { Arm, Measures } from "../experiment/sweep/study.ts";
import { missStatistics } from "../verdict/alarms.ts";
import { countRunMisses } from "../verdict/misses.ts";
import { type Estimate, type IntervalMethod, meanEstimate, ratioEstimate } from "./estimate.ts";

/** The share of the alarms that were missed. It is no column of the results: it is pooled over the seeds. */
export const MISSED_ALARMS = "missedAlarms";

/** Metrics that lie between 0 and 1, to which their intervals are clipped. */
export function isShare(metric: string): boolean {
  return metric === MISSED_ALARMS || /(Ratio|Share)$/.test(metric);
}

/** @param metric its path, such as "latencyS.p50" */
function metricValue(measures: Measures, metric: string): number | undefined {
  if (metric === MISSED_ALARMS) {
    const misses = countRunMisses(measures);
    return misses === null ? undefined : misses.missed / misses.of;
  }
  const [name, ...rest] = metric.split(".");
  const whole: unknown = measures[name as keyof Measures];
  const value = rest.length === 0 ? whole : (whole as { readonly [part: string]: unknown } | null)?.[rest.join(".")];
  // JSON has `null` for a battery that never runs out.
  if (value === null && rest.length > 0 && name.startsWith("life")) return Number.POSITIVE_INFINITY;
  return typeof value === "number" && !Number.isNaN(value) ? value : undefined;
}

/** A metric's value by the position of the seed; `undefined` where it was not simulated, or is not defined. */
export function valuesBySeed({ worlds }: Pick<Arm, "worlds">, metric: string): readonly (number | undefined)[] {
  return worlds.map((measures) => measures && metricValue(measures, metric));
}

/** An arm's mean. Missed alarms are pooled, with Wilson's interval widened by the design effect of the seeds. */
export function estimateMetric(arm: Arm, metric: string, method: IntervalMethod): Estimate | undefined {
  const values = valuesBySeed(arm, metric);
  const estimate = meanEstimate(values, method);
  if (estimate === undefined) return undefined;
  if (metric === MISSED_ALARMS) {
    const missed = missStatistics(arm);
    const interval = estimate.n < 2 ? undefined : missed?.interval;
    return missed && { mean: missed.share, ...(interval && { interval }), n: estimate.n };
  }
  const { interval } = estimate;
  if (interval === undefined || values.some((value) => value !== undefined && value < 0)) return estimate;
  const high = isShare(metric) ? Math.max(estimate.mean, Math.min(1, interval.high)) : interval.high;
  return { ...estimate, interval: { low: Math.max(0, interval.low), high } };
}

/** One arm's metric divided by another's, paired by seed. */
export function estimateRatio(arm: Arm, baseline: Arm, metric: string, method: IntervalMethod): Estimate | undefined {
  const denominators = valuesBySeed(baseline, metric);
  if (metric === MISSED_ALARMS || denominators.some((value) => value === 0 || value === Number.POSITIVE_INFINITY))
    return undefined;
  return ratioEstimate(valuesBySeed(arm, metric), denominators, method);
}
