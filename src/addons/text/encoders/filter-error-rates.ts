/** Error rates of a semantic filter on text pairs, from the distances of their embeddings. */
import { exp, ln } from "../../../../models/base/maths.ts";
import { meanOf } from "../../../../models/base/sums.ts";
import type { Interval } from "../../../run/statistics/confidence-sequence.ts";
import { wilsonInterval } from "../../../run/statistics/wilson-interval.ts";
import type { OperatingPoint, TargetOperatingPoint } from "./encoder-results.ts";
import { hasDifferentMeaning, hasSameMeaning, type TextPair } from "./text-pair.ts";

/** Threshold steps from 0 to 1. */
const STEPS = 40;
/** Normal quantile for 95 % confidence. */
const Z = 1.96;

/** Distances of pairs with different and with equal meaning, each ascending. */
interface ClassDistances {
  readonly different: readonly number[];
  readonly same: readonly number[];
}

/** Splits the distances (one per pair) by the pairs' class. */
export function splitDistances(pairs: readonly TextPair[], distances: readonly number[]): ClassDistances {
  const select = (isPart: (pair: TextPair) => boolean) =>
    distances.filter((_, i) => isPart(pairs[i])).toSorted((a, b) => a - b);
  return { different: select(hasDifferentMeaning), same: select(hasSameMeaning) };
}

/** Returns missed changes against sent repeats for each threshold. */
export function errorTradeoffCurve(classes: ClassDistances): readonly OperatingPoint[] {
  return Array.from({ length: STEPS + 1 }, (_, step) => operatingPointAt(step / STEPS, classes));
}

/**
 * Finds the largest threshold, in steps of 0.001, that misses at most the share `mayMiss` of changes. It is negative (send everything) if
 * even 0 misses too many.
 */
export function findTargetOperatingPoint(mayMiss: number, classes: ClassDistances): TargetOperatingPoint {
  const operation = operatingPointAt(thresholdFor(mayMiss, classes), classes);
  return {
    ...operation,
    changesMissedInterval: proportionInterval(operation.changesMissed, classes.different.length),
    repeatsSentInterval: repeatsSentInterval(operation.repeatsSent, mayMiss, classes),
  };
}

function thresholdFor(mayMiss: number, { different }: ClassDistances): number {
  // At this distance one more would be missed: a distance equal to the threshold is suppressed.
  const limit = different[Math.floor(mayMiss * different.length)] ?? 2;
  return (Math.ceil(limit * 1000) - 1) / 1000;
}

/**
 * Confidence interval of the share of repeats sent at the target miss rate. Combines the sampling errors of the repeats and of the
 * threshold by the method of variance estimates recovery (Y. Tang, arXiv 2110.12636, 2021).
 */
function repeatsSentInterval(sent: number, mayMiss: number, classes: ClassDistances): Interval {
  const atThreshold = proportionInterval(sent, classes.same.length);
  const changeCount = classes.different.length;
  const missed = wilsonInterval([{ hits: mayMiss * changeCount, of: changeCount }])!;
  const [max, min] = [missed.low, missed.high].map(
    (share) => operatingPointAt(thresholdFor(share, classes), classes).repeatsSent,
  );
  return {
    low: Math.max(0, sent - rootSumSquare(sent - atThreshold.low, sent - min)),
    high: Math.min(1, sent + rootSumSquare(atThreshold.high - sent, max - sent)),
  };
}

function rootSumSquare(a: number, b: number): number {
  return Math.sqrt(a * a + b * b);
}

function operatingPointAt(threshold: number, { different, same }: ClassDistances): OperatingPoint {
  const within = (distances: readonly number[]) => distances.filter((distance) => distance <= threshold).length;
  return {
    threshold,
    changesMissed: within(different) / different.length,
    repeatsSent: 1 - within(same) / same.length,
  };
}

function proportionInterval(share: number, total: number): Interval {
  return wilsonInterval([{ hits: Math.round(share * total), of: total }])!;
}

/** Pearson's correlation; 0 if either series is constant. */
export function correlation(a: readonly number[], b: readonly number[]): number {
  const meanA = meanOf(a);
  const meanB = meanOf(b);
  let crossSum = 0;
  let squareA = 0;
  let squareB = 0;
  for (const [i, value] of a.entries()) {
    crossSum += (value - meanA) * (b[i] - meanB);
    squareA += (value - meanA) * (value - meanA);
    squareB += (b[i] - meanB) * (b[i] - meanB);
  }
  return squareA === 0 || squareB === 0 ? 0 : crossSum / Math.sqrt(squareA * squareB);
}

/** 95 % confidence interval of a correlation, by R. Fisher's transformation (Metron 1, 1921). */
export function correlationInterval(r: number, pairs: number): Interval {
  if (pairs <= 3) return { low: -1, high: 1 };
  const radius = Z / Math.sqrt(pairs - 3);
  const centre = ln((1 + r) / (1 - r)) / 2;
  const tanh = (z: number) => 1 - 2 / (exp(2 * z) + 1);
  return Math.abs(r) >= 1 ? { low: r, high: r } : { low: tanh(centre - radius), high: tanh(centre + radius) };
}
