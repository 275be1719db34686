/** States a question in words: its objective, its limits and the reliability target. */

import { formatShare } from "../../../models/base/number-format.ts";
import { capital, joinList } from "../../../models/base/text-format.ts";
import { eventNoun, isInference } from "../../study/candidates.ts";
import {
  type Decision,
  type DecisionEntry,
  findSettingSeries,
  hasRivals,
  isEligible,
  MAX_EXTRA_CHANGE_MISS_RATE,
  MAX_EXTRA_MISS_RATE,
  MAX_MISS_RATE,
  MIN_COMMAND_PDR,
  MIN_RELATIVE_PDR,
  poseQuestion,
  sumReliability,
} from "../../study/conclusion/index.ts";
import type { Study } from "../../study/study.ts";
import { limitLabel, type ScaledColumn } from "../protocols/metric-column.ts";
import { SettingNames } from "../study/setting-names.ts";
import { objectiveSlots } from "./entry-text.ts";

/** The conditions under which a row fails the target, without a final full stop. */
export function targetText(study: Study): string {
  const { verdict, arms } = study;
  const { mayMiss } = verdict ?? {};
  const question = poseQuestion(study);
  const readings = !question.checksPdr
    ? "it reports no messages"
    : `its PDR is below ${formatShare(MIN_RELATIVE_PDR)} of the best`;
  const pdr = question.checksCommands
    ? `${readings}, or its command PDR is below ${formatShare(MIN_COMMAND_PDR)}`
    : readings;
  if (question.mayMiss === 1 || arms.some((arm) => arm.worlds.some((run) => typeof run?.fairness === "number")))
    return pdr;
  if (mayMiss === undefined && arms.some((arm) => sumReliability(arm).holdsStates))
    return `${pdr}, or it misses ${100 * MAX_EXTRA_CHANGE_MISS_RATE} percentage points more of the changes of state than the best row`;
  const events = eventNoun(arms[0].kind);
  const aboveBest = `${100 * MAX_EXTRA_MISS_RATE} percentage points more than the best row`;
  const limit =
    typeof mayMiss === "number"
      ? `over ${Number((100 * mayMiss).toPrecision(3))} % of the ${events}`
      : mayMiss === "as-the-best"
        ? `${events} by ${aboveBest}`
        : `over ${formatShare(MAX_MISS_RATE)} of the ${events} (or ${aboveBest})`;
  const tolerance = typeof mayMiss === "number" ? "" : `. One or two such misses pass, if under half of the ${events}`;
  return `${pdr}, or it misses ${limit}${tolerance}`;
}

/** "Highest lifetime with RMSE ≤ 0.5 °C and PDR ≥ 95 %", for captions; `undefined` without an objective. */
export function writeQuestion(decision: Decision): string | undefined {
  const { study, rule } = decision;
  const { hasObjective, objective, limits } = rule.question;
  if (!hasObjective) return undefined;
  const conditions = [...limits.map((limit) => limitLabel(limit)), ...targetLabels(decision)];
  const [sought] = study.axes.find(({ isBisected }) => isBisected)?.paths ?? [];
  const { best, noun } = objectiveSlots(objective);
  if (rule.asksOnlyLimits && !sought) return `Test of ${joinList(conditions)}`;
  const goal = sought && !hasRivals(decision) ? new SettingNames(study).name(sought) : `${best} ${noun}`;
  return capital(goal) + (conditions.length === 0 ? "" : ` with ${joinList(conditions)}`);
}

/** The line that states the limits in the units of their columns; `undefined` if there are none. */
export function writeLimits(decision: Decision, columns: readonly ScaledColumn[]): string | undefined {
  const { question, conditions = [] } = decision.rule;
  const stated = question.limits.map((limit) =>
    limitLabel(
      limit,
      columns.find(({ metric }) => metric === limit.metric),
    ),
  );
  const all = [...stated, ...targetLabels(decision)];
  const also = new Set(conditions.flatMap(({ name, leftOut }) => (leftOut === undefined ? name : [])));
  return all.length === 0
    ? undefined
    : `Limits: ${all.join(", ")}${also.size === 0 ? "" : `; also with ${joinList([...also])}`}`;
}

/** The default reliability target is named only where it bars a protocol, or alone bars a value of its only setting. */
export function targetLabels(decision: Decision): string[] {
  const values = findSettingSeries(decision)
    .flatMap(({ points }) => points.map(({ entry }) => entry))
    .filter(({ limits }) => limits.every(({ isMetByMean }) => isMetByMean));
  const barred = [...decision.groups.flatMap(({ entries }) => entries), ...values].filter(
    (entry) => !isEligible(entry),
  );
  return Array.from(new Set(barred.flatMap(failedTargetLabel)), (label) => `${label} (by default)`);
}

function failedTargetLabel(entry: DecisionEntry): readonly string[] {
  const { arm } = entry;
  const { failure } = entry.target;
  if (failure === undefined)
    return entry.isLaterQualityUnknown && entry.limits.every(({ status }) => status === "met")
      ? ["reliability near the best"]
      : [];
  if (failure.failing === "silent") return [isInference(arm) ? "tokens > 0" : "messages > 0"];
  if (failure.failing === "undelivered") return [`PDR ≥ ${formatShare(MIN_RELATIVE_PDR)} of the best`];
  if (failure.failing === "commands") return [`command PDR ≥ ${formatShare(MIN_COMMAND_PDR)}`];
  const missed = `missed ${sumReliability(arm).holdsStates ? "changes" : eventNoun(arm.kind)}`;
  return [
    failure.allowed === undefined
      ? `${missed} near the best`
      : `${missed} ≤ ${Number((100 * failure.allowed).toPrecision(3))} %`,
  ];
}
