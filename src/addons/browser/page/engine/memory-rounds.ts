/** Runs the stages of `advise` in a page, with results cached in memory. */

import { planStudyFromText } from "../../../../features/sweep/study-plan.ts";
import type { SweepProgress } from "../../../../study/progress.ts";
import { type Executor, runStudy } from "../../../../study/runner.ts";
import { MemoryStore, type ResultCache } from "../../../../study/store/memory-store.ts";
import type { Stage, StageRequest, StageResult, StageRunner } from "../../../advise/page-api.ts";

export interface RoundsOptions {
  readonly executor: Executor;
  /** Results of earlier rounds for the same log. */
  readonly cache: ResultCache;
  /** Aborted when time is up. */
  readonly end: AbortSignal;
  /** @param isAside whether the round belongs to a side question */
  readonly onProgress: (stage: Stage, progress: SweepProgress, isAside: boolean) => void;
}

export class MemoryStageRunner implements StageRunner {
  readonly #options: RoundsOptions;
  readonly #prefix: string;
  /** Scenario text by stage. */
  readonly #scenarios = new Map<Stage, string>();

  /** @param prefix for the scenarios' file names */
  constructor(options: RoundsOptions, prefix = "") {
    this.#options = options;
    this.#prefix = prefix;
  }

  get isExpired(): boolean {
    return this.#options.end.aborted;
  }

  scenarioPath(stage: Stage): string {
    return `${this.#prefix}${stage}.yaml`;
  }

  write(stage: Stage, scenario: string): void {
    this.#scenarios.set(stage, scenario);
  }

  /** Returns a stage's most recent scenario. */
  scenarioOf(stage: Stage): string | undefined {
    return this.#scenarios.get(stage);
  }

  subRunner(name: string): StageRunner {
    return new MemoryStageRunner(this.#options, `${name}-`);
  }

  async run(stage: Stage, scenario: string, request: StageRequest = {}): Promise<StageResult> {
    const { seeds, isEnough, isNeeded } = request;
    const { executor, cache, end, onProgress } = this.#options;
    const isAside = this.#prefix !== "";
    this.write(stage, scenario);
    const plan =
      request.plan ?? planStudyFromText(scenario, { file: this.scenarioPath(stage), seed: undefined, set: [], seeds });
    return await runStudy(plan, {
      store: new MemoryStore(plan, cache),
      executor,
      isEnough,
      ...(isNeeded && !isAside ? { deadline: end } : { signal: end }),
      onProgress: (progress) => onProgress(stage, progress, isAside),
    });
  }
}
