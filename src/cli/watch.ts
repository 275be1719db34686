/** `--watch`: repeats a command after each save of a file that it reads, in threads that keep their compiled code. */
import { fork } from "node:child_process";
import { once } from "node:events";
import * as Effect from "effect/Effect";
import * as Fiber from "effect/Fiber";
import { formatCountOf } from "../../models/base/number-format.ts";
import { printable } from "../../reports/terminal-text.ts";
import { shellExitCode } from "../bundle/signals.ts";
import { displayPath } from "../platform/node/display-path.ts";
import { endThreads, GentleAbort, keepThreads } from "../platform/node/thread.ts";
import type { FileWatch } from "../platform/node/watched-files.ts";
import { attempt, attemptSync, EXIT_INTERRUPTED, Failure } from "./failure.ts";
import { reportFailure } from "./failure-document.ts";
import { switchFlag } from "./flags.ts";
import { progressLine } from "./live-status.ts";
import { printToStderr } from "./terminal.ts";

export const watch = switchFlag(
  "watch",
  "Repeat the command after each save of the scenario or of a file that it reads, until Ctrl-C",
);

/** Does a command's work once. `saved` aborts when one of its files changes. */
type Round<R> = (saved: AbortSignal) => Effect.Effect<void, Failure, R>;

/** It is set for a process that continues its parent's watch. */
const SUCCESSOR_VARIABLE = "RESONANCE_WATCH_SUCCESSOR";
/** The exit code with which such a process asks to be replaced (EX_TEMPFAIL in sysexits.h). */
const EXIT_REPLACE = 75;

const DISCARDED = new Failure({
  code: "interrupted",
  sentences: ["The rest of this round is discarded."],
  exitCode: EXIT_INTERRUPTED,
});

/** Runs a command once, or with `--watch` until Ctrl-C. */
export function repeatIfWatched<R>(flags: { readonly watch: boolean; readonly json: boolean }, round: Round<R>) {
  return flags.watch ? watchRounds(round, flags.json) : round(new AbortController().signal);
}

/** Ends a round whose results are out of date. */
export function stopIfSaved(saved: AbortSignal | undefined): Effect.Effect<void, Failure> {
  return attemptSync(() => saved?.throwIfAborted());
}

const watchRounds = Effect.fnUntraced(function* <R>(round: Round<R>, isJson: boolean) {
  const isSuccessor = process.env[SUCCESSOR_VARIABLE] !== undefined;
  if (isSuccessor) process.once("disconnect", () => process.emit("SIGINT"));
  const { FileWatch } = yield* Effect.promise(() => import("../platform/node/watched-files.ts"));
  const files = new FileWatch();
  keepThreads();
  // Node cannot unload a module, which may keep state or data from any file. So a process serves only one round with modules.
  while (!files.hasLoadedModule) yield* runUntilSaved(round, files, isJson);
  files[Symbol.dispose]();
  yield* Effect.promise(endThreads);
  let exitCode = EXIT_REPLACE;
  while (exitCode === EXIT_REPLACE && !isSuccessor) exitCode = yield* runSuccessor;
  process.exit(exitCode);
});

/** Runs one round, shows its failure, and waits for the next save. */
const runUntilSaved = Effect.fnUntraced(function* <R>(round: Round<R>, files: FileWatch, isJson: boolean) {
  const saved = new AbortController();
  let isRunning = true;
  const change = yield* Effect.forkChild(
    attempt(async (signal) => {
      const name = nameOf(await files.nextChange(signal));
      progressLine().log(`\n${name} has changed.${isRunning ? " The running jobs finish first." : ""}`);
      saved.abort(new GentleAbort());
    }),
  );
  const work = Effect.mapError(round(saved.signal), (failure) => (saved.signal.aborted ? DISCARDED : failure));
  const failure = yield* Effect.catch(Effect.as(reportFailure(work, isJson), undefined), Effect.succeed);
  isRunning = false;
  const [first, ...others] = files.endRound(failure === undefined);
  // No edit can mend what fails before a file is read, such as contradictory flags.
  if (first === undefined) return yield* new Failure({ sentences: [], exitCode: failure!.exitCode });
  const more = others.length === 0 ? "" : ` and ${formatCountOf(others.length, "other file")}`;
  if (!saved.signal.aborted) yield* printToStderr(`Watching ${nameOf(first)}${more}. Ctrl-C ends the watch.`);
  yield* Fiber.join(change);
  yield* Effect.promise(() => files.settle());
});

const nameOf = (path: string): string => printable(displayPath(path));

/** Runs the same command in a new process, and gives its exit code. That process ends with this one, since it loses its channel. */
const runSuccessor = Effect.callback<number>((resume) => {
  const child = fork(process.argv[1], process.argv.slice(2), { env: { ...process.env, [SUCCESSOR_VARIABLE]: "1" } });
  const ended = once(child, "exit").then(([code, signal]) => resume(Effect.succeed(shellExitCode(code, signal))));
  return Effect.promise(() => {
    if (child.connected) child.disconnect();
    return ended;
  });
});
