/** Whether a decision needs more seeds. */

import type { Arm } from "../study.ts";
import type { Decision, GroupDecision } from "./conclusion.ts";
import { type DecisionEntry, findUnsettled, needsLongerRuns, type Ruling } from "./decision.ts";
import { candidateOf } from "./tuning.ts";

/** Whether more seeds are unlikely to change a ruling. */
export function isSettled({ outcome }: Ruling): boolean {
  return outcome !== "undecided";
}

/** Whether several candidates compete, but fewer than two have results. */
export function lacksRival({ arms, entries, rule }: GroupDecision): boolean {
  const hasSeveral = (some: readonly Arm[]): boolean =>
    new Set(some.flatMap((arm) => (arm.readsTruth ? [] : candidateOf(arm, rule)))).size > 1;
  return hasSeveral(arms) && !hasSeveral(entries.map(({ arm }) => arm));
}

/** Whether a sequential study can stop: every combination of factors is decided, or there is no question. */
export function isCertain({ study, groups, rule }: Decision): boolean {
  // The sizes of a network have no rivals, so their figures are the answer, and need intervals.
  const lacksInterval = ({ entries }: GroupDecision): boolean =>
    entries.length === 1 && Number.isFinite(entries[0].value?.mean) && !entries[0].value!.interval;
  if (rule.comparesSettings && groups.length > 1 && groups.some(lacksInterval)) return false;
  const isFinal = (group: GroupDecision): boolean => {
    // More fresh seeds neither lengthen the runs nor choose another setting.
    if (
      group.isByDoubt ||
      group.isByBudget ||
      (group.contender !== undefined && (findUnsettled(group.contender, rule) || staysTooShort(group.contender)))
    )
      return true;
    return !rule.question.hasObjective || (isSettled(group) && !lacksRival(group));
  };
  return study.missing === undefined && groups.every(isFinal);
}

/** The mean of a few seeds can still move beyond what sampling explains. */
function staysTooShort(entry: DecisionEntry): boolean {
  return needsLongerRuns(entry) && entry.value?.interval !== undefined;
}
