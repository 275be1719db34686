/** Reads users' log and mesh files for commands. */
import type * as Effect from "effect/Effect";
import { attemptSync, type Failure } from "./failure.ts";
import { runBlocking } from "./interruption.ts";

/** Runs synchronous work on a user's file; Ctrl-C ends the process at once. */
export function attemptRead<A>(act: () => A): Effect.Effect<A, Failure> {
  return attemptSync(() => runBlocking(act));
}
