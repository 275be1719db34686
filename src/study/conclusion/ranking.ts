/** The order of arms in all answers, tables and charts. */
import type { Arm } from "../study.ts";
import { recommendedArms } from "./claims.ts";
import { type CostMetric, runCost } from "./cost-metric.ts";
import type { Finding } from "./finding.ts";
import { medianOverRuns } from "./quartiles.ts";
import {
  bestReliability,
  checkReliabilityTarget,
  type MayMiss,
  pooledMissRate,
  sumReliability,
  type TargetFailure,
} from "./reliability-target.ts";

export interface RankingRule {
  readonly finding: Finding | undefined;
  readonly mayMiss: MayMiss;
}

/**
 * Ranks recommended arms first, then those that meet the reliability target by cost, then the rest by miss rate.
 * @param arms with results and the same factors
 */
export function rankArms(arms: readonly Arm[], kind: CostMetric, { finding, mayMiss }: RankingRule): readonly Arm[] {
  const recommended = new Set(finding === undefined ? [] : recommendedArms(finding));
  const failures = findIneligibleArms(arms, mayMiss);
  const kinds: readonly CostMetric[] = kind === "firstBattery" ? ["firstBattery", "batteries"] : [kind];
  const entries = arms.map((arm) => ({
    arm,
    isAble: !failures.has(arm),
    needs: kinds.map((one) => medianOverRuns(arm, (world) => runCost(world, one)) ?? Number.POSITIVE_INFINITY),
    missed: pooledMissRate(sumReliability(arm)),
  }));
  return entries
    .toSorted((a, b) => {
      const first = Number(recommended.has(b.arm)) - Number(recommended.has(a.arm));
      if (first !== 0 || a.isAble !== b.isAble) return first || Number(b.isAble) - Number(a.isAble);
      const byNeed = a.needs.reduce((found, need, i) => found || need - b.needs[i]!, 0);
      return a.isAble ? byNeed || a.missed - b.missed : a.missed - b.missed || byNeed;
    })
    .map(({ arm }) => arm);
}

export type IneligibleReason = TargetFailure | "reads truth";

/**
 * Maps the arms that fail the target on their pooled results to the reason.
 * @param arms with the same factors
 */
export function findIneligibleArms(arms: readonly Arm[], mayMiss: MayMiss): ReadonlyMap<Arm, IneligibleReason> {
  const services = arms.map((arm) => ({ arm, service: sumReliability(arm) }));
  const best = bestReliability(services.flatMap(({ arm, service }) => (arm.readsTruth ? [] : [service])));
  return new Map(
    services.flatMap(({ arm, service }) => {
      const failure = arm.readsTruth ? "reads truth" : checkReliabilityTarget(service, best, mayMiss);
      return failure === undefined ? [] : [[arm, failure]];
    }),
  );
}
