/** Runs the candidates of the searches, with the sweep's runner and in a sweep folder of their own. */

import { join } from "node:path";
import { claimFiles, writeManaged } from "../../../platform/node/managed-files.ts";
import { saveStudyHeader } from "../../../platform/node/study-header.ts";
import { buildWorld } from "../../../run/setup/world.ts";
import { splitByNetwork } from "../../../scenario/network-overrides.ts";
import { sortOuterFirst } from "../../../scenario/sweep/cells.ts";
import type { AddedCell } from "../../../study/conclusion/index.ts";
import { type Executor, runStudy } from "../../../study/runner.ts";
import { measureRanges } from "../../../study/search/error-range.ts";
import { type Trial, withSteadyLifetimes } from "../../../study/search/score.ts";
import { DamagedResultsError, deleteResults } from "../../../study/store/damaged-results.ts";
import { formatPlanIdentity, PLAN_KEY } from "../../../study/store/plan-identity.ts";
import type { CellRange } from "../../../study/store/plan-parts.ts";
import { readCell, type StudyHeader } from "../../../study/store/read-study.ts";
import { RESULTS_FILE } from "../../../study/store/store-file.ts";
import { SCENARIO_FILE, STUDY_FILES } from "../../../study/store/study-files.ts";
import { type PlannedCell, SweepStore } from "../../../study/store/sweep-store.ts";
import { readWorldInfo } from "../../../study/store/world-facts.ts";
import { type Parameters, parametersKey, type SweptAxis } from "../../../study/study.ts";
import { toStudyStore } from "../run-sweep.ts";
import type { StudyPlan } from "../study-plan.ts";

/** A trial, or why there is none: a run failed, or the candidate was refused before any ran. */
export type TrialOutcome = Trial | { readonly failure: string; readonly isRefused?: true };

interface StoredCell {
  readonly planned: PlannedCell;
  /** The most seeds that it was asked for. */
  seeds: number;
}

export interface TrialRunnerOptions {
  readonly code: string;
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
  /** The ranges of the readings, by parameters and seed. */
  readonly #ranges = new Map<string, readonly number[]>();
  #cellCount = 0;

  private constructor(file: SweepStore, plan: StudyPlan, options: TrialRunnerOptions) {
    this.#file = file;
    this.#plan = plan;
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
   * Returns a cell's runs on the first seeds, and simulates those that are not stored.
   * @throws the signal's reason when aborted
   */
  async run(cell: AddedCell, seedCount: number, eventLimit?: number): Promise<TrialOutcome> {
    const { code, executor: shared, signal } = this.#options;
    const executor: Executor = { ...shared, run: (job, own) => shared.run({ ...job, search: { eventLimit } }, own) };
    const stored = this.#cellOf(cell);
    if (stored === undefined) return { failure: "the scenario refuses these settings", isRefused: true };
    const seeds = this.#options.seeds.slice(0, seedCount);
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
      return this.run(cell, seedCount, eventLimit);
    }
    signal?.throwIfAborted();
    stored.seeds = Math.max(stored.seeds, seedCount);
    return failures.length > 0 ? { failure: failures.sort()[0] } : trial!;
  }

  /** The ranges by which a run with these parameters would divide its errors. */
  readingRanges(parameters: Parameters, seedIndex: number): readonly number[] {
    // A protocol's values do not change the readings, so the searches share the ranges. Swept values stay, since `except` may need them.
    const isSwept = (path: string) => this.#plan.varied.axes.some(({ paths }) => paths.includes(path));
    const site = Object.fromEntries(
      Object.entries(parameters).filter(([path]) => !path.startsWith("protocols.") || isSwept(path)),
    );
    const key = `${seedIndex} ${parametersKey(site)}`;
    if (!this.#ranges.has(key)) {
      const { scenario, text } = this.#plan.open(site);
      const [network] = splitByNetwork(scenario);
      const settings = { ...network.settings, seed: this.#options.seeds[seedIndex], outOfRange: "simulate" as const };
      this.#ranges.set(key, measureRanges(buildWorld({ ...network, settings }, text)));
    }
    return this.#ranges.get(key)!;
  }

  #cellOf(cell: AddedCell): StoredCell | undefined {
    const key = `${cell.protocol} ${parametersKey(cell.parameters)}`;
    if (this.#cells.has(key)) return this.#cells.get(key);
    const keys = this.#plan.addedCell(cell);
    const stored = keys && { planned: { index: this.#cellCount++, parameters: cell.parameters, ...keys }, seeds: 0 };
    this.#cells.set(key, stored);
    if (stored !== undefined) {
      const cells = this.#plan.files.updateStoredPaths(this.#file, [stored.planned], true);
      this.#file.replaceCells(stored.planned.index, cells);
    }
    return stored;
  }

  /** Stores the cells as a sweep whose losing arms were eliminated. */
  #savePlan(): void {
    const { code, seeds } = this.#options;
    const { fingerprint, files, varied } = this.#plan;
    const stored = [...this.#cells.keys()].sort().flatMap((key) => this.#cells.get(key) ?? []);
    const cells = stored.map(({ planned }, index) => ({ ...planned, index }));
    const seedsRun = Map.groupBy(stored, ({ planned }) => planned.arms[0].key);
    const dropped = Array.from(seedsRun, ([key, all]) => [key, Math.max(...all.map((one) => one.seeds))] as const);
    const factors = varied.axes.filter(({ isChoice }) => !isChoice);
    this.#file.transaction(() => {
      this.#file.plan(cells, { fingerprint, code });
      files.saveTo(this.#file);
      saveStudyHeader(this.#file, {
        ...this.#plan.header(seeds, code, readWorldInfo(this.#file)),
        command: this.#plan.header(this.#plan.seeds, code, undefined).command,
        axes: [...factors, ...triedAxes(cells, factors)],
        dropped: Object.fromEntries(dropped.filter(([, count]) => count < seeds.length)),
      });
    });
  }
}

/** One axis for each setting that the cells have beside the factors. */
function triedAxes(cells: readonly PlannedCell[], factors: readonly SweptAxis[]): SweptAxis[] {
  const tried = Map.groupBy(
    cells.flatMap(({ parameters }) => Object.entries(parameters)),
    ([path]) => path,
  );
  return sortOuterFirst([...tried.keys()].sort())
    .filter((path) => !factors.some(({ paths }) => paths.includes(path)))
    .map((path) => {
      const values = new Set(tried.get(path)!.map(([, value]) => value));
      return { paths: [path], steps: Array.from(values, (value) => [value]), isChoice: true };
    });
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
