/** Simulates the jobs of a run's trials, in this thread alone or with further ones. Both give the same rows. */

import { setImmediate } from "node:timers/promises";
import { sumOf } from "../../../models/base/sums.ts";
import { codeIdentity } from "../../bundle/code-identity.ts";
import { readInputFile } from "../../platform/node/scenario-file.ts";
import { simulateJobStepwise } from "../../platform/node/simulate-job.ts";
import { ThreadPool } from "../../platform/node/thread-pool.ts";
import { runToEnd } from "../../run/base/slices.ts";
import type { ProtocolTrials } from "../../run/result/result.ts";
import { failedJob, type SimulationOutcome, type TrialJob, type TrialResult } from "../../study/job.ts";
import { type PlannedJob, type TrialSource, trialRounds } from "./trial-rounds.ts";

/** Receives the fraction of a round's jobs that is done. */
type OnProgress = (done: number) => void;

/** An error ends only its own trial, so that the run's results stay. */
function* simulateHere(planned: PlannedJob): Generator<{ readonly done: number }, SimulationOutcome> {
  const job: TrialJob = { ...planned, code: "" };
  try {
    return (yield* simulateJobStepwise(job, readInputFile)).outcome;
  } catch (error) {
    return failedJob(job, 0, error instanceof Error ? error.message : String(error)).outcome;
  }
}

/** Tries the changes for a run in this thread. */
export function simulateTrials(source: TrialSource): readonly ProtocolTrials[] {
  const rounds = trialRounds(source);
  let round = rounds.next();
  while (!round.done) round = rounds.next(round.value.map((job) => runToEnd(simulateHere(job))));
  return round.value;
}

export interface TrialThreads {
  /** The most jobs to simulate at a time. */
  readonly workers: number;
  /** Further threads start once the waiting jobs are projected to take this long. */
  readonly threadCostS: number;
  /** The expected time of one job. */
  readonly jobS: number;
}

/** Like {@link simulateTrials}, with further threads where the trials take long enough to pay for them. */
export async function simulateTrialsInParallel(
  source: TrialSource,
  threads: TrialThreads,
  onProgress: OnProgress,
): Promise<readonly ProtocolTrials[]> {
  const pool = new ThreadPool();
  const controller = new AbortController();
  try {
    const rounds = trialRounds(source);
    let round = rounds.next();
    while (!round.done) {
      const jobs = round.value;
      const isWorthThreads = (jobs.length - 1) * threads.jobS > threads.threadCostS;
      const others = isWorthThreads ? Math.min(threads.workers, jobs.length) - 1 : 0;
      const outcomes = await simulateRound(jobs, { pool, others, signal: controller.signal }, onProgress);
      round = rounds.next(outcomes);
    }
    return round.value;
  } finally {
    controller.abort();
    await pool.end();
  }
}

/** This thread and `others` of the pool each take the next job until none is left. */
async function simulateRound(
  jobs: readonly PlannedJob[],
  { pool, others, signal }: { readonly pool: ThreadPool; readonly others: number; readonly signal: AbortSignal },
  onProgress: OnProgress,
): Promise<readonly SimulationOutcome[]> {
  const waiting = jobs.entries();
  const outcomes: SimulationOutcome[] = [];
  const fractions = jobs.map(() => 0);
  const report = (at: number, done: number): void => {
    fractions[at] = done;
    onProgress(sumOf(fractions) / jobs.length);
  };
  const workHere = async (): Promise<void> => {
    for (const [at, job] of waiting) {
      const steps = simulateHere(job);
      let step = steps.next();
      for (; !step.done; step = steps.next()) {
        report(at, step.value.done);
        if (others > 0) await setImmediate();
      }
      outcomes[at] = step.value;
      report(at, 1);
    }
  };
  const code = others > 0 ? await codeIdentity() : "";
  const workInPool = async (): Promise<void> => {
    for (const [at, planned] of waiting) {
      const job: TrialJob = { ...planned, code };
      const answer = await pool.call<TrialResult>(job, signal);
      outcomes[at] = (answer instanceof Error ? failedJob(job, 0, answer.message) : answer).outcome;
      report(at, 1);
    }
  };
  await Promise.all([workHere(), ...Array.from({ length: others }, workInPool)]);
  return outcomes;
}
