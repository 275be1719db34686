/** The longest lifetime within a latency limit, read from a sweep of the interval at which receivers wake. */
import { checkLimit, type Limit } from "../../study/conclusion/index.ts";
import { interpolateMeans, type SettingCurve } from "../../study/curves.ts";
import type { Arm } from "../../study/study.ts";
import { meanOf } from "./contest.ts";

export const P90_LATENCY = "latencyS.p90";
/** The latency limit of the sites' scenarios. */
export const USUAL_LIMIT_S = 3;
/** An interpolated mean can exceed its target by a rounding error. */
const ROUNDING = 1 + 1e-9;

/** Whether an arm's means meet the limits, with that on the latency replaced. */
export function isWithin(arm: Arm, limits: readonly Limit[], latencyS: number): boolean {
  return limits
    .map((limit) => (limit.metric === P90_LATENCY ? { ...limit, value: latencyS * ROUNDING } : limit))
    .every((limit) => checkLimit(arm, limit, "student").isMetByMean);
}

/**
 * The longest-lived place on a curve that meets the limits: a simulated setting, or the one at which the latency reaches its limit.
 * @returns `undefined` if there is none; nothing is extrapolated
 */
export function findBestWithin(curve: SettingCurve, limits: readonly Limit[], latencyS: number): Arm | undefined {
  const points = curve.points.filter(({ arm }) => isWithin(arm, limits, Number.POSITIVE_INFINITY));
  const atLimit = interpolateMeans({ ...curve, points }, P90_LATENCY, latencyS);
  return [...points.map(({ arm }) => arm), ...(atLimit ? [atLimit] : [])]
    .filter((arm) => isWithin(arm, limits, latencyS))
    .sort((a, b) => meanOf(b).mean - meanOf(a).mean)
    .at(0);
}
