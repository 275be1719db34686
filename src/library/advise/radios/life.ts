/** Network lifetime as the criterion for ranking radios. */
import type { Arm, Measures } from "../../../experiment/sweep/study.ts";
import { LIFE_TOLD_MAX, lifeYears, MARGIN, worstLifeYears } from "../../../verdict/need.ts";
import { failuresIn } from "../../../verdict/order.ts";
import { typicalOf } from "../../../verdict/spread.ts";

/** The result of a network with one radio. */
export interface Life {
  /** Whether it delivers and stays within the limit on missed alarms. */
  readonly doesWork: boolean;
  /** Time to first node death in the median run, capped at the reporting limit. */
  readonly years: number;
  /** The same with all unspecified parameters at their worst. */
  readonly worstYears: number;
}

export const NO_LIFE: Life = { doesWork: false, years: 0, worstYears: 0 };

/** Whether a lifetime is at the reporting limit. The ten-year shelf life has no leap days. */
export function isCutOff(years: number): boolean {
  return years > 0.99 * LIFE_TOLD_MAX;
}

/**
 * Computes an arm's lifetime.
 * @param world index of a run; by default the median of all
 */
export function lifeOf(arm: Arm, mayMiss: number, world?: number): Life {
  const worlds = arm.worlds.filter((_, i) => world === undefined || world === i);
  const typical = (of: (one: Measures) => number | undefined) =>
    typicalOf({ worlds }, (one) => Math.min(LIFE_TOLD_MAX, of(one) ?? LIFE_TOLD_MAX));
  const years = typical(lifeYears);
  if (years === undefined) return NO_LIFE;
  return {
    doesWork: !failuresIn([arm], mayMiss).has(arm),
    years,
    worstYears: Math.min(years, typical(worstLifeYears)!),
  };
}

/** Negative if `a` is better, 0 if within the margin. Ranks by reliability target, then lifetime, then worst-case lifetime. */
export function compareLives(a: Life, b: Life, margin = MARGIN): number {
  if (a.doesWork !== b.doesWork) return a.doesWork ? -1 : 1;
  return longer(a.years, b.years, margin) || longer(a.worstYears, b.worstYears, margin);
}

function longer(a: number, b: number, margin: number): number {
  return Math.abs(a - b) <= margin * Math.max(a, b) ? 0 : b - a;
}
