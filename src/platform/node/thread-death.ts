/** Errors for worker threads that die. */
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
