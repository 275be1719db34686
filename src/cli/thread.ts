/** Runs long jobs in a worker thread, so that Ctrl-C always works. */
import type { Worker } from "node:worker_threads";
import * as Context from "effect/Context";
import * as Effect from "effect/Effect";
import type { FolderFiles } from "../experiment/store/layout.ts";
import { type Program, threadOf } from "./early-thread.ts";
import { type Failure, fault, wrongInput, wrongResult } from "./failure.ts";
import type { Outcome, PageJob, Report, RunJob, Stage } from "./port.ts";
import { progressOn } from "./progress.ts";
import type { RerunAnswer, RerunJob } from "./rerun.ts";
import { complain } from "./terminal.ts";

/** The part of `Worker` that commands use. */
export type Thread = Pick<Worker, "on" | "postMessage" | "terminate"> & Partial<Pick<Worker, "unref">>;

/** Injectable factory of worker threads. */
export const Threads = Context.Reference<(program: Program) => Thread>("resonance/Threads", {
  defaultValue: () => threadOf,
});

/** Runs a scenario. An interruption ends the thread at once. */
export function runInThread(job: RunJob): Effect.Effect<Outcome, Failure> {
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
    const progress = progressOn(process.stderr, () => performance.now());
    progress.show(program === "page" ? { name: "drawing" } : { name: "building", nodes: undefined });
    return answered<Answer>(threadFor(program), job, progress.show).pipe(
      Effect.ensuring(Effect.sync(progress.clear)),
      Effect.onInterrupt(() => complain("Interrupted; nothing was written.")),
    );
  });
}

function answered<Answer>(
  worker: Thread,
  job: object,
  onStage: (stage: Stage) => void,
): Effect.Effect<Answer, Failure> {
  return Effect.callback<Answer, Failure>((resume) => {
    worker.on("message", (report: Report<Answer>) => {
      if (report.kind === "progress") return onStage(report.stage);
      worker.unref?.(); // timers in user code must not delay the exit
      if (report.kind === "rejected") return resume(Effect.fail(wrongInput(...report.sentences)));
      if (report.kind === "drifted") return resume(Effect.fail(wrongResult(...report.sentences)));
      return resume(Effect.succeed(report.answer));
    });
    worker.on("error", (error) => resume(Effect.fail(fault(error))));
    worker.on("exit", (code) => resume(Effect.fail(fault(`the worker exited early (${code})`))));
    worker.postMessage(job);
    return Effect.promise(() => worker.terminate());
  });
}
