/** The arms that share one combination of factor values, and are ranked against each other. */

import { lifetimeInterval } from "../../study/conclusion/claims.ts";
import type { Decision, GroupDecision } from "../../study/conclusion/conclusion.ts";
import { chosenSettings } from "../../study/conclusion/conclusion-data.ts";
import { isEligible } from "../../study/conclusion/decision.ts";
import { type GroupFinding, toFinding } from "../../study/conclusion/finding.ts";
import { type Arm, armKey, type Parameters, type Study } from "../../study/study.ts";
import { type ArmSummary, summariseArms } from "../protocols/arm-summary.ts";
import type { PrimaryMetric } from "../protocols/primary-metric.ts";
import { SettingNames } from "./setting-names.ts";

export interface FactorGroup {
  /** Unique in the study; "" if no factor was varied. */
  readonly label: string;
  readonly circumstances: Parameters;
  readonly decision: GroupDecision;
  readonly finding: GroupFinding;
  /** In the order of the study. */
  readonly arms: readonly ArmSummary[];
  /** The best arm of each protocol with results (all arms if there is one protocol), best first. */
  readonly best: readonly ArmSummary[];
  /** The arms of `best` that are not eligible. */
  readonly unable: ReadonlySet<ArmSummary>;
}

/** Summarises the groups of a decision, as far as the study has their arms. */
export function factorGroups(study: Study, { groups }: Decision, metric: PrimaryMetric): readonly FactorGroup[] {
  const settingNames = new SettingNames(study);
  const summaries = summariseArms(
    { ...study, arms: [...study.arms, ...(study.added?.refined ?? [])] },
    metric,
    settingNames,
  );
  const all = new Map(summaries.map((one) => [armKey(one.arm), one]));
  return groups.map((decision) => {
    const { factors, arms, entries, tuning } = decision;
    const own = new Map(
      [...arms, ...entries.map(({ simulated }) => simulated)].map(armKey).map((key) => {
        const one = all.get(key);
        return [
          key,
          one && metric.kind === "life" ? { ...one, range: lifetimeInterval(one.arm, tuning.judging) } : one,
        ];
      }),
    );
    const summaryOf = (arm: Arm) => own.get(armKey(arm)) ?? [];
    return {
      label: settingNames.list(factors),
      circumstances: factors,
      decision,
      finding: toFinding(decision),
      arms: arms.flatMap(summaryOf),
      best: entries.flatMap(({ simulated }) => summaryOf(simulated)),
      unable: new Set(entries.flatMap((entry) => (isEligible(entry) ? [] : summaryOf(entry.simulated)))),
    };
  });
}

/** A group whose best arms have the figures that the conclusion quotes, where those are interpolated or from fresh seeds. */
export function withQuotedFigures(group: FactorGroup, study: Study, metric: PrimaryMetric): FactorGroup {
  const { entries } = group.decision;
  if (entries.every(({ arm, simulated }) => arm === simulated)) return group;
  const arms = entries.map((entry) => ({ ...entry.arm, choices: chosenSettings(entry) }));
  const best = summariseArms({ ...study, arms }, metric, new SettingNames({ axes: study.axes, arms })).map(
    (one, i) => ({
      ...one,
      named: group.best[i].named,
    }),
  );
  return { ...group, best, unable: new Set(best.filter((_, i) => !isEligible(entries[i]))) };
}
