/** Options, progress callbacks and outcome of a sweep. */

import type { PlanProgress } from "../../study/store/sweep-store.ts";
import type { Study } from "../../study/study.ts";
import type { SweepProgress } from "./progress.ts";
import type { IdleThreads } from "./sweep-pool.ts";

export interface SweepOptions {
  /** Number of worker threads. Default: one per core. */
  readonly workers?: number;
  /** Reuses threads across sweeps. Default: threads end with the sweep. */
  readonly threads?: IdleThreads;
  /** Called periodically with the results so far; describes the leading protocol. */
  readonly leaderOf?: (study: Study) => string | undefined;
  /** Called after each simulation of the first seed until that seed is complete or the callback returns `true`. */
  readonly onFirst?: (study: Study) => boolean;
  /** Stopping rule, called after each seed. Default: run all seeds. */
  readonly isEnough?: (study: Study) => boolean;
  /** Elimination rule, called after each seed: ids of the arms clearly beaten on at least `worlds` seeds. Default: none. */
  readonly beatenIn?: (study: Study, worlds: number) => ReadonlySet<string>;
  /** Runs only this shard; `part` starts at 1. */
  readonly shard?: { readonly part: number; readonly of: number };
  readonly onProgress?: (progress: SweepProgress) => void;
  /** Receives the outcome's notes before anything is simulated. */
  readonly onNotes?: (notes: readonly string[]) => void;
  /** Called as soon as a simulation fails. */
  readonly onFailure?: (sentence: string) => void;
  /** Aborts the sweep; finished results are kept. */
  readonly signal?: AbortSignal;
}

export interface SweepOutcome {
  readonly study: Study;
  readonly counts: PlanProgress;
  /** Simulations run this time; the rest were cached. */
  readonly simulated: number;
  /** Whether the sweep was aborted. */
  readonly isCut: boolean;
  /** Notes on the plan: changes since the folder was last used, duplicate values. */
  readonly notes: readonly string[];
  /** Peak memory of one worker; 0 if nothing was simulated. */
  readonly workerMemoryBytes: number;
  /** Error message if all results were stored but the final list of seeds could not be. */
  readonly unwritten?: string;
}
