/** Runs long jobs in a worker thread, so that Ctrl-C always works. */
import type { Worker } from "node:worker_threads";
import * as Context from "effect/Context";
import * as Effect from "effect/Effect";
import type { FolderFiles } from "../run/store/result-folder.ts";
import { acquireThread, type Program } from "./early-thread.ts";
import { type Failure, toFailure, wrongInput, wrongResult } from "./failure.ts";
import { createProgress } from "./progress.ts";
import { printToStderr } from "./terminal.ts";
import type { JobStage, PageJob, RerunAnswer, RerunJob, RunJob, RunOutcome, WorkerMessage } from "./worker-messages.ts";

/** The part of `Worker` that commands use. */
export type Thread = Pick<Worker, "on" | "postMessage" | "terminate"> & Partial<Pick<Worker, "unref">>;

/** Injectable factory of worker threads. */
export const Threads = Context.Reference<(program: Program) => Thread>("resonance/Threads", {
  defaultValue: () => acquireThread,
});

/** Runs a scenario. An interruption ends the thread at once. */
export function runInThread(job: RunJob): Effect.Effect<RunOutcome, Failure> {
  return inThread("run", job);
}

/** Renders the page for stored results and returns its files. An interruption ends the thread at once. */
export function pageInThread(job: PageJob): Effect.Effect<FolderFiles, Failure> {
  return inThread("page", job);
}

/** Runs a replay, diff or explain job. An interruption ends the thread at once. */
export function rerunInThread<Job extends RerunJob>(job: Job): Effect.Effect<RerunAnswer<Job>, Failure> {
  return inThread("rerun", job);
}

/** Shows progress on stderr and reports an interruption. */
function inThread<Answer>(program: Program, job: object): Effect.Effect<Answer, Failure> {
  return Effect.flatMap(Threads, (threadFor) => {
    const progress = createProgress(process.stderr, () => performance.now());
    progress.show(program === "page" ? { name: "drawing" } : { name: "building", nodes: undefined });
    return awaitAnswer<Answer>(threadFor(program), job, progress.show).pipe(
      Effect.ensuring(Effect.sync(progress.clear)),
      Effect.onInterrupt(() => printToStderr("Interrupted; nothing was written.")),
    );
  });
}

function awaitAnswer<Answer>(
  worker: Thread,
  job: object,
  onStage: (stage: JobStage) => void,
): Effect.Effect<Answer, Failure> {
  return Effect.callback<Answer, Failure>((resume) => {
    worker.on("message", (report: WorkerMessage<Answer>) => {
      if (report.kind === "progress") return onStage(report.stage);
      worker.unref?.(); // timers in user code must not delay the exit
      if (report.kind === "rejected") return resume(Effect.fail(wrongInput(...report.sentences)));
      if (report.kind === "drifted") return resume(Effect.fail(wrongResult(...report.sentences)));
      return resume(Effect.succeed(report.answer));
    });
    worker.on("error", (error) => resume(Effect.fail(toFailure(error))));
    worker.on("exit", (code) => resume(Effect.fail(toFailure(`the worker exited early (${code})`))));
    worker.postMessage(job);
    return Effect.promise(() => worker.terminate());
  });
}
