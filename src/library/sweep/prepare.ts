import { type PlanIdentity, readPlanIdentity } from "../../experiment/sweep/planned.ts";
import type { SweepStore } from "../../experiment/sweep/store.ts";
import { isPlanIntact } from "../../experiment/sweep/sums.ts";
import type { StudyPlan } from "./plan.ts";

const PAGE_REPLACED_NOTE =
  "The folder's page and summary will be replaced by this sweep's. Earlier results are kept, and the earlier command shows them again; to keep both pages, give this sweep its own folder with --out.";

const PLAN_REPAIRED_NOTE = "The sweep's stored settings were damaged and have been rewritten.";

/** Stores the plan if it is new. Returns notes on how that affects existing results. */
export function storePlan(store: SweepStore, plan: StudyPlan, code: string): readonly string[] {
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
