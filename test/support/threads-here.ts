/**
 * Runs worker jobs in the test's own thread, where the code is already compiled; a real worker would only take a core from
 * another test. Real worker threads have their own tests.
 */
import { EventEmitter } from "node:events";
import { syncBuiltinESMExports } from "node:module";
import threads, { type WorkerOptions } from "node:worker_threads";
import { afterAll, beforeAll, vi } from "vitest";
import { poolThreads } from "../../src/platform/node/thread-pool.ts";
import { handleJob, type WorkerJob } from "../../src/platform/node/worker-job.ts";

/** An in-process stand-in for a worker thread that runs jobs one at a time. Jobs and replies are cloned. */
export function threadHere(work: (job: never, reply: (message: unknown) => void) => unknown) {
  const thread = new EventEmitter();
  let isEnded = false;
  const emitUnlessEnded = (event: string, payload: unknown) => isEnded || thread.emit(event, payload);
  const reply = (message: unknown) => emitUnlessEnded("message", structuredClone(message));
  const runJob = async (job: unknown) => work(job as never, reply);
  return Object.assign(thread, {
    ref() {},
    postMessage(message: unknown) {
      const job = structuredClone(message);
      setImmediate(() => isEnded || runJob(job).catch((error) => emitUnlessEnded("error", error)));
    },
    async terminate() {
      if (!isEnded) setImmediate(() => thread.emit("exit", 1));
      isEnded = true;
      return 1;
    },
  });
}

const { Worker } = threads;

/**
 * Commands start sweep workers in advance. Here no pool would use them, and each would load the whole engine and live until
 * the suite ends. This makes them fail at start-up, which the program tolerates.
 */
function workerUnlessOfSweep(program: URL | string, options?: WorkerOptions) {
  if (!/\/sweep-worker\.[jt]s$/.test(String(program))) return new Worker(program, options);
  const thread = Object.assign(new EventEmitter(), { unref() {}, terminate: async () => 1 });
  queueMicrotask(() => {
    thread.emit("error", new Error("Sweeps of this file of tests begin no threads."));
    thread.emit("exit", 1);
  });
  return thread;
}

function useAsWorker(workerClass: unknown): void {
  Object.assign(threads, { Worker: workerClass });
  syncBuiltinESMExports();
}

/** Makes the sweeps of a test file simulate in the test's own thread. */
export function sweepHere(): void {
  beforeAll(() => {
    useAsWorker(workerUnlessOfSweep);
    vi.spyOn(poolThreads, "begin").mockImplementation(() =>
      threadHere((job: WorkerJob, reply) => reply(handleJob(job))),
    );
  });
  afterAll(() => {
    vi.mocked(poolThreads.begin).mockRestore();
    useAsWorker(Worker);
  });
}
