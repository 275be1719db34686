/** Seed-by-seed comparison of two mesh configurations. */

import type { Arm, Measures } from "../../study/study.ts";
import { formatSeeds } from "../../views/protocols/metric-text.ts";
import { short } from "../../views/protocols/primary-metric.ts";

/** Smaller differences in PDR do not matter. Our choice. */
export const MIN_RELEVANT_DIFFERENCE = 0.02;

export interface PairedComparison {
  /** Number of seeds with a value for both arms. */
  readonly worlds: number;
  /** Means over those seeds. */
  readonly one: number;
  readonly other: number;
  /** 1: `one` is greater for every seed; −1: smaller for every seed; 0: mixed. */
  readonly isMore: -1 | 0 | 1;
  /** `one` is smaller for at least one seed. */
  readonly isEverLess: boolean;
}

/** Compares two arms on the seeds for which `metric` is defined in both. */
export function compareArmsBySeed(
  one: Arm,
  other: Arm,
  metric: (world: Measures) => number | undefined,
): PairedComparison | undefined {
  const pairs = one.worlds.flatMap((world, seed) => {
    const counterpart = other.worlds[seed];
    const [a, b] = [world && metric(world), counterpart && metric(counterpart)];
    return a === undefined || b === undefined ? [] : [[a, b] as const];
  });
  if (pairs.length === 0) return undefined;
  const mean = (place: 0 | 1) => pairs.reduce((sum, pair) => sum + pair[place], 0) / pairs.length;
  const isMore = pairs.every(([a, b]) => a > b) ? 1 : pairs.every(([a, b]) => a < b) ? -1 : 0;
  return { worlds: pairs.length, one: mean(0), other: mean(1), isMore, isEverLess: pairs.some(([a, b]) => a < b) };
}

/** Packet delivery ratio. */
export const deliveryRatioMetric = ({ deliveryRatio }: Measures) => deliveryRatio ?? undefined;
/** Fraction of time the channel is busy, averaged over nodes. */
export const channelLoadMetric = ({ channelLoad }: Measures) => channelLoad?.mean;

/** Returns ±1 if the difference is relevant and has the same sign for every seed, otherwise 0. */
export function significantSign({ one, other, isMore }: PairedComparison): -1 | 0 | 1 {
  return Math.abs(one - other) < MIN_RELEVANT_DIFFERENCE ? 0 : isMore;
}

export function formatConsistency(worlds: number): string {
  return worlds === 1 ? ", with a single seed: others may differ" : `, in each of ${formatSeeds(worlds)}`;
}

export function formatInconsistency({ one, other, isMore }: PairedComparison): string {
  return Math.abs(one - other) >= MIN_RELEVANT_DIFFERENCE && isMore === 0 ? "; other seeds reverse that" : "";
}

/** Formats a fraction: "78 %", "2.1 %". */
export function formatSharePercent(share: number): string {
  return `${short(Math.round(share * 1000) / 10)} %`;
}
