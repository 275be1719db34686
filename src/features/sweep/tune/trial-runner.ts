/** Runs the candidates of the searches, with the sweep's runner and in a sweep folder of their own. */

import { join } from "node:path";
import { claimFiles, writeManaged } from "../../../platform/node/managed-files.ts";
import { saveStudyHeader } from "../../../platform/node/study-header.ts";
import { listAxes, withChanges } from "../../../scenario/sweep/cells.ts";
import type { AddedCell } from "../../../study/conclusion/index.ts";
import { type Executor, runStudy } from "../../../study/runner.ts";
import { type Trial, withSteadyLifetimes } from "../../../study/search/score.ts";
import { DamagedResultsError, deleteResults } from "../../../study/store/damaged-results.ts";
import { formatPlanIdentity, PLAN_KEY } from "../../../study/store/plan-identity.ts";
import type { CellRange } from "../../../study/store/plan-parts.ts";
import { readCell, type StudyHeader } from "../../../study/store/read-study.ts";
import { RESULTS_FILE } from "../../../study/store/store-file.ts";
import { SCENARIO_FILE, STUDY_FILES } from "../../../study/store/study-files.ts";
import { type PlannedCell, SweepStore } from "../../../study/store/sweep-store.ts";
import { readWorldInfo } from "../../../study/store/world-facts.ts";
import { type Parameters, parametersKey } from "../../../study/study.ts";
import { ReadingRanges } from "../reading-ranges.ts";
import { toStudyStore } from "../run-sweep.ts";
import type { StudyPlan } from "../study-plan.ts";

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
  readonly planned: PlannedCell;
  /** The most seeds, from the first one on, that it was asked for. */
  seeds: number;
}

export interface TrialRunnerOptions {
  readonly code: string;
  /** The command of the whole study, which `merge` prints. */
  readonly command: string;
  readonly seeds: readonly string[];
  readonly executor: Executor;
  readonly signal: AbortSignal | undefined;
}

export class TrialRunner {
  readonly #file: SweepStore;
  readonly #plan: StudyPlan;
  /** Whether the folder's last search had this scenario and code. */
  readonly isResumed: boolean;
  readonly #options: TrialRunnerOptions;
  /** The cells by protocol and parameters; `undefined` for invalid ones. */
  readonly #cells = new Map<string, StoredCell | undefined>();
  readonly ranges: ReadingRanges;
  readonly seeds: readonly string[];
  #cellCount = 0;

  private constructor(file: SweepStore, plan: StudyPlan, options: TrialRunnerOptions) {
    this.#file = file;
    this.#plan = plan;
    this.ranges = new ReadingRanges(plan);
    this.seeds = options.seeds;
    this.isResumed =
      file.getMeta(PLAN_KEY) === formatPlanIdentity({ fingerprint: plan.fingerprint, code: options.code });
    this.#options = { ...options, executor: sharedExecutor(options.executor) };
  }

  /** Opens the folder with an empty plan. Its results stay, so a repeated search simulates nothing until it gets further. */
  static async open(folder: string, plan: StudyPlan, options: TrialRunnerOptions): Promise<TrialRunner> {
    claimFiles(folder, STUDY_FILES);
    writeManaged(folder, { [SCENARIO_FILE]: plan.opened.scenario.text });
    const runner = new TrialRunner(await SweepStore.open(join(folder, RESULTS_FILE)), plan, options);
    runner.#savePlan();
    return runner;
  }

  /** Numbers the cells by their settings, so that the folder does not depend on the workers' timing. */
  close(): void {
    try {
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
    const { firstSeed, changes, eventLimit } = request;
    const seedCount = firstSeed + request.seeds;
    const { code, executor: shared, signal } = this.#options;
    const executor: Executor = { ...shared, run: (job, own) => shared.run({ ...job, search: { eventLimit } }, own) };
    const stored = this.#cellOf(cell, changes);
    if (stored === undefined) return { failure: "the scenario refuses these settings", isRefused: true };
    const seeds = this.#options.seeds.slice(firstSeed, seedCount);
    const range: CellRange = [stored.planned.index, stored.planned.index + 1];
    let trial: Trial | undefined;
    const failures: string[] = [];
    const store = {
      ...toStudyStore(this.#file, this.#plan, code, { added: range, savesMetadata: true }),
      read: (header: StudyHeader) => {
        const { study, diagnostics } = readCell(this.#file, header, range[0]);
        trial ??= { arm: withSteadyLifetimes(study.arms[0]), diagnostics };
        return study;
      },
    };
    try {
      // Which seed fails first depends on the workers' timing, so the seed is left out and the errors are sorted.
      const onFailure = (sentence: string) => failures.push(sentence.replace(/^seed .*?: /u, ""));
      await runStudy({ ...this.#plan, seeds, cellCount: 1 }, { store, executor, signal, onFailure });
    } catch (error) {
      if (!(error instanceof DamagedResultsError)) throw error;
      deleteResults(this.#file, error.ids);
      return this.run(cell, request);
    }
    signal?.throwIfAborted();
    if (firstSeed === 0) stored.seeds = Math.max(stored.seeds, seedCount);
    return failures.length > 0 ? { failure: failures.sort()[0] } : trial!;
  }

  #cellOf(cell: AddedCell, changes: Parameters): StoredCell | undefined {
    const parameters = withChanges(cell.parameters, changes);
    const key = `${cell.protocol} ${parametersKey(parameters)}`;
    if (this.#cells.has(key)) return this.#cells.get(key);
    const keys = this.#plan.addedCell(cell, changes);
    const stored = keys && { planned: { index: this.#cellCount++, parameters, ...keys }, seeds: 0 };
    this.#cells.set(key, stored);
    if (stored !== undefined) {
      const cells = this.#plan.files.updateStoredPaths(this.#file, [stored.planned], true);
      this.#file.replaceCells(stored.planned.index, cells);
    }
    return stored;
  }

  /** Stores the cells as a sweep whose losing arms were eliminated. */
  #savePlan(): void {
    const { code, command, seeds } = this.#options;
    const { fingerprint, files, varied } = this.#plan;
    // A sweep compares its cells on the same first seeds, so those that skipped them keep only their results.
    const stored = [...this.#cells.keys()]
      .sort()
      .flatMap((key) => this.#cells.get(key) ?? [])
      .filter((one) => one.seeds > 0);
    const cells = stored.map(({ planned }, index) => ({ ...planned, index }));
    const seedsRun = Map.groupBy(stored, ({ planned }) => planned.arms[0].key);
    const dropped = Array.from(seedsRun, ([key, all]) => [key, Math.max(...all.map((one) => one.seeds))] as const);
    const factors = varied.axes.filter(({ isChoice }) => !isChoice);
    this.#file.transaction(() => {
      this.#file.plan(cells, { fingerprint, code });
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
  }
}

/** Lets several studies at once share an executor's workers, in the order of their jobs. */
function sharedExecutor({ workers, run }: Executor): Executor {
  const waiting: (() => void)[] = [];
  let free = workers;
  return {
    workers,
    async run(job, signal) {
      if (free > 0) free--;
      else await new Promise<void>((resolve) => waiting.push(resolve));
      try {
        return signal.aborted ? [] : await run(job, signal);
      } finally {
        const next = waiting.shift();
        if (next === undefined) free++;
        else next();
      }
    },
  };
}
