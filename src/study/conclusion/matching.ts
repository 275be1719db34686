/** Brings every protocol to one value of a metric, usually an error, by interpolating between its settings. */

import { meanOf } from "../../../models/base/sums.ts";
import type { Interval } from "../../run/statistics/confidence-sequence.ts";
import { isFilterSetting } from "../../scenario/sweep/axis.ts";
import { protocolFamily } from "../candidates.ts";
import {
  armAtPoint,
  buildCurves,
  interpolateCurve,
  interpolateMeans,
  reachOf,
  type SettingCurve,
  withZeroCounts,
} from "../curves.ts";
import { chooseErrorMetric, isEqualError, isErrorMetric, toError } from "../error-metric.ts";
import { estimateMetric } from "../estimate.ts";
import { type Arm, completedRuns, omitPaths, ownerOf, parametersOf, type Study } from "../study.ts";
import { groupByFactors } from "./factor-groups.ts";
import { type StudyObjective, type StudyQuestion, toCost } from "./question.ts";
import { rankArms } from "./ranking.ts";

/** A metric's path, and a value in its own unit. */
export interface MatchTarget {
  readonly metric: string;
  readonly value: number;
}

/** A study's curves at one value. */
export interface Matching {
  readonly target: MatchTarget;
  /** Whether doing better than the value counts as reaching it. */
  readonly isLimit: boolean;
  /** `arm` is `undefined` where a curve does not reach the value. */
  readonly curves: readonly { readonly curve: SettingCurve; readonly arm: Arm | undefined }[];
}

/** Matches each curve to a value. An error or accuracy is a limit, so a curve that does better takes part with its best setting. */
export function matchCurves(study: Study, target: MatchTarget, objective: StudyObjective): Matching {
  const { metric, value } = target;
  const arms = withZeroCounts(study.arms, metric);
  const curves = isErrorMetric(metric) ? errorCurves(study, metric) : buildCurves({ ...study, arms }, metric);
  // Along a factor, taking the best value within a limit would give each protocol another environment.
  const followsFactor = curves.some(({ setting }) => setting && !setting.axis.isChoice && !ownerOf(setting.path));
  const isLimit = isErrorMetric(metric) && !followsFactor;
  const match = (curve: SettingCurve) =>
    isLimit || (isErrorMetric(metric) && !curve.setting)
      ? matchToLimit(curve, target, objective)
      : interpolateCurve(curve, metric, value);
  return { target, isLimit, curves: curves.map((curve) => ({ curve, arm: match(curve) })) };
}

/** A protocol's own radio and routing are no filter, however they happen to move its error. */
function errorCurves(study: Study, metric: string): readonly SettingCurve[] {
  const kept = study.axes.filter(({ paths }) => paths.every((path) => /^protocols\.[^.]+\.(radio|rpl)\./u.test(path)));
  return buildCurves(study, metric, kept);
}

function meanError(arm: Arm, metric: string): number {
  const mean = estimateMetric(arm, metric, "none")?.mean;
  return mean === undefined ? Number.POSITIVE_INFINITY : toError(metric, mean);
}

/** Keeps the settings that no other beats in both error and objective, by ascending error. Congestion, for one, makes both worse. */
function dropDominated(curve: SettingCurve, metric: string, objective: StudyObjective): SettingCurve {
  const points = curve.points.map((point) => ({
    ...point,
    error: meanError(point.arm, metric),
    cost: toCost(estimateMetric(point.arm, objective, "none"), objective),
  }));
  const kept: typeof points = [];
  for (const point of points.sort((a, b) => a.error - b.error || a.cost - b.cost || 0))
    if (kept.length === 0 || point.cost <= kept.at(-1)!.cost) kept.push(point);
  return { ...curve, points: kept };
}

function matchToLimit(whole: SettingCurve, { metric, value }: MatchTarget, objective: StudyObjective): Arm | undefined {
  const curve = dropDominated(whole, metric, objective);
  const { points, setting } = curve;
  const last = points.findLastIndex(({ arm }) => meanError(arm, metric) <= toError(metric, value));
  if (last < 0) {
    // A protocol without a curve cannot be adjusted, so an error that counts as equal is enough.
    const own = estimateMetric(points[0].arm, metric, "none");
    return setting === undefined && own && isEqualError(metric, own, { mean: value })
      ? armAtPoint(curve, 0)
      : undefined;
  }
  if (last === points.length - 1) return armAtPoint(curve, last);
  return interpolateCurve(curve, metric, value) ?? interpolateMeans(curve, metric, value) ?? armAtPoint(curve, last);
}

/** The matched arms and the simulated ones, among which each protocol's best is chosen. A factor that curves follow counts as tuned. */
export function matchedEntrants({ arms }: Study, { curves }: Matching): readonly Arm[] {
  const followed = [...new Set(curves.flatMap(({ curve }) => curve.setting?.axis.paths ?? []))];
  return [...arms, ...curves.flatMap(({ arm }) => arm ?? [])].map((arm) => {
    if (!followed.some((path) => path in arm.circumstances)) return arm;
    const circumstances = omitPaths(arm.circumstances, followed);
    return { ...arm, circumstances, choices: omitPaths(parametersOf(arm), Object.keys(circumstances)) };
  });
}

/** The default accuracy lies this many percentage points below the best. Our choice: few would give up more for a longer life. */
const ACCURACY_POINTS = 2;

/**
 * The error that serves as the limit if none is given: that of the best rival without a curve, if the curves reach it; otherwise the
 * middle of their common range, or an accuracy near the best. `undefined` if no filter is swept, or there is no rival.
 */
export function chooseMatchTarget(study: Study, question: StudyQuestion): MatchTarget | undefined {
  const arms = study.arms.filter((arm) => !arm.readsTruth && completedRuns(arm).length > 0);
  if (study.axes.length === 0 || countProtocols(arms) < 2 || isErrorMetric(question.objective.metric)) return undefined;
  const metric = chooseErrorMetric(study);
  if (metric === undefined) return undefined;
  const curves = errorCurves({ ...study, arms }, metric).filter(({ setting }) => setting && ownerOf(setting.path));
  const common = commonRange(
    curves.map((curve) => dropDominated(curve, metric, question.objective)),
    metric,
    arms,
  );
  if (common === undefined && !curves.some(({ setting }) => isFilterSetting(setting!.path, setting!.axis)))
    return undefined;
  const swept = new Set(curves.map(({ protocol }) => protocol));
  const errorOf = (arm: Arm) => meanError(arm, metric);
  const groups = groupByFactors(arms.filter((arm) => Number.isFinite(errorOf(arm))));
  const onCurves = groups
    .map((group) => group.filter(({ protocol }) => swept.has(protocol)).sort((a, b) => errorOf(a) - errorOf(b)))
    .filter(({ length }) => length > 0);
  if (onCurves.length === 0) return undefined;
  const toTarget = (error: number) => ({ metric, value: Number(toError(metric, roundUp(error)).toPrecision(12)) });
  const lowest = Math.max(...onCurves.map(([best]) => errorOf(best)));
  const nearBest = (Math.round(100 * lowest) + ACCURACY_POINTS) / 100;
  if (metric === "accuracy" && swept.size > 1) return toTarget(nearBest);
  // Any lower limit would leave some combination of factors without a comparison.
  const floor = Math.max(...onCurves.map((sorted) => errorOf(completesComparison(sorted))));
  const fixed = fixedRivalErrors(groups, swept, metric, question).find(
    (error) => error >= floor && (common === undefined || (common.low <= error && error <= common.high)),
  );
  const usual = metric === "accuracy" ? nearBest : common && roundMiddle(common);
  return toTarget(fixed ?? Math.max(floor, usual ?? floor));
}

const countProtocols = (arms: readonly Arm[]): number => new Set(arms.map(({ protocol }) => protocol)).size;
const countFamilies = (arms: readonly Arm[]): number =>
  new Set(arms.flatMap(({ kind }) => protocolFamily(kind) ?? [])).size;

/** Whether some arms include two protocols, and both MQTT and Resonance if all do. */
function isComparison(some: readonly Arm[], all: readonly Arm[]): boolean {
  return countProtocols(some) > 1 && (countFamilies(some) === 2 || countFamilies(all) < 2);
}

/** The first arm with which a list holds a comparison; its first if it never does. */
function completesComparison(arms: readonly Arm[]): Arm {
  const firsts = Array.from(Map.groupBy(arms, ({ protocol }) => protocol).values(), ([first]) => first);
  return firsts.find((_, i) => isComparison(firsts.slice(0, i + 1), firsts)) ?? arms[0];
}

/** The error of each protocol without a curve at its best setting, the highest over the groups; the strongest protocol first. */
function fixedRivalErrors(
  groups: readonly (readonly Arm[])[],
  swept: ReadonlySet<string>,
  metric: string,
  question: StudyQuestion,
): readonly number[] {
  const best = groups.flatMap((arms) => {
    const fixed = rankArms(arms, question).filter(({ arm, failure }) => !swept.has(arm.protocol) && !failure);
    return Array.from(Map.groupBy(fixed, ({ arm }) => arm.protocol).values(), ([first]) => first);
  });
  const rivals = Array.from(Map.groupBy(best, ({ arm }) => arm.protocol).values(), (own) => ({
    cost: meanOf(own.map(({ cost }) => cost)),
    error: Math.max(...own.map(({ arm }) => meanError(arm, metric))),
  }));
  return rivals.sort((a, b) => a.cost - b.cost || a.error - b.error).map(({ error }) => error);
}

/** The range that most curves reach in every seed, if they make a comparison. */
function commonRange(curves: readonly SettingCurve[], metric: string, all: readonly Arm[]): Interval | undefined {
  const reaches = curves.map((curve) => ({ arm: curve.points[0].arm, ...reachOf(curve, metric) }));
  const [covering] = [...new Set(reaches.map(({ low }) => low))]
    .sort((a, b) => a - b)
    .map((value) => reaches.filter(({ low, high }) => low <= value && value < high))
    .filter((subset) =>
      isComparison(
        subset.map(({ arm }) => arm),
        all,
      ),
    )
    .sort((a, b) => b.length - a.length);
  return (
    covering && {
      low: Math.max(...covering.map(({ low }) => low)),
      high: Math.min(...covering.map(({ high }) => high)),
    }
  );
}

/** Rounds an error up to three digits, so that the setting that has it meets the limit. */
function roundUp(error: number): number {
  const [digits, exponent] = error.toExponential(2).split("e");
  const nearest = Number(`${digits}e${exponent}`);
  return nearest >= error ? nearest : Number(`${(Number(digits) + 0.01).toFixed(2)}e${exponent}`);
}

/** The geometric middle of a range, with as few digits as keep it inside. */
function roundMiddle({ low, high }: Interval): number {
  const middle = low > 0 ? Math.sqrt(low * high) : high / 2;
  const rounded = [1, 2, 3].map((digits) => Number(middle.toPrecision(digits)));
  return rounded.find((value) => low <= value && value <= high) ?? middle;
}
