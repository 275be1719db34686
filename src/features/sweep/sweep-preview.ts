/** What `validate` learns of a sweep without starting it: whether its searches can start, and how long it takes. */

import { codeIdentity } from "../../bundle/code-identity.ts";
import type { Request } from "../../platform/node/command.ts";
import { ScenarioError } from "../../platform/node/load-scenario.ts";
import { ThreadPool } from "../../platform/node/thread-pool.ts";
import type { TimeLimit } from "../../platform/node/time-limit.ts";
import type { ScenarioProblem } from "../../scenario/problem.ts";
import { estimateGridTime, expectedTimeNote, type TimeEstimate } from "./expected-time.ts";
import { prepareSweep } from "./run-sweep.ts";
import { planStudy, type StudyPlan } from "./study-plan.ts";
import { estimateSearchTime } from "./tune/expected-search-time.ts";
import { planSites, type Site } from "./tune/search-jobs.ts";

/** The processor seconds that the timing may take where a user waits for it. Our choice. */
const QUICK_TIMING_S = 4;

/** Plans a sweep once, for both questions. */
export class SweepPreview {
  readonly #request: Request;
  #planned: { readonly plan: StudyPlan; readonly sites: readonly Site[] | undefined } | undefined;

  constructor(request: Request) {
    this.#request = request;
  }

  /** Returns the errors that would keep the searches from starting. */
  findSearchProblems(): readonly ScenarioProblem[] {
    try {
      this.#plan();
      return [];
    } catch (error) {
      if (error instanceof ScenarioError) return error.problems;
      throw error;
    }
  }

  /** Returns `undefined` if the sweep ends within a few minutes. The time is `null` if it could not be measured within the limit. */
  async estimateTime(limit: TimeLimit, signal: AbortSignal) {
    const time = await this.#timeRuns(limit, signal);
    return time === undefined ? undefined : { time, note: expectedTimeNote(time) };
  }

  async #timeRuns(limit: TimeLimit, signal: AbortSignal): Promise<TimeEstimate> {
    const planned = limit.within(() => this.#plan());
    // This loads up to 200 cells, which the preparation of a sweep would otherwise do without a limit.
    if (planned === undefined || limit.within(() => planned.plan.workloadWarnings()) === undefined) return null;
    const { plan, sites } = planned;
    const timeout = AbortSignal.timeout(Math.max(0, Math.floor(limit.leftMs)));
    const threads = new ThreadPool();
    try {
      const options = {
        ...(await prepareSweep(plan, await codeIdentity(), threads, { threads, survivesThreads: true })),
        signal: AbortSignal.any([signal, timeout]),
        budgetS: QUICK_TIMING_S,
      };
      return await (sites ? estimateSearchTime(plan, sites, options) : estimateGridTime(plan, options));
    } catch (error) {
      if (error === timeout.reason) return null;
      throw error;
    } finally {
      await threads.end();
    }
  }

  #plan() {
    if (this.#planned === undefined) {
      const plan = planStudy({ ...this.#request, seeds: undefined });
      this.#planned = { plan, sites: plan.varied.tune && planSites(plan) };
    }
    return this.#planned;
  }
}
