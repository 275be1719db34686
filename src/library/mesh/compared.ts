/** Two ways to run a mesh, compared world by world, and how such comparisons are told. */

import { short } from "../../../reports/protocols/gauge.ts";
import { seedsWords } from "../../../reports/protocols/words.ts";
import type { Arm, Measures } from "../../experiment/sweep/study.ts";

/** Fewer readings more, as a share of all, help nobody: own choice. */
export const WORTH = 0.02;

export interface Compared {
  /** Worlds in which both are known. */
  readonly worlds: number;
  /** Means over these. */
  readonly one: number;
  readonly other: number;
  /** 1: the one has more in each world, −1: less in each; 0: other chances turn it. */
  readonly isMore: -1 | 0 | 1;
  /** The one has less in some world. */
  readonly isEverLess: boolean;
}

/** @param of what is compared; `undefined` where it is not known */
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

/** The share of all readings that arrive. */
export const delivered = ({ deliveryRatio }: Measures) => deliveryRatio ?? undefined;
/** The share of the time for which a node hears others, in the mean of all nodes. */
export const busy = ({ channelLoad }: Measures) => channelLoad?.mean;

/** 1 or −1 where the difference is worth a word, and the same in each world. */
export function verdictOf({ one, other, isMore }: Compared): -1 | 0 | 1 {
  return Math.abs(one - other) < WORTH ? 0 : isMore;
}

export function sure(worlds: number): string {
  return worlds === 1 ? ", with a single seed: others may differ" : `, in each of ${seedsWords(worlds)}`;
}

export function unsure({ one, other, isMore }: Compared): string {
  return Math.abs(one - other) >= WORTH && isMore === 0 ? "; other seeds reverse that" : "";
}

/** "78 %", "2.1 %". */
export function shareWords(share: number): string {
  return `${short(Math.round(share * 1000) / 10)} %`;
}
