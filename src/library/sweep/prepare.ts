import { type Planned, plannedIn } from "../../experiment/sweep/planned.ts";
import type { SweepStore } from "../../experiment/sweep/store.ts";
import { isPlanWhole } from "../../experiment/sweep/sums.ts";
import type { StudyPlan } from "./plan.ts";

const REPLACED =
  "The folder's page and summary will be replaced by this sweep's. Earlier results are kept, and the earlier command shows them again; to keep both pages, give this sweep its own folder with --out.";

const DAMAGED = "The sweep's stored settings were damaged and have been rewritten.";

/** Stores the plan if it is new. Returns notes on how that affects existing results. */
export function prepare(store: SweepStore, plan: StudyPlan, code: string): readonly string[] {
  const { fingerprint, files } = plan;
  const before = plannedIn(store);
  const isSame = before?.fingerprint === fingerprint && before.code === code;
  const isDamaged = !isPlanWhole(store);
  const since = isSame && !isDamaged ? files.since(store) : "moved";
  if (since === "same") return [];
  store.transaction(() => {
    store.plan(files.placedIn(store, plan.cells(), isDamaged), { fingerprint, code });
    files.noteIn(store);
  });
  if (isSame && isDamaged) return [DAMAGED];
  if (before === undefined || (isSame && since === "moved")) return [];
  const { arms, done } = store.counts(code, plan.seeds);
  const what = isSame ? "A file that the scenario names" : changeOf(before, code);
  const still = `${done} of ${arms * plan.seeds.length} results still apply, the others are simulated`;
  const page = before.fingerprint === fingerprint ? [] : [REPLACED];
  return [`${what} has changed since this folder was last used: ${still}.`, ...page];
}

/** A new version may serialise the same scenario differently, so a change of code takes precedence. */
function changeOf(before: Planned, code: string): string {
  return before.code === code ? "The scenario, or a swept parameter," : "The simulation's code";
}
