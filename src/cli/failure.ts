/** Failures of a command, with their exit codes. */
import * as Data from "effect/Data";
import * as Effect from "effect/Effect";
import { errorExitCode } from "effect/Runtime";
import { EncoderError } from "../../models/encoder/encoder-model.ts";
import { systemReason } from "../library/system-reason.ts";

/** Exit codes; 0 is success and 130 an interruption (Ctrl-C). */
export const EXIT = {
  /** The run found something wrong. */
  wrongResult: 1,
  /** What was found could not be written. */
  notWritten: 1,
  /** The input or the usage is wrong. */
  wrongInput: 2,
  /** Neither: a fault of this program (EX_SOFTWARE of sysexits.h). */
  fault: 70,
} as const;

/** A failure in sentences for people, each printed on stderr. */
export class Failure extends Data.TaggedError("Failure")<{
  readonly sentences: readonly string[];
  readonly exitCode: (typeof EXIT)[keyof typeof EXIT];
}> {
  override readonly [errorExitCode] = this.exitCode;
}

/** The input or the usage is wrong. */
export function wrongInput(...sentences: readonly string[]): Failure {
  return new Failure({ sentences, exitCode: EXIT.wrongInput });
}

/** `--backend` was given, and would have no effect. */
export function withoutNeuralEncoder(backend: string): Failure {
  return wrongInput(
    `--backend ${backend} applies to neural encoders, and none is selected.`,
    "Select use-lite or a network of your own, or leave out --backend.",
  );
}

/** The run found something wrong. */
export function wrongResult(...sentences: readonly string[]): Failure {
  return new Failure({ sentences, exitCode: EXIT.wrongResult });
}

/** Results that stdout did not take. */
export function notWritten(error: unknown): Failure {
  const sentence = `The output could not be written to stdout: ${systemReason(error)}.`;
  return new Failure({ sentences: [sentence], exitCode: EXIT.notWritten });
}

/** What the system says of places that are protected, full, or no folders: the user can mend it. */
const REFUSALS = ["EACCES", "EPERM", "EROFS", "ENOSPC", "EDQUOT", "ENOTDIR", "EEXIST", "EISDIR"];

/** Errors of the library whose messages are sentences about what was asked for. */
const ABOUT_INPUT = [
  "ScenarioError",
  "SweepStoreError",
  "StoreError",
  "FolderError",
  "FileError",
  "SaidError",
  "NothingKnownError",
  "ClusterError",
];

/** Something that should not have happened; or input that is wrong, or a file that the system refuses: no faults of the program. */
export function fault(error: unknown): Failure {
  if (error instanceof Failure) return error;
  if (error instanceof EncoderError) return wrongInput(error.message, error.hint);
  if (error instanceof Error && ABOUT_INPUT.includes(error.name)) return wrongInput(error.message);
  const { code = "", path } = (error ?? {}) as NodeJS.ErrnoException;
  if (path !== undefined && REFUSALS.includes(code)) {
    return wrongInput(`${path} could not be used: ${systemReason(error)}.`);
  }
  const message = error instanceof Error ? error.message : String(error);
  return new Failure({ sentences: [`Internal error, please report it: ${message}`], exitCode: EXIT.fault });
}

/** Work as an effect, which fails as {@link fault} says unless another `failureOf` is given. */
export function attempt<A>(act: (signal: AbortSignal) => Promise<A>, failureOf = fault): Effect.Effect<A, Failure> {
  return Effect.tryPromise({ try: act, catch: failureOf });
}

/** As {@link attempt}, of work that is done at once. */
export function tried<A>(act: () => A, failureOf = fault): Effect.Effect<A, Failure> {
  return Effect.try({ try: act, catch: failureOf });
}
