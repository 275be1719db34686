import { exp, ln } from "../../models/base/maths.ts";
import { confusionKey } from "../run/estimates/state-tally.ts";
import { splitGroupPath } from "../run/metrics/metric-columns.ts";
import { describeMetric, judgedPath, MISSED_ALARMS } from "../run/metrics/registry.ts";
import { meanOf, medianOf, sumOf } from "../run/statistics/averages.ts";
import { anytimeValidInterval, type Interval, summarizeSample } from "../run/statistics/confidence-sequence.ts";
import { logRatios, studentInterval } from "../run/statistics/paired-comparison.ts";
import { type HitCount, wilsonInterval } from "../run/statistics/wilson-interval.ts";
import { countRunMisses } from "./miss-count.ts";
import { missStatistics } from "./missed-alarms.ts";
import type { Arm, Measures, Study } from "./study.ts";

export { isTotal } from "../run/metrics/total-metrics.ts";

const ALPHA = 0.05;

/**
 * `student`: for a number of seeds that was fixed beforehand. `anytime-valid`: where the results decided when to stop.
 * `none`: for one seed.
 */
export type IntervalMethod = "none" | "student" | "anytime-valid";

/** The statistic that an estimate and its interval describe. Anytime-valid intervals exist only for the median. */
export function statisticOf(method: IntervalMethod): "mean" | "median" {
  return method === "anytime-valid" ? "median" : "mean";
}

export interface Estimate {
  /** The point estimate: the median where the method is anytime-valid. */
  readonly mean: number;
  /** Left out where the seeds are too few, or a value is infinite. */
  readonly interval?: Interval;
  /** Seeds that have a value. */
  readonly n: number;
}

/** Whether the results decided when a study stopped. Older folders record that only by the protocols that were eliminated. */
export function isSequentialStudy({ arms, isUntilCertain }: Study): boolean {
  return isUntilCertain === true || arms.some(({ droppedAfter }) => droppedAfter !== undefined);
}

/** The method that holds for a study's grid. With added runs, only the number of fresh seeds depends on the comparison. */
export function intervalMethod(study: Study): IntervalMethod {
  if (study.seeds.length < 2) return "none";
  return isSequentialStudy(study) && study.added?.choosingSeeds !== study.seeds.length ? "anytime-valid" : "student";
}

/** The method's statistic of per-seed values; `undefined` if there are none. */
export function meanEstimate(bySeed: readonly (number | undefined)[], method: IntervalMethod): Estimate | undefined {
  const sample = summarizeSample(bySeed.filter((value) => value !== undefined));
  const { sorted } = sample;
  const n = sorted.length;
  if (n === 0 || Number.isNaN(sample.mean)) return undefined;
  const mean = statisticOf(method) === "median" ? medianOf(sorted) : sample.mean;
  if (n < 2 || method === "none" || !Number.isFinite(mean)) return { mean, n };
  const interval = (method === "student" ? studentInterval : anytimeValidInterval)(sample, ALPHA);
  return Number.isFinite(interval.high) ? { mean, interval, n } : { mean, n };
}

/**
 * The geometric mean (or median) of the ratios, with the interval of their logarithms. Pairing removes what the two share:
 * samples, positions and losses. `undefined` where no seed has both, or a ratio is zero or infinite.
 */
export function ratioEstimate(
  numerators: readonly (number | undefined)[],
  denominators: readonly (number | undefined)[],
  method: IntervalMethod,
): Estimate | undefined {
  const logs = meanEstimate(logRatios(numerators, denominators), method);
  if (logs === undefined || !Number.isFinite(logs.mean)) return undefined;
  const { mean, interval, n } = logs;
  return { mean: exp(mean), ...(interval && { interval: { low: exp(interval.low), high: exp(interval.high) } }), n };
}

/** For a path into a named group, that group's measures and the path within them; otherwise the arguments. */
function withinGroup(measures: Measures | undefined, metric: string): readonly [Measures | undefined, string] {
  const inGroup = splitGroupPath(metric);
  if (inGroup === undefined) return [measures, metric];
  const { groups } = (measures ?? {}) as { readonly groups?: { readonly [name: string]: Measures | null } | null };
  return [groups?.[inGroup.group] ?? undefined, inGroup.column.path];
}

/** @param metric its path, such as "latencyS.p50" */
export function metricValue(measures: Measures, metric: string): number | undefined {
  if (metric === MISSED_ALARMS) {
    const misses = countRunMisses(measures);
    return misses === null ? undefined : misses.missed / misses.total;
  }
  const [own, ownPath] = withinGroup(measures, metric);
  if (ownPath !== metric) return own && metricValue(own, ownPath);
  const [name, ...rest] = metric.split(".");
  const field: unknown = measures[name as keyof Measures];
  // A counter's name may contain dots.
  const steps = name === "recorded" || rest.length === 0 ? rest : [rest.join(".")];
  const value = steps.reduce((owner, step) => (owner as { readonly [part: string]: unknown } | null)?.[step], field);
  // JSON has `null` for a battery that never runs out. A last death is `null` until it is observed.
  if (value === null && rest.length > 0 && name.startsWith("life") && rest[0] !== "lastDead")
    return Number.POSITIVE_INFINITY;
  return typeof value === "number" && !Number.isNaN(value) ? value : undefined;
}

/** A metric's value by the position of the seed; `undefined` where it was not simulated, or is not defined. */
export function valuesBySeed({ worlds }: Pick<Arm, "worlds">, metric: string): readonly (number | undefined)[] {
  return worlds.map((measures) => measures && metricValue(measures, metric));
}

/** The path that judges a metric in an arm's runs. */
export function judgedPathIn({ worlds }: Pick<Arm, "worlds">, metric: string): string {
  const path = judgedPath(metric);
  return path !== metric && worlds.some((run) => run && metricValue(run, path) !== undefined) ? path : metric;
}

/** The subscribers of one message tend to miss it together, so a message is one trial. */
const messages = ({ expectedDeliveries, transmissions }: Measures): number =>
  Math.min(expectedDeliveries, Math.max(1, transmissions));
/** Results of earlier releases lack the count, so each seed is one trial. */
const nodes = (measures: Measures): number => measures.nodes ?? 1;

function windowsOfWorstState({ recall, confusion, samples = 1 }: Measures): number {
  const [worst] = Object.entries(recall ?? {})
    .filter(([, share]) => typeof share === "number")
    .sort((a, b) => a[1] - b[1]);
  const row = Object.entries(confusion ?? {}).filter(([pair]) => worst && pair.startsWith(confusionKey(worst[0], "")));
  return samples * sumOf(row.map(([, share]) => share ?? 0));
}

/** The trials in one run behind each share that is counted. Such a share is often 0 or 1 in every seed, without being certain. */
const TRIALS: { readonly [metric: string]: ((measures: Measures) => number) | undefined } = {
  deliveryRatio: messages,
  settledDeliveryRatio: messages,
  worstDeliveryRatio: ({ worstNodeMessages }) => worstNodeMessages ?? 1,
  accuracy: ({ samples = 1 }) => samples,
  lowestRecall: windowsOfWorstState,
  unknownShare: nodes,
  alignedShare: nodes,
  lockedShare: nodes,
  withinGuardShare: nodes,
};

const hasTrials = (metric: string): boolean => Object.hasOwn(TRIALS, withinGroup(undefined, metric)[1]);

/** The method of a metric's intervals in a study. */
export function metricMethod(
  metric: string,
  method: IntervalMethod,
): IntervalMethod | "student-wilson" | "wilson-design-effect" {
  if (method !== "none" && metric === MISSED_ALARMS) return "wilson-design-effect";
  return method === "student" && hasTrials(metric) ? "student-wilson" : method;
}

/** Each seed's share as hits. Seeds weigh equally, as in the mean; the harmonic mean of their trials keeps its variance. */
export function hitCounts({ worlds }: Pick<Arm, "worlds">, metric: string): readonly HitCount[] {
  const runs = worlds.flatMap((measures) => {
    const share = measures && metricValue(measures, metric);
    const [own, path] = withinGroup(measures, metric);
    return share === undefined ? [] : { share: Math.min(1, share), trials: Math.max(1, TRIALS[path]!(own!)) };
  });
  const of = 1 / meanOf(runs.map(({ trials }) => 1 / trials));
  return runs.map(({ share }) => ({ hits: share * of, of }));
}

/** The smallest interval that contains both. */
const hull = (a: Interval, b: Interval): Interval => ({ low: Math.min(a.low, b.low), high: Math.max(a.high, b.high) });

/**
 * An arm's estimate. Missed alarms are pooled, with Wilson's interval widened by the design effect of the seeds. The interval of another
 * counted share contains both Student's and that one.
 */
export function estimateMetric(arm: Arm, metric: string, method: IntervalMethod): Estimate | undefined {
  const values = valuesBySeed(arm, metric);
  const estimate = meanEstimate(values, method);
  if (estimate === undefined) return undefined;
  if (metric === MISSED_ALARMS) {
    const missed = missStatistics(arm);
    if (missed === undefined) return undefined;
    const { share } = missed;
    const interval = estimate.n < 2 ? undefined : missed.interval && hull(missed.interval, { low: share, high: share });
    return { mean: share, ...(interval && { interval }), n: estimate.n };
  }
  if (estimate.interval === undefined || values.some((value) => value !== undefined && value < 0)) return estimate;
  const isCounted = hasTrials(metric);
  const { low, high } = isCounted
    ? hull(estimate.interval, wilsonInterval(hitCounts(arm, metric))!)
    : estimate.interval;
  // Offered load and rounding error are shares that can exceed 1.
  const isBounded =
    (describeMetric(metric).unit === "share" || metric === "fairness") &&
    !/^(channelLoad|roundingError)\./.test(metric);
  const limit = isBounded ? Math.max(1, estimate.mean) : Number.POSITIVE_INFINITY;
  return { ...estimate, interval: { low: Math.max(0, low), high: Math.min(limit, high) } };
}

/** One arm's metric divided by another's, paired by seed. */
export function estimateRatio(arm: Arm, baseline: Arm, metric: string, method: IntervalMethod): Estimate | undefined {
  const denominators = valuesBySeed(baseline, metric);
  if (metric === MISSED_ALARMS || denominators.some((value) => value === 0 || value === Number.POSITIVE_INFINITY))
    return undefined;
  const ratio = ratioEstimate(valuesBySeed(arm, metric), denominators, method);
  if (ratio?.interval === undefined || !hasTrials(metric)) return ratio;
  // The binomial errors of the two shares, combined by MOVER (Donner and Zou 2012).
  const [top, bottom] = [arm, baseline].map((one) => {
    const counts = hitCounts(one, metric);
    const pooled = { hits: sumOf(counts.map(({ hits }) => hits)), of: sumOf(counts.map(({ of }) => of)) };
    const { low, high } = wilsonInterval([pooled])!;
    return { down: ln(pooled.hits / pooled.of / low), up: ln((high * pooled.of) / pooled.hits) };
  });
  const factor = (a: number, b: number) => exp(Math.sqrt(a * a + b * b));
  const counted = { low: ratio.mean / factor(top.down, bottom.up), high: ratio.mean * factor(top.up, bottom.down) };
  return { ...ratio, interval: hull(ratio.interval, counted) };
}
