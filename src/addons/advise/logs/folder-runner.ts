/**
 * Runs the stages of a recommendation and stores them in a folder. The question determines the runs; the time limit only determines how
 * many finish.
 */

import { join } from "node:path";
import { ADVICE_FILE } from "../../../features/sweep/advice-file.ts";
import { sweep } from "../../../features/sweep/run-sweep.ts";
import { checkStudyFolder } from "../../../features/sweep/study-folder.ts";
import { writeManaged } from "../../../platform/node/output/managed-files.ts";
import { ThreadPool } from "../../../platform/node/thread-pool.ts";
import type { SweepProgress } from "../../../study/progress.ts";
import type { Stage, StageRequest, StageResult, StageRunner } from "./stages.ts";

export interface FolderRunnerOptions {
  readonly folder: string;
  /** Hash of the simulation's code. */
  readonly code: string;
  /** Overall time limit. */
  readonly timeS: number;
  readonly onProgress?: ((stage: Stage, progress: SweepProgress) => void) | undefined;
  /** Stops early; finished runs still count. */
  readonly signal?: AbortSignal | undefined;
}

/** Scenario file and result folder of each stage, relative to the output folder. */
const STAGE_PATHS: { readonly [stage in Stage]: readonly [file: string, results: string] } = {
  look: ["first-look.yaml", "first-look"],
  judge: ["scenario.yaml", "."],
  vary: ["what-if.yaml", "what-if"],
  break: ["faults.yaml", "faults"],
};
const STAGES = Object.keys(STAGE_PATHS) as readonly Stage[];
/** Time reserved for writing the report page. */
const PAGE_S = 3;
/** A longer timeout would fire at once. */
const TIMER_MAX_MS = 2 ** 31 - 1;

export class FolderRunner implements StageRunner {
  private readonly options: FolderRunnerOptions;
  /** Set for another question about the same log, which has its own files but shares its parent's threads and time limit. */
  private readonly name: string | undefined;
  /** Aborted at the time limit or by the options' signal. */
  private readonly controller: AbortController;
  private readonly threads: ThreadPool;

  /** @throws {FolderError} before writing anything, if unrelated files in the folder have the needed names */
  constructor(options: FolderRunnerOptions, parent?: FolderRunner, name?: string) {
    const { folder, timeS, signal } = options;
    this.options = options;
    this.name = name;
    this.controller = parent?.controller ?? new AbortController();
    this.threads = parent?.threads ?? new ThreadPool();
    const scenarioFiles = STAGES.map((stage) => this.stagePaths(stage)[0]);
    if (parent === undefined) checkStudyFolder(folder, [...scenarioFiles, ADVICE_FILE]);
    if (parent !== undefined) return;
    // Node garbage-collects the timer of AbortSignal.any([AbortSignal.timeout(…)]) while it has no listener, so it would never fire.
    const stop = (): void => this.controller.abort();
    setTimeout(stop, Math.min(Math.max(1, timeS - PAGE_S) * 1000, TIMER_MAX_MS)).unref();
    if (signal?.aborted) stop();
    signal?.addEventListener("abort", stop, { once: true });
  }

  subRunner(name: string): FolderRunner {
    return new FolderRunner(this.options, this, name);
  }

  /** Stops the worker threads. */
  async close(): Promise<void> {
    await this.threads.end();
  }

  get isExpired(): boolean {
    return this.controller.signal.aborted;
  }

  scenarioPath(stage: Stage): string {
    return join(this.options.folder, this.stagePaths(stage)[0]);
  }

  private stagePaths(stage: Stage): readonly [file: string, results: string] {
    const [file, results] = STAGE_PATHS[stage];
    if (this.name === undefined) return [file, results];
    return [stage === "judge" ? `${this.name}.yaml` : `${this.name}-${file}`, join(this.name, results)];
  }

  /** Writes the scenario of a stage. @returns its path */
  write(stage: Stage, scenario: string): string {
    writeManaged(this.options.folder, { [this.stagePaths(stage)[0]]: scenario });
    return this.scenarioPath(stage);
  }

  /** Runs a scenario with its sweep, reusing stored results. */
  async run(
    stage: Stage,
    scenario: string,
    { seeds, isEnough, isNeeded, plan }: StageRequest = {},
  ): Promise<StageResult> {
    const { folder, code, onProgress, signal } = this.options;
    const request = { file: this.write(stage, scenario), seed: undefined, set: [], seeds };
    const deadline = this.controller.signal;
    return await sweep(plan ?? request, join(folder, this.stagePaths(stage)[1]), code, {
      threads: this.threads,
      isEnough,
      ...(isNeeded && this.name === undefined ? { signal, deadline } : { signal: deadline }),
      onProgress: (progress) => onProgress?.(stage, progress),
    });
  }
}
