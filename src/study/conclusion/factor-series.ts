/** A single protocol along a factor. It has no rival, so the result is where the limits hold, and how the objective varies. */

import { numericSteps } from "../numeric-steps.ts";
import { omitPaths, type Parameters, parametersKey, parametersOf, type SweptValue } from "../study.ts";
import type { Decision } from "./conclusion.ts";
import { type DecisionEntry, isEligible } from "./decision.ts";
import { hasStatedLimits, type LimitStatus } from "./question.ts";

export interface FactorPoint {
  readonly value: SweptValue;
  /** The values of the settings that move together with it. */
  readonly together: Parameters;
  readonly entry: DecisionEntry;
  /** The worst over its limits and the reliability target. */
  readonly status: LimitStatus;
}

export interface FactorSeries {
  readonly path: string;
  /** Whether the values are numbers. The points then ascend. */
  readonly isNumeric: boolean;
  /** The values of the other factors. */
  readonly others: Parameters;
  readonly points: readonly FactorPoint[];
}

/** The series along the first numeric factor, or else the first; none where protocols or settings compete, or results are missing. */
export function findFactorSeries({ study, groups, rule }: Decision): readonly FactorSeries[] {
  const varied = study.axes.filter(({ steps }) => steps.length > 1);
  const factors = varied.filter(({ isChoice }) => !isChoice);
  const axis = factors.find((one) => numericSteps(one, one.paths[0])) ?? factors.at(0);
  const isOneProtocol = study.arms.every(
    ({ protocol, readsTruth }) => protocol === study.arms[0].protocol && !readsTruth,
  );
  if (axis === undefined || !isOneProtocol || groups.some(({ isPending }) => isPending)) return [];
  const [path] = axis.paths;
  const numbers = numericSteps(axis, path)?.values;
  const isAlone = groups.every((group) => group.entries.length === 1 && path in group.factors);
  // A sequential test was asked to rank the values.
  const isCurve = rule.comparesSettings && varied.length === 1 && numbers !== undefined && !rule.isSequential;
  if (!isAlone && !isCurve) return [];
  const points = groups.flatMap((group) =>
    group.entries.map((entry) => {
      const at = isAlone ? group.factors : parametersOf(entry.arm);
      const step = axis.steps.findIndex(([value]) => value === at[path]);
      return {
        value: at[path],
        together: Object.fromEntries(axis.paths.slice(1).flatMap((one) => (one in at ? [[one, at[one]]] : []))),
        entry,
        status: statusOf(entry),
        place: numbers?.[step] ?? step,
        others: omitPaths(at, axis.paths),
      };
    }),
  );
  // The first of several tied settings must tell the steps apart.
  if (new Set(axis.steps.map(([value]) => value)).size < axis.steps.length) return [];
  return Array.from(Map.groupBy(points, ({ others }) => parametersKey(others)).values(), (own) => ({
    path,
    isNumeric: numbers !== undefined,
    others: own[0].others,
    points: own.toSorted((a, b) => a.place - b.place),
  }));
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

function statusOf(entry: DecisionEntry): LimitStatus {
  if (!isEligible(entry)) return "missed";
  return entry.target.failure || entry.limits.some(({ status }) => status !== "met") ? "borderline" : "met";
}
