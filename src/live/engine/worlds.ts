/** Simulates individual seeds of a page's comparison, in any worker. */
import type { ReadFile } from "../../library/scenario-file.ts";
import { planOfText, type StudyPlan, type StudyRequest } from "../../library/sweep/plan.ts";
import type { SweepAnswer } from "../../library/sweep/port.ts";
import { simulation } from "../../library/sweep/sweep-work.ts";
import type { Asked } from "../messages.ts";
import { filesOf, requestOf } from "./asked.ts";
import type { Told } from "./port.ts";
import { Results } from "./results.ts";

export class Worlds {
  readonly asked: Asked;
  readonly plan: StudyPlan;
  readonly results: Results;
  readonly #read: ReadFile;

  /** @throws {ScenarioError} */
  constructor(asked: Asked, worlds: number) {
    const request: StudyRequest = { ...requestOf(asked), seeds: worlds };
    this.asked = asked;
    this.#read = filesOf(asked);
    this.plan = planOfText(asked.scenario, request, this.#read);
    this.results = new Results(this.plan, request);
  }

  /** Simulates one seed, yielding the fraction done. */
  *simulate(place: number): Generator<number, Told> {
    const told: SweepAnswer[] = [];
    const jobs = this.results.jobs(this.plan.seeds[place]!);
    for (const [i, job] of jobs.entries()) {
      const steps = simulation(job, job.arms, (answer) => told.push(answer), this.#read);
      for (const done of steps) yield (i + done) / jobs.length;
    }
    return told;
  }
}

let last: { readonly key: string; readonly worlds: Worlds } | undefined;

/**
 * Returns a runner, reusing the last one for the same study.
 * @throws {ScenarioError}
 */
export function worldsOf(asked: Asked, worlds: number): Worlds {
  const key = JSON.stringify([asked, worlds]);
  if (last?.key !== key) last = { key, worlds: new Worlds(asked, worlds) };
  return last.worlds;
}

/** Tracks which seeds of a comparison helper workers have started or finished. */
export class Help {
  /** Results by seed index, including the comparing worker's own. */
  readonly told = new Map<number, Told>();
  readonly #begun = new Set<number>();

  /** @param told the results; omitted when a helper starts the seed, `null` when it abandons it */
  note(place: number, told?: Told | null): void {
    if (told === undefined) this.#begun.add(place);
    else if (told === null) this.#begun.delete(place);
    else this.told.set(place, told);
  }

  /** Adds cached results. */
  recall(told: ReadonlyMap<number, Told>): void {
    for (const [place, one] of told) this.told.set(place, one);
  }

  /** Returns the first seed that is neither started nor finished, if any. */
  nextOpen(worlds: number): number | undefined {
    for (let place = 0; place < worlds; place++) {
      if (!this.told.has(place) && !this.#begun.has(place)) return place;
    }
    return undefined;
  }
}
