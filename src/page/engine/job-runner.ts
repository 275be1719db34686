/** Runs the jobs of `advise` in this worker or in nested workers. */

import { simulateJobStepwise } from "../../features/sweep/simulate-job.ts";
import type { SweepAnswer } from "../../features/sweep/worker-messages.ts";
import type { EngineRequest, EngineResponse, RunSpec } from "../messages.ts";
import { createEngine } from "./client.ts";
import type { SimulateJob } from "./memory-rounds.ts";
import { createFileReader } from "./open-spec.ts";

type Files = NonNullable<RunSpec["files"]>;

export interface JobRunner {
  readonly simulate: SimulateJob;
  readonly workers: number;
  readonly end: () => void;
}

/** Runs a job synchronously. */
export function runJobHere({
  job,
  files,
}: Pick<Extract<EngineRequest, { readonly kind: "simulate" }>, "job" | "files">): readonly SweepAnswer[] {
  const answers: SweepAnswer[] = [];
  const steps = simulateJobStepwise(
    job,
    job.arms,
    (answer) => answers.push(answer),
    createFileReader({ scenario: "", files }),
  );
  while (!steps.next().done);
  return answers;
}

/**
 * Starts a runner.
 * @param script the engine's script for nested workers; `undefined` runs jobs in this one
 */
export function startJobRunner(files: Files, script: string | undefined): JobRunner {
  if (script === undefined) {
    return { workers: 1, end: () => {}, simulate: async (job) => runJobHere({ job, files }) };
  }
  const engine = createEngine(script);
  return {
    workers: engine.workers,
    end: engine.end,
    simulate: (job, end) =>
      new Promise((resolve, reject) => {
        let answers: readonly SweepAnswer[] | undefined;
        const stop = engine.ask({ kind: "simulate", job, files }, (answer: EngineResponse) => {
          if (answer.kind === "simulated") answers = answer.answers;
          if (answer.kind === "refused") reject(new Error(answer.problems.join(" ")));
          if (answer.kind === "done") resolve(answers);
        });
        end.addEventListener("abort", stop, { once: true });
      }),
  };
}
