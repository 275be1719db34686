/**
 * Anytime-valid t confidence sequence for the mean of normally distributed values (H. Wang and A. Ramdas, "Anytime-valid t-tests and
 * confidence sequences for Gaussian means with unknown variance", arXiv 2310.03722, Theorem 4.9).
 * Let x₁ … xₙ have mean μ and standard deviation σ. Their ratios to |x₁| depend only on δ = μ / σ. The likelihood of these ratios under δ,
 * averaged over δ ~ N(0, 1/c²), over that under δ = 0 is
 * Mₙ = √(c² / (n + c²)) · ((n + c²) V / ((n + c²) V − S²))^(n/2)    with S = Σ xᵢ, V = Σ xᵢ².
 * If μ = 0 it is a martingale starting at 1, so it ever reaches 1/α with probability at most α (J. Ville, 1939). The interval contains
 * every m for which the values minus m stay below that: the mean ± `tFactor` × the standard deviation (divisor n).
 */
import { pow } from "../../../models/base/maths.ts";

/**
 * c², the only free parameter, fixed for all studies. Effects of about two standard deviations (1/c = 2.2) are detected soonest. Between 5
 * and 100 seeds, no other value narrows the interval by more than 10 %.
 */
export const PRIOR_PRECISION = 0.2;

/**
 * Returns the interval's half-width in sample standard deviations (divisor n); infinite for very few values.
 * @param count sample size
 * @param alpha probability that any interval of the sequence misses the mean
 */
export function tFactor(count: number, alpha: number): number {
  const prior = PRIOR_PRECISION / (count + PRIOR_PRECISION);
  const rest = pow(alpha * alpha * prior, 1 / count);
  return rest > prior ? Math.sqrt((1 - rest) / (rest - prior)) : Number.POSITIVE_INFINITY;
}
