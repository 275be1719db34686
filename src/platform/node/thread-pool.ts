/** Runs a study's jobs or a run's protocols in worker threads, which are reused so that each loads the code only once. */
import type { Worker } from "node:worker_threads";
import { MS_PER_S } from "../../../models/base/units.ts";
import { InputError } from "../../run/input-error.ts";
import { failedJob, failuresOf, type JobProgress, type JobResult, type SweepJob } from "../../study/job.ts";
import { GentleAbort, releaseThread, SWEEP_WORKER, startThread } from "./thread.ts";
import { allocationError, threadDeathError } from "./thread-death.ts";
import { EndlessLoopError } from "./user-modules/watchdog.ts";

export type PoolThread = Pick<Worker, "on" | "off" | "postMessage" | "terminate">;

/** Thread factory. */
export const poolThreads = { begin: (): PoolThread => startThread(SWEEP_WORKER) };

export class ThreadPool {
  /** Each idle thread, with the listener that drops it if it dies, since it would never answer its next job. */
  readonly #idle = new Map<PoolThread, () => void>();
  readonly #start: () => PoolThread;

  /** @param start starts a thread; by default, one for sweeps and protocols */
  constructor(start = () => poolThreads.begin()) {
    this.#start = start;
  }

  /**
   * Runs a study's job. If its thread dies, its simulations fail; if it is aborted, it has no result.
   * A trial gets a second thread instead, and then throws, since a search would take its failure for a bad candidate.
   * Where a death would throw, a failed allocation counts as one.
   * @param isDeathFatal whether to throw at the first death. An endless loop always throws, since every seed would wait for it again.
   */
  async run<Job extends SweepJob>(
    job: Job,
    signal: AbortSignal,
    isDeathFatal = false,
    onProgress?: (progress: JobProgress) => void,
  ): Promise<JobResult<Job> | undefined> {
    const startMs = performance.now();
    const attempt = async (): Promise<JobResult<Job> | Error> => {
      const answer = await this.call<JobResult<Job>, JobProgress>(job, signal, onProgress);
      const mayKeepFailures = !isDeathFatal && job.kind !== "trial";
      return answer instanceof Error || mayKeepFailures ? answer : (allocationError(failuresOf(job, answer)) ?? answer);
    };
    let answer = await attempt();
    const isLost = answer instanceof Error && !(answer instanceof EndlessLoopError) && !signal.aborted;
    if (isLost && job.kind === "trial" && !isDeathFatal) answer = await attempt();
    if (!(answer instanceof Error)) return answer;
    if (signal.aborted) return undefined;
    if (isDeathFatal || answer instanceof EndlessLoopError) throw answer;
    if (job.kind === "trial")
      throw new InputError(
        `The search stopped, because a run of ${job.arms[0].protocol} lost its thread twice: ${answer.message}\nFinished runs are stored, so the same command resumes the search.`,
      );
    const tookS = (performance.now() - startMs) / MS_PER_S;
    return failedJob(job, tookS, `the worker could not finish: ${answer.message}`);
  }

  /**
   * Runs a job in an idle or new thread. Resolves to an error if the thread dies; an abort terminates it, unless it is a {@link GentleAbort}.
   * @param onProgress receives what the thread posts as `{ progress }` before its answer
   */
  call<Answer, Progress = never>(
    job: object,
    signal: AbortSignal,
    onProgress?: (progress: Progress) => void,
  ): Promise<Answer | Error> {
    const thread = this.#takeIdle() ?? this.#start();
    return new Promise((resolve) => {
      const isCancelled = (): boolean => signal.aborted && !(signal.reason instanceof GentleAbort);
      const terminate = (): void => {
        if (isCancelled()) void thread.terminate();
      };
      const settle = (answer: Answer | Error): void => {
        thread.off("message", onMessage).off("error", onDeath).off("exit", onDeath);
        signal.removeEventListener("abort", terminate);
        resolve(answer);
      };
      const onMessage = (answer: Answer & { readonly progress?: Progress }): void => {
        if (isCancelled()) return; // the thread is about to exit
        if (answer.progress !== undefined) onProgress?.(answer.progress);
        else {
          this.#addIdle(thread);
          settle(answer);
        }
      };
      const onDeath = (cause: Error | number): void => settle(threadDeathError(cause));
      thread.on("message", onMessage).on("error", onDeath).on("exit", onDeath);
      signal.addEventListener("abort", terminate);
      thread.postMessage(job);
    });
  }

  #addIdle(thread: PoolThread): void {
    const drop = (): void => void this.#idle.delete(thread);
    this.#idle.set(thread.on("error", drop).on("exit", drop), drop);
  }

  /** Takes the thread that became idle last. */
  #takeIdle(): PoolThread | undefined {
    const [thread, drop] = [...this.#idle].at(-1) ?? [];
    if (thread !== undefined) this.#idle.delete(thread.off("error", drop!).off("exit", drop!));
    return thread;
  }

  /** Releases the idle threads. */
  async end(): Promise<void> {
    await Promise.all(Array.from({ length: this.#idle.size }, () => releaseThread(this.#takeIdle()!)));
  }
}
