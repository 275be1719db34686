/**
 * Quantiles of Student's t distribution, from the bit-exact maths functions. A library's general inverse of the incomplete beta function
 * would add 35 kB to every page; the tests compare with one.
 */
import { exp, ln, PI } from "../../../models/base/maths.ts";

/** From here on, the asymptotic series of {@link gammaRatio} is exact to rounding. */
const ASYMPTOTIC_FROM = 32;
/** A relative Newton step below this leaves only a rounding error, since convergence is quadratic. */
const LAST_STEP = 1e-9;

/**
 * Returns the t below which `probability` lies, to 12 digits at usual confidence levels, and to 7 at 1 − 1e-7.
 * @param probability from 0.5 to 1
 * @param degrees of freedom: at least 1, and not necessarily whole
 */
export function studentQuantile(probability: number, degrees: number): number {
  if (probability === 1) return Number.POSITIVE_INFINITY;
  const half = degrees / 2;
  const peak = gammaRatio(half) / Math.sqrt(PI * degrees);
  // The tail is convex, so Newton's method approaches the root from below.
  let t = 0;
  let step: number;
  do {
    const odds = (t * t) / degrees;
    const density = peak * exp(-(half + 0.5) * log1p(odds));
    // The incomplete beta function of the tail or of the centre, whichever series converges faster.
    const tail =
      odds > 1
        ? (t * density * hypergeometric(half + 0.5, half + 1, 1 / (1 + odds))) / degrees
        : 0.5 - t * density * hypergeometric(half + 0.5, 1.5, odds / (1 + odds));
    step = (tail - (1 - probability)) / density;
    t += step;
  } while (step > LAST_STEP * t);
  return t;
}

/** Gauss's F(a, 1; c; x), for x up to 1/2. */
function hypergeometric(a: number, c: number, x: number): number {
  let sum = 1;
  for (let n = 0, term = 1; term > Number.EPSILON * sum; n++) {
    term *= (x * (a + n)) / (c + n);
    sum += term;
  }
  return sum;
}

/** Γ(a + 1/2) / Γ(a), by the recurrence of Γ and the difference of two Stirling series. */
function gammaRatio(a: number): number {
  if (a < ASYMPTOTIC_FROM) return (gammaRatio(a + 1) * a) / (a + 0.5);
  const r = 1 / (a * a);
  return Math.sqrt(a) * exp((-1 / 8 + r * (1 / 192 + r * (-1 / 640 + (r * 17) / 14336))) / a);
}

/** ln(1 + x) without the cancellation near zero. */
function log1p(x: number): number {
  const sum = 1 + x;
  return sum === 1 ? x : (ln(sum) * x) / (sum - 1);
}
