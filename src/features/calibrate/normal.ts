/** Tails of the standard normal distribution. */
import { erfc } from "../../../models/base/maths.ts";

/** Below this `erfc` nears underflow, and the asymptote Φ(z) = φ(z) / −z errs by 0.1 %. */
const FAR_TAIL = -30;

const logDensity = (z: number): number => -(z * z + Math.log(2 * Math.PI)) / 2;

function exactLogBelow(z: number): number {
  return z < FAR_TAIL ? logDensity(z) - Math.log(-z) : Math.log(erfc(-z / Math.SQRT2) / 2);
}

/** Own choice: beyond this z, Φ rounds to 1. */
const MAX_Z = 9;
/** Own choice: enough knots for an error below 1e-9. */
const KNOTS_PER_UNIT = 64;
const knotAt = (i: number): number => i / KNOTS_PER_UNIT - MAX_Z;
const VALUES = Float64Array.from({ length: 2 * MAX_Z * KNOTS_PER_UNIT + 2 }, (_, i) => exactLogBelow(knotAt(i)));
const SLOPES = VALUES.map((value, i) => millsRatio(knotAt(i), value) / KNOTS_PER_UNIT);

/** ln Φ(z). A fit needs it millions of times, so it is interpolated (cubic Hermite). */
export function logBelow(z: number): number {
  if (!(Math.abs(z) < MAX_Z)) return z > 0 ? 0 : exactLogBelow(z);
  const at = (z + MAX_Z) * KNOTS_PER_UNIT;
  const i = Math.floor(at);
  const t = at - i;
  const rise = VALUES[i + 1] - VALUES[i];
  return VALUES[i] + t * (rise + (1 - t) * ((1 - t) * (SLOPES[i] - rise) - t * (SLOPES[i + 1] - rise)));
}

/** The inverse Mills ratio φ(z) / Φ(z): how far below 0 the mean of the values under `z` lies. */
export function millsRatio(z: number, logShare = logBelow(z)): number {
  return Math.exp(logDensity(z) - logShare);
}
