/**
 * Worker threads that are safe to terminate. Node can crash if a thread or the process ends while the thread is loading code, so
 * termination waits for that. A thread that runs out of memory, or that user code ends or blocks, emits an error that says so.
 */
import { setTimeout as sleep } from "node:timers/promises";
import { setFlagsFromString } from "node:v8";
import { getEnvironmentData, setEnvironmentData, Worker, workerData } from "node:worker_threads";
import { bundledOrSource } from "../../bundle/bundled.mjs";
import { threadDeathError } from "./thread-death.ts";
import { createCallRecord, describeCall, watchThread } from "./user-modules/watchdog.ts";

/** The program of the pool's threads. Like this file, it is TypeScript in a clone and JavaScript in a bundle. */
export const SWEEP_WORKER = import.meta.url.endsWith(".ts")
  ? bundledOrSource("src/platform/node/sweep-worker.ts")
  : new URL("./sweep-worker.js", import.meta.url);

/** Polling interval, and the time after which a thread is terminated regardless. Our choices. */
const POLL_MS = 5;
const TIMEOUT_MS = 10_000;
/** A thread's shared memory: whether it is ready, and how many of the threads that it started are not. */
const IS_READY = 0;
const CHILDREN_LOADING = 1;
const STATE_BYTES = 2 * Int32Array.BYTES_PER_ELEMENT;

/** Of this thread and of its parent; the main thread has none. */
const shared = (workerData ?? {}) as { readonly state?: Int32Array; readonly parentState?: Int32Array };

/** Names the flag of {@link keepThreads}, which threads inherit. */
const KEEPS_THREADS = "resonance-sim/keeps-threads";

/** Each running thread, with its program. */
const running = new Map<Worker, string>();
/** The threads that {@link startThread} hands out first, in this order. They do not keep the process alive. */
const unclaimed: Worker[] = [];

/** As the reason of an abort, it lets the running jobs finish, so that their threads and results stay. */
export class GentleAbort extends Error {}

function listUnclaimed(program: URL): readonly Worker[] {
  return unclaimed.filter((worker) => running.get(worker) === program.href);
}

function claim(worker: Worker): void {
  if (unclaimed.includes(worker)) unclaimed.splice(unclaimed.indexOf(worker), 1);
}

/** Starts threads before their jobs are known, until `count` are waiting, so that other cores load their code meanwhile. */
export function prestartThreads(program: URL, count: number): void {
  for (let waiting = listUnclaimed(program).length; waiting < count; waiting++) {
    const worker = spawnThread(program);
    worker.unref();
    unclaimed.push(worker);
  }
}

/** Returns a waiting or new thread. Its program must call {@link setLoading} once loaded. */
export function startThread(program: URL): Worker {
  const [worker = spawnThread(program)] = listUnclaimed(program);
  claim(worker);
  worker.ref();
  return worker;
}

/** From now on, a released thread waits for another job, and so keeps the code that V8 has compiled. */
export function keepThreads(): void {
  setEnvironmentData(KEEPS_THREADS, true);
  // After 8 idle seconds V8 would shrink its heaps, and drop the hidden classes of the finished runs with all code optimised for them.
  setFlagsFromString("--memory-reducer-gc-count=0 --retain-maps-for-n-gc=20");
}

/** Ends or keeps an idle thread, whose user has removed its listeners. */
export async function releaseThread(thread: Pick<Worker, "terminate">): Promise<void> {
  const worker = thread as Worker;
  if (getEnvironmentData(KEEPS_THREADS) && running.has(worker)) {
    worker.unref();
    unclaimed.unshift(worker);
  } else await thread.terminate();
}

function spawnThread(program: URL): Worker {
  const state = new Int32Array(new SharedArrayBuffer(STATE_BYTES));
  const parentState = shared.state;
  if (parentState !== undefined) Atomics.add(parentState, CHILDREN_LOADING, 1);
  const userCall = createCallRecord();
  // Threads inherit `--input-type`, with which Node refuses to start from a file.
  const isInline = process.execArgv.some((option) => option.startsWith("--input-type"));
  const entry = isInline ? `import(${JSON.stringify(program.href)})` : program;
  const worker = new Worker(entry, { eval: isInline, workerData: { state, parentState, userCall } });
  const end = worker.terminate.bind(worker);
  running.set(worker, program.href);
  // A waiting thread that fails is started again when it is needed, and its error is reported then.
  for (const event of ["error", "exit"]) worker.on(event, () => claim(worker));
  worker.once("exit", () => {
    running.delete(worker);
    setReady(state, parentState, 1);
  });
  // Terminating a thread also terminates those that it started.
  const isLoading = () => Atomics.load(state, IS_READY) === 0 || Atomics.load(state, CHILDREN_LOADING) > 0;
  let isEnding = false;
  worker.terminate = async () => {
    isEnding = true;
    const deadlineMs = performance.now() + TIMEOUT_MS;
    while (running.has(worker) && isLoading() && performance.now() < deadlineMs) await sleep(POLL_MS);
    return await end();
  };
  const emit = worker.emit.bind(worker) as (event: string | symbol, ...args: unknown[]) => boolean;
  const fail = (cause: unknown): boolean => {
    if (isEnding) return false;
    isEnding = true;
    return emit("error", threadDeathError(cause, describeCall(userCall)));
  };
  worker.emit = (event: string | symbol, ...args: unknown[]) => {
    if (event === "error") return fail(args[0]);
    if (event === "exit" && describeCall(userCall) !== undefined) fail(args[0]);
    return emit(event, ...args);
  };
  watchThread(worker, userCall).catch((error) => {
    fail(error);
    return end();
  });
  return worker;
}

/** Called in a worker thread to signal whether it is loading code. */
export function setLoading(isLoading: boolean): void {
  if (shared.state !== undefined) setReady(shared.state, shared.parentState, isLoading ? 0 : 1);
}

function setReady(state: Int32Array, parentState: Int32Array | undefined, isReady: 0 | 1): void {
  const wasReady = Atomics.exchange(state, IS_READY, isReady);
  if (parentState !== undefined) Atomics.add(parentState, CHILDREN_LOADING, wasReady - isReady);
}

/** Terminates all threads, so that the process can exit. */
export async function endThreads(): Promise<void> {
  await Promise.all(running.keys().map((worker) => worker.terminate()));
}
