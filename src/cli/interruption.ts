/** Ctrl-C handling during work: either kill the process at once, or stop the work with partial results. */
import * as Effect from "effect/Effect";

const SIGNALS = ["SIGINT", "SIGTERM"] as const;

/**
 * Runs synchronous work that writes nothing. Signal listeners, which could not run meanwhile, are removed so that Ctrl-C kills the process.
 */
export function runBlocking<A>(act: () => A): A {
  // Raw `once` listeners still remove themselves after being re-added with `on`.
  const kept = SIGNALS.map((signal) => ({
    signal,
    listeners: process.rawListeners(signal) as NodeJS.SignalsListener[],
  }));
  for (const signal of SIGNALS) process.removeAllListeners(signal);
  try {
    return act();
  } finally {
    for (const { signal, listeners } of kept) for (const listener of listeners) process.on(signal, listener);
  }
}

/** Runs work with a signal that aborts on timeout or Ctrl-C. */
export function withAbortSignal<A, E>(
  timeS: number | undefined,
  work: (signal: AbortSignal) => Effect.Effect<A, E>,
): Effect.Effect<A, E> {
  return Effect.suspend(() => {
    const enough = new AbortController();
    const end = (): void => enough.abort();
    const timer = timeS === undefined ? undefined : setTimeout(end, timeS * 1000);
    for (const signal of SIGNALS) process.once(signal, end);
    const release = Effect.sync(() => {
      clearTimeout(timer);
      for (const signal of SIGNALS) process.off(signal, end);
    });
    return work(enough.signal).pipe(Effect.ensuring(release));
  });
}
