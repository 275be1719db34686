/** The entries of a decision as rows, for each combination of factor values. */

import {
  type Decision,
  type DecisionEntry,
  type GroupDecision,
  isEligible,
  quotedSetting,
} from "../../study/conclusion/index.ts";
import { type Arm, armKey, type Study } from "../../study/study.ts";
import { type ArmSummary, summariserOf } from "../protocols/arm-summary.ts";
import type { PrimaryMetric } from "../protocols/primary-metric.ts";
import { SettingNames } from "./setting-names.ts";

export interface FactorGroup {
  /** Unique in the study; "" if no factor was varied. */
  readonly label: string;
  readonly decision: GroupDecision;
  /** Its arms of the grid, in the order of the study. */
  readonly arms: readonly Arm[];
  /** One for each entry: each protocol at its chosen setting (all settings if there is one protocol), best first. */
  readonly best: readonly ArmSummary[];
  /** Those of `best` that are not eligible. */
  readonly unable: ReadonlySet<ArmSummary>;
}

/**
 * Summarises the groups of a decision, as far as the study has their arms.
 * @param runsOf the runs behind an entry's figures; by default, those that the conclusion quotes
 */
export function factorGroups(
  study: Study,
  { groups }: Decision,
  metric: PrimaryMetric,
  runsOf: (entry: DecisionEntry) => Arm = quotedSetting,
): readonly FactorGroup[] {
  const settingNames = new SettingNames(study);
  const summarise = summariserOf(study, metric);
  const known = Map.groupBy([...study.arms, ...(study.added?.refined ?? [])], armKey);
  // Variants can share an arm's runs, and then each has its own cell.
  const original = (arm: Arm): Arm | undefined => {
    const same = known.get(armKey(arm));
    return same?.find(({ cell }) => cell === arm.cell) ?? same?.at(-1);
  };
  return groups.map((decision) => {
    const entries = decision.entries.filter(({ simulated }) => known.has(armKey(simulated)));
    const best = entries.map((entry) => summarise(decision, original(entry.simulated)!, runsOf(entry)));
    return {
      label: settingNames.list(decision.factors),
      decision,
      arms: decision.arms.flatMap((arm) => original(arm) ?? []),
      best,
      unable: new Set(best.filter((_, i) => !isEligible(entries[i]))),
    };
  });
}
