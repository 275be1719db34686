/** Runs a job from the queue in a thread, so that the worker's main thread is free to renew its locks. */
import { join } from "node:path";
import { findCode } from "../../features/simulation/stored-code.ts";
import type { ThreadPool } from "../../platform/node/thread-pool.ts";
import { InputError } from "../../run/input-error.ts";
import type { JobResult, SimulationOutcome, SweepJob } from "../../study/job.ts";
import { type CachedInputs, UNTRUSTED_CODE } from "./input-cache.ts";

/** A job's thread has died, for example for lack of memory. */
export class CrashError extends Error {}

interface RunOptions {
  readonly pool: ThreadPool;
  readonly trustsCode: boolean;
  readonly signal: AbortSignal;
}

/**
 * Resolves to the result that the job would have on the sweep's machine, or to `undefined` if it is aborted.
 * @throws {CrashError | InputError}
 */
export async function runJob(
  job: SweepJob,
  { directory, relabel }: CachedInputs,
  { pool, trustsCode, signal }: RunOptions,
): Promise<JobResult | undefined> {
  if (!trustsCode && namesCode(job, directory)) throw new InputError(UNTRUSTED_CODE);
  if (signal.aborted) return undefined;
  const run = <Job extends SweepJob>(sweepJob: Job) =>
    pool.run<Job>({ ...sweepJob, directory }, signal, true).catch(({ message }: Error) => {
      throw new CrashError(relabel(message));
    });
  const relabelled = (outcome: SimulationOutcome): SimulationOutcome =>
    "failure" in outcome ? { ...outcome, failure: relabel(outcome.failure) } : outcome;
  switch (job.kind) {
    case "run":
      return (await run(job))?.map((group) => ({ ...group, outcomes: group.outcomes.map(relabelled) }));
    case "trial": {
      const result = await run(job);
      return result && { ...result, outcome: relabelled(result.outcome) };
    }
    case "prepare":
      return await run(job);
    default:
      // Threads know further kinds, whose code the check above would miss.
      throw new InputError(`A worker takes no job of the kind ${job.kind}.`);
  }
}

/** The cache refuses code that travels, but a setting could also name a module that the worker's machine has. */
function namesCode(job: SweepJob, directory: string): boolean {
  const arms = job.kind === "prepare" ? job.runArms : job.arms;
  const settings = [job.scenarioJson, ...arms.map(({ entry }) => entry)].map((json) => JSON.parse(json));
  return findCode([{ file: join(directory, "job"), settings }]).length > 0;
}
