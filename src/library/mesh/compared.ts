/** Seed-by-seed comparison of two mesh configurations. */

import { short } from "../../../reports/protocols/gauge.ts";
import { seedsWords } from "../../../reports/protocols/words.ts";
import type { Arm, Measures } from "../../experiment/sweep/study.ts";

/** Smaller differences in PDR do not matter. Our choice. */
export const WORTH = 0.02;

export interface Compared {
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
export function compared(one: Arm, other: Arm, of: (world: Measures) => number | undefined): Compared | undefined {
  const pairs = one.worlds.flatMap((world, seed) => {
    const across = other.worlds[seed];
    const [a, b] = [world && of(world), across && of(across)];
    return a === undefined || b === undefined ? [] : [[a, b] as const];
  });
  if (pairs.length === 0) return undefined;
  const mean = (place: 0 | 1) => pairs.reduce((sum, pair) => sum + pair[place], 0) / pairs.length;
  const isMore = pairs.every(([a, b]) => a > b) ? 1 : pairs.every(([a, b]) => a < b) ? -1 : 0;
  return { worlds: pairs.length, one: mean(0), other: mean(1), isMore, isEverLess: pairs.some(([a, b]) => a < b) };
}

/** Packet delivery ratio. */
export const delivered = ({ deliveryRatio }: Measures) => deliveryRatio ?? undefined;
/** Fraction of time the channel is busy, averaged over nodes. */
export const busy = ({ channelLoad }: Measures) => channelLoad?.mean;

/** Returns ±1 if the difference is relevant and has the same sign for every seed, otherwise 0. */
export function verdictOf({ one, other, isMore }: Compared): -1 | 0 | 1 {
  return Math.abs(one - other) < WORTH ? 0 : isMore;
}

export function sure(worlds: number): string {
  return worlds === 1 ? ", with a single seed: others may differ" : `, in each of ${seedsWords(worlds)}`;
}

export function unsure({ one, other, isMore }: Compared): string {
  return Math.abs(one - other) >= WORTH && isMore === 0 ? "; other seeds reverse that" : "";
}

/** Formats a fraction: "78 %", "2.1 %". */
export function shareWords(share: number): string {
  return `${short(Math.round(share * 1000) / 10)} %`;
}
