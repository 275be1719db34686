/** The worker's side of the job protocol: calls a feature's function, and posts its progress and its result. */
import { on } from "node:events";
import { parentPort } from "node:worker_threads";
import type { JobStage, OnStage } from "../features/command-result.ts";
import { observeBlockingCalls } from "../platform/node/blocking-call.ts";
import { displayPath } from "../platform/node/display-path.ts";
import { afterPrints } from "../platform/node/stdout.ts";
import { setLoading } from "../platform/node/thread.ts";
import { locateException, userCodeProblem } from "../platform/node/user-modules/error-location.ts";
import { CheckpointError } from "../run/checkpoint/checkpoint.ts";
import { AbortedRunError, inputErrorLines } from "../run/input-error.ts";
import { formatProblem } from "../scenario/problem.ts";
import type { FailureCode } from "./failure.ts";

type Jobs = { readonly [name: string]: (input: never, onStage: OnStage) => unknown };

/** The name of a function, and its input. */
export interface JobMessage {
  readonly name: string;
  readonly input: unknown;
}

export type WorkerMessage =
  | { readonly kind: "progress"; readonly stage: JobStage }
  /** Bad input; or a checked run that had to end, or a repeated one that gave a different result. */
  | { readonly kind: "rejected" | "failed"; readonly sentences: readonly string[]; readonly code?: FailureCode }
  | { readonly kind: "done"; readonly result: unknown };

/** Does one job. Errors other than bad input are thrown. */
export async function doJob(jobs: Jobs, { name, input }: JobMessage, post: (message: WorkerMessage) => void) {
  try {
    post({ kind: "done", result: await jobs[name](input as never, (stage) => post({ kind: "progress", stage })) });
  } catch (error) {
    if (error instanceof AbortedRunError) {
      const place = locateException(error.cause);
      const where = place ? [`It was thrown at ${displayPath(place.file)}:${place.line}:${place.column}.`] : [];
      const code = error.facts.limit === undefined ? "exception" : "budget";
      return post({ kind: "failed", code, sentences: [error.message, ...where] });
    }
    const problem = userCodeProblem(error);
    const sentences = inputErrorLines(error) ?? (problem && [formatProblem(problem)]);
    if (sentences === undefined) throw error;
    post({ kind: error instanceof CheckpointError && error.isDrift ? "failed" : "rejected", sentences });
  }
}

/** Does the jobs that the parent thread sends. */
export async function serveJob(jobs: Jobs): Promise<void> {
  const port = parentPort!;
  setLoading(false);
  const post = (message: WorkerMessage): void => {
    setLoading(false);
    if (message.kind === "progress") port.postMessage(message);
    else afterPrints(() => port.postMessage(message));
  };
  observeBlockingCalls({ onProgress: (task) => post({ kind: "progress", stage: { name: "preparing", ...task } }) });
  for await (const [job] of on(port, "message")) {
    setLoading(true); // the job loads its modules until its first message
    await doJob(jobs, job, post);
  }
}
