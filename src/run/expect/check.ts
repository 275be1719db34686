/** Checks a scenario's expectations against results. */

import { formatCountOf } from "../../../models/base/number-format.ts";
import { absenceOf, isNeverProjected, RAW } from "../metrics/metric-columns.ts";
import { limitedPaths, metricValue } from "../metrics/metric-value.ts";
import { DOWNTIME, isRecorded } from "../metrics/registry.ts";
import type { CheckedExpectation, FoundValue } from "../result/result.ts";
import type { Interval } from "../statistics/confidence-sequence.ts";
import { type NamedMetric, RECOVERY, UNHEARD } from "./expected-metric.ts";
import type { ComparisonOperator, Expectation } from "./parse-expectation.ts";
import { BEST, subtractReference } from "./parse-reference.ts";
import { findLackingMultiple } from "./short-runs.ts";

/** Whether a value satisfies a comparison with a limit. */
export const HOLDS: { readonly [comparison in ComparisonOperator]: (value: number, limit: number) => boolean } = {
  "<": (value, limit) => value < limit,
  "<=": (value, limit) => value <= limit,
  ">": (value, limit) => value > limit,
  ">=": (value, limit) => value >= limit,
  "=": (value, limit) => value === limit,
};

/** Whether a comparison holds for all values of an interval, for some, or for none. */
export function judgeInterval(
  { low, high }: Interval,
  comparison: ComparisonOperator,
  limit: number,
): "met" | "borderline" | "missed" {
  const ends = [low, high].filter((end) => HOLDS[comparison](end, limit)).length;
  if (ends === 2) return "met";
  return ends === 1 || (low < limit && limit < high) ? "borderline" : "missed";
}

/**
 * Evaluates an expectation on one run's metrics. An unknown metric does not meet it.
 * @param rivals the metrics of the protocols on the same seed, for an expectation that names one
 */
export function evaluateExpectation(expected: Expectation, metrics: object, rivals: RunsByName = {}): FoundValue {
  const { reference, ...absolute } = expected;
  if (reference === undefined) return evaluateAbsolute(expected, metrics);
  const own = evaluateAbsolute(absolute, metrics, false);
  if (own.value === null) return own;
  const values = Object.entries(rivals).flatMap(([name, rival]) =>
    reference.name === name || (reference.name === BEST && !rival.readsTruth)
      ? (evaluateAbsolute(absolute, rival.metrics, false).value ?? [])
      : [],
  );
  if (values.length === 0) return { isMet: false, value: null, why: `${reference.name} has no value` };
  const other = expected.comparison.startsWith(">") ? Math.max(...values) : Math.min(...values);
  const isMet = HOLDS[expected.comparison](subtractReference(own.value, other, reference), expected.limit);
  return { isMet, value: own.value, limit: reference.factor * other + expected.limit };
}

type RunsByName = { readonly [name: string]: { readonly metrics: object; readonly readsTruth?: boolean } };

/** @param isJudged false if only the value is wanted, which a short run has too, and which is infinite for "never" */
export function evaluateAbsolute(expected: Expectation, metrics: object, isJudged = true): FoundValue {
  const { metric, isShare, comparison, limit, unit } = expected;
  const nominal = metric.paths
    // A misspelt name must not pass as a count of zero.
    .flatMap((path) => (absenceOf(path) === "zero" ? RAW + path : limitedPaths(path, "=")))
    .map((path) => metricValue(metrics, path))
    .find((value) => typeof value === "number");
  const worst = metric.atWorst === undefined ? undefined : metricValue(metrics, metric.atWorst);
  const isAtWorst =
    nominal !== undefined &&
    typeof worst === "number" &&
    worst !== nominal &&
    comparison.startsWith(worst < nominal ? ">" : "<");
  const value = isAtWorst ? worst : nominal;
  const total = metric.among === undefined ? undefined : numberAt(metrics, metric.among);
  const hasNoTotal = total === null || total === 0 || (isShare && total === undefined);
  if (value === undefined || hasNoTotal) return { isMet: false, value: null, why: whyUnknown(metric, metrics, total) };
  if (isJudged && value === Number.POSITIVE_INFINITY && absenceOf(metric.paths[0]) === "never")
    return { isMet: false, value: null, why: whyUnreached(metric, metrics) };
  const actual = isShare ? value / total! : value;
  // Compare in the metric's unit, to avoid rounding the value.
  const bound = { metric: metric.paths[0], comparison, value: (limit * unit.times) / unit.per };
  const isMet = HOLDS[comparison](actual, bound.value);
  const multiple = findLackingMultiple((path) => metricValue(metrics, path) ?? Number.NaN, bound, isMet);
  if (isJudged && multiple !== undefined)
    return { isMet: false, value: null, why: whyTooShort(bound.metric, multiple), isTooShort: true };
  return { isMet, value: (actual * unit.per) / unit.times, ...(isAtWorst && { isAtWorst }) };
}

/** Whether a limit holds a protocol to it. No protocol is compared with itself by name. */
export function appliesTo({ about, reference }: Pick<Expectation, "about" | "reference">, protocol: string): boolean {
  return (about?.includes(protocol) ?? true) && (reference?.name !== protocol || protocol === BEST);
}

/** Checks all expectations, omitting those that apply to none of the run's protocols. */
export function checkExpectations(
  expectations: readonly Expectation[],
  protocols: RunsByName,
): readonly CheckedExpectation[] {
  return expectations.flatMap((expectation) => {
    const { text, limit, unit } = expectation;
    const names = Object.keys(protocols).filter((name) => appliesTo(expectation, name));
    if (names.length === 0) return [];
    const values = names.map(
      (name) => [name, evaluateExpectation(expectation, protocols[name].metrics, protocols)] as const,
    );
    const isMet = values.every(([, value]) => value.isMet);
    return [{ text, isMet, limit, unit: unit.word, protocols: Object.fromEntries(values) }];
  });
}

/** `null` if the metric is undefined, `undefined` if the result lacks it. */
function numberAt(metrics: object, path: string): number | null | undefined {
  let at: unknown = metrics;
  for (const step of path.split(".")) {
    if (at === null || at === undefined) return at;
    at = (at as { readonly [name: string]: unknown })[step];
  }
  return at as number | null | undefined;
}

function whyTooShort(path: string, multiple: number): string {
  if (multiple < 1)
    return "only some subscribers were evaluated; shorten the run, or limit a mean or a share above zero";
  return path === DOWNTIME
    ? "the battery outlasts the run without sun; expect a lifetime instead"
    : `the nodes have too few messages; write ${multiple} times the duration`;
}

function whyUnreached(metric: NamedMetric, metrics: object): string {
  if (metric !== RECOVERY) return "it was not reached within the run";
  const unheard = metricValue(metrics, UNHEARD);
  return `${formatCountOf(unheard!, "node")} did not recover`;
}

function whyUnknown(metric: NamedMetric, metrics: object, total: number | null | undefined): string {
  if (isRecorded(metric.paths[0])) return "no node recorded a value of this name";
  if (isNeverProjected(metric.paths[0]))
    return typeof numberAt(metrics, "followedDays") === "number"
      ? "the followed life did not reach it"
      : "the run ended before it was observed; set lifetime: followed";
  if (metric.paths.every((path) => numberAt(metrics, path.replace(RAW, "")) === undefined))
    return "this result does not include it";
  if (metric === RECOVERY)
    return "no fault ended, or began for good, between the warm-up and the end of the run, or there are no messages";
  if (total === 0) return metric.withoutAny ?? `there are no ${metric.among}`;
  return "it is undefined here";
}
