/**
 * Fast 10^y, bit-identical to `pow(10, y)` in less than half the time. It precomputes the logarithm of the base and reuses stdlib's
 * internals for the rest, so that library's version is pinned.
 */
import stdPow from "@stdlib/math-base-special-pow";
import log2ax from "@stdlib/math-base-special-pow/lib/log2ax.js";
import pow2 from "@stdlib/math-base-special-pow/lib/pow2.js";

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
