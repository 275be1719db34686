/**
 * Worker threads that are safe to terminate. Node can crash if a thread or the process ends while the thread is loading code, so
 * termination waits for that.
 */
import { setTimeout as sleep } from "node:timers/promises";
import { Worker, workerData } from "node:worker_threads";
import { bundledOrSource } from "../../bundle/bundled.mjs";

/** The program of a sweep's threads. Like this file, it is TypeScript in a clone and JavaScript in a bundle. */
export const SWEEP_WORKER = import.meta.url.endsWith(".ts")
  ? bundledOrSource("src/platform/node/sweep-worker.ts")
  : new URL("./sweep-worker.js", import.meta.url);

/** Polling interval, and the time after which a thread is terminated regardless. Our choices. */
const POLL_MS = 5;
const TIMEOUT_MS = 10_000;
/** Thread states, in shared memory. */
const LOADING = 0;
const READY = 1;

const running = new Set<Worker>();
/** Prestarted, unclaimed threads by program. */
const prestarted = new Map<string, Set<Worker>>();

/**
 * Starts a thread before its job is known, so that another core loads its code meanwhile. {@link startThread} claims it. An unclaimed
 * thread does not keep the process alive.
 */
export function prestartThread(program: URL): void {
  const worker = spawnThread(program);
  const waiting = prestarted.get(program.href) ?? new Set();
  prestarted.set(program.href, waiting.add(worker));
  worker.unref();
  // A thread that could not begin is started again when it is needed, and its error is reported then.
  worker.once("error", () => waiting.delete(worker));
}

/** Returns a prestarted or new thread. Its program must call {@link setLoading} once loaded. */
export function startThread(program: URL): Worker {
  const [worker] = prestarted.get(program.href) ?? [];
  if (worker === undefined) return spawnThread(program);
  prestarted.get(program.href)!.delete(worker);
  worker.ref();
  return worker;
}

function spawnThread(program: URL): Worker {
  const state = new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT));
  const worker = new Worker(program, { workerData: { state } });
  const end = worker.terminate.bind(worker);
  running.add(worker);
  worker.once("exit", () => running.delete(worker));
  worker.terminate = async () => {
    const deadlineMs = performance.now() + TIMEOUT_MS;
    while (running.has(worker) && Atomics.load(state, 0) === LOADING && performance.now() < deadlineMs)
      await sleep(POLL_MS);
    return await end();
  };
  return worker;
}

/** Called in a worker thread to signal whether it is loading code. */
export function setLoading(isLoading: boolean): void {
  const { state } = (workerData ?? {}) as { readonly state?: Int32Array };
  if (state !== undefined) Atomics.store(state, 0, isLoading ? LOADING : READY);
}

/** Terminates all threads, so that the process can exit. */
export async function endThreads(): Promise<void> {
  await Promise.all([...running].map((worker) => worker.terminate()));
}
