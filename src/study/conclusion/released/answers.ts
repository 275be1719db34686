/** Turns a decision into a recommendation and claims with confidence intervals. Text is generated from the claims. */

import type { Interval } from "../../../run/statistics/confidence-sequence.ts";
import { type Comparison, toRatioInterval } from "../../../run/statistics/paired-comparison.ts";
import { missStatistics } from "../../missed-alarms.ts";
import { medianOverRuns } from "../../quartiles.ts";
import { type Arm, completedRuns } from "../../study.ts";
import { isSettled } from "../certainty.ts";
import { type GroupDecision, STUDY_ALPHA } from "../conclusion.ts";
import { halfLifeYears, lifeYears } from "../cost-metric.ts";
import { lifetimeInterval, widenForLogs } from "../lifetime-interval.ts";
import type { MatchTarget } from "../matching.ts";
import type { StudyObjective } from "../question.ts";
import { toFinding } from "./verdict.ts";

/**
 * The quantity claimed, as a median over runs:
 * - `life`: years to the first node death; `halfLife`: until half the batteries are empty
 * - `missed`: miss rate of alarms, pooled over all runs
 * - `need`: cost (energy, power, bytes, battery changes) relative to `against`
 */
export type ClaimedQuantity = "life" | "halfLife" | "missed" | "need";

/** An estimate with its confidence interval. */
export interface AnswerClaim {
  /** Arm id. */
  readonly arm: string;
  /** Id of the baseline arm, for relative quantities. */
  readonly against?: string;
  readonly quantity: ClaimedQuantity;
  /** The cost metric of a `need`. */
  readonly kind?: StudyObjective["kind"];
  /** Present if a `need` holds for the two arms' curves at this value, instead of for their settings. */
  readonly at?: MatchTarget;
  readonly value: number;
  /** In JSON, `null` is an infinite bound. */
  readonly range: Interval;
  /** Probability that the interval misses the true value. */
  readonly error: number;
  /** Number of runs. */
  readonly worlds: number;
}

/** A recommendation and its supporting claims. */
export interface SupportedChoice {
  /** Ids of the best arm or of equivalent ones; empty if none can be named. */
  readonly recommended: readonly string[];
  /** Whether more seeds are unlikely to change it. */
  readonly isSettled: boolean;
  readonly claims: readonly AnswerClaim[];
}

/** Builds the answer for one factor combination. */
export function buildAnswer(group: GroupDecision): SupportedChoice {
  const { kind, at, rivals, third, comparison, judging } = toFinding(group);
  const arms = [...rivals.map(({ arm }) => arm), ...(third === undefined ? [] : [third.arm])];
  const costClaim = (arm: Arm, against: Arm, { mean, interval, worlds }: Comparison): readonly AnswerClaim[] => {
    const range = widenForLogs(toRatioInterval(interval), arm);
    if (!Number.isFinite(range.high)) return [];
    const value = Math.exp(mean);
    return [
      {
        arm: arm.id,
        against: against.id,
        quantity: "need",
        kind,
        ...(at && { at }),
        value,
        range,
        error: STUDY_ALPHA,
        worlds,
      },
    ];
  };
  const best = rivals.find(({ state }) => state === "counts");
  return {
    recommended: rivals.length === 0 && group.arms.length < 2 ? [] : group.leaders.map(({ simulated }) => simulated.id),
    isSettled: isSettled(group),
    claims: [
      ...(comparison === undefined ? [] : costClaim(arms[0], arms[1], comparison)),
      ...(third === undefined ? [] : costClaim(third.arm, best!.arm, third.comparison)),
      ...arms.flatMap((arm) => armClaims(arm, judging)),
    ],
  };
}

/** Claims about one arm's lifetime and miss rate. */
function armClaims(arm: Arm, seedIndices: readonly number[]): readonly AnswerClaim[] {
  const runs = seedIndices.flatMap((seedIndex) => arm.worlds[seedIndex] ?? []);
  const claim = (quantity: ClaimedQuantity, seeds: number, value?: number, range?: Interval): readonly AnswerClaim[] =>
    range === undefined || value === undefined
      ? []
      : [{ arm: arm.id, quantity, value, range, error: STUDY_ALPHA, worlds: seeds }];
  const lifetime = (quantity: ClaimedQuantity, getYears: typeof lifeYears) =>
    claim(
      quantity,
      runs.length,
      medianOverRuns({ worlds: runs }, getYears),
      lifetimeInterval(arm, seedIndices, getYears),
    );
  const missed = missStatistics(arm);
  return [
    ...lifetime("life", lifeYears),
    ...lifetime("halfLife", halfLifeYears),
    ...claim("missed", completedRuns(arm).length, missed?.share, missed?.interval),
  ];
}
