/** Threads for the pool whose jobs end in virtual time, so that one core can show how a sweep would use many. */

import { EventEmitter } from "node:events";
import { setImmediate as nextTurn } from "node:timers/promises";
import type { PoolThread } from "../../../platform/node/thread-pool.ts";
import type { WorkerJob } from "../../../platform/node/worker-job.ts";

/** A job's result, and the time for which the job occupies a core. */
export interface TimedResult<Result = unknown> {
  readonly result: Result;
  readonly cpuS: number;
}

export class VirtualCores {
  /** The number of jobs that have started, and the sum of their times. */
  jobs = 0;
  workS = 0;
  readonly #answer: (job: WorkerJob) => TimedResult;
  readonly #coordinatorS: () => number;
  /** The running jobs, in the order of their ends. */
  #running: { readonly thread: EventEmitter; readonly endS: number; readonly result: unknown }[] = [];
  #waitedS = 0;
  #isDelivering = false;

  /** @param coordinatorS returns the time that the sweep's own thread has worked so far; by default, that work is free */
  constructor(answer: (job: WorkerJob) => TimedResult, coordinatorS = () => 0) {
    this.#answer = answer;
    this.#coordinatorS = coordinatorS;
  }

  /** The virtual time since the start. */
  get nowS(): number {
    return this.#waitedS + this.#coordinatorS();
  }

  /** Starts a thread, which takes no virtual time. */
  begin(): PoolThread {
    const thread = new EventEmitter();
    return Object.assign(thread, {
      postMessage: (job: WorkerJob) => this.#start(thread, structuredClone(job)),
      terminate: async () => {
        this.#running = this.#running.filter((job) => job.thread !== thread);
        setImmediate(() => thread.emit("exit", 1));
        return 1;
      },
    }) as unknown as PoolThread;
  }

  #start(thread: EventEmitter, job: WorkerJob): void {
    const { result, cpuS } = this.#answer(job);
    this.jobs++;
    this.workS += cpuS;
    this.#running.push({ thread, endS: this.nowS + cpuS, result });
    this.#running.sort((a, b) => a.endS - b.endS);
    if (!this.#isDelivering) void this.#deliver();
  }

  /** Delivers the results that are due. The clock jumps to the next one only when the sweep has nothing else to do. */
  async #deliver(): Promise<void> {
    this.#isDelivering = true;
    for (await nextTurn(); this.#running.length > 0; await nextTurn()) {
      const dueS = process.getActiveResourcesInfo().includes("Immediate") ? this.nowS : this.#running[0].endS;
      this.#waitedS += Math.max(0, dueS - this.nowS);
      while (this.#running.length > 0 && this.#running[0].endS <= dueS) {
        const { thread, result } = this.#running.shift()!;
        thread.emit("message", structuredClone(result));
      }
    }
    this.#isDelivering = false;
  }
}
