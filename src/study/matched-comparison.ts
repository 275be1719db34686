/** The comparison of protocols at one value of a metric, usually at equal error. */
import type { Interval } from "../run/statistics/confidence-sequence.ts";
import { compareStudy, type StudyComparison } from "./comparison.ts";
import { type Matching, type MatchTarget, matchCurves, poseQuestion } from "./conclusion/index.ts";
import { reachOf, type SettingCurve, withZeroCounts } from "./curves.ts";
import { estimateMetric } from "./estimate.ts";
import type { Parameters, Study } from "./study.ts";

/** A curve that does not reach the target, and so has no row. */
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
  /** By the id of each arm with a curve, the setting that gives the value: its mean over the seeds. */
  readonly settings: {
    readonly [arm: string]: { readonly path: string; readonly value: number; readonly unit: string };
  };
  /** Ids of the arms that are not interpolated, since their best setting does better than the value, or they have only one. */
  readonly bounds: readonly string[];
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
  const arms = (metrics ?? []).reduce(withZeroCounts, original.arms);
  return compareMatched(
    original,
    matchCurves({ ...original, arms }, target, poseQuestion(original).objective),
    metrics,
  );
}

/** {@link compareAt} for curves that are already matched. */
export function compareMatched(
  original: Study,
  { target, curves }: Matching,
  metrics?: readonly string[],
): MatchedStudy {
  const followed = new Set(curves.map(({ curve }) => curve.setting?.axis));
  const arms = curves.flatMap(({ arm }) => arm ?? []);
  const { references: _, ...rest } = original;
  const study: Study = { ...rest, axes: original.axes.filter((axis) => !followed.has(axis)), arms };
  const matched: MatchedComparison = {
    ...target,
    comparison: compareStudy(study, { matched: target.metric, columns: metrics }),
    settings: Object.fromEntries(arms.flatMap(({ id, match }) => (match?.setting ? [[id, match.setting]] : []))),
    bounds: arms.flatMap(({ id, match }) => (match?.between ? [] : id)),
    unreached: curves.flatMap(({ curve, arm }) => (arm ? [] : describeUnreached(curve, target))),
  };
  return { matched, study };
}

function describeUnreached(curve: SettingCurve, { metric, value }: MatchTarget): UnreachedCurve {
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
