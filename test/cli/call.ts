/**
 * Runs the command line in the test's process, at a tenth of the cost of a child process, and captures its output and exit
 * code. Real exit codes and stream handling need a child process (`launch.ts`). Worker jobs also run in this thread, so that
 * all test files share the compiled code.
 */
import { sep } from "node:path";
import * as Cause from "effect/Cause";
import { TerminalCapabilities } from "effect/cli/TerminalCapabilities";
import * as Effect from "effect/Effect";
import * as Exit from "effect/Exit";
import { vi } from "vitest";
import { runCommandLine } from "../../src/cli/command-line.ts";
import { Failure } from "../../src/cli/failure.ts";
import { doJob } from "../../src/cli/serve-job.ts";
import { type Thread, Threads } from "../../src/cli/worker-client.ts";
import type { RunResult } from "../../src/run/result/result.ts";
import { threadHere } from "../support/threads-here.ts";
import type { Ended } from "./launch.ts";

type OnResult = (result: RunResult) => void;

const PIPE = { canColor: false, canAnimate: false, canPrompt: false };

/** Runs `resonance …` as if its output were piped. */
export function called(...words: readonly string[]): Promise<Ended> {
  return calledWith(PIPE, words);
}

/** Like {@link called}, and also returns the result behind the output of `run`. */
export async function calledForResult(...words: readonly string[]): Promise<Ended & { result: RunResult | undefined }> {
  let result: RunResult | undefined;
  const ended = await calledWith(PIPE, words, (runResult) => {
    result = runResult;
  });
  return { ...ended, result };
}

/** Runs `resonance …` as if in a terminal. The command must not prompt. */
export function calledInTerminal(...words: readonly string[]): Promise<Ended> {
  return calledWith({ ...PIPE, canPrompt: true }, words);
}

/**
 * Runs `resonance …` as if piped, with arguments such as `./three.yaml` resolved against `folder`. The folder's path is
 * removed from the output.
 */
export async function calledIn(folder: string, ...words: readonly string[]): Promise<Ended> {
  const inside = (word: string) => word.replace(/^\.\//, `${folder}${sep}`);
  const { code, stdout, stderr } = await called(...words.map(inside));
  const [out, err] = [stdout, stderr].map((text) => text.replaceAll(`${folder}${sep}`, ""));
  return { code, stdout: out, stderr: err };
}

function calledWith(terminal: typeof PIPE, words: readonly string[], onResult?: OnResult): Promise<Ended> {
  return outcomeOf(
    runCommandLine(words).pipe(
      Effect.provideService(TerminalCapabilities, terminal),
      Effect.provideService(Threads, () => threadFor(onResult)),
    ),
  );
}

/** Runs a command's effect, and returns its output and exit code. */
export async function outcomeOf(line: Effect.Effect<void, Failure>): Promise<Ended> {
  const [stdout, stderr] = [capture(process.stdout), capture(process.stderr)];
  try {
    const exit = await Effect.runPromiseExit(line);
    return { code: codeOf(exit), stdout: stdout.text(), stderr: stderr.text() };
  } finally {
    stdout.release();
    stderr.release();
  }
}

const threadFor = (onResult?: OnResult): Thread =>
  threadHere(async (job, post) => {
    const features = await Promise.all([
      import("../../src/features/break-even/index.ts"),
      import("../../src/features/diff/index.ts"),
      import("../../src/features/explain/index.ts"),
      import("../../src/features/replay/index.ts"),
      import("../../src/features/run/page-job.ts"),
      import("../../src/features/run/run-job.ts"),
      import("../../src/features/train/missing-models.ts"),
      import("../../src/features/train/train-job.ts"),
    ]);
    const jobs = Object.assign({}, ...features);
    const runScenarioJob = async (input: object, onStage: unknown) => {
      const outcome = await jobs.runScenarioJob({ ...input, workers: 1 }, onStage);
      onResult?.(outcome.result);
      return outcome;
    };
    await doJob({ ...jobs, runScenarioJob }, job, post);
  });

function codeOf(exit: Exit.Exit<void, Failure>): number {
  if (Exit.isSuccess(exit)) return 0;
  const error = Cause.squash(exit.cause);
  if (error instanceof Failure) return error.exitCode;
  throw error;
}

/** Captures writes to a stream instead of passing them on. */
function capture(stream: NodeJS.WriteStream) {
  const pieces: Buffer[] = [];
  const spy = vi.spyOn(stream, "write").mockImplementation((piece, ...rest) => {
    pieces.push(Buffer.from(piece as string));
    const done = rest.at(-1);
    if (typeof done === "function") (done as () => void)();
    return true;
  });
  return { text: () => Buffer.concat(pieces).toString("utf8"), release: () => spy.mockRestore() };
}
