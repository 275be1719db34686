/** The figures of one contender, as parts of a sentence. */

import { threeDigits } from "../../../reports/answer/cell-text.ts";
import { describeMetric, LIFETIME } from "../../run/metrics/registry.ts";
import {
  type DecisionEntry,
  endsAtShelfLife,
  estimateQuantity,
  findFailedConditions,
  isNeverProjected,
  type StudyObjective,
  TARGET_TEXT,
  writtenLimits,
} from "../../study/conclusion/index.ts";
import { type ConditionOutcome, completedRuns } from "../../study/study.ts";
import { limitColumn, valueText } from "../protocols/metric-column.ts";
import { joinList } from "../protocols/metric-text.ts";
import { objectiveTerms } from "./ratio-text.ts";
import { failureClause } from "./result-text.ts";

/** "MQTT has a network lifetime of 1.2 years". */
export function valueClause(name: string, entry: DecisionEntry, objective: StudyObjective): string {
  const { verb, noun } = objectiveTerms(objective);
  if (!Number.isFinite(entry.value?.mean)) return `${name} has no finite ${noun}`;
  const amount = objectiveText(entry, objective);
  return `${name} ${verb} ${verb === "has" ? `${/^[aeiouN]/u.test(noun) ? "an" : "a"} ${noun} of ${amount}` : amount}`;
}

/** "1.2 years". */
export function objectiveText(entry: DecisionEntry, { metric }: StudyObjective): string {
  const { value } = entry;
  if (value === undefined) return "no known value";
  return Number.isFinite(value.mean) ? valueText(metric, value.mean) + shelfLifeMark(entry, metric) : "no finite value";
}

function isAtShelfLife({ quoted }: DecisionEntry, metric: string): boolean {
  return (metric === LIFETIME || isNeverProjected(metric)) && completedRuns(quoted).every(endsAtShelfLife);
}

const shelfLifeMark = (entry: DecisionEntry, metric: string): string =>
  isAtShelfLife(entry, metric) ? " (the battery's shelf life)" : "";

/** Explains equal lifetimes that the protocols do not set; otherwise "". */
export function shelfLifeClause(entries: readonly DecisionEntry[], { metric }: StudyObjective): string {
  return entries.every((entry) => isAtShelfLife(entry, metric)) ? ", since they reach the battery's shelf life" : "";
}

/** "PDR 98.2 %", with more digits where three would make a missed limit look met. */
export function limitFigure(entry: DecisionEntry, checked: DecisionEntry["limits"][number]): string {
  const { limit, decidedBy, estimate, isMetByMean } = checked;
  const { label } = describeMetric(decidedBy);
  if (estimate === undefined) return `no value for ${label}`;
  if (!Number.isFinite(estimate.mean)) return `${label} unlimited`;
  const { unit, perBase } = limitColumn(limit, [estimate.mean]);
  const amount = estimate.mean * perBase;
  const looksMet = !isMetByMean && amount.toPrecision(3) === (limit.value * perBase).toPrecision(3);
  return (
    `${label} ${looksMet ? Number(amount.toPrecision(5)) : threeDigits(amount)} ${unit}`.trimEnd() +
    shelfLifeMark(entry, decidedBy)
  );
}

/** Why an entry is not eligible, as the rest of a sentence after its name. */
export function reasonClause(entry: DecisionEntry): string {
  const { arm, target } = entry;
  if (arm.readsTruth) return "reads the ground truth";
  const missed = writtenLimits(entry)
    .filter(({ isMetByMean }) => !isMetByMean)
    .map((limit) => limitFigure(entry, limit));
  if (missed.length > 0) return `has ${joinList(missed)}`;
  const failed = Array.from(findFailedConditions(entry), ([name, limits]) => ({
    name,
    missed: limits.map(({ limit, decidedBy, estimate }) => ({
      text: limit.text,
      metric: decidedBy,
      value: estimate?.mean ?? null,
    })),
  }));
  if (target.failure === undefined && failed.length > 0)
    return `misses the ${failed.every(missesOnlyTarget) ? "reliability target" : "limits"} ${joinList(failed.map(conditionClause))}`;
  return target.failure === undefined
    ? "has no value for the objective"
    : failureClause({ arm, ...target, missedLimits: [] });
}

/** Whether the stated limits hold under a condition, and only the reliability target fails. */
export function missesOnlyTarget({ missed }: Misses): boolean {
  return missed.length > 0 && missed.every(({ text }) => text === TARGET_TEXT);
}

type Misses = Pick<ConditionOutcome, "missed">;

/** "with a failed relay (PDR 70 %)". */
export function conditionClause(failed: Misses & { readonly name: string }): string {
  return `with ${failed.name} (${missedText(failed)})`;
}

/** Why a protocol fails a condition: "PDR 70 %, p90 latency 4.1 s". */
export function missedText({ missed }: Misses): string {
  if (missed.length === 0) return "its runs failed";
  return missed
    .map(
      ({ text, metric, value }) =>
        `${describeMetric(metric).label} ${value === null ? "not known" : valueText(metric, value)}${text === TARGET_TEXT && missed.length > 1 ? " against the reliability target" : ""}`,
    )
    .join(", ");
}

/** Without a rival, nothing else shows that a protocol loses more than this. Our choice. */
const NOTABLE_PDR = 0.9;

/** "a PDR of only 72 %"; `undefined` if the PDR is high or not known, or if the question is about it. */
export function lowPdrText({ arm, limits }: DecisionEntry, objective: StudyObjective): string | undefined {
  const metric = "deliveryRatio";
  if (objective.metric === metric || limits.some(({ limit }) => limit.metric === metric)) return undefined;
  const pdr = estimateQuantity(arm, { metric }, "none")?.mean ?? 1;
  return pdr < NOTABLE_PDR ? `a PDR of only ${valueText(metric, pdr)}` : undefined;
}
