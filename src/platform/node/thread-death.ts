/** Errors for worker threads that die, or that lack memory. */
import { InputError } from "../../run/input-error.ts";

/**
 * Explains why a thread has died.
 * @param cause its uncaught error, or its exit code
 * @param userCall the user code that it was running
 */
export function threadDeathError(cause: unknown, userCall?: string): Error {
  if ((cause as NodeJS.ErrnoException | undefined)?.code === "ERR_WORKER_OUT_OF_MEMORY")
    return new InputError(
      `${userCall ?? "A worker thread"} ran out of memory. Use a smaller input, or raise the limit: NODE_OPTIONS=--max-old-space-size=8192 (in MB).`,
    );
  if (typeof cause !== "number") return cause instanceof Error ? cause : new Error(String(cause));
  return userCall === undefined
    ? new Error(`a worker thread exited early (code ${cause})`)
    : new InputError(`${userCall} ended its thread (code ${cause}). Throw an error instead of calling process.exit().`);
}

/** V8's messages for a buffer, or a memory of WebAssembly, that the system refuses. Unlike a full heap, these leave the thread alive. */
const FAILED_ALLOCATION = /Array buffer allocation failed|could not allocate memory|Cannot allocate Wasm memory/;

/** Explains the first of a job's failures that comes from a lack of memory, if there is one. */
export function allocationError(failures: readonly string[]): Error | undefined {
  const failure = failures.find((failure) => FAILED_ALLOCATION.test(failure));
  return failure === undefined ? undefined : new InputError(`A worker thread ran out of memory: ${failure}`);
}
