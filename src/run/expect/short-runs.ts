/** Finds the limits that runs are too short to judge, however many seeds they have. */

import { ln } from "../../../models/base/maths.ts";
import { DOWNTIME, WORST_PDR } from "../metrics/registry.ts";
import { shareDivergence } from "../statistics/share-bound.ts";

/** The multiples of the measured time that are suggested. */
export const MULTIPLES = [1, 2, 3, 5, 10, 20, 30, 50, 100, 300, 1000];
/** The suggested time lets sampling alone fail this share of the runs. */
const ALPHA = 0.05;

interface Bound {
  readonly metric: string;
  readonly comparison: string;
  readonly value: number;
}

/**
 * Returns how many times the measured time a limit needs; `undefined` if the runs can judge it.
 * @param meanOf reads a metric of the runs, or NaN
 */
export function findLackingMultiple(
  meanOf: (path: string) => number,
  { metric, comparison, value }: Bound,
  isMet: boolean,
): number | undefined {
  if (metric === DOWNTIME) {
    const cycles = meanOf("solarLoadCycles");
    return isMet && meanOf(DOWNTIME) === 0 && cycles > 0 && cycles < 1 ? 1 / cycles : undefined;
  }
  if (metric !== WORST_PDR || isMet || !comparison.startsWith(">")) return undefined;
  // Every node may be as good as all together, while the unluckiest of many falls below the limit.
  const pooled = meanOf("settledDeliveryRatio");
  if (!(pooled > value && meanOf("worstDeliveryBound") >= value)) return undefined;
  const messages = ln(meanOf("nodes") / ALPHA) / shareDivergence(value, pooled);
  return MULTIPLES.slice(1).find((times) => times * meanOf("worstNodeMessages") >= messages) ?? MULTIPLES.at(-1);
}
