/** A delivery ratio lies near its ceiling, so it is judged by the messages that are lost. */

import { ln } from "../../../models/base/maths.ts";
import { sumOf } from "../../../models/base/sums.ts";
import { HOLDS } from "../../run/expect/check.ts";
import { MULTIPLES } from "../../run/expect/short-runs.ts";
import { splitGroupPath } from "../../run/metrics/metric-columns.ts";
import { COMMAND_PDR, WORST_PDR } from "../../run/metrics/registry.ts";
import { type HitCount, wilsonInterval } from "../../run/statistics/wilson-interval.ts";
import { pairBySeed } from "../comparison-policies.ts";
import { hitCounts, valuesBySeed } from "../estimate.ts";
import type { Arm } from "../study.ts";
import { type CheckedLimit, type Limit, PDR_METRICS, type StudyObjective } from "./question.ts";

/** Whether a metric is a PDR, of the network, a group, the worst node or the commands. */
export const isDeliveryRatio = (metric: string): boolean =>
  metric === WORST_PDR || metric === COMMAND_PDR || PDR_METRICS.includes(splitGroupPath(metric)?.column.path ?? metric);

/** Whether an objective asks for the highest delivery ratio. */
export function isByLosses({ metric, isMoreBetter }: StudyObjective): boolean {
  return isMoreBetter && isDeliveryRatio(metric);
}

/** The logarithm of lost per delivered messages. Half a message on either side keeps it finite. */
export function logLossOdds(pdr: number, messages: number): number {
  return ln((Math.max(0, 1 - pdr) * messages + 0.5) / (pdr * messages + 0.5));
}

/** Five losses against none have a two-sided probability of 2 / 2⁵, which is above 5 %. */
const FEW_LOSSES = 5;
/** Few losses make a tie only if they are below this share of the messages. Our choice. */
const SMALL_LOSS = 0.01;

export interface LossComparison {
  /** For each seed, the logarithm of the ratio of the odds of a loss; 0 if the losses are too small to measure. */
  readonly gaps: readonly number[];
  /** `small`: both lose too little to measure. `unknown`: too few messages were sent to tell. */
  readonly losses: "measured" | "small" | "unknown";
}

function poolCounts(arm: Arm, metric: string): HitCount {
  const counts = hitCounts(arm, metric);
  return { hits: sumOf(counts.map(({ hits }) => hits)), of: sumOf(counts.map(({ of }) => of)) };
}

/** Compares the losses of two arms, paired by seed. */
export function compareLosses(a: Arm, b: Arm, metric: string): LossComparison {
  const pairs = pairBySeed(valuesBySeed(a, metric), valuesBySeed(b, metric));
  const totals = [a, b].map((arm) => poolCounts(arm, metric));
  // The arm with fewer messages sets what can be resolved.
  const messages = Math.min(...totals.map(({ of }) => of));
  const isFew = totals.every(({ hits, of }) => Math.round((1 - hits / of) * messages) <= FEW_LOSSES);
  const losses = !isFew ? "measured" : FEW_LOSSES <= SMALL_LOSS * messages ? "small" : "unknown";
  const toOdds = (pdr: number) => (losses === "small" ? 0 : logLossOdds(pdr, messages / pairs.length));
  return { losses, gaps: pairs.map(([own, other]) => toOdds(own) - toOdds(other)) };
}

/** Returns how many times the messages would settle a borderline limit on delivery; `undefined` if their number is not the cause. */
export function findNeededMultiple(arm: Arm, { limit, status, condition }: CheckedLimit): number | undefined {
  if (status !== "borderline" || condition !== undefined || !isDeliveryRatio(limit.metric)) return undefined;
  const { hits, of } = poolCounts(arm, limit.metric);
  // Nearer to the limit, the doubt is that of any boundary, and no duration ends it.
  if (1 - hits / of > (1 - limit.value) / 2) return undefined;
  const multiple = MULTIPLES.find((times) =>
    HOLDS[limit.comparison](wilsonInterval([{ hits: times * hits, of: times * of }])!.low, limit.value),
  );
  return multiple === 1 ? undefined : multiple;
}

/** The lowest PDR that some limits allow the whole network. */
export function pooledPdrLimit(limits: readonly Limit[]): number | undefined {
  return limits.find(({ metric, comparison }) => PDR_METRICS.includes(metric) && comparison.startsWith(">"))?.value;
}
