/** Tails of the standard normal distribution. */
import { erfc } from "../../../models/base/maths.ts";

/** Below this `erfc` nears underflow, and the asymptote Φ(z) = φ(z) / −z errs by 0.1 %. */
const FAR_TAIL = -30;

const logDensity = (z: number): number => -(z * z + Math.log(2 * Math.PI)) / 2;

/** ln Φ(z). */
export function logBelow(z: number): number {
  return z < FAR_TAIL ? logDensity(z) - Math.log(-z) : Math.log(erfc(-z / Math.SQRT2) / 2);
}

/** The inverse Mills ratio φ(z) / Φ(z): how far below 0 the mean of the values under `z` lies. */
export function millsRatio(z: number, logShare = logBelow(z)): number {
  return Math.exp(logDensity(z) - logShare);
}
