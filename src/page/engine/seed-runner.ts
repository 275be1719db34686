/** Simulates individual seeds of a page's comparison, in any worker. */

import { simulateJobStepwise } from "../../features/sweep/simulate-job.ts";
import { planStudyFromText, type StudyPlan, type StudyRequest } from "../../features/sweep/study-plan.ts";
import type { SweepAnswer } from "../../features/sweep/worker-messages.ts";
import type { ReadFile } from "../../platform/node/scenario-file.ts";
import type { RunSpec } from "../messages.ts";
import { MemoryResultStore } from "./memory-store.ts";
import { createFileReader, toScenarioRequest } from "./open-spec.ts";
import type { SeedResults } from "./worker-messages.ts";

export class SeedRunner {
  readonly asked: RunSpec;
  readonly plan: StudyPlan;
  readonly results: MemoryResultStore;
  readonly #read: ReadFile;

  /** @throws {ScenarioError} */
  constructor(asked: RunSpec, worlds: number) {
    const request: StudyRequest = { ...toScenarioRequest(asked), seeds: worlds };
    this.asked = asked;
    this.#read = createFileReader(asked);
    this.plan = planStudyFromText(asked.scenario, request, this.#read);
    this.results = new MemoryResultStore(this.plan, request);
  }

  /** Simulates one seed, yielding the fraction done. */
  *simulate(seedIndex: number): Generator<number, SeedResults> {
    const told: SweepAnswer[] = [];
    const jobs = this.results.jobs(this.plan.seeds[seedIndex]!);
    for (const [i, job] of jobs.entries()) {
      const steps = simulateJobStepwise(job, job.arms, (answer) => told.push(answer), this.#read);
      for (const done of steps) yield (i + done) / jobs.length;
    }
    return told;
  }
}

let last: { readonly key: string; readonly worlds: SeedRunner } | undefined;

/**
 * Returns a runner, reusing the last one for the same study.
 * @throws {ScenarioError}
 */
export function getSeedRunner(asked: RunSpec, worlds: number): SeedRunner {
  const key = JSON.stringify([asked, worlds]);
  if (last?.key !== key) last = { key, worlds: new SeedRunner(asked, worlds) };
  return last.worlds;
}

/** Tracks which seeds of a comparison helper workers have started or finished. */
export class SeedTracker {
  /** Results by seed index, including the comparing worker's own. */
  readonly told = new Map<number, SeedResults>();
  readonly #begun = new Set<number>();

  /** @param told the results; omitted when a helper starts the seed, `null` when it abandons it */
  note(seedIndex: number, told?: SeedResults | null): void {
    if (told === undefined) this.#begun.add(seedIndex);
    else if (told === null) this.#begun.delete(seedIndex);
    else this.told.set(seedIndex, told);
  }

  /** Adds cached results. */
  restore(told: ReadonlyMap<number, SeedResults>): void {
    for (const [seedIndex, one] of told) this.told.set(seedIndex, one);
  }

  /** Returns the first seed that is neither started nor finished, if any. */
  nextUnclaimed(worlds: number): number | undefined {
    for (let seedIndex = 0; seedIndex < worlds; seedIndex++) {
      if (!this.told.has(seedIndex) && !this.#begun.has(seedIndex)) return seedIndex;
    }
    return undefined;
  }
}
