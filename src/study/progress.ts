import { sumOf } from "../../models/base/sums.ts";

/** Progress of a sweep and its estimated remaining time. */
export interface SweepProgress {
  /**
   * Present for the runs that stated limits add after the grid; the counts are then those of one step. While `tune` is `searching`,
   * `simulations` is the budget, and `leader` has each protocol's best so far.
   */
  readonly phase?: "refining" | "confirming" | "searching";
  /** Number of parameter combinations. */
  readonly cells: number;
  /** Seeds for which all simulations have ended. */
  readonly seedsDone: number;
  readonly seeds: number;
  readonly simulationsDone: number;
  readonly simulations: number;
  /** While long simulations run: the share of all simulations that is done, with theirs. */
  readonly done?: number;
  /** Estimated remaining time; `undefined` if unknown. */
  readonly leftS: number | undefined;
  /** With a stopping rule: the estimated remaining time if all seeds are needed. */
  readonly maxLeftS?: number;
  /** The leading protocol over the completed seeds, as text. */
  readonly leader: string | undefined;
  /** A protocol whose channel is overloaded in a running simulation. */
  readonly overloaded?: string;
  /** Present if the sweep runs on a shared queue. */
  readonly queue?: QueueCapacity;
}

/** The worker processes that take a sweep's jobs, and the sum of their threads. */
export interface QueueCapacity {
  readonly workers: number;
  readonly cores: number;
}

/** How many of some items are done. */
export interface Count {
  readonly done: number;
  readonly total: number;
}

/** What a sweep does while it does not simulate its plan. Each stage but the last counts the cells that have new settings. */
export type SweepStage =
  | { readonly name: "reading"; readonly done: number }
  | ({ readonly name: "checking" | "planning" } & Count)
  | { readonly name: "comparing" };

/** Simulations in the moving average. Our choice. */
const WINDOW = 200;
/** Simulations needed for a first estimate, unless a seed is complete. Our choice. */
const MIN_SAMPLES = 4;

/** Estimates the time for `left` simulations from the latest simulation times. */
export function estimateTimeLeftS(
  timesS: readonly number[],
  left: number,
  workers: number,
  hasWholeSeed: boolean,
): number | undefined {
  if (timesS.length < (hasWholeSeed ? 1 : MIN_SAMPLES)) return undefined;
  const perWorker = Math.max(left / workers, Math.min(left, 1));
  const recentS = timesS.slice(-WINDOW);
  return (perWorker * sumOf(recentS)) / recentS.length;
}

/** The slow start-up of a large network would dominate an estimate from fewer simulations. Our choice. */
const MIN_DONE = 0.3;

/** Estimates the time left before enough simulations have ended, from the fractions of those that are running. */
export function extrapolateTimeLeftS(elapsedS: number, done: number, left: number): number | undefined {
  return done < MIN_DONE || Number.isInteger(done) ? undefined : (elapsedS * left) / done;
}
