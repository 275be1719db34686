/**
 * Sequential test of whether a share (e.g. of missed events) exceeds a limit. Each seed is one observation, since misses within a run are
 * correlated.
 */

import { sumOf } from "../../../models/base/sums.ts";
import { anytimeValidInterval, summarizeSample } from "./confidence-sequence.ts";

/** Bet sizes as fractions of the largest possible bet, mixed with equal weights. */
const BETS = [0.05, 0.2, 0.5, 0.9];

/**
 * Whether the excess is significantly above `allowed`, either in most seeds (by the confidence sequence) or on average. The test of the mean is
 * distribution-free because shares are bounded (I. Waudby-Smith, A. Ramdas, "Estimating means of bounded random variables by betting", JRSS
 * B 2024).
 * @param excesses differences of two shares, each from −1 to 1
 * @param alpha anytime-valid false-positive probability
 */
export function isExcessive(excesses: readonly number[], allowed: number, alpha: number): boolean {
  // Each test gets α/2; for the interval, that is one side.
  if (anytimeValidInterval(summarizeSample(excesses), alpha).low > allowed) return true;
  return bettingWealth(excesses, allowed) >= 2 / alpha;
}

/** Wealth after betting an initial 1 on "more than allowed". */
export function bettingWealth(excesses: readonly number[], allowed: number): number {
  const stakes = BETS.map((part) => {
    const bet = part / (1 + allowed);
    return excesses.reduce((stake, excess) => stake * (1 + bet * (excess - allowed)), 1);
  });
  return sumOf(stakes) / BETS.length;
}
