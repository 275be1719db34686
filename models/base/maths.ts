/**
 * Bit-exact transcendental functions (stdlib's ports of FreeBSD's msun).
 * `Math.sin`, `Math.exp`, `Math.pow` and the like round differently across engines, versions and C libraries. Simulated code must use only
 * these functions and the operations fixed by IEEE 754 (`+ - * /`, `Math.sqrt`, `Math.floor` …).
 */

import stdCos from "@stdlib/math-base-special-cos";
import stdErfc from "@stdlib/math-base-special-erfc";
import stdExp from "@stdlib/math-base-special-exp";
import stdLn from "@stdlib/math-base-special-ln";
import stdLog10 from "@stdlib/math-base-special-log10";
import stdPow from "@stdlib/math-base-special-pow";
import log2ax from "@stdlib/math-base-special-pow/lib/log2ax.js";
import pow2 from "@stdlib/math-base-special-pow/lib/pow2.js";
import stdSin from "@stdlib/math-base-special-sin";

// Fast 10^y, bit-identical to `pow(10, y)` in less than half the time. It precomputes the logarithm of the base and reuses stdlib's
// internals for the rest, so that library's version is pinned.

/** Larger exponents may overflow or underflow and are left to the library. */
const MAX_FAST_EXPONENT = 300;
/** Scratch space for accessing a double's low and high words. */
const double = Float64Array.of(10);
const words = new Int32Array(double.buffer);
/** log₂ 10 as a high part with a zero low word, and a remainder. */
const [LOG_HIGH, LOG_LOW] = log2ax([0, 0], 10, words[1]);

/** 10^y. */
export function pow10(y: number): number {
  double[0] = y;
  // With a zero low word, the library has special cases, such as integer powers.
  if (words[0] === 0 || !(y > -MAX_FAST_EXPONENT && y < MAX_FAST_EXPONENT)) return stdPow(10, y);
  words[0] = 0;
  const high = double[0];
  const low = (y - high) * LOG_HIGH + y * LOG_LOW;
  double[0] = low + high * LOG_HIGH;
  return pow2(words[1], high * LOG_HIGH, low);
}

export const sin: (x: number) => number = stdSin;
export const cos: (x: number) => number = stdCos;
/** e^x. */
export const exp: (x: number) => number = stdExp;
/** Natural logarithm. */
export const ln: (x: number) => number = stdLn;
/** Decimal logarithm. */
export const log10: (x: number) => number = stdLog10;
/** x^y. */
export const pow: (x: number, y: number) => number = stdPow;
/** Complementary error function. */
export const erfc: (x: number) => number = stdErfc;

export const PI = Math.PI;
export const TWO_PI = 2 * PI;

/**
 * e^x − 1 without the cancellation near zero (W. Kahan's quotient; N. Higham, "Accuracy and Stability of Numerical
 * Algorithms", 2nd ed., §1.14.1).
 */
export function expm1(x: number): number {
  const power = exp(x);
  if (x > 1 || x < -1) return power - 1;
  return power === 1 ? x : ((power - 1) * x) / ln(power);
}

/** Newton steps from the initial guess (within 0.3) to full precision. */
const ANGLE_STEPS = 3;

/**
 * Returns atan2(y, x) in (−π, π], or 0 for the zero vector, to within a few ulps. Uses Newton's method on the sine of the residual, which
 * converges cubically.
 */
export function vectorAngle(x: number, y: number): number {
  const size = Math.max(Math.abs(x), Math.abs(y));
  if (size === 0) return 0;
  const length = size * Math.sqrt((x / size) * (x / size) + (y / size) * (y / size));
  const c = x / length;
  const s = y / length;
  // Initial guess: the diamond angle on |x| + |y| = 1, off by less than 0.08 of a quarter turn.
  const quarter = (Math.abs(s) / (Math.abs(c) + Math.abs(s))) * (PI / 2);
  const upper = c < 0 ? PI - quarter : quarter;
  let angle = s < 0 ? -upper : upper;
  for (let step = 0; step < ANGLE_STEPS; step++) angle += s * cos(angle) - c * sin(angle);
  return angle;
}

/** A decibel ratio as a linear ratio: 10^(dB/10). */
export function fromDecibel(decibel: number): number {
  return pow10(decibel / 10);
}

/** A linear ratio in decibels. */
export function toDecibel(ratio: number): number {
  return 10 * log10(ratio);
}

/**
 * A standard normal deviate from two uniform draws in [0, 1) (Box & Muller 1958).
 * `1 − u` keeps the logarithm's argument above zero.
 */
export function normalFromUniforms(u: number, v: number): number {
  return Math.sqrt(-2 * ln(1 - u)) * cos(TWO_PI * v);
}

/** An exponential deviate with the given mean from a uniform draw in [0, 1). */
export function exponentialFromUniform(u: number, mean: number): number {
  return -mean * ln(1 - u);
}
