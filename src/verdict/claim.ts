import type { Interval } from "../experiment/statistics/interval.ts";
import type { CostMetric } from "./need.ts";

/**
 * The quantity claimed, as a median over runs:
 * - `life`: years to the first node death; `halfLife`: until half the batteries are empty
 * - `missed`: miss rate of alarms, pooled over all runs
 * - `need`: cost (energy, power, bytes, battery changes) relative to `against`
 */
export type ClaimedQuantity = "life" | "halfLife" | "missed" | "need";

/** An estimate with its confidence interval. */
export interface Claim {
  /** Arm id. */
  readonly arm: string;
  /** Id of the baseline arm, for relative quantities. */
  readonly against?: string;
  readonly quantity: ClaimedQuantity;
  /** The cost metric of a `need`. */
  readonly kind?: CostMetric;
  readonly value: number;
  /** In JSON, `null` is an infinite bound. */
  readonly range: Interval;
  /** Probability that the interval misses the true value. */
  readonly error: number;
  /** Number of runs. */
  readonly worlds: number;
}

/** A recommendation and its supporting claims. */
export interface Answer {
  /** Ids of the best arm or of equivalent ones; empty if none can be named. */
  readonly recommended: readonly string[];
  /** Whether more seeds are unlikely to change it. */
  readonly isSettled: boolean;
  readonly claims: readonly Claim[];
}
