/**
 * Runs the candidates of the searches, and stores their runs in a sweep folder of their own. A trial reads and writes only its own rows, and
 * the folder gets its plan at the end, so a trial costs the same however long the search is.
 */

import { listAxes, withChanges } from "../../../loader/sweep/cells.ts";
import { writeManaged } from "../../../platform/node/output/managed-files.ts";
import { saveStudyHeader } from "../../../platform/node/study-header.ts";
import { keepInputs } from "../../../platform/node/sweep-copies.ts";
import { VERSION } from "../../../run/version.ts";
import type { AddedCell } from "../../../study/conclusion/index.ts";
import { endedAfter, TOO_MANY_EVENTS, type TrialJob, type TrialResult } from "../../../study/job.ts";
import type { Executor } from "../../../study/runner.ts";
import { type Trial, withSteadyLifetimes } from "../../../study/search/score.ts";
import { TrialScheduler } from "../../../study/search/trial-scheduler.ts";
import type { KeyedSettings } from "../../../study/store/cache-keys.ts";
import { DamagedResultsError, deleteResults } from "../../../study/store/damaged-results.ts";
import { formatPlanIdentity, PLAN_KEY } from "../../../study/store/plan-identity.ts";
import { readSearchRuns, type StoredRun, type StudyHeader, toStoredRun } from "../../../study/store/read-study.ts";
import { SCENARIO_FILE } from "../../../study/store/study-files.ts";
import type { PlannedCell, SweepStore } from "../../../study/store/sweep-store.ts";
import { readWorldInfo } from "../../../study/store/world-facts.ts";
import { type Parameters, parametersKey } from "../../../study/study.ts";
import { ModuleCheck, type ModuleCheckOptions } from "../module-check.ts";
import { ReadingRanges } from "../reading-ranges.ts";
import { requireOwnPlan, SAVE_INTERVAL_MS } from "../run-sweep.ts";
import { openStudyStore } from "../study-folder.ts";
import { type StudyPlan, toJobBase } from "../study-plan.ts";
import { ExpectedJobs, type ExpectedTrial } from "./expected-jobs.ts";

/** A trial, or why there is none: a run failed, or the candidate was refused before any ran. */
export type TrialOutcome = Trial | { readonly failure: string; readonly isRefused?: true };

export interface TrialRequest {
  /** The position of the first seed, and the number of seeds. */
  readonly firstSeed: number;
  readonly seeds: number;
  /** The overrides of the run's length, its cut-out and its condition. */
  readonly changes: Parameters;
  readonly eventLimit: number | undefined;
}

interface StoredCell {
  readonly planned: Omit<PlannedCell, "index">;
  /** The number of the search's first seeds on which it has run. */
  seeds: number;
}

interface UnsavedRun extends TrialResult {
  readonly cell: KeyedSettings;
  readonly run: StoredRun;
}

const runKey = (armKey: string, seed: string): string => `${armKey} ${seed}`;

export interface TrialRunnerOptions extends Pick<ModuleCheckOptions, "onNote"> {
  readonly code: string;
  /** The command of the whole study, which `merge` prints. */
  readonly command: string;
  readonly seeds: readonly string[];
  /** The seeds that follow those, for doubtful candidates. The plan omits them, or it would list every other candidate as eliminated. */
  readonly furtherSeeds?: readonly string[];
  readonly executor: Executor;
  readonly signal: AbortSignal | undefined;
}

export class TrialRunner {
  readonly #file: SweepStore;
  readonly #plan: StudyPlan;
  /** Whether the folder's last search had this scenario and code. */
  readonly isResumed: boolean;
  readonly #folder: string;
  readonly #options: TrialRunnerOptions;
  readonly #scheduler: TrialScheduler;
  readonly #expectedJobs: ExpectedJobs;
  readonly #moduleCheck: ModuleCheck;
  /** The cells by protocol and parameters; `undefined` for invalid ones. */
  readonly #cells = new Map<string, StoredCell | undefined>();
  /** The runs that wait for the next commit, by {@link runKey}. Searches go on with them meanwhile. */
  readonly #unsaved = new Map<string, UnsavedRun>();
  #saveTimer: ReturnType<typeof setTimeout> | undefined;
  /** The error of a commit, which the next trial throws. */
  #saveError: unknown;
  /** It says which metrics the question needs. */
  readonly #header: StudyHeader;
  readonly ranges: ReadingRanges;
  readonly seeds: readonly string[];

  private constructor(folder: string, file: SweepStore, plan: StudyPlan, options: TrialRunnerOptions) {
    this.#folder = folder;
    this.#file = file;
    this.#plan = plan;
    this.#header = plan.header(options.seeds, options.code, undefined);
    this.ranges = new ReadingRanges(plan);
    this.seeds = [...options.seeds, ...(options.furtherSeeds ?? [])];
    this.isResumed =
      file.getMeta(PLAN_KEY) === formatPlanIdentity({ fingerprint: plan.fingerprint, code: options.code });
    this.#options = options;
    this.#scheduler = new TrialScheduler(options.executor, options.signal ?? new AbortController().signal);
    this.#expectedJobs = new ExpectedJobs(plan, file, options.code, this.seeds);
    this.#moduleCheck = new ModuleCheck(file, options.code);
  }

  /** Opens the folder with an empty plan. Its results stay, so a repeated search simulates nothing until it gets further. */
  static async open(folder: string, plan: StudyPlan, options: TrialRunnerOptions): Promise<TrialRunner> {
    const runner = new TrialRunner(folder, await openStudyStore(folder), plan, options);
    writeManaged(folder, { [SCENARIO_FILE]: plan.opened.scenario.text });
    runner.#savePlan();
    return runner;
  }

  /** Numbers the cells by their settings, so that the folder does not depend on the workers' timing. */
  close(): void {
    this.#scheduler.close();
    try {
      this.#saveRuns();
      this.#savePlan();
    } finally {
      this.#file.close();
    }
  }

  /**
   * Returns a cell's runs on some seeds, and simulates those that are not stored.
   * @throws the signal's reason when aborted
   */
  async run(cell: AddedCell, request: TrialRequest): Promise<TrialOutcome> {
    const { firstSeed, changes, eventLimit = Infinity } = request;
    const stored = this.#cellOf(cell, changes);
    if (stored === undefined) return { failure: "the scenario refuses these settings", isRefused: true };
    const [arm] = stored.planned.arms;
    const seeds = this.seeds.slice(firstSeed, firstSeed + request.seeds);
    await this.#moduleCheck.checkCandidate(
      this.#file,
      toJobBase(this.#plan, stored.planned, seeds[0], this.#options.code),
      this.#options,
    );
    let runs = this.#read(arm.key, seeds);
    // Other failures are tried again, since their cause may have passed.
    const missing = seeds.filter((_, at) => !runs[at].measures && !(endedAfter(runs[at].failure) >= eventLimit));
    if (missing.length > 0) {
      await this.#simulate(stored.planned, missing, request.eventLimit);
      runs = this.#read(arm.key, seeds);
    }
    if (firstSeed === 0) stored.seeds = Math.max(stored.seeds, seeds.length);
    const failure = runs.find(({ measures }) => measures === undefined)?.failure;
    if (failure !== undefined) return { failure: endedAfter(failure) > 0 ? TOO_MANY_EVENTS : failure };
    const { key: id, protocol, kind } = arm;
    const worlds = runs.map(({ measures }) => measures);
    return {
      arm: withSteadyLifetimes({
        ...{ id, protocol, kind, readsTruth: runs[0].readsTruth },
        ...{ choices: {}, circumstances: cell.parameters, worlds },
      }),
      diagnostics: runs.map(({ diagnostics }) => diagnostics),
    };
  }

  /** Replaces the trials that idle workers may run for a search. Nothing is stored until {@link run} asks for it. */
  expect(search: object, trials: Iterable<ExpectedTrial>): void {
    this.#scheduler.expect(search, this.#expectedJobs.list(trials));
  }

  /** A damaged result counts as missing. */
  #read(key: string, seeds: readonly string[]): readonly StoredRun[] {
    const unsaved = seeds.map((seed) => this.#unsaved.get(runKey(key, seed))?.run);
    try {
      const stored = readSearchRuns(this.#file, { ...this.#header, seeds }, key);
      return stored.map((run, at) => (run.measures === undefined && unsaved[at]) || run);
    } catch (error) {
      if (!(error instanceof DamagedResultsError)) throw error;
      deleteResults(this.#file, error.ids);
      return this.#read(key, seeds);
    }
  }

  async #simulate(cell: KeyedSettings, seeds: readonly string[], eventLimit: number | undefined): Promise<void> {
    const { code, signal } = this.#options;
    const jobs = seeds.map(async (seed) => {
      const job: TrialJob = { ...toJobBase(this.#plan, cell, seed, code), kind: "trial", eventLimit };
      const result = await this.#scheduler.run(job);
      if (result !== undefined) this.#keep(cell, result);
    });
    // A job that throws must not take the results of others with it.
    await Promise.allSettled(jobs);
    await Promise.all(jobs);
    if (this.#saveError !== undefined) throw this.#saveError;
    signal?.throwIfAborted();
    requireOwnPlan(this.#file, { fingerprint: this.#plan.fingerprint, code });
  }

  #keep(cell: KeyedSettings, result: TrialResult): void {
    const key = runKey(cell.arms[0].key, result.outcome.seed);
    // Two searches may ask for one run with different event limits. As in the file, a failure replaces no result.
    if (this.#unsaved.get(key)?.run.measures !== undefined) return;
    this.#unsaved.set(key, { ...result, cell, run: toStoredRun(result.outcome, this.#header) });
    this.#saveTimer ??= setTimeout(() => {
      try {
        this.#saveRuns();
      } catch (error) {
        this.#saveError = error;
      }
    }, SAVE_INTERVAL_MS);
  }

  #saveRuns(): void {
    clearTimeout(this.#saveTimer);
    this.#saveTimer = undefined;
    this.#file.transaction(() => {
      for (const { cell, outcome, metadata } of this.#unsaved.values()) {
        const arm = this.#file.ensureArm(cell.arms[0], this.#file.ensureWorld(cell.world));
        this.#file.saveResults(this.#options.code, VERSION, [{ ...outcome, arm }], metadata);
      }
    });
    this.#unsaved.clear();
  }

  #cellOf(cell: AddedCell, changes: Parameters): StoredCell | undefined {
    const parameters = withChanges(cell.parameters, changes);
    const key = `${cell.protocol} ${parametersKey(parameters)}`;
    if (!this.#cells.has(key)) {
      const keys = this.#plan.addedCell(cell, changes);
      this.#cells.set(key, keys && { planned: { parameters, ...keys }, seeds: 0 });
    }
    return this.#cells.get(key);
  }

  /** Stores the cells as a sweep whose losing arms were eliminated. */
  #savePlan(): void {
    const { code, command, seeds } = this.#options;
    const { fingerprint, files, varied } = this.#plan;
    // A sweep compares its cells on the same first seeds, so those that skipped them keep only their results.
    const stored = [...this.#cells.keys()]
      .sort()
      .flatMap((key) => this.#cells.get(key) ?? [])
      .filter((cell) => cell.seeds > 0);
    const cells = stored.map(({ planned }, index) => ({ ...planned, index }));
    const seedsRun = Map.groupBy(stored, ({ planned }) => planned.arms[0].key);
    const dropped = Array.from(seedsRun, ([key, all]) => [key, Math.max(...all.map((cell) => cell.seeds))] as const);
    const factors = varied.axes.filter(({ isChoice }) => !isChoice);
    this.#file.transaction(() => {
      this.#file.plan(files.updateStoredPaths(this.#file, cells, true), { fingerprint, code });
      files.saveTo(this.#file);
      saveStudyHeader(this.#file, {
        ...this.#plan.header(seeds, code, readWorldInfo(this.#file)),
        command,
        axes: [
          ...factors,
          ...listAxes(cells, true).filter(({ paths: [path] }) => !factors.some(({ paths }) => paths.includes(path))),
        ],
        dropped: Object.fromEntries(dropped.filter(([, count]) => count < seeds.length)),
      });
    });
    keepInputs({ folder: this.#folder, store: this.#file }, files);
  }
}
