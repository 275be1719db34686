/** The comparison of protocols at one value of a metric, usually at equal error. */
import type { Interval } from "../run/statistics/confidence-sequence.ts";
import { compareStudy, type StudyComparison } from "./comparison.ts";
import { protocolFamily } from "./conclusion/candidates.ts";
import { buildCurves, type Curve, interpolateCurve, ownerOf, reachOf } from "./curves.ts";
import { isEqualError, isErrorMetric } from "./error-metric.ts";
import { estimateMetric } from "./estimate.ts";
import { withZeroCounts } from "./series.ts";
import type { Parameters, Study } from "./study.ts";

/** A metric's path, and a value in its own unit. */
export interface MatchTarget {
  readonly metric: string;
  readonly value: number;
}

/** A curve that does not reach the target in every seed, and so has no row. */
export interface UnreachedCurve {
  readonly protocol: string;
  /** Its other swept settings. */
  readonly settings: Parameters;
  /** The path of the setting that it follows; `null` if none of the protocol's is swept. */
  readonly path: string | null;
  /** The values that it reaches in every seed; `null` if there are none. */
  readonly reach: Interval | null;
  /** Where further values of the setting are needed; `null` if the runs do not show that. */
  readonly extend: "below" | "above" | null;
}

export interface MatchedComparison extends MatchTarget {
  readonly comparison: StudyComparison;
  /** By the id of each interpolated arm, the setting that gives the value: its mean over the seeds. */
  readonly settings: {
    readonly [arm: string]: { readonly path: string; readonly value: number; readonly unit: string };
  };
  readonly unreached: readonly UnreachedCurve[];
}

/** The comparison, and the study of interpolated runs that it was made of. */
export interface MatchedStudy {
  readonly matched: MatchedComparison;
  readonly study: Study;
}

/**
 * Compares the protocols where their curves reach a value. Ratios are paired by seed, and nothing is extrapolated.
 * @param metrics the table's columns; default: those of the study's own comparison
 */
export function compareAt(original: Study, target: MatchTarget, metrics?: readonly string[]): MatchedStudy {
  const { metric, value } = target;
  const arms = [metric, ...(metrics ?? [])].reduce(withZeroCounts, original.arms);
  const curves = buildCurves({ ...original, arms }, metric);
  // A protocol without a curve takes part as it is, if its error happens to be the same.
  const asItIs = ({ setting, points: [{ arm }] }: Curve) => {
    const own = estimateMetric(arm, metric, "none");
    const isEqual = setting === undefined && isErrorMetric(metric) && own && isEqualError(metric, own, { mean: value });
    return isEqual ? { arm, value: 0 } : undefined;
  };
  const results = curves.map((curve) => ({ curve, at: interpolateCurve(curve, metric, value) ?? asItIs(curve) }));
  const followed = new Set(curves.map(({ setting }) => setting?.axis));
  const { references: _, ...rest } = original;
  const study: Study = {
    ...rest,
    axes: original.axes.filter((axis) => !followed.has(axis)),
    arms: results.flatMap(({ at }) => at?.arm ?? []),
  };
  const settings = results.flatMap(({ curve: { setting }, at }) =>
    at && setting ? [[at.arm.id, { path: setting.path, value: at.value, unit: setting.unit }] as const] : [],
  );
  const matched: MatchedComparison = {
    metric,
    value,
    comparison: compareStudy(study, { matched: metric, columns: metrics }),
    settings: Object.fromEntries(settings),
    unreached: results.flatMap(({ curve, at }) => (at ? [] : describeUnreached(curve, target))),
  };
  return { matched, study };
}

function describeUnreached(curve: Curve, { metric, value }: MatchTarget): UnreachedCurve {
  const reach = reachOf(curve, metric);
  const means = curve.points.flatMap(({ arm }) => estimateMetric(arm, metric, "none")?.mean ?? []);
  const slope = Math.sign(means.at(-1)! - means[0]);
  const side = Number(value > reach.high) - Number(value < reach.low);
  // A setting that moves the metric less than the seeds do shows no direction.
  const isSteep = reach.low <= reach.high;
  return {
    protocol: curve.protocol,
    settings: curve.fixed,
    path: curve.setting?.path ?? null,
    reach: isSteep ? reach : null,
    extend: !isSteep ? null : slope * side > 0 ? "above" : slope * side < 0 ? "below" : null,
  };
}

/**
 * Compares at an error that the protocols' own settings reach: the one that most curves reach, in the middle of their common range.
 * @returns `undefined` unless that leaves a comparison for every combination of factors, of MQTT and Resonance if the study has both
 */
export function compareAtEqualError(study: Study, { error, groups }: StudyComparison): MatchedStudy | undefined {
  if (error === undefined || study.axes.length === 0) return undefined;
  const curves = buildCurves(study, error).filter(({ setting }) => setting && ownerOf(setting.path) !== undefined);
  const reaches = curves.map((curve) => ({ curve, ...reachOf(curve, error) })).filter(({ low, high }) => low < high);
  const familiesOf = (arms: readonly { readonly kind: string }[]) =>
    new Set(arms.flatMap(({ kind }) => protocolFamily(kind) ?? [])).size;
  const isComparison = (arms: readonly { readonly protocol: string; readonly kind: string }[]) =>
    new Set(arms.map(({ protocol }) => protocol)).size > 1 && (familiesOf(study.arms) < 2 || familiesOf(arms) === 2);
  const covering = [...new Set(reaches.map(({ low }) => low))]
    .map((value) => reaches.filter(({ low, high }) => low <= value && value < high))
    .filter((subset) => isComparison(subset.map(({ curve }) => curve.points[0].arm)))
    .sort((a, b) => b.length - a.length)
    .at(0);
  if (covering === undefined) return undefined;
  const common = {
    low: Math.max(...covering.map(({ low }) => low)),
    high: Math.min(...covering.map(({ high }) => high)),
  };
  // The error of the best protocol without a curve, if it lies there, lets that one take part too.
  const swept = new Set(curves.map(({ protocol }) => protocol));
  const fixed = groups[0].ranking
    .map((id) => groups[0].arms.find(({ arm }) => arm === id)!)
    .flatMap(({ protocol, estimates }) => (swept.has(protocol) ? [] : (estimates[error]?.mean ?? [])))
    .map((mean) => Number(mean.toPrecision(2)))
    .find((mean) => common.low <= mean && mean <= common.high);
  const result = compareAt(study, { metric: error, value: fixed ?? roundMiddle(common) });
  const matchedGroups = result.matched.comparison.groups;
  return matchedGroups.length === groups.length && matchedGroups.every(({ arms }) => isComparison(arms))
    ? result
    : undefined;
}

/** The geometric middle of a range, with as few digits as keep it inside. */
function roundMiddle({ low, high }: Interval): number {
  const middle = low > 0 ? Math.sqrt(low * high) : high / 2;
  const rounded = [1, 2, 3].map((digits) => Number(middle.toPrecision(digits)));
  return rounded.find((value) => low <= value && value <= high) ?? middle;
}
