/**
 * Sign sequence: a distribution-free confidence sequence for the median (a sequential sign test).
 * At most half of the values lie above the median. A bet on "above" multiplies the wealth by 2p on a hit and by 2 (1 − p) on a miss, with
 * no expected gain, so the wealth ever reaches 1/α with probability at most α (J. Ville, 1939). Likewise for "below".
 */
import { pow } from "../../../sim/base/maths.ts";
import { bisectFirst } from "./bisect.ts";

/**
 * Mixture over p. Most weight is on p = 1, so that six agreeing seeds suffice at 5 %; five agree by chance once in 16. The rest detects
 * smaller majorities.
 */
const BETS: readonly (readonly [p: number, share: number])[] = [
  [1, 0.72],
  [0.9, 0.14],
  [0.7, 0.08],
  [0.57, 0.06],
];

/** Wealth after these hits and misses, starting from 1. */
export function signTestWealth(hits: number, misses: number): number {
  return BETS.reduce((sum, [p, share]) => sum + share * pow(2 * p, hits) * pow(2 * (1 - p), misses), 0);
}

/**
 * Returns how many values must lie on one side of a number to reject it as the median; above `count` if none suffice.
 * @param alpha two-sided probability of ever excluding the median
 */
export function requiredMajority(count: number, alpha: number): number {
  return bisectFirst(Math.floor(count / 2), count + 1, (hits) => signTestWealth(hits, count - hits) >= 2 / alpha);
}
