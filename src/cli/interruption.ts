/** Ctrl-C handling during work: either kill the process at once, or stop the work with partial results. */
import * as Effect from "effect/Effect";
import { attemptSync, type Failure } from "./failure.ts";

const SIGNALS = ["SIGINT", "SIGTERM"] as const;

/**
 * Runs synchronous work that writes nothing. Signal listeners, which could not run meanwhile, are removed so that Ctrl-C kills the process.
 */
export function runBlocking<A>(action: () => A): A {
  // Raw `once` listeners still remove themselves after being re-added with `on`.
  const savedListeners = SIGNALS.map((signal) => ({
    signal,
    listeners: process.rawListeners(signal) as NodeJS.SignalsListener[],
  }));
  for (const signal of SIGNALS) process.removeAllListeners(signal);
  try {
    return action();
  } finally {
    for (const { signal, listeners } of savedListeners) for (const listener of listeners) process.on(signal, listener);
  }
}

/** {@link runBlocking} as an effect, for reading a user's file. */
export function attemptRead<A>(read: () => A): Effect.Effect<A, Failure> {
  return attemptSync(() => runBlocking(read));
}

/** Runs work with a signal that aborts on timeout or Ctrl-C. */
export function withAbortSignal<A, E>(
  timeS: number | undefined,
  work: (signal: AbortSignal) => Effect.Effect<A, E>,
): Effect.Effect<A, E> {
  return Effect.suspend(() => {
    const controller = new AbortController();
    const abort = (): void => controller.abort();
    const timer = timeS === undefined ? undefined : setTimeout(abort, timeS * 1000);
    for (const signal of SIGNALS) process.once(signal, abort);
    const release = Effect.sync(() => {
      clearTimeout(timer);
      for (const signal of SIGNALS) process.off(signal, abort);
    });
    return work(controller.signal).pipe(Effect.ensuring(release));
  });
}
