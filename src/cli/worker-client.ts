/** Runs long jobs in a worker thread, so that Ctrl-C always works. */
import type { Worker } from "node:worker_threads";
import * as Context from "effect/Context";
import * as Effect from "effect/Effect";
import { releaseThread } from "../platform/node/thread.ts";
import { acquireThread, type Program } from "./early-thread.ts";
import { EXIT, Failure, toFailure, wrongInput } from "./failure.ts";
import { createProgress } from "./progress.ts";
import type { WorkerMessage } from "./serve-job.ts";
import { printToStderr } from "./terminal.ts";

/** The part of `Worker` that commands use. */
export type Thread = Pick<Worker, "on" | "off" | "postMessage" | "terminate">;

/** Injectable factory of worker threads. */
export const Threads = Context.Reference<(program: Program) => Thread>("resonance/Threads", {
  defaultValue: () => acquireThread,
});

/** The functions that workers offer. */
type Jobs = typeof import("../features/run/run-job.ts") &
  typeof import("../features/run/page-job.ts") &
  typeof import("../features/replay/index.ts") &
  typeof import("../features/train/train-job.ts") &
  typeof import("../features/train/missing-models.ts") &
  typeof import("../features/break-even/index.ts") &
  typeof import("../features/diff/index.ts") &
  typeof import("../features/explain/index.ts");

const PROGRAMS = {
  runScenarioJob: "run",
  runPageJob: "page",
  replayRun: "rerun",
  trainModels: "rerun",
  trainMissingModels: "rerun",
  findBreakEven: "rerun",
  diffRuns: "rerun",
  explainPath: "rerun",
} as const;

/** Calls a feature's function in a worker, and shows its progress on stderr. An interruption ends the thread at once. */
export function inThread<Name extends keyof typeof PROGRAMS>(name: Name, input: Parameters<Jobs[Name]>[0]) {
  return callJob<Awaited<ReturnType<Jobs[Name]>>>(PROGRAMS[name], name, input);
}

const callJob = Effect.fnUntraced(function* <Result>(program: Program, name: string, input: unknown) {
  const worker = (yield* Threads)(program);
  const progress = createProgress(process.stderr, () => performance.now());
  progress.show(name === "runPageJob" ? { name: "drawing" } : { name: "building", nodes: undefined });
  let hasTrained = false;
  let kept = "";
  return yield* Effect.callback<Result, Failure>((resume) => {
    const onError = (error: unknown): void => resume(Effect.fail(toFailure(error)));
    const onExit = (code: number): void => onError(`the worker exited early (${code})`);
    const onMessage = (message: WorkerMessage) => {
      hasTrained ||= message.kind === "progress" && message.stage.name === "trained";
      if (message.kind === "progress" && message.stage.name === "preparing")
        kept = " The cache keeps any finished vectors.";
      if (message.kind === "progress") return progress.show(message.stage);
      void releaseThread(worker.off("message", onMessage).off("error", onError).off("exit", onExit));
      if (message.kind === "done") return resume(Effect.succeed(message.result as Result));
      const { kind, code, sentences } = message;
      if (kind === "rejected") return resume(Effect.fail(wrongInput(...sentences)));
      resume(Effect.fail(new Failure({ code, sentences, exitCode: EXIT.wrongResult })));
    };
    worker.on("message", onMessage).on("error", onError).on("exit", onExit);
    worker.postMessage({ name, input });
    return Effect.promise(() => worker.terminate());
  }).pipe(
    Effect.ensuring(Effect.sync(progress.clear)),
    Effect.onInterrupt(() => printToStderr(`Interrupted; nothing ${hasTrained ? "else " : ""}was written.${kept}`)),
  );
});
