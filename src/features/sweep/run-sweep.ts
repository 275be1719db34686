/** Runs a sweep: every protocol, parameter combination and seed that has no stored result yet. */

import { availableParallelism } from "node:os";
import { join } from "node:path";
import { setImmediate } from "node:timers/promises";
import { claimFiles, toWriteError, writeManaged } from "../../platform/node/managed-files.ts";
import { VERSION } from "../../run/version.ts";
import { isPlanIntact } from "../../study/store/checksums.ts";
import { SHARD_COUNT_KEY, shardFor } from "../../study/store/completeness.ts";
import { DamagedResultsError, deleteResults } from "../../study/store/damaged-results.ts";
import type { PlanIdentity } from "../../study/store/plan-identity.ts";
import { formatPlanIdentity, PLAN_KEY, readPlanIdentity } from "../../study/store/plan-identity.ts";
import type { StudyHeader } from "../../study/store/read-study.ts";
import { readStudy } from "../../study/store/read-study.ts";
import { RESULTS_FILE } from "../../study/store/store-file.ts";
import { SCENARIO_FILE, STUDY_FILES } from "../../study/store/study-files.ts";
import type { MissingJob, SimulationOutcome } from "../../study/store/sweep-store.ts";
import { SweepStore, SweepStoreError } from "../../study/store/sweep-store.ts";
import type { Study } from "../../study/study.ts";
import { EarlyElimination, SweepJobQueue } from "./job-queue.ts";
import { EtaEstimator } from "./progress.ts";
import { buildStudyHeader, loadRunMetadata, saveStudyHeader } from "./study-header.ts";
import type { StudyPlan, StudyRequest } from "./study-plan.ts";
import { planStudy } from "./study-plan.ts";
import type { SweepOptions, SweepOutcome } from "./sweep-options.ts";
import type { JobSource } from "./sweep-pool.ts";
import { SweepPool } from "./sweep-pool.ts";
import type { RunMetadata, SweepJob } from "./worker-messages.ts";

const PAGE_REPLACED_NOTE =
  "The folder's page and summary will be replaced by this sweep's. Earlier results are kept, and the earlier command shows them again; to keep both pages, give this sweep its own folder with --out.";

const PLAN_REPAIRED_NOTE = "The sweep's stored settings were damaged and have been rewritten.";

/** Stores the plan if it is new. Returns notes on how that affects existing results. */
function storePlan(store: SweepStore, plan: StudyPlan, code: string): readonly string[] {
  const { fingerprint, files } = plan;
  const before = readPlanIdentity(store);
  const isSame = before?.fingerprint === fingerprint && before.code === code;
  const isDamaged = !isPlanIntact(store);
  const since = isSame && !isDamaged ? files.compareWith(store) : "moved";
  if (since === "same") return [];
  store.transaction(() => {
    store.plan(files.updateStoredPaths(store, plan.cells(), isDamaged), { fingerprint, code });
    files.saveTo(store);
  });
  if (isSame && isDamaged) return [PLAN_REPAIRED_NOTE];
  if (before === undefined || (isSame && since === "moved")) return [];
  const { arms, done } = store.counts(code, plan.seeds);
  const what = isSame ? "A file that the scenario names" : describeChange(before, code);
  const still = `${done} of ${arms * plan.seeds.length} results still apply, the others are simulated`;
  const page = before.fingerprint === fingerprint ? [] : [PAGE_REPLACED_NOTE];
  return [`${what} has changed since this folder was last used: ${still}.`, ...page];
}

/** A new version may serialise the same scenario differently, so a change of code takes precedence. */
function describeChange(before: PlanIdentity, code: string): string {
  return before.code === code ? "The scenario, or a swept parameter," : "The simulation's code";
}

export type { SweepProgress } from "./progress.ts";
export { loadStoredStudy } from "./stored-study.ts";
export type { SweepOptions, SweepOutcome } from "./sweep-options.ts";
export { RESULTS_FILE, SCENARIO_FILE, SweepStoreError };

/** The leader is recomputed when the number of completed seeds has grown by this factor. Our choice. */
const LEADER_UPDATE_FACTOR = 1.2;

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
  const plan = planStudy(request);
  let store: SweepStore | undefined;
  try {
    claimFiles(folder, STUDY_FILES, request.file);
    store = await SweepStore.open(join(folder, RESULTS_FILE));
    const notes = [...plan.varied.notes, ...(plan.flip?.notes ?? []), ...storePlan(store, plan, code)];
    options.onNotes?.(notes);
    writeManaged(folder, { [SCENARIO_FILE]: plan.opened.scenario.text }, request.file);
    return await retryAfterCorruption(
      () => new Sweep(plan, store!, { request, code, options }).run(notes),
      store,
      options,
    );
  } catch (error) {
    throw toWriteError(error, folder);
  } finally {
    store?.close();
  }
}

/** Runs the sweep; on finding corrupt results, deletes them and runs it again. */
async function retryAfterCorruption(
  run: () => Promise<SweepOutcome>,
  store: SweepStore,
  options: SweepOptions,
): Promise<SweepOutcome> {
  try {
    return await run();
  } catch (error) {
    if (!(error instanceof DamagedResultsError)) throw error;
    deleteResults(store, error.ids);
    options.onNotes?.([`${error.ids.length} results in the folder were damaged: they are simulated again.`]);
    return await retryAfterCorruption(run, store, options);
  }
}

interface SweepContext {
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
  private readonly reportedFailures = new Set<string>();
  private readonly eta: EtaEstimator;
  private readonly queue: SweepJobQueue;
  private readonly elimination: EarlyElimination | undefined;
  /** Wakes workers that are waiting for results. */
  private resultsArrived = Promise.withResolvers<void>();
  private leader: string | undefined;
  /** Completed seeds at the last update of the leader. */
  private leaderUpdatedAt = 0;
  /** Number of leading seeds whose simulations have all ended. */
  private complete = 0;
  /** Number of seeds after which the stopping rule was met. */
  private stoppedAfter: number | undefined;
  private isFirstReported = false;
  private simulated = 0;
  private isCut = false;

  constructor(plan: StudyPlan, store: SweepStore, { request, code, options }: SweepContext) {
    this.plan = plan;
    this.request = request;
    this.store = store;
    this.code = code;
    this.options = options;
    const workers = options.workers ?? availableParallelism();
    this.eta = new EtaEstimator(workers);
    this.pool = new SweepPool(
      workers,
      { finished: (results, about) => this.storeResults(results, about) },
      options.threads,
    );
    this.queue = new SweepJobQueue(store, { code, seeds: plan.seeds, workers, ownCells: plan.flip?.planned.cells });
    this.elimination = options.beatenIn && new EarlyElimination(options.beatenIn, this.queue);
    this.eta.begin(this.queue.total - this.queue.done);
  }

  async run(notes: readonly string[]): Promise<SweepOutcome> {
    const { signal } = this.options;
    const abort = (): void => {
      this.isCut = true;
      void this.pool.stop();
      this.resultsArrived.resolve();
    };
    signal?.addEventListener("abort", abort, { once: true });
    if (signal?.aborted) abort();
    this.advance();
    this.reportProgress();
    // Also saved up front, so that a killed sweep still has a page.
    saveStudyHeader(this.store, this.header(this.plan.seeds));
    if (this.options.shard !== undefined) this.store.note(SHARD_COUNT_KEY, String(this.options.shard.of));
    try {
      if (this.stoppedAfter === undefined) await this.pool.work(this.jobs());
      this.advance(); // another process may have stored the last results
    } finally {
      signal?.removeEventListener("abort", abort);
      await this.pool.finish();
    }
    if (this.isCut) await setImmediate(); // lets a process that only waited for its threads exit
    this.checkPlan();
    const usedSeeds = this.plan.seeds.slice(0, this.stoppedAfter);
    const study = this.study(usedSeeds);
    const unwritten = this.saveFinalHeader(usedSeeds);
    return {
      study,
      counts: this.store.counts(this.code, usedSeeds),
      simulated: this.simulated,
      isCut: this.isCut,
      notes,
      workerMemoryBytes: this.pool.memoryBytes,
      ...(unwritten !== undefined && { unwritten }),
    };
  }

  /** Returns a write error instead of throwing: all results are stored, so a full disk must not lose the conclusion. */
  private saveFinalHeader(seeds: readonly string[]): string | undefined {
    try {
      saveStudyHeader(this.store, this.header(seeds));
      return undefined;
    } catch (error) {
      // The header for all seeds was saved at the start.
      return this.stoppedAfter === undefined ? undefined : (toWriteError(error, this.store.path) as Error).message;
    }
  }

  private jobs(): JobSource {
    return this.options.beatenIn === undefined ? this.allJobs() : this.neededJobs();
  }

  private *allJobs(): Generator<SweepJob> {
    const { shard } = this.options;
    const { seeds } = this.plan;
    for (const job of this.queue.all()) {
      if (this.stoppedAfter !== undefined) return;
      const part = shardFor(job.worldPlace, seeds.indexOf(job.seed), shard?.of ?? 1);
      if (part === (shard?.part ?? 1)) yield this.toSweepJob(job);
    }
  }

  /** Yields only the jobs that elimination leaves open, waiting if that depends on running jobs. */
  private async *neededJobs(): AsyncGenerator<SweepJob> {
    while (this.stoppedAfter === undefined && !this.isCut) {
      const job = this.queue.next(this.complete);
      if (job !== undefined) yield this.toSweepJob(job);
      else if (this.queue.hasRunningJobs) await this.resultsArrived.promise;
      else return;
    }
  }

  private toSweepJob(job: MissingJob): SweepJob {
    this.checkPlan();
    const { directory, hashes } = this.plan.files;
    return { ...job, code: this.code, directory, hashes };
  }

  /** @throws SweepStoreError if another process has replaced the folder's plan */
  private checkPlan(): void {
    const { fingerprint } = this.plan;
    if (this.store.getMeta(PLAN_KEY) === formatPlanIdentity({ fingerprint, code: this.code })) return;
    throw new SweepStoreError(
      "Another sweep was started in this folder, with other settings. Finished results are kept. Start this one again in its own folder.",
    );
  }

  private storeResults(results: readonly SimulationOutcome[], about: RunMetadata | undefined): void {
    const [first] = results;
    if (first === undefined) return; // a worker died between two jobs
    const added = this.store.saveResults(this.code, VERSION, results, about);
    this.simulated += results.length;
    const { seed } = first;
    const failures = results.filter((one) => "failure" in one);
    for (const { tookS } of results) this.eta.note(tookS);
    for (const { failure } of failures) {
      // An invalid setting fails identically for every seed.
      if (!this.reportedFailures.has(failure)) this.options.onFailure?.(`seed ${seed}: ${failure}`);
      this.reportedFailures.add(failure);
    }
    const arms = results.map(({ arm }) => arm);
    this.queue.note(seed, arms, { added, failed: failures.length });
    this.advance();
    this.reportFirstSeed();
    this.reportProgress();
    if (this.stoppedAfter !== undefined) void this.pool.finish();
    this.resultsArrived.resolve();
    this.resultsArrived = Promise.withResolvers();
  }

  /**
   * Counts completed seeds and applies the stopping rule after each, in seed order, so that the outcome does not depend on worker timing.
   */
  private advance(): void {
    const { isEnough } = this.options;
    while (this.stoppedAfter === undefined && this.queue.isComplete(this.complete)) {
      this.complete++;
      if (isEnough === undefined) continue;
      const study = this.study(this.plan.seeds.slice(0, this.complete));
      const back = this.elimination?.reinstate(study);
      if (back !== undefined) this.complete = back;
      else if (isEnough(study)) this.stoppedAfter = this.complete;
      else this.elimination?.drop(study);
    }
  }

  private reportFirstSeed(): void {
    if (this.isFirstReported || this.complete > 0) return;
    this.isFirstReported = this.options.onFirst?.(this.study(this.plan.seeds.slice(0, 1))) ?? true;
  }

  private reportProgress(): void {
    const { onProgress, leaderOf } = this.options;
    if (onProgress === undefined) return;
    const { seeds, cellCount } = this.plan;
    const { complete } = this;
    // Reading all results gets slower as they grow, so do it ever less often.
    if (leaderOf !== undefined && complete > this.leaderUpdatedAt * LEADER_UPDATE_FACTOR) {
      this.leaderUpdatedAt = complete;
      this.leader = leaderOf(this.study(seeds.slice(0, complete)));
    }
    onProgress({
      cells: cellCount,
      seedsDone: complete,
      seeds: seeds.length,
      simulationsDone: this.queue.done,
      simulations: this.queue.total,
      // With a stopping rule, the number of seeds is unknown.
      leftS: this.options.isEnough === undefined ? this.eta.leftS : undefined,
      leader: this.leader,
    });
  }

  private study(seeds: readonly string[]): Study {
    return readStudy(this.store, this.header(seeds));
  }

  private header(seeds: readonly string[]): StudyHeader {
    const { droppedAfter: dropped } = this.queue;
    const header = buildStudyHeader(this.plan, seeds, {
      facts: loadRunMetadata(this.store),
      code: this.code,
      request: this.request,
    });
    const sequential = this.options.isEnough && { isUntilCertain: true as const };
    return { ...header, ...sequential, ...(dropped && { dropped }) };
  }
}
