/**
 * Confidence sequence for the proportion of seeds in which a condition holds.
 * The likelihood averaged over a prior, divided by the likelihood under the true proportion, is a martingale starting at 1, so it ever
 * reaches 1/α with probability at most α (J. Ville, 1939; H. Robbins, 1970). The bounds contain every proportion for which it is below
 * that.
 */
import { exp, ln } from "../../../models/base/maths.ts";
import type { Interval } from "./confidence-sequence.ts";

/** The rest of the prior is uniform. Our choice: 32 successes in a row then show 90 % at α = 5 %; a uniform prior alone needs 69. */
const PRIOR_MASS_AT_ONE = 0.72;
/** Enough for all displayed digits. */
const BISECTION_STEPS = 40;

/** Number of seeds in which a condition held, and the total. */
export interface SuccessCount {
  readonly holds: number;
  readonly worlds: number;
}

/** Anytime-valid error probability of each bound. */
export interface BoundErrors {
  readonly low: number;
  readonly high: number;
}

function logMarginalLikelihood({ holds, worlds }: SuccessCount): number {
  // ∫ q^holds (1 − q)^misses dq = holds! misses! / (worlds + 1)!
  let logUniform = -ln(worlds + 1);
  for (let i = 1; i <= worlds - holds; i++) logUniform += ln(i / (holds + i));
  return holds === worlds
    ? ln(PRIOR_MASS_AT_ONE + (1 - PRIOR_MASS_AT_ONE) * exp(logUniform))
    : ln(1 - PRIOR_MASS_AT_ONE) + logUniform;
}

function logLikelihood({ holds, worlds }: SuccessCount, share: number): number {
  return holds * ln(share) + (worlds - holds) * ln(1 - share);
}

/** Returns anytime-valid bounds on the proportion. */
export function proportionBounds(counts: SuccessCount, errors: BoundErrors): Interval {
  const { holds, worlds } = counts;
  if (worlds === 0) return { low: 0, high: 1 };
  const observed = holds / worlds;
  const logMarginal = logMarginalLikelihood(counts);
  const bound = (end: 0 | 1, error: number): number => {
    if (observed === end) return end;
    let outside: number = end;
    let inside = observed;
    for (let i = 0; i < BISECTION_STEPS; i++) {
      const middle = (outside + inside) / 2;
      if (logMarginal - logLikelihood(counts, middle) >= -ln(error)) outside = middle;
      else inside = middle;
    }
    return inside;
  };
  return { low: bound(0, errors.low), high: bound(1, errors.high) };
}
