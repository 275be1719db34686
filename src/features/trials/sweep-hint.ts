/** Names the run of a sweep to try changes on. */

import { shellCommand } from "../../../models/base/shell-command.ts";
import { withSlashes } from "../../platform/node/display-path.ts";
import type { Decision } from "../../study/conclusion/index.ts";
import { hasFind } from "../../study/study.ts";
import type { RunCommands } from "../answer/index.ts";
import { findGoals } from "./goals.ts";

/**
 * The command for the first row that leaves something to improve, on its first seed that does; `undefined` if no row does.
 * A question has only its chosen settings tried, and `find` none, since it misses its limits on purpose.
 */
export function findTrialCommand(decision: Decision, { folder, cells }: RunCommands): string | undefined {
  const { study, isAsked, groups } = decision;
  if (hasFind(study)) return undefined;
  const arms = isAsked ? groups.flatMap(({ entries }) => entries.map(({ simulated }) => simulated)) : study.arms;
  for (const arm of arms) {
    if (!cells.has(arm.id) || findGoals(decision, arm).length === 0) continue;
    const at = arm.worlds.findIndex((run) => run && findGoals(decision, { ...arm, worlds: [run] }).length > 0);
    if (at < 0) continue;
    const selection = ["--cell", cells.get(arm.id)!, "--seed", study.seeds[at]];
    return shellCommand("npx resonance run", withSlashes(folder), ...selection, "--try");
  }
  return undefined;
}
