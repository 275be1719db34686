/** Runs a sweep: every protocol, parameter combination and seed that has no stored result yet. */
import { availableParallelism } from "node:os";
import { join } from "node:path";
import { setImmediate } from "node:timers/promises";
import { DamagedResultsError, forget } from "../../experiment/sweep/damaged-results.ts";
import { PARTS, partFor } from "../../experiment/sweep/gaps.ts";
import { PLANNED, plannedText } from "../../experiment/sweep/planned.ts";
import { readStudy, type StudyHeader } from "../../experiment/sweep/read-study.ts";
import { type Finished, type MissingJob, SweepStore, SweepStoreError } from "../../experiment/sweep/store.ts";
import { RESULTS_FILE } from "../../experiment/sweep/store-file.ts";
import type { Study } from "../../experiment/sweep/study.ts";
import { VERSION } from "../../experiment/version.ts";
import { aboutWriting, claim, writeOwn } from "../own-files.ts";
import { headerOf, noteHeader, worldIn } from "./header.ts";
import type { SweepOptions, SweepOutcome } from "./outcome.ts";
import { planOf, type StudyPlan, type StudyRequest } from "./plan.ts";
import { type Jobs, SweepPool } from "./pool.ts";
import type { SweepJob, WorldFacts } from "./port.ts";
import { prepare } from "./prepare.ts";
import { Cost } from "./progress.ts";
import { SCENARIO_FILE, STUDY_FILES } from "./study-files.ts";
import { Dropping, Wanted } from "./wanted.ts";

export type { SweepOptions, SweepOutcome } from "./outcome.ts";
export type { SweepProgress } from "./progress.ts";
export { storedStudy } from "./stored-study.ts";
export { RESULTS_FILE, SCENARIO_FILE, SweepStoreError };

/** The leader is recomputed when the number of completed seeds has grown by this factor. Our choice. */
const LEADER_EVERY = 1.2;

/**
 * Simulates a study's missing results and stores them in a new or existing folder.
 * @param code hash of the simulator's code
 * @throws {ScenarioError | SweepStoreError}
 */
export async function sweep(
  request: StudyRequest,
  folder: string,
  code: string,
  options: SweepOptions = {},
): Promise<SweepOutcome> {
  const plan = planOf(request);
  let store: SweepStore | undefined;
  try {
    claim(folder, STUDY_FILES, request.file);
    store = await SweepStore.open(join(folder, RESULTS_FILE));
    const notes = [...plan.varied.notes, ...(plan.flip?.notes ?? []), ...prepare(store, plan, code)];
    options.onNotes?.(notes);
    writeOwn(folder, { [SCENARIO_FILE]: plan.opened.scenario.text }, request.file);
    return await whole(() => new Sweep(plan, store!, { request, code, options }).run(notes), store, options);
  } catch (error) {
    throw aboutWriting(error, folder);
  } finally {
    store?.close();
  }
}

/** Runs the sweep; on finding corrupt results, deletes them and runs it again. */
async function whole(
  run: () => Promise<SweepOutcome>,
  store: SweepStore,
  options: SweepOptions,
): Promise<SweepOutcome> {
  try {
    return await run();
  } catch (error) {
    if (!(error instanceof DamagedResultsError)) throw error;
    forget(store, error.ids);
    options.onNotes?.([`${error.ids.length} results in the folder were damaged: they are simulated again.`]);
    return await whole(run, store, options);
  }
}

interface Asked {
  readonly request: StudyRequest;
  readonly code: string;
  readonly options: SweepOptions;
}

/** State of a running sweep. */
class Sweep {
  private readonly plan: StudyPlan;
  private readonly store: SweepStore;
  private readonly request: StudyRequest;
  private readonly code: string;
  private readonly options: SweepOptions;
  private readonly pool: SweepPool;
  private readonly toldFailures = new Set<string>();
  private readonly cost: Cost;
  private readonly wanted: Wanted;
  private readonly dropping: Dropping | undefined;
  /** Wakes workers that are waiting for results. */
  private change = Promise.withResolvers<void>();
  private leader: string | undefined;
  /** Completed seeds at the last update of the leader. */
  private ledAfter = 0;
  /** Number of leading seeds whose simulations have all ended. */
  private complete = 0;
  /** Number of seeds after which the stopping rule was met. */
  private enoughAfter: number | undefined;
  private isFirstTold = false;
  private simulated = 0;
  private isCut = false;

  constructor(plan: StudyPlan, store: SweepStore, { request, code, options }: Asked) {
    this.plan = plan;
    this.request = request;
    this.store = store;
    this.code = code;
    this.options = options;
    const workers = options.workers ?? availableParallelism();
    this.cost = new Cost(workers);
    this.pool = new SweepPool(workers, { finished: (results, about) => this.take(results, about) }, options.threads);
    this.wanted = new Wanted(store, { code, seeds: plan.seeds, workers, ownCells: plan.flip?.planned.cells });
    this.dropping = options.beatenIn && new Dropping(options.beatenIn, this.wanted);
    this.cost.begin(this.wanted.total - this.wanted.done);
  }

  async run(notes: readonly string[]): Promise<SweepOutcome> {
    const { signal } = this.options;
    const cut = (): void => {
      this.isCut = true;
      void this.pool.stop();
      this.change.resolve();
    };
    signal?.addEventListener("abort", cut, { once: true });
    if (signal?.aborted) cut();
    this.advance();
    this.tellProgress();
    // Also saved up front, so that a killed sweep still has a page.
    noteHeader(this.store, this.header(this.plan.seeds));
    if (this.options.shard !== undefined) this.store.note(PARTS, String(this.options.shard.of));
    try {
      if (this.enoughAfter === undefined) await this.pool.work(this.jobs());
      this.advance(); // another process may have stored the last results
    } finally {
      signal?.removeEventListener("abort", cut);
      await this.pool.finish();
    }
    if (this.isCut) await setImmediate(); // lets a process that only waited for its threads exit
    this.checkPlan();
    const kept = this.plan.seeds.slice(0, this.enoughAfter);
    const study = this.study(kept);
    const unwritten = this.noteLast(kept);
    return {
      study,
      counts: this.store.counts(this.code, kept),
      simulated: this.simulated,
      isCut: this.isCut,
      notes,
      workerMemoryBytes: this.pool.memoryBytes,
      ...(unwritten !== undefined && { unwritten }),
    };
  }

  /** Returns a write error instead of throwing: all results are stored, so a full disk must not lose the conclusion. */
  private noteLast(seeds: readonly string[]): string | undefined {
    try {
      noteHeader(this.store, this.header(seeds));
      return undefined;
    } catch (error) {
      // The header for all seeds was saved at the start.
      return this.enoughAfter === undefined ? undefined : (aboutWriting(error, this.store.path) as Error).message;
    }
  }

  private jobs(): Jobs {
    return this.options.beatenIn === undefined ? this.allJobs() : this.neededJobs();
  }

  private *allJobs(): Generator<SweepJob> {
    const { shard } = this.options;
    const { seeds } = this.plan;
    for (const job of this.wanted.all()) {
      if (this.enoughAfter !== undefined) return;
      const part = partFor(job.worldPlace, seeds.indexOf(job.seed), shard?.of ?? 1);
      if (part === (shard?.part ?? 1)) yield this.jobOf(job);
    }
  }

  /** Yields only the jobs that elimination leaves open, waiting if that depends on running jobs. */
  private async *neededJobs(): AsyncGenerator<SweepJob> {
    while (this.enoughAfter === undefined && !this.isCut) {
      const job = this.wanted.next(this.complete);
      if (job !== undefined) yield this.jobOf(job);
      else if (this.wanted.isAtWork) await this.change.promise;
      else return;
    }
  }

  private jobOf(job: MissingJob): SweepJob {
    this.checkPlan();
    const { directory, hashes } = this.plan.files;
    return { ...job, code: this.code, directory, hashes };
  }

  /** @throws SweepStoreError if another process has replaced the folder's plan */
  private checkPlan(): void {
    const { fingerprint } = this.plan;
    if (this.store.about(PLANNED) === plannedText({ fingerprint, code: this.code })) return;
    throw new SweepStoreError(
      "Another sweep was started in this folder, with other settings. Finished results are kept. Start this one again in its own folder.",
    );
  }

  private take(results: readonly Finished[], about: WorldFacts | undefined): void {
    const [first] = results;
    if (first === undefined) return; // a worker died between two jobs
    const added = this.store.keep(this.code, VERSION, results, about);
    this.simulated += results.length;
    const { seed } = first;
    const failures = results.filter((one) => "failure" in one);
    for (const { tookS } of results) this.cost.note(tookS);
    for (const { failure } of failures) {
      // An invalid setting fails identically for every seed.
      if (!this.toldFailures.has(failure)) this.options.onFailure?.(`seed ${seed}: ${failure}`);
      this.toldFailures.add(failure);
    }
    const arms = results.map(({ arm }) => arm);
    this.wanted.note(seed, arms, { added, failed: failures.length });
    this.advance();
    this.tellFirst();
    this.tellProgress();
    if (this.enoughAfter !== undefined) void this.pool.finish();
    this.change.resolve();
    this.change = Promise.withResolvers();
  }

  /**
   * Counts completed seeds and applies the stopping rule after each, in seed order, so that the outcome does not depend on worker timing.
   */
  private advance(): void {
    const { isEnough } = this.options;
    while (this.enoughAfter === undefined && this.wanted.isComplete(this.complete)) {
      this.complete++;
      if (isEnough === undefined) continue;
      const study = this.study(this.plan.seeds.slice(0, this.complete));
      const back = this.dropping?.recall(study);
      if (back !== undefined) this.complete = back;
      else if (isEnough(study)) this.enoughAfter = this.complete;
      else this.dropping?.drop(study);
    }
  }

  private tellFirst(): void {
    if (this.isFirstTold || this.complete > 0) return;
    this.isFirstTold = this.options.onFirst?.(this.study(this.plan.seeds.slice(0, 1))) ?? true;
  }

  private tellProgress(): void {
    const { onProgress, leaderOf } = this.options;
    if (onProgress === undefined) return;
    const { seeds, cellCount } = this.plan;
    const { complete } = this;
    // Reading all results gets slower as they grow, so do it ever less often.
    if (leaderOf !== undefined && complete > this.ledAfter * LEADER_EVERY) {
      this.ledAfter = complete;
      this.leader = leaderOf(this.study(seeds.slice(0, complete)));
    }
    onProgress({
      cells: cellCount,
      seedsDone: complete,
      seeds: seeds.length,
      simulationsDone: this.wanted.done,
      simulations: this.wanted.total,
      // With a stopping rule, the number of seeds is unknown.
      leftS: this.options.isEnough === undefined ? this.cost.leftS : undefined,
      leader: this.leader,
    });
  }

  private study(seeds: readonly string[]): Study {
    return readStudy(this.store, this.header(seeds));
  }

  private header(seeds: readonly string[]): StudyHeader {
    const { droppedAfter: dropped } = this.wanted;
    const header = headerOf(this.plan, seeds, { facts: worldIn(this.store), code: this.code, request: this.request });
    const sequential = this.options.isEnough && { isUntilCertain: true as const };
    return { ...header, ...sequential, ...(dropped && { dropped }) };
  }
}
