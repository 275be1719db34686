/** The protocols of a run in the order of its charts. */
import type { RunResult } from "../../run/result/result.ts";
import { concludeStudy } from "../../study/conclusion/index.ts";
import { runAsStudy } from "../../study/single-run-study.ts";
import type { ArmSummary } from "../protocols/arm-summary.ts";
import { type PrimaryMetric, primaryMetric } from "../protocols/primary-metric.ts";
import { type FactorGroup, factorGroups } from "../study/factor-groups.ts";

export interface RunRanking {
  /** All protocols, the best first; those that miss the reliability target last. */
  readonly rows: readonly ArmSummary[];
  /** Empty without a question. */
  readonly ineligible: FactorGroup["unable"];
  /** Without an objective, the order means nothing. */
  readonly hasObjective: boolean;
  readonly metric: PrimaryMetric;
}

/** Ranks the protocols of a run, which must have at least one. */
export function rankRun(result: RunResult): RunRanking {
  const study = runAsStudy(result);
  const metric = primaryMetric(study);
  const conclusion = concludeStudy(study, { isSpent: true });
  const [{ best, unable, decision }] = factorGroups(study, conclusion, metric);
  const ineligible: RunRanking["ineligible"] = conclusion.isAsked ? unable : new Set();
  return { rows: best, ineligible, hasObjective: decision.rule.question.hasObjective, metric };
}
