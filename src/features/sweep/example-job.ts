/** Takes the example run from a sweep's own simulations, where it is known beforehand which run that will be. */

import type { TabulatedRun } from "../../run/run.ts";
import type { SweepJob } from "../../study/job.ts";
import type { Executor } from "../../study/runner.ts";
import { armKey } from "../../study/study.ts";
import { withoutUnchartedTables } from "./example-file.ts";
import type { StudyPlan } from "./study-plan.ts";

/** A run of a sweep, with its tables. */
export interface KeptRun extends TabulatedRun {
  /** The `armKey` of each of its protocols. */
  readonly armKeys: readonly string[];
}

/** Makes an executor's `run` collect the tables of the first seed, if the plan has one cell and all its protocols share a job. */
export function keepingFirstRun(
  plan: StudyPlan,
  run: Executor["run"],
  onKept: (kept: KeptRun) => void,
): Executor["run"] {
  if (plan.cellCount > 1) return run;
  // Charts list the protocols in the scenario's order.
  const names = Object.keys(plan.opened.scenario.settings.protocols);
  const isFirstRun = ({ seed, arms: own, shareOf: arms = own }: SweepJob): boolean =>
    seed === plan.seeds[0] && arms.length === names.length && arms.every(({ protocol }, i) => protocol === names[i]);
  return async (job, signal) => {
    if (job.probe || !isFirstRun(job)) return run(job, signal);
    const results = await run({ ...job, collectsTables: true }, signal);
    if (job.shareOf !== undefined) return results;
    // Tables need more memory, which must not cost the sweep a result.
    if (results.some(({ outcomes }) => outcomes.some((one) => "failure" in one))) return run(job, signal);
    const tabulated = results.at(0)?.tabulated;
    const armKeys = job.arms.map(({ key, protocol }) => armKey({ id: key, protocol }));
    if (tabulated !== undefined) onKept({ ...tabulated, tables: withoutUnchartedTables(tabulated.tables), armKeys });
    return results;
  };
}
