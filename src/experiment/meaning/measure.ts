/** Error rates of a semantic filter on text pairs, from the distances of their embeddings. */
import { exp, ln } from "../../../sim/base/maths.ts";
import { meanOf } from "../statistics/averages.ts";
import type { Interval } from "../statistics/interval.ts";
import { shareInterval } from "../statistics/share.ts";
import { isDifferent, isSame, type Pair } from "./pair.ts";
import type { Operation, WantedOperation } from "./result.ts";

/** Threshold steps from 0 to 1. */
const STEPS = 40;
/** Normal quantile for 95 % confidence. */
const Z = 1.96;

/** Distances of pairs with different and with equal meaning, each ascending. */
interface Parted {
  readonly different: readonly number[];
  readonly same: readonly number[];
}

/** Splits the distances (one per pair) by the pairs' class. */
export function partedBy(pairs: readonly Pair[], distances: readonly number[]): Parted {
  const of = (isPart: (pair: Pair) => boolean) =>
    distances.filter((_, i) => isPart(pairs[i]!)).toSorted((a, b) => a - b);
  return { different: of(isDifferent), same: of(isSame) };
}

/** Returns missed changes against sent repeats for each threshold. */
export function curveOf(parted: Parted): readonly Operation[] {
  return Array.from({ length: STEPS + 1 }, (_, step) => operationAt(step / STEPS, parted));
}

/**
 * Finds the largest threshold, in steps of 0.001, that misses at most the share `mayMiss` of changes. It is negative (send everything) if
 * even 0 misses too many.
 */
export function wantedOperation(mayMiss: number, parted: Parted): WantedOperation {
  const operation = operationAt(thresholdFor(mayMiss, parted), parted);
  return {
    ...operation,
    changesMissedInterval: intervalOf(operation.changesMissed, parted.different.length),
    repeatsSentInterval: priceInterval(operation.repeatsSent, mayMiss, parted),
  };
}

function thresholdFor(mayMiss: number, { different }: Parted): number {
  // At this distance one more would be missed: a distance equal to the threshold is suppressed.
  const limit = different[Math.floor(mayMiss * different.length)] ?? 2;
  return (Math.ceil(limit * 1000) - 1) / 1000;
}

/**
 * Confidence interval of the share of repeats sent at the target miss rate. Combines the sampling errors of the repeats and of the
 * threshold by the method of variance estimates recovery (Y. Tang, arXiv 2110.12636, 2021).
 */
function priceInterval(sent: number, mayMiss: number, parted: Parted): Interval {
  const atThreshold = intervalOf(sent, parted.same.length);
  const ofChanges = parted.different.length;
  const missed = shareInterval([{ hits: mayMiss * ofChanges, of: ofChanges }])!;
  const [most, least] = [missed.low, missed.high].map(
    (share) => operationAt(thresholdFor(share, parted), parted).repeatsSent,
  );
  return {
    low: Math.max(0, sent - joined(sent - atThreshold.low, sent - least!)),
    high: Math.min(1, sent + joined(atThreshold.high - sent, most! - sent)),
  };
}

function joined(a: number, b: number): number {
  return Math.sqrt(a * a + b * b);
}

function operationAt(threshold: number, { different, same }: Parted): Operation {
  const within = (distances: readonly number[]) => distances.filter((distance) => distance <= threshold).length;
  return {
    threshold,
    changesMissed: within(different) / different.length,
    repeatsSent: 1 - within(same) / same.length,
  };
}

function intervalOf(share: number, of: number): Interval {
  return shareInterval([{ hits: Math.round(share * of), of }])!;
}

/** Pearson's correlation; 0 if either series is constant. */
export function correlation(a: readonly number[], b: readonly number[]): number {
  const [meanA, meanB] = [meanOf(a), meanOf(b)];
  let [both, squareA, squareB] = [0, 0, 0];
  for (const [i, value] of a.entries()) {
    both += (value - meanA) * (b[i]! - meanB);
    squareA += (value - meanA) * (value - meanA);
    squareB += (b[i]! - meanB) * (b[i]! - meanB);
  }
  return squareA === 0 || squareB === 0 ? 0 : both / Math.sqrt(squareA * squareB);
}

/** 95 % confidence interval of a correlation, by R. Fisher's transformation (Metron 1, 1921). */
export function correlationInterval(found: number, pairs: number): Interval {
  if (pairs <= 3) return { low: -1, high: 1 };
  const radius = Z / Math.sqrt(pairs - 3);
  const centre = ln((1 + found) / (1 - found)) / 2;
  const back = (z: number) => 1 - 2 / (exp(2 * z) + 1);
  return Math.abs(found) >= 1
    ? { low: found, high: found }
    : { low: back(centre - radius), high: back(centre + radius) };
}
