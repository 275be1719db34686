/**
 * Shares an executor's workers among the searches. A job that a search asks for is needed, and needed jobs start in the order of asking.
 * Idle workers run speculative jobs, which a search expects to ask for. Their results stay here until it does, so they change no step.
 */

import type { SearchFigures } from "../../run/phases/protocol-run.ts";
import { endedAfter, type TrialJob, type TrialResult } from "../job.ts";
import type { Executor } from "../runner.ts";

/**
 * Speculation leaves this share of the workers free, and at least this number, since cancelling a job costs its thread a restart.
 * Our choice; `npm run bench -- many-cores` measures its effect.
 */
const RESERVED_SHARE = 0.25;
const RESERVED_MIN = 4;
/** Beyond this many speculative results per worker, the oldest are dropped, which bounds their memory. Our choice. */
const KEPT_PER_WORKER = 32;

interface Speculation {
  readonly controller: AbortController;
  /** The result is `undefined` if the job was cancelled or threw. */
  readonly result: Promise<TrialResult | undefined>;
}

const keyOf = ({ arms: [{ protocol, key }], seed }: TrialJob): string => `${protocol} ${key} ${seed}`;

export class TrialScheduler {
  readonly #executor: Executor;
  readonly #signal: AbortSignal;
  readonly #unwatch: (() => void) | undefined;
  /** Each function starts a needed job. */
  readonly #waiting: (() => void)[] = [];
  /** The keys of all jobs that have been asked for. */
  readonly #asked = new Set<string>();
  /** The jobs that each search expects, in the order of the searches' turns. */
  readonly #expected = new Map<object, Iterator<TrialJob>>();
  /** The speculative jobs that no search has asked for yet, the oldest first. */
  readonly #speculations = new Map<string, Speculation>();
  /** The controllers of the running ones among them. */
  readonly #cancellable = new Set<AbortController>();
  /** The number of jobs that the executor has. */
  #running = 0;
  #nextTurn: ReturnType<typeof setImmediate> | undefined;

  constructor(executor: Executor, signal: AbortSignal) {
    this.#executor = executor;
    this.#signal = signal;
    this.#unwatch = executor.watchWorkers?.(() => this.#dispatch());
  }

  /** Returns a needed job's result, or `undefined` after an abort. */
  async run(job: TrialJob): Promise<TrialResult | undefined> {
    const key = keyOf(job);
    const speculation = this.#speculations.get(key);
    this.#asked.add(key);
    if (speculation !== undefined) {
      this.#speculations.delete(key);
      this.#cancellable.delete(speculation.controller);
      const result = await speculation.result;
      if (result !== undefined && isResultOf(job, result)) return result;
    }
    return new Promise((resolve) => {
      this.#waiting.push(() => resolve(this.#execute(job)));
      this.#dispatch();
    });
  }

  /** Replaces the jobs that a search expects, the likeliest first. They are read only as far as workers are idle. */
  expect(search: object, jobs: Iterable<TrialJob>): void {
    this.#expected.set(search, jobs[Symbol.iterator]());
    this.#dispatch();
  }

  /** Cancels the speculative jobs. */
  close(): void {
    this.#unwatch?.();
    this.#expected.clear();
    for (const controller of this.#cancellable) controller.abort();
  }

  /** The executor's count may change at any time. One that has no worker yet still gets a job to wait with. */
  get #workers(): number {
    return Math.max(1, this.#executor.workers);
  }

  /** The number of workers that have no job of this study or of another. It is negative if jobs wait. */
  get #idleWorkers(): number {
    return this.#workers - this.#running - this.#waiting.length - (this.#executor.occupiedWorkers ?? 0);
  }

  get #maySpeculate(): boolean {
    const reserved = Math.max(RESERVED_MIN, RESERVED_SHARE * this.#workers);
    return this.#idleWorkers - 1 >= reserved && this.#expected.size > 0 && !this.#signal.aborted;
  }

  /** @param controller cancels a speculative job */
  async #execute(job: TrialJob, controller?: AbortController): Promise<TrialResult | undefined> {
    if (this.#signal.aborted) return undefined;
    const signal = AbortSignal.any([this.#signal, ...(controller ? [controller.signal] : [])]);
    this.#running++;
    try {
      return await this.#executor.run(job, signal);
    } finally {
      this.#running--;
      if (controller !== undefined) this.#cancellable.delete(controller);
      this.#dispatch();
    }
  }

  /** Starts the needed jobs, and cancels the youngest speculative job for each that finds no worker. */
  #dispatch(): void {
    while (this.#waiting.length > 0 && this.#running < this.#workers) this.#waiting.shift()!();
    const lacking = -this.#idleWorkers;
    if (lacking > 0) for (const controller of [...this.#cancellable].slice(-lacking)) controller.abort();
    if (this.#maySpeculate) this.#nextTurn ??= setImmediate(() => this.#takeTurn());
  }

  /** Reads one expected job per turn of the event loop, so that planning them does not hold up the needed jobs' results. */
  #takeTurn(): void {
    this.#nextTurn = undefined;
    if (!this.#maySpeculate) return;
    const [[search, jobs]] = this.#expected;
    this.#expected.delete(search);
    const job = tryNext(jobs);
    if (job !== undefined) {
      this.#expected.set(search, jobs);
      if (!this.#asked.has(keyOf(job)) && !this.#speculations.has(keyOf(job))) this.#speculate(job);
    }
    this.#dispatch();
  }

  #speculate(job: TrialJob): void {
    const controller = new AbortController();
    this.#cancellable.add(controller);
    const result = this.#execute(job, controller).catch(() => undefined);
    this.#speculations.set(keyOf(job), { controller, result });
    const [oldest] = this.#speculations.keys();
    if (this.#speculations.size > KEPT_PER_WORKER * this.#workers) this.#speculations.delete(oldest);
  }
}

/** An error in planning a job ends the list. The search meets that error itself, if it asks for the job. */
function tryNext(jobs: Iterator<TrialJob>): TrialJob | undefined {
  try {
    return jobs.next().value;
  } catch {
    return undefined;
  }
}

/** Whether a job would give a speculative result, whose event limit may have been another. Any other failure is simulated again. */
function isResultOf({ eventLimit = Infinity }: TrialJob, { outcome }: TrialResult): boolean {
  if ("failure" in outcome) return endedAfter(outcome.failure) === eventLimit;
  return (outcome.metrics as SearchFigures).kernelEvents <= eventLimit;
}
