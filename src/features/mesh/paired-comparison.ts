/** Seed-by-seed comparison of two mesh configurations. */

import { compare, POLICIES, type Policy, pairBySeed } from "../../study/comparison-policies.ts";
import type { Arm, Measures } from "../../study/study.ts";
import { formatSeeds } from "../../views/protocols/metric-text.ts";
import { short } from "../../views/protocols/primary-metric.ts";

export const MIN_RELEVANT_DIFFERENCE = POLICIES.meshDelivery.margin;

export interface PairedComparison {
  /** Number of seeds with a value for both arms. */
  readonly worlds: number;
  /** Means over those seeds. */
  readonly meanA: number;
  readonly meanB: number;
  /** The first arm's value is smaller for at least one seed. */
  readonly isEverLess: boolean;
  /** The result under the policy. */
  readonly sign: -1 | 0 | 1;
}

/** Compares two arms on the seeds for which `metric` is defined in both. */
export function compareArmsBySeed(
  armA: Arm,
  armB: Arm,
  metric: (world: Measures) => number | undefined,
  policy: Policy = POLICIES.meshDelivery,
): PairedComparison | undefined {
  const bySeed = ({ worlds }: Arm) => worlds.map((world) => world && metric(world));
  const pairs = pairBySeed(bySeed(armA), bySeed(armB));
  if (pairs.length === 0) return undefined;
  const mean = (index: 0 | 1) => pairs.reduce((sum, pair) => sum + pair[index], 0) / pairs.length;
  return {
    worlds: pairs.length,
    meanA: mean(0),
    meanB: mean(1),
    isEverLess: pairs.some(([a, b]) => a < b),
    sign: compare(bySeed(armA), bySeed(armB), policy),
  };
}

/** Packet delivery ratio. */
export const deliveryRatioMetric = ({ deliveryRatio }: Measures) => deliveryRatio ?? undefined;
/** Fraction of time the channel is busy, averaged over nodes. */
export const channelLoadMetric = ({ channelLoad }: Measures) => channelLoad?.mean;

export function formatConsistency(seedCount: number): string {
  return seedCount === 1 ? ", with a single seed: others may differ" : `, in each of ${formatSeeds(seedCount)}`;
}

/** Formats a fraction: "78 %", "2.1 %". */
export function formatSharePercent(share: number): string {
  return `${short(Math.round(share * 1000) / 10)} %`;
}
