/** A decision along one swept setting: at which of its values each protocol meets the limits, and which protocols lead. */

import { numericSteps } from "../../loader/sweep/numeric-steps.ts";
import {
  hasFind,
  omitPaths,
  type Parameters,
  parametersKey,
  parametersOf,
  type SweptAxis,
  type SweptValue,
} from "../study.ts";
import { type Decision, decideWithin, type GroupDecision } from "./conclusion.ts";
import { EQUIVALENCE_MARGIN } from "./cost-metric.ts";
import { type DecisionEntry, findWorstMiss, isEligible, statusOf } from "./decision.ts";
import { isByLosses } from "./losses.ts";
import { checkLimit, hasStatedLimits, type LimitStatus, toCost } from "./question.ts";
import { relativeExcess } from "./ranking.ts";
import { classifyGap, type Gap } from "./standing.ts";

/** One protocol at one value. */
export interface FactorPoint {
  readonly value: SweptValue;
  /** The value as a number, or else its position in the sweep. */
  readonly place: number;
  /** The values of the settings that move together with it. */
  readonly together: Parameters;
  readonly group: GroupDecision;
  readonly entry: DecisionEntry;
  /** The worst over its limits and the reliability target; `failed` if all its runs failed. */
  readonly status: LimitStatus | "failed";
  /** The winner at this value, or else the protocols that no other has beaten, sorted. */
  readonly leaders: readonly string[];
}

export interface FactorSeries {
  readonly protocol: string;
  readonly path: string;
  /** Whether the values are numbers. The points then ascend. */
  readonly isNumeric: boolean;
  /** The values of the other factors. */
  readonly others: Parameters;
  readonly points: readonly FactorPoint[];
}

/**
 * Each protocol's series along the setting of `find`, or else the first numeric factor, or else the first factor. There are none where
 * results are missing, or where a protocol's settings compete in more than one way.
 */
export function findFactorSeries(decision: Decision): readonly FactorSeries[] {
  const { study, rule, groups } = decision;
  const varied = study.axes.filter(({ steps }) => steps.length > 1);
  const factors = varied.filter(({ isChoice }) => !isChoice);
  const isNumeric = (axis: SweptAxis) => numericSteps(axis, axis.paths[0]) !== undefined;
  const axis = factors.find(({ isBisected }) => isBisected) ?? factors.find(isNumeric) ?? factors.at(0);
  const hasFailed = ({ arms }: GroupDecision): boolean => hasFind(study) && arms.every((arm) => arm.hasFailed);
  if (axis === undefined || groups.some((group) => group.isPending && !hasFailed(group))) return [];
  const isByFactors = groups.every(
    (group) => axis.paths[0] in group.factors && (!rule.comparesSettings || group.entries.length === 1),
  );
  if (isByFactors) return buildSeries(axis, groups, (group) => group.factors);
  // A sequential test was asked to rank the values.
  const isCurve = rule.comparesSettings && varied.length === 1 && isNumeric(axis) && !rule.isSequential;
  return isCurve ? buildSeries(axis, groups, (_, { arm }) => parametersOf(arm)) : [];
}

/** The series of a single protocol along its only swept setting, if that is a tuned number and the written limits alone judge each value. */
export function findSettingSeries(decision: Decision): readonly FactorSeries[] {
  const { study, groups, rule } = decision;
  const [axis, ...others] = study.axes;
  const isJudged = hasStatedLimits(study) && study.verdict?.also === undefined && !rule.isSequential;
  if (!axis?.isChoice || others.length > 0 || !isJudged || hasRivals(decision) || groups[0].isPending) return [];
  const [chosen] = groups[0].entries;
  const arms = [...study.arms, ...(study.added?.refined ?? [])];
  const all = decideWithin({ ...decision, rule: { ...rule, comparesSettings: true } }, arms);
  const unchosen = { ...all, entries: all.entries.filter(({ arm }) => arm.id !== chosen.simulated.id) };
  const steps = arms.map(({ choices }) => axis.paths.map((path) => choices[path]));
  // The chosen value is judged as in its row, with the seeds that were added for it.
  const judged = chosen.isLaterQualityUnknown ? [all] : [groups[0], unchosen];
  return buildSeries({ ...axis, steps }, judged, (_, entry) => entry.simulated.choices).filter(
    ({ isNumeric }) => isNumeric,
  );
}

/** Whether a study has several protocols. */
export function hasRivals({ study: { arms } }: Decision): boolean {
  return arms.some(({ protocol }) => protocol !== arms[0].protocol);
}

function buildSeries(
  axis: SweptAxis,
  groups: readonly GroupDecision[],
  valuesOf: (group: GroupDecision, entry: DecisionEntry) => Parameters,
): readonly FactorSeries[] {
  const [path, ...tied] = axis.paths;
  const numbers = numericSteps(axis, path)?.values;
  const places = new Map(axis.steps.map(([value], step) => [value, numbers?.[step] ?? step]));
  // The first of several tied settings must tell the steps apart.
  if (places.size < axis.steps.length) return [];
  const points = groups.flatMap((group) => {
    const leaders = findLeaders(group);
    const failed = listFailedEntries(group);
    return [...group.entries, ...failed]
      .filter(({ arm }) => !arm.readsTruth)
      .map((entry) => {
        const at = valuesOf(group, entry);
        const together = Object.fromEntries(tied.flatMap((key) => (key in at ? [[key, at[key]]] : [])));
        const status: FactorPoint["status"] = failed.includes(entry) ? "failed" : statusOf(entry);
        const point = { value: at[path], place: places.get(at[path])!, together, group, entry, status, leaders };
        return { point, protocol: entry.arm.protocol, others: omitPaths(at, axis.paths) };
      });
  });
  const bySeries = Map.groupBy(points, ({ protocol, others }) => `${protocol} ${parametersKey(others)}`);
  return Array.from(bySeries.values(), (own) => ({
    protocol: own[0].protocol,
    path,
    isNumeric: numbers !== undefined,
    others: own[0].others,
    points: own.map(({ point }) => point).sort((a, b) => a.place - b.place),
  }));
}

/** An entry without figures for each protocol whose runs all failed, so that its value stays a point. */
function listFailedEntries({ arms, entries, rule }: GroupDecision): readonly DecisionEntry[] {
  const lacking = arms.filter(
    ({ protocol, hasFailed }) => hasFailed && entries.every(({ arm }) => arm.protocol !== protocol),
  );
  return Array.from(Map.groupBy(lacking, ({ protocol }) => protocol).values(), ([arm]) => ({
    ...{ arm, simulated: arm, quoted: arm, value: undefined, choice: undefined, doubtful: undefined },
    ...{ state: "out" as const, hasLapsed: false, isChosenByMeans: false },
    limits: rule.question.limits.map((limit) => checkLimit(arm, limit, rule.method)),
    target: { state: "counts", failure: undefined },
  }));
}

function findLeaders({ outcome, leaders, entries, leads, contender, rule }: GroupDecision): readonly string[] {
  if (outcome === "winner") return [leaders[0].arm.protocol];
  if (!entries.some(isEligible) || contender?.isLaterQualityUnknown) return [];
  // One seed has no test, so its values decide.
  const unbeaten =
    rule.method === "none"
      ? entries.filter((entry) => isEligible(entry) && leads.get(entry)!.mean === 0)
      : entries.filter((entry) => entry === contender || (isEligible(entry) && leads.get(entry)!.outcome !== "first"));
  return [...new Set(unbeaten.map(({ arm }) => arm.protocol))].sort();
}

/** For each combination of the other factors, one series that has a point at every value, for the leaders there. */
export function mergeProtocols(all: readonly FactorSeries[]): readonly FactorSeries[] {
  return Array.from(Map.groupBy(all, ({ others }) => parametersKey(others)).values(), (own) => {
    const byPlace = new Map(own.flatMap(({ points }) => points.map((point) => [point.place, point] as const)));
    return { ...own[0], points: [...byPlace.values()].sort((a, b) => a.place - b.place) };
  });
}

/** Splits points into the stretches of neighbours with the same key. */
export function splitStretches(
  points: readonly FactorPoint[],
  keyOf: (point: FactorPoint) => unknown,
): readonly (readonly FactorPoint[])[] {
  const stretches: FactorPoint[][] = [];
  for (const [at, point] of points.entries()) {
    if (at === 0 || keyOf(point) !== keyOf(points[at - 1])) stretches.push([]);
    stretches.at(-1)!.push(point);
  }
  return stretches;
}

/** Why the leaders of a stretch have no order. They are close only if they are so at each of its points. */
export function classifyLeaders(points: readonly FactorPoint[]): Gap {
  const gaps = points.map(({ group, leaders }) => {
    const leading = group.entries.filter(({ arm }) => leaders.includes(arm.protocol));
    return classifyGap(leading, group.rule);
  });
  return gaps.find((gap) => gap !== "tooClose") ?? "tooClose";
}

/** A key for the leaders at a point. */
export const leadersKey = ({ leaders }: FactorPoint): string => JSON.stringify(leaders);

/** Whether a series has neighbours that differ in its protocol's limits, or in the leaders. */
export function hasBoundary({ points }: FactorSeries): boolean {
  return points.some((point) => point.status !== points[0].status || leadersKey(point) !== leadersKey(points[0]));
}

/** The values at which the limits hold, while they do not at a neighbour. */
export function findSafeEnds({ points }: FactorSeries): readonly FactorPoint[] {
  const isUnmet = (at: number) => (points[at]?.status ?? "met") !== "met";
  return points.filter((_, at) => !isUnmet(at) && (isUnmet(at - 1) || isUnmet(at + 1)));
}

/** The rejected values beside an accepted one, or else the one whose means come nearest to the limits. */
export function findNearestMisses(series: FactorSeries): readonly FactorPoint[] {
  const points = series.points.filter(({ status }) => status !== "failed");
  const isAccepted = (at: number) => (points[at]?.status ?? "missed") !== "missed";
  if (points.some((_, at) => isAccepted(at)))
    return points.filter((_, at) => !isAccepted(at) && (isAccepted(at - 1) || isAccepted(at + 1)));
  const excess = ({ entry }: FactorPoint): number => {
    const worst = findWorstMiss(entry);
    return worst === undefined ? 0 : relativeExcess(worst);
  };
  return points.toSorted((a, b) => excess(a) - excess(b) || 0).slice(0, 1);
}

/** The series of a single protocol along a number, where the question is at which values its limits hold. */
export function findSizingSeries(decision: Decision): readonly FactorSeries[] {
  if (hasRivals(decision) || !hasStatedLimits(decision.study)) return [];
  return findFactorSeries(decision).filter(({ isNumeric }) => isNumeric);
}

/** The values that the answer along a series names: its boundaries, or else those that come nearest; none if the limits always hold. */
export function findAnswerPoints(series: FactorSeries): readonly FactorPoint[] {
  const { met, borderline } = Object.groupBy(series.points, ({ status }) => status);
  return met ? findSafeEnds(series) : (borderline ?? findNearestMisses(series));
}

/**
 * Ranks the combinations of a single protocol within its limits, if the scenario names an objective. The `best` end before the first one that
 * is behind by the margin, with intervals apart.
 */
export function rankCombinations({ study, rule, groups }: Decision): {
  readonly best: GroupDecision[];
  readonly beaten: GroupDecision[];
} {
  const { objective } = rule.question;
  const isAsked =
    study.verdict !== undefined && !study.verdict.isByDefault && groups.every(({ entries }) => entries.length < 2);
  const costOf = ({ entries }: GroupDecision): number => toCost(entries[0].value, objective);
  const ranked = groups
    .filter(({ entries }) => isAsked && entries.length === 1 && statusOf(entries[0]) === "met")
    .sort((a, b) => costOf(a) - costOf(b) || 0);
  const isBeaten = (group: GroupDecision): boolean => {
    const [a, b] = [ranked[0], group].map(({ entries }) => entries[0].value!.interval);
    const margin = isByLosses(objective)
      ? 0
      : EQUIVALENCE_MARGIN * Math.min(...[ranked[0], group].map(costOf).map(Math.abs));
    return costOf(group) - costOf(ranked[0]) > margin && !(a && b && a.low <= b.high && b.low <= a.high);
  };
  const at = ranked.findIndex(isBeaten);
  return at < 0 ? { best: ranked, beaten: [] } : { best: ranked.slice(0, at), beaten: ranked.slice(at) };
}

/** The combinations that the answer for a single protocol names: its boundaries, and then its best one. */
export function findAnswerGroups(decision: Decision): readonly GroupDecision[] {
  const { best, beaten } = rankCombinations(decision);
  const points = findSizingSeries(decision).flatMap(findAnswerPoints);
  return [...points.map(({ group }) => group), ...(beaten.length > 0 ? best : [])];
}

/** The decision at the first value that `find` quotes, which an example run or a test of faults should use. */
export function findQuotedGroup(decision: Decision): GroupDecision | undefined {
  return hasFind(decision.study) ? findFactorSeries(decision).flatMap(findSafeEnds).at(0)?.group : undefined;
}

/**
 * The values of a single protocol that the answer advises against: those that miss a limit, or are borderline while others are not. There
 * are none if all fare alike, or if the answer is the range over all of them.
 */
export function findRejectedEntries(decision: Decision): readonly DecisionEntry[] {
  const entries = decision.groups.flatMap((group) => group.entries);
  if (entries.some(({ arm }) => arm.protocol !== entries[0].arm.protocol)) return [];
  const isSeries = findFactorSeries(decision).length > 0;
  if (isSeries && !hasStatedLimits(decision.study)) return [];
  const { met, borderline = [], missed = [] } = Object.groupBy(entries, statusOf);
  if (missed.length === entries.length) return [];
  return isSeries && met ? [...borderline, ...missed] : missed;
}
