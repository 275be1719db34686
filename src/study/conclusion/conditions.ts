/** Judges the chosen settings under a condition, by the rules that judged them on the written site. */

import { type Arm, type ConditionOutcome, completedRuns } from "../study.ts";
import { type Decision, decideWithin } from "./conclusion.ts";
import { TARGET_METRICS, TARGET_TEXT } from "./conclusion-data.ts";
import { countSeedsMissing, isViolated } from "./question.ts";

/**
 * Returns each arm's outcome. A limit is missed if the mean over the seeds is beyond it.
 * @param arms the chosen settings of one combination of factors, with their runs under the condition
 */
export function judgeCondition(decision: Decision, arms: readonly Arm[]): readonly ConditionOutcome[] {
  const { question } = decision.rule;
  const limits = question.limits.filter(({ isMatched }) => !isMatched);
  const rule = {
    ...decision.rule,
    question: { ...question, limits },
    isSequential: false,
    method: "student",
    conditions: [],
  } as const;
  const complete = arms.filter((arm) => !arm.hasFailed && completedRuns(arm).length > 0);
  const { entries = [] } =
    complete.length === 0 ? {} : decideWithin({ ...decision, matching: undefined, rule }, complete);
  return arms.map((arm) => {
    const { id, protocol } = arm;
    const entry = entries.find((one) => one.arm.id === id);
    if (entry === undefined) return { id, protocol, status: "failed", missed: [] };
    const missed = entry.limits.filter(isViolated).map(({ limit, decidedBy, estimate }) => ({
      text: limit.text,
      metric: decidedBy,
      value: finite(estimate?.mean),
    }));
    const { failure } = entry.target;
    if (failure !== undefined)
      missed.push({
        text: TARGET_TEXT,
        metric: TARGET_METRICS[failure.failing],
        value: failure.failing === "silent" ? 0 : failure.share,
      });
    return {
      id,
      protocol,
      status: missed.length === 0 ? "met" : "missed",
      missed,
      objective: finite(entry.value?.mean),
      seeds: completedRuns(arm).length,
      seedsMissing: countSeedsMissing(arm, limits),
    };
  });
}

/** Outcomes are stored as JSON, which has no infinity. */
const finite = (value: number | undefined): number | null => (Number.isFinite(value) ? value! : null);
