/** Worker pool that runs a sweep's simulations, one job per worker at a time. */
import { setTimeout as sleep } from "node:timers/promises";
import type { Worker } from "node:worker_threads";
import { bundledOrSource } from "../../bundle/bundled.mjs";
import { startThread } from "../../platform/node/thread.ts";
import type { SimulationOutcome } from "../../study/store/sweep-store.ts";
import type { RunMetadata, SweepAnswer, SweepJob } from "./worker-messages.ts";

const isSource = import.meta.url.endsWith(".ts");
const WORKER_URL = isSource
  ? bundledOrSource("src/features/sweep/sweep-worker.ts")
  : new URL("./sweep-worker.js", import.meta.url);

export type PoolThread = Pick<Worker, "on" | "off" | "postMessage" | "terminate">;

/** Thread factory. */
export const poolThreads = { begin: (): PoolThread => startThread(WORKER_URL) };

/** Threads kept between sweeps, so that each loads the code only once. */
export class IdleThreads {
  private readonly idle: PoolThread[] = [];

  take(): PoolThread {
    return this.idle.pop() ?? poolThreads.begin();
  }

  release(thread: PoolThread): void {
    this.idle.push(thread);
  }

  async end(): Promise<void> {
    await Promise.all(this.idle.splice(0).map((thread) => thread.terminate()));
  }
}

/** Time a reusable thread gets to finish its job: about the start-up time of a new one. Our choice. */
const FINISH_GRACE_MS = 1000;

/** Asynchronous if jobs depend on earlier results. */
export type JobSource = Iterator<SweepJob> | AsyncIterator<SweepJob>;

export interface PoolListener {
  finished(results: readonly SimulationOutcome[], about: RunMetadata | undefined): void;
}

export class SweepPool {
  /** Peak memory of one worker. */
  memoryBytes = 0;
  private readonly listener: PoolListener;
  private readonly workers: (PoolThread | undefined)[];
  private readonly threads: IdleThreads | undefined;
  /** Workers without a job. */
  private readonly free = new Set<PoolThread>();
  private working: Promise<unknown> = Promise.resolve();
  private isStopped = false;
  private isEnded = false;

  /** @param threads supplies idle threads and takes them back; without it they end with the pool */
  constructor(workers: number, listener: PoolListener, threads?: IdleThreads) {
    this.listener = listener;
    this.threads = threads;
    this.workers = new Array<undefined>(workers).fill(undefined);
  }

  /** Runs jobs until all are done, the pool is stopped, or the listener throws. */
  async work(jobs: JobSource): Promise<void> {
    this.working = Promise.all(this.workers.map((_, slot) => this.runWorker(slot, jobs)));
    await this.working;
  }

  /** Starts no more jobs, and keeps the threads that finish soon for the next pool. */
  async finish(): Promise<void> {
    this.isStopped = true;
    const { threads } = this;
    if (threads !== undefined) {
      const timeout = new AbortController();
      const late = sleep(FINISH_GRACE_MS, undefined, { signal: timeout.signal });
      await Promise.race([this.working, late]).catch(() => {}); // the caller of `work` gets the error
      timeout.abort();
      this.workers.forEach((worker, slot) => {
        if (worker === undefined || this.isEnded || !this.free.delete(worker)) return;
        threads.release(worker);
        this.workers[slot] = undefined;
      });
    }
    await this.stop();
  }

  /** Terminates all workers at once. Finished results have already been reported. */
  async stop(): Promise<void> {
    this.isStopped = true;
    this.isEnded = true;
    await Promise.all(this.workers.map((worker) => worker?.terminate()));
  }

  private async runWorker(slot: number, jobs: JobSource): Promise<void> {
    while (!this.isStopped) {
      const next = await jobs.next();
      if (next.done || this.isStopped) return;
      await this.runJob(slot, next.value);
    }
  }

  /** If the worker dies, only its unfinished simulations fail. */
  private runJob(slot: number, job: SweepJob): Promise<void> {
    const worker = this.workers[slot] ?? this.threads?.take() ?? poolThreads.begin();
    this.workers[slot] = worker;
    this.free.delete(worker);
    const pending = new Set(job.arms.map(({ id }) => id));
    const startMs = performance.now();
    return new Promise((resolve, reject) => {
      const free = (): void => {
        worker.off("message", onMessage).off("error", onDeath).off("exit", onDeath);
        resolve();
      };
      const report = (finished: readonly SimulationOutcome[], about: RunMetadata | undefined): void => {
        try {
          this.listener.finished(finished, about);
        } catch (error) {
          reject(error as Error);
        }
      };
      const onMessage = (answer: SweepAnswer): void => {
        if (answer.kind === "idle") {
          this.memoryBytes = Math.max(this.memoryBytes, answer.memoryBytes);
          this.free.add(worker);
          free();
          return;
        }
        for (const { arm } of answer.finished) pending.delete(arm);
        report(answer.finished, answer.about);
      };
      const onDeath = (cause: Error | number): void => {
        this.workers[slot] = undefined;
        if (!this.isStopped) {
          const reason = cause instanceof Error ? cause.message : `it ended early (${cause})`;
          const tookS = (performance.now() - startMs) / 1000;
          const failure = `the worker could not finish: ${reason}`;
          const lost = [...pending].map((arm) => ({ arm, seed: job.seed, tookS, failure }));
          report(lost, undefined);
        }
        free();
      };
      worker.on("message", onMessage).on("error", onDeath).on("exit", onDeath);
      worker.postMessage(job);
    });
  }
}
