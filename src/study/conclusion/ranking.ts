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

/**
 * Ranks recommended arms first, then those that meet the reliability target by cost, then the rest by miss rate.
 * @param arms with results and the same factors
 */
export function rankArms(
  arms: readonly Arm[],
  kind: CostMetric,
  finding: Finding | undefined,
  mayMiss: MayMiss,
): Arm[] {
  const recommended = new Set(finding === undefined ? [] : recommendedArms(finding));
  const failures = findIneligibleArms(arms, mayMiss);
  const kinds: readonly CostMetric[] = kind === "firstBattery" ? ["firstBattery", "batteries"] : [kind];
  const entries = arms.map((arm) => ({
    arm,
    isEligible: !failures.has(arm),
    costs: kinds.map((one) => medianOverRuns(arm, (run) => runCost(run, one)) ?? Number.POSITIVE_INFINITY),
    missed: pooledMissRate(sumReliability(arm)),
  }));
  return entries
    .toSorted((a, b) => {
      const byTier =
        Number(recommended.has(b.arm)) - Number(recommended.has(a.arm)) || Number(b.isEligible) - Number(a.isEligible);
      const byCost = a.costs.reduce((found, cost, i) => found || cost - b.costs[i]!, 0);
      return byTier || (a.isEligible ? byCost || a.missed - b.missed : a.missed - b.missed || byCost);
    })
    .map(({ arm }) => arm);
}

export type IneligibleReason = TargetFailure | "reads truth";

/**
 * Maps the arms that fail the target on their pooled results to the reason.
 * @param arms with the same factors
 */
export function findIneligibleArms(arms: readonly Arm[], mayMiss: MayMiss): ReadonlyMap<Arm, IneligibleReason> {
  const all = arms.map((arm) => ({ arm, totals: sumReliability(arm) }));
  const best = bestReliability(all.flatMap(({ arm, totals }) => (arm.readsTruth ? [] : [totals])));
  const failures = new Map<Arm, IneligibleReason>();
  for (const { arm, totals } of all) {
    const failure = arm.readsTruth ? "reads truth" : checkReliabilityTarget(totals, best, mayMiss);
    if (failure !== undefined) failures.set(arm, failure);
  }
  return failures;
}
