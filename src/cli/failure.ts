/** Command failures and their exit codes. */
import * as Data from "effect/Data";
import * as Effect from "effect/Effect";
import { errorExitCode } from "effect/Runtime";
import { systemReason } from "../platform/node/system-reason.ts";
import { inputErrorLines } from "../run/input-error.ts";
import { hidePassword } from "./queue-url.ts";

/** Exit codes of failures. */
export const EXIT = {
  /** The run found a problem. */
  wrongResult: 1,
  /** The results could not be written. */
  notWritten: 1,
  /** Bad input or usage. */
  wrongInput: 2,
  /** A bug in this program (EX_SOFTWARE in sysexits.h). */
  fault: 70,
} as const;

/** The exit code after Ctrl-C, which Effect's runtime sets. */
export const EXIT_INTERRUPTED = 130;

/** The stable names of failures in JSON (docs/reference/results.md). */
export type FailureCode = "usage" | "input" | "exception" | "budget" | "failed" | "exit" | "internal" | "interrupted";

/** A failure with messages to print on stderr. */
export class Failure extends Data.TaggedError("Failure")<{
  /** Default: `failed`. */
  readonly code?: FailureCode | undefined;
  readonly sentences: readonly string[];
  readonly exitCode: (typeof EXIT)[keyof typeof EXIT] | typeof EXIT_INTERRUPTED;
}> {
  override readonly [errorExitCode] = this.exitCode;
}

/** A failure for bad input or usage. */
export function wrongInput(...sentences: readonly string[]): Failure {
  return new Failure({ code: "input", sentences: sentences.map(hidePassword), exitCode: EXIT.wrongInput });
}

/** A failure for a problem that the run found. */
export function wrongResult(...sentences: readonly string[]): Failure {
  return new Failure({ sentences, exitCode: EXIT.wrongResult });
}

/** A failure to write to stdout. */
export function notWritten(error: unknown): Failure {
  const sentence = `The output could not be written to stdout: ${systemReason(error)}.`;
  return new Failure({ sentences: [sentence], exitCode: EXIT.notWritten });
}

/** File system errors that the user can fix: protected, full, or not a folder. */
const FILE_ACCESS_CODES = ["EACCES", "EPERM", "EROFS", "ENOSPC", "EDQUOT", "EFBIG", "ENOTDIR", "EEXIST", "EISDIR"];

/** Classifies an error as bad input, a file system problem, or otherwise a bug. */
export function toFailure(error: unknown): Failure {
  if (error instanceof Failure) return error;
  const lines = inputErrorLines(error);
  if (lines !== undefined) return wrongInput(...lines);
  const { code = "", path, syscall } = (error ?? {}) as NodeJS.ErrnoException;
  if ((path !== undefined || syscall === "write") && FILE_ACCESS_CODES.includes(code)) {
    return wrongInput(`${path ?? "An output file"} could not be used: ${systemReason(error)}.`);
  }
  const message = error instanceof Error ? error.message : String(error);
  const sentences = [`Internal error, please report it: ${message}`];
  return new Failure({ code: "internal", sentences, exitCode: EXIT.fault });
}

/** Wraps asynchronous work as an effect, converting errors with `failureOf` (default: {@link toFailure}). */
export function attempt<A>(
  action: (signal: AbortSignal) => Promise<A>,
  failureOf = toFailure,
): Effect.Effect<A, Failure> {
  return Effect.tryPromise({ try: action, catch: failureOf });
}

/** Like {@link attempt}, for synchronous work. */
export function attemptSync<A>(action: () => A, failureOf = toFailure): Effect.Effect<A, Failure> {
  return Effect.try({ try: action, catch: failureOf });
}
