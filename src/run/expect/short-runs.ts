/** Finds the limits that runs are too short to judge, however many seeds they have, or too long to be evaluated in full. */

import { ln } from "../../../models/base/maths.ts";
import { ESTIMATION_METRICS } from "../metrics/declared/estimation-metrics.ts";
import { MISSED_ALARMS } from "../metrics/derived-metrics.ts";
import { ALARM_DELAY, DOWNTIME, WORST_PDR } from "../metrics/registry.ts";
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

/** A sample of the subscribers estimates a share or a mean. Any of the others may raise a count or a maximum, or break a limit of zero. */
function needsEverySubscriber({ metric, comparison, value }: Bound): boolean {
  const declared = Object.entries(ESTIMATION_METRICS).find(([name]) => name === metric.split(".")[0])?.[1];
  if ((declared === undefined && metric !== MISSED_ALARMS) || comparison.startsWith(">")) return false;
  // A count's limit below 1 is one on its share.
  return value === 0 || metric === ALARM_DELAY || metric.endsWith(".max") || (declared?.isTotal === true && value >= 1);
}

/**
 * Returns how many times the measured time a limit needs, which is below 1 if the runs must be shorter; `undefined` if the runs can judge it.
 * @param meanOf reads a metric of the runs, or NaN
 */
export function findLackingMultiple(
  meanOf: (path: string) => number,
  bound: Bound,
  isMet: boolean,
): number | undefined {
  const { metric, comparison, value } = bound;
  if (isMet && needsEverySubscriber(bound) && meanOf("evaluatedShare") < 1) return meanOf("evaluatedShare");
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
