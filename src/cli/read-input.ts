/** Reads users' log and mesh files for commands. */
import type * as Effect from "effect/Effect";
import { SettingError } from "../../models/base/setting-error.ts";
import { logErrorSentences } from "../input/log/log-error.ts";
import { attemptSync, type Failure, toFailure, wrongInput } from "./failure.ts";
import { runBlocking } from "./interruption.ts";

/** Runs synchronous work on a user's file; Ctrl-C ends the process at once. */
export function attemptRead<A>(act: () => A): Effect.Effect<A, Failure> {
  return attemptSync(() => runBlocking(act), logFailure);
}

/** Converts a log-reading error to a failure with cause and remedy. */
export function logFailure(error: unknown): Failure {
  return error instanceof SettingError ? wrongInput(...logErrorSentences(error)) : toFailure(error);
}
