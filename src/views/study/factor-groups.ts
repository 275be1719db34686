/** The arms that share one combination of factor values, and are ranked against each other. */

import { compare, POLICIES } from "../../study/comparison-policies.ts";
import { lifetimeInterval } from "../../study/conclusion/claims.ts";
import type { Verdict } from "../../study/conclusion/conclusion.ts";
import { type CostMetric, runCost } from "../../study/conclusion/cost-metric.ts";
import { groupByFactors } from "../../study/conclusion/factor-groups.ts";
import type { Finding } from "../../study/conclusion/finding.ts";
import { medianOverRuns } from "../../study/conclusion/quartiles.ts";
import { findIneligibleArms, type IneligibleReason, rankArms } from "../../study/conclusion/ranking.ts";
import { pooledMissRate, sumReliability } from "../../study/conclusion/reliability-target.ts";
import type { Arm, Parameters, Study } from "../../study/study.ts";
import { type ArmSummary, summariseArms } from "../protocols/arm-summary.ts";
import type { PrimaryMetric } from "../protocols/primary-metric.ts";
import { SettingNames } from "./setting-names.ts";

export interface FactorGroup {
  /** Unique in the study; "" if no factor was varied. */
  readonly label: string;
  readonly circumstances: Parameters;
  readonly finding: Finding;
  /** In the order of the study. */
  readonly arms: readonly ArmSummary[];
  /** The best arm of each protocol with results (all arms if there is one protocol), best first. */
  readonly best: readonly ArmSummary[];
  /** The arms of `best` that miss the reliability target, with the reason. */
  readonly unable: ReadonlyMap<ArmSummary, IneligibleReason>;
}

/** Groups and ranks a study's arms by factor combination, in the order of `verdict.circumstances`. */
export function factorGroups(study: Study, verdict: Verdict, metric: PrimaryMetric): readonly FactorGroup[] {
  const settingNames = new SettingNames(study);
  const all = new Map(summariseArms(study, metric, settingNames).map((one) => [one.arm, one]));
  const mayMiss = study.verdict?.mayMiss;
  return groupByFactors(study.arms).map((group, i) => {
    const finding = verdict.circumstances[i]!;
    const byArm = new Map(group.map((arm) => [arm, withLifeInterval(all.get(arm)!, verdict, finding)]));
    const withResults = group.filter(({ worlds }) => worlds.some((run) => run !== undefined));
    const arms = rankArms(withResults, verdict.kind, finding, mayMiss);
    const failures = findIneligibleArms(arms, mayMiss);
    const eligible = arms.filter((arm) => !failures.has(arm));
    const chosen = [...finding.rivals.map(({ arm }) => arm), finding.third?.arm];
    const byProtocol = Map.groupBy(arms, ({ protocol }) => protocol);
    // The sequential test has already chosen the settings of the protocols that it compared.
    const picked = Array.from(
      byProtocol.values(),
      (own) => own.find((arm) => chosen.includes(arm)) ?? bestSetting(own, eligible, verdict.kind),
    );
    const best = arms.filter((arm) => byProtocol.size === 1 || picked.includes(arm));
    return {
      label: settingNames.list(group[0]!.circumstances),
      circumstances: group[0]!.circumstances,
      finding,
      arms: group.map((arm) => byArm.get(arm)!),
      best: best.map((arm) => byArm.get(arm)!),
      unable: new Map(Array.from(findIneligibleArms(best, mayMiss), ([arm, why]) => [byArm.get(arm)!, why])),
    };
  });
}

/** Adds the lifetime interval, if lifetime is the primary metric. */
function withLifeInterval(one: ArmSummary, { kind }: Verdict, { judging }: Finding): ArmSummary {
  return kind === "firstBattery" ? { ...one, range: lifetimeInterval(one.arm, judging) } : one;
}

/**
 * The sequential test's rule: of the settings that meet the target and cost about as little as the best, the one that misses fewest alarms.
 */
function bestSetting(settings: Study["arms"], eligible: readonly Arm[], kind: CostMetric): Arm {
  const [first] = settings as [Arm];
  if (!eligible.includes(first)) return first;
  const costOf = (arm: Arm) => medianOverRuns(arm, (run) => runCost(run, kind))!;
  const tied = settings.filter(
    (one) => eligible.includes(one) && compare(costOf(one), costOf(first), POLICIES.tuning) <= 0,
  );
  return tied.reduce((best, one) =>
    pooledMissRate(sumReliability(one)) < pooledMissRate(sumReliability(best)) ? one : best,
  );
}
