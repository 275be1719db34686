/** Takes the example run from a sweep's own simulations, where it is known beforehand which run that will be. */

import type { TabulatedRun } from "../../run/run.ts";
import type { JobArm, JobResult, RunJob, SweepJob } from "../../study/job.ts";
import type { Executor, OnJobProgress } from "../../study/runner.ts";
import { armKey } from "../../study/study.ts";
import { withoutUnchartedTables } from "./example-file.ts";
import type { StudyPlan } from "./study-plan.ts";

/** A run of a sweep, with its tables. */
export interface KeptRun extends TabulatedRun {
  /** The `armKey` of each of its protocols. */
  readonly armKeys: readonly string[];
}

/** Makes an executor's `run` collect the tables of the first seed, if the plan has one cell and all its protocols are in one job. */
export function keepingFirstRun(
  plan: StudyPlan,
  run: Executor["run"],
  onKept: (kept: KeptRun) => void,
): Executor["run"] {
  if (plan.cellCount > 1) return run;
  // Charts list the protocols in the scenario's order.
  const names = Object.keys(plan.opened.scenario.settings.protocols);
  const isFirstRun = (seed: string, arms: readonly JobArm[]): boolean =>
    seed === plan.seeds[0] && arms.length === names.length && arms.every(({ protocol }, i) => protocol === names[i]);
  const runAndKeep = async (job: RunJob, signal: AbortSignal, onProgress?: OnJobProgress) => {
    const results = await run({ ...job, collectsTables: true }, signal, onProgress);
    // Tables need more memory, which must not cost the sweep a result.
    if (results?.some(({ outcomes }) => outcomes.some((outcome) => "failure" in outcome)))
      return run(job, signal, onProgress);
    const tabulated = results?.at(0)?.tabulated;
    const armKeys = job.arms.map(({ key, protocol }) => armKey({ id: key, protocol }));
    if (tabulated !== undefined) onKept({ ...tabulated, tables: withoutUnchartedTables(tabulated.tables), armKeys });
    return results;
  };
  function runJob<Job extends SweepJob>(
    job: Job,
    signal: AbortSignal,
    onProgress?: OnJobProgress,
  ): Promise<JobResult<Job> | undefined>;
  function runJob(job: SweepJob, signal: AbortSignal, onProgress?: OnJobProgress): Promise<JobResult | undefined> {
    if (job.kind === "run" && isFirstRun(job.seed, job.arms)) return runAndKeep(job, signal, onProgress);
    if (job.kind === "prepare" && isFirstRun(job.seed, job.runArms))
      return run({ ...job, collectsTables: true }, signal, onProgress);
    return run(job, signal, onProgress);
  }
  return runJob;
}
