/** Network lifetime as the criterion for ranking radios. */

import { compare, POLICIES, type Policy } from "../../../../study/comparison-policies.ts";
import {
  findIneligibleArms,
  LIFE_HORIZON_YEARS,
  lifeYears,
  worstLifeYears,
} from "../../../../study/conclusion/index.ts";
import { medianOverRuns } from "../../../../study/quartiles.ts";
import type { Arm, Measures } from "../../../../study/study.ts";

/** The result of a network with one radio. */
export interface Lifetime {
  /** Whether it delivers and stays within the limit on missed alarms. */
  readonly meetsTarget: boolean;
  /** Time to first node death in the median run, capped at the reporting limit. */
  readonly years: number;
  /** The same with all unspecified parameters at their worst. */
  readonly worstYears: number;
}

export const NO_LIFETIME: Lifetime = { meetsTarget: false, years: 0, worstYears: 0 };

/** Whether a lifetime is at the reporting limit. The ten-year shelf life has no leap days. */
export function isCapped(years: number): boolean {
  return years > 0.99 * LIFE_HORIZON_YEARS;
}

/**
 * Computes an arm's lifetime.
 * @param seedIndex index of a run; by default the median of all
 */
export function armLifetime(arm: Arm, mayMiss: number, seedIndex?: number): Lifetime {
  const runs = arm.worlds.filter((_, i) => seedIndex === undefined || seedIndex === i);
  const median = (metric: (measures: Measures) => number | undefined) =>
    medianOverRuns({ worlds: runs }, (measures) =>
      Math.min(LIFE_HORIZON_YEARS, metric(measures) ?? LIFE_HORIZON_YEARS),
    );
  const years = median(lifeYears);
  if (years === undefined) return NO_LIFETIME;
  const meetsTarget = !findIneligibleArms([arm], mayMiss).has(arm);
  return { meetsTarget, years, worstYears: Math.min(years, median(worstLifeYears)!) };
}

/** Negative if `a` is better, 0 if within the margin. Ranks by reliability target, then lifetime, then worst-case lifetime. */
export function compareLifetimes(a: Lifetime, b: Lifetime, policy: Policy = POLICIES.radio): number {
  if (a.meetsTarget !== b.meetsTarget) return a.meetsTarget ? -1 : 1;
  return compare(b.years, a.years, policy) || compare(b.worstYears, a.worstYears, policy);
}
