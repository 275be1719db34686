/** Runs the stages of `advise` in a page, with results cached in memory. */

import type { Stage, StageRequest, StageResult, StageRunner } from "../../features/advise/stages.ts";
import { planStudyFromText, type StudyPlan } from "../../features/sweep/study-plan.ts";
import type { RunMetadata, SweepAnswer, SweepJob } from "../../features/sweep/worker-messages.ts";
import type { SimulationOutcome } from "../../study/store/sweep-store.ts";
import { MemoryResultStore } from "./memory-store.ts";

/** Resolves to `undefined` if aborted by `end`. */
export type SimulateJob = (job: SweepJob, end: AbortSignal) => Promise<readonly SweepAnswer[] | undefined>;

export interface RoundsOptions {
  readonly simulate: SimulateJob;
  /** Number of concurrent jobs. */
  readonly workers: number;
  /** Aborted when time is up. */
  readonly end: AbortSignal;
  readonly onProgress: (stage: Stage, done: RoundProgress) => void;
}

export interface RoundProgress {
  readonly simulations: number;
  readonly of: number;
  /** Number of completed seeds. */
  readonly worlds: number;
  /** Whether the round belongs to a side question. */
  readonly isAside: boolean;
}

/** Results by arm and seed, shared between rounds. */
export type RunCache = Map<string, { readonly one: SimulationOutcome; readonly about: RunMetadata | undefined }>;

export class RoundsInMemory implements StageRunner {
  readonly #options: RoundsOptions;
  readonly #prefix: string;
  readonly #kept: RunCache;
  /** Scenario text by stage. */
  readonly #written = new Map<Stage, string>();

  /**
   * @param cache results of earlier rounds for the same log
   * @param prefix for the scenarios' file names
   */
  constructor(options: RoundsOptions, cache: RunCache = new Map(), prefix = "") {
    this.#options = options;
    this.#prefix = prefix;
    this.#kept = cache;
  }

  get isOver(): boolean {
    return this.#options.end.aborted;
  }

  fileOf(stage: Stage): string {
    return `${this.#prefix}${stage}.yaml`;
  }

  write(stage: Stage, scenario: string): void {
    this.#written.set(stage, scenario);
  }

  /** Returns a stage's most recent scenario. */
  writtenOf(stage: Stage): string | undefined {
    return this.#written.get(stage);
  }

  asideFor(name: string): StageRunner {
    return new RoundsInMemory(this.#options, this.#kept, `${name}-`);
  }

  async run(stage: Stage, scenario: string, asked: StageRequest = {}): Promise<StageResult> {
    this.write(stage, scenario);
    const request = { file: this.fileOf(stage), seed: undefined, set: [], seeds: asked.seeds };
    const plan = planStudyFromText(scenario, request);
    const results = new MemoryResultStore(plan, request);
    const seeds = await this.#simulated(stage, plan, results, asked);
    const study = results.study(seeds ?? plan.seeds);
    return { study, isWhole: seeds !== undefined };
  }

  /**
   * Simulates seeds in order, several jobs at a time.
   * @returns the seeds needed; `undefined` if time ran out
   */
  async #simulated(
    stage: Stage,
    { seeds }: StudyPlan,
    results: MemoryResultStore,
    { isEnough, isNeeded = false }: StageRequest,
  ): Promise<readonly string[] | undefined> {
    const { workers, end, onProgress } = this.#options;
    const open = seeds.map((seed) => results.jobs(seed).flatMap((job) => this.#missing(job, results)));
    const left = open.map((jobs) => jobs.length);
    const of = left.reduce((sum, count) => sum + count, 0);
    const waiting = open.flatMap((jobs, place) => jobs.map((job) => ({ job, place })));
    let simulations = 0;
    let complete = 0;
    let enough: number | undefined;
    const advance = (): void => {
      while (enough === undefined && left[complete] === 0) {
        complete++;
        if (isEnough?.(results.study(seeds.slice(0, complete)))) enough = complete;
      }
    };
    const ended = new AbortController();
    const abortIfOutOfTime = (): void => {
      if (this.isOver && (!isNeeded || complete > 0)) ended.abort();
    };
    const shouldContinue = () => enough === undefined && !ended.signal.aborted;
    const work = async (): Promise<void> => {
      while (shouldContinue()) {
        const next = waiting.shift();
        if (next === undefined) return;
        const answers = await this.#options.simulate(next.job, ended.signal);
        if (answers === undefined) return;
        for (const answer of answers) this.#keep(next.job, answer, results);
        left[next.place]!--;
        advance();
        onProgress(stage, { simulations: ++simulations, of, worlds: complete, isAside: this.#prefix !== "" });
        abortIfOutOfTime();
      }
    };
    advance();
    end.addEventListener("abort", abortIfOutOfTime);
    abortIfOutOfTime();
    await Promise.all(Array.from({ length: workers }, work));
    end.removeEventListener("abort", abortIfOutOfTime);
    if (enough !== undefined) return seeds.slice(0, enough);
    return complete === seeds.length ? seeds : undefined;
  }

  /** Adds cached results to `results` and returns the rest of the job. */
  #missing(job: SweepJob, results: MemoryResultStore): readonly SweepJob[] {
    const arms = job.arms.filter((arm) => {
      const known = this.#kept.get(cacheKey(job, arm));
      if (known === undefined) return true;
      results.add({ kind: "finished", finished: [{ ...known.one, arm: arm.id }], about: known.about });
      return false;
    });
    return arms.length === 0 ? [] : [{ ...job, arms }];
  }

  #keep(job: SweepJob, answer: SweepAnswer, results: MemoryResultStore): void {
    results.add(answer);
    if (answer.kind !== "finished") return;
    for (const one of answer.finished) {
      const arm = job.arms.find(({ id }) => id === one.arm)!;
      this.#kept.set(cacheKey(job, arm), { one, about: answer.about });
    }
  }
}

function cacheKey({ seed, world }: SweepJob, { kind, entry }: SweepJob["arms"][number]): string {
  return JSON.stringify([seed, world, kind, entry]);
}
