/** Runs a study's jobs in worker threads, which are reused so that each loads the code only once. */
import type { Worker } from "node:worker_threads";
import { MS_PER_S } from "../../../models/base/units.ts";
import { failedJob, type JobResult, type SweepJob } from "../../study/job.ts";
import { SWEEP_WORKER, startThread } from "./thread.ts";

export type PoolThread = Pick<Worker, "on" | "off" | "postMessage" | "terminate">;

/** Thread factory. */
export const poolThreads = { begin: (): PoolThread => startThread(SWEEP_WORKER) };

export class ThreadPool {
  readonly #idle: PoolThread[] = [];

  /** Runs a job in an idle or new thread. If the thread dies, the job's simulations fail; an abort terminates it. */
  run(job: SweepJob, signal: AbortSignal): Promise<readonly JobResult[]> {
    const thread = this.#idle.pop() ?? poolThreads.begin();
    const startMs = performance.now();
    return new Promise((resolve) => {
      const terminate = (): void => void thread.terminate();
      const settle = (results: readonly JobResult[]): void => {
        thread.off("message", onMessage).off("error", onDeath).off("exit", onDeath);
        signal.removeEventListener("abort", terminate);
        resolve(results);
      };
      const onMessage = (results: readonly JobResult[]): void => {
        if (signal.aborted) return; // the thread is about to exit
        this.#idle.push(thread);
        settle(results);
      };
      const onDeath = (cause: Error | number): void => {
        const reason = cause instanceof Error ? cause.message : `it ended early (${cause})`;
        const tookS = (performance.now() - startMs) / MS_PER_S;
        settle(signal.aborted ? [] : [failedJob(job, tookS, `the worker could not finish: ${reason}`)]);
      };
      thread.on("message", onMessage).on("error", onDeath).on("exit", onDeath);
      signal.addEventListener("abort", terminate);
      thread.postMessage(job);
    });
  }

  /** Terminates the idle threads. */
  async end(): Promise<void> {
    await Promise.all(this.#idle.splice(0).map((thread) => thread.terminate()));
  }
}
