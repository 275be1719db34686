/** Worker pool that runs a sweep's simulations, one job per worker at a time. */
import { setTimeout as sleep } from "node:timers/promises";
import type { Worker } from "node:worker_threads";
import { bundledOrSource } from "../../bundle/bundled.mjs";
import type { Finished } from "../../experiment/sweep/store.ts";
import { beginThread } from "../thread.ts";
import type { SweepAnswer, SweepJob, WorldFacts } from "./port.ts";

const isSource = import.meta.url.endsWith(".ts");
const PROGRAM = isSource
  ? bundledOrSource("src/library/sweep/sweep-worker.ts")
  : new URL("./sweep-worker.js", import.meta.url);

export type PoolThread = Pick<Worker, "on" | "off" | "postMessage" | "terminate">;

/** Thread factory. */
export const poolThreads = { begin: (): PoolThread => beginThread(PROGRAM) };

/** Threads kept between sweeps, so that each loads the code only once. */
export class IdleThreads {
  private readonly idle: PoolThread[] = [];

  take(): PoolThread {
    return this.idle.pop() ?? poolThreads.begin();
  }

  keep(thread: PoolThread): void {
    this.idle.push(thread);
  }

  async end(): Promise<void> {
    await Promise.all(this.idle.splice(0).map((thread) => thread.terminate()));
  }
}

/** Time a reusable thread gets to finish its job: about the start-up time of a new one. Our choice. */
const PATIENCE_MS = 1000;

/** Asynchronous if jobs depend on earlier results. */
export type Jobs = Iterator<SweepJob> | AsyncIterator<SweepJob>;

export interface PoolListener {
  finished(results: readonly Finished[], about: WorldFacts | undefined): void;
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
  async work(jobs: Jobs): Promise<void> {
    this.working = Promise.all(this.workers.map((_, place) => this.workAt(place, jobs)));
    await this.working;
  }

  /** Starts no more jobs, and keeps the threads that finish soon for the next pool. */
  async finish(): Promise<void> {
    this.isStopped = true;
    const { threads } = this;
    if (threads !== undefined) {
      const patience = new AbortController();
      const late = sleep(PATIENCE_MS, undefined, { signal: patience.signal });
      await Promise.race([this.working, late]).catch(() => {}); // the caller of `work` gets the error
      patience.abort();
      this.workers.forEach((worker, place) => {
        if (worker === undefined || this.isEnded || !this.free.delete(worker)) return;
        threads.keep(worker);
        this.workers[place] = undefined;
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

  private async workAt(place: number, jobs: Jobs): Promise<void> {
    while (!this.isStopped) {
      const next = await jobs.next();
      if (next.done || this.isStopped) return;
      await this.done(place, next.value);
    }
  }

  /** If the worker dies, only its unfinished simulations fail. */
  private done(place: number, job: SweepJob): Promise<void> {
    const worker = this.workers[place] ?? this.threads?.take() ?? poolThreads.begin();
    this.workers[place] = worker;
    this.free.delete(worker);
    const left = new Set(job.arms.map(({ id }) => id));
    const startMs = performance.now();
    return new Promise((resolve, reject) => {
      const free = (): void => {
        worker.off("message", onMessage).off("error", onDeath).off("exit", onDeath);
        resolve();
      };
      const tell = (finished: readonly Finished[], about: WorldFacts | undefined): void => {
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
        for (const { arm } of answer.finished) left.delete(arm);
        tell(answer.finished, answer.about);
      };
      const onDeath = (cause: Error | number): void => {
        this.workers[place] = undefined;
        if (!this.isStopped) {
          const reason = cause instanceof Error ? cause.message : `it ended early (${cause})`;
          const tookS = (performance.now() - startMs) / 1000;
          const failure = `the worker could not finish: ${reason}`;
          const lost = [...left].map((arm) => ({ arm, seed: job.seed, tookS, failure }));
          tell(lost, undefined);
        }
        free();
      };
      worker.on("message", onMessage).on("error", onDeath).on("exit", onDeath);
      worker.postMessage(job);
    });
  }
}
