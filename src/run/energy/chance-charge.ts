/**
 * Estimates the part of each node's measured charge that is chance. The highest of many noisy currents is too high, so a projection
 * from it would put the first death too early. docs/reference/measurement.md has the method.
 */

import { meanOf } from "../../../models/base/sums.ts";

/** A node's charge in the two halves of the measured time, C. */
export type HalfCharges = readonly [number, number];

/** No charge moves further than this many standard errors, so that one busy node among many quiet ones stays busy. */
const ERRORS_MAX = 2;

/** Returns what to subtract from each node's charge, C, so that the nodes differ only as much as they do in both halves. */
export function estimateChanceC(halves: readonly HalfCharges[]): readonly number[] {
  const { length } = halves;
  const totalsC = halves.map(([firstC, secondC]) => firstC + secondC);
  const meanC = meanOf(totalsC);
  const spreadC2 = meanOf(totalsC.map((totalC) => (totalC - meanC) ** 2));
  // As with James and Stein's estimator, three values are too few to learn from each other.
  if (length <= 3 || !(spreadC2 > 0)) return halves.map(() => 0);
  // What all nodes do more in one half is no noise between them.
  const firstShare = meanOf(halves.map(([firstC]) => firstC)) / meanC;
  const noisesC2 = halves.map(([firstC], node) => (2 * (firstC - firstShare * totalsC[node])) ** 2);
  const noiseC2 = meanOf(noisesC2);
  const keptShare = Math.sqrt(Math.max(0, 1 - (((length - 3) / (length - 1)) * noiseC2) / spreadC2));
  return totalsC.map((totalC, node) => {
    const limitC = ERRORS_MAX * Math.sqrt(Math.max(noisesC2[node], noiseC2));
    return Math.min(limitC, Math.max(-limitC, (1 - keptShare) * (totalC - meanC)));
  });
}
