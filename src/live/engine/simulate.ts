/** Runs the jobs of `advise` in this worker or in nested workers. */

import type { SweepAnswer } from "../../library/sweep/port.ts";
import { simulation } from "../../library/sweep/sweep-work.ts";
import type { Answer, Asked, Request } from "../messages.ts";
import { filesOf } from "./asked.ts";
import { createEngine } from "./client.ts";
import type { Simulate } from "./rounds.ts";

type Files = NonNullable<Asked["files"]>;

export interface Pool {
  readonly simulate: Simulate;
  readonly workers: number;
  readonly end: () => void;
}

/** Runs a job synchronously. */
export function simulated({
  job,
  files,
}: Pick<Extract<Request, { readonly kind: "simulate" }>, "job" | "files">): readonly SweepAnswer[] {
  const answers: SweepAnswer[] = [];
  const steps = simulation(job, job.arms, (answer) => answers.push(answer), filesOf({ scenario: "", files }));
  while (!steps.next().done);
  return answers;
}

/**
 * Starts a runner.
 * @param script the engine's script for nested workers; `undefined` runs jobs in this one
 */
export function startPool(files: Files, script: string | undefined): Pool {
  if (script === undefined) {
    return { workers: 1, end: () => {}, simulate: async (job) => simulated({ job, files }) };
  }
  const engine = createEngine(script);
  return {
    workers: engine.workers,
    end: engine.end,
    simulate: (job, end) =>
      new Promise((resolve, reject) => {
        let answers: readonly SweepAnswer[] | undefined;
        const stop = engine.ask({ kind: "simulate", job, files }, (answer: Answer) => {
          if (answer.kind === "simulated") answers = answer.answers;
          if (answer.kind === "refused") reject(new Error(answer.problems.join(" ")));
          if (answer.kind === "done") resolve(answers);
        });
        end.addEventListener("abort", stop, { once: true });
      }),
  };
}
