/** Summary statistics of each arm of a study over its seeds. */

import { type NamedProtocol, namedProtocols } from "../../../reports/protocol-names.ts";
import type { Interval } from "../../run/statistics/confidence-sequence.ts";
import { LIFE_HORIZON_YEARS, powerW, worstLifeYears } from "../../study/conclusion/cost-metric.ts";
import { type MissStatistics, missStatistics } from "../../study/conclusion/missed-alarms.ts";
import { completedRuns, medianOverRuns, quartiles, type Spread } from "../../study/conclusion/quartiles.ts";
import { pooledPdr, sumReliability } from "../../study/conclusion/reliability-target.ts";
import type { Arm, Measures, Study } from "../../study/study.ts";
import type { SettingNames } from "../study/setting-names.ts";
import type { PrimaryMetric } from "./primary-metric.ts";

export interface ArmSummary {
  readonly arm: Arm;
  readonly named: NamedProtocol;
  /** Display label: the protocol's name, or its settings if one protocol is compared with itself. */
  readonly label: string;
  /** The tuned parameters as text; "" if there are none. */
  readonly settings: string;
  readonly worlds: number;
  /** The primary metric, in its base unit. */
  readonly cost: Spread | undefined;
  /** Interval of the median lifetime over the evaluation seeds, years; `undefined` if they are too few or lifetime is not compared. */
  readonly range: Interval | undefined;
  /**
   * Lifetime if every parameter that the scenario leaves open is unfavourable, years; `undefined` if none is open, or the effect is small
   * or unknown.
   */
  readonly worstYears?: number | undefined;
  /** `undefined` where no event happened, or none is defined. */
  readonly missed: MissStatistics | undefined;
  /** Median over the seeds of the longest time that an ended alarm stayed raised at the sink, s. */
  readonly staleS: number | undefined;
  /** Packet delivery ratio. */
  readonly delivered: number;
  readonly energyJ: Spread | undefined;
  /** Energy divided by the time in which nodes were alive. */
  readonly powerW: Spread | undefined;
  readonly bytes: Spread | undefined;
  /** Whether, in most runs, the first battery reached its shelf life before it was empty. */
  readonly isAtShelfLife: boolean;
}

/** The summaries of all arms, in the order of the study. */
export function summariseArms(
  study: Pick<Study, "arms" | "leavesOpen">,
  metric: PrimaryMetric,
  settingNames: SettingNames,
): readonly ArmSummary[] {
  const isOpen = metric.kind === "life" && (study.leavesOpen ?? []).length > 0;
  const names = namedProtocols(study.arms);
  const labelsBySettings =
    names.size === 1 && new Set(study.arms.map(({ choices }) => settingNames.list(choices))).size > 1;
  return study.arms.map((arm) => {
    const runs = completedRuns(arm);
    const named = names.get(arm.protocol)!;
    const settings = settingNames.list(arm.choices);
    const cost = quartiles(runs.flatMap((run) => metric.of(run) ?? []));
    return {
      arm,
      named,
      label: labelsBySettings && settings !== "" ? settings : named.name,
      settings,
      worlds: runs.length,
      cost,
      range: undefined,
      worstYears: isOpen ? worstYears(runs, cost) : undefined,
      missed: missStatistics(arm),
      staleS: medianOverRuns(arm, ({ staleAlarmS }) => staleAlarmS?.max),
      delivered: pooledPdr(sumReliability(arm)),
      energyJ: quartiles(runs.map(({ energyJ }) => energyJ)),
      powerW: quartiles(runs.map((run) => powerW(run, run.energyJ))),
      bytes: quartiles(runs.map(({ bytesOnAir }) => bytesOnAir)),
      isAtShelfLife: 2 * runs.filter(endsAtShelfLife).length > runs.length,
    };
  });
}

/** A worst case within this fraction of the nominal lifetime is not reported. Our choice. */
const WORST_CASE_GAP_MIN = 0.1;

/** Median over the seeds. */
function worstYears(runs: readonly Measures[], cost: Spread | undefined): number | undefined {
  const worst = quartiles(runs.flatMap((run) => worstLifeYears(run) ?? []))?.median;
  if (worst === undefined || cost === undefined) return undefined;
  return worst < (1 - WORST_CASE_GAP_MIN) * Math.min(cost.median, LIFE_HORIZON_YEARS) ? worst : undefined;
}

/** All batteries reach their shelf life together, so the first death was there if it equals the median. */
export function endsAtShelfLife({ lifeDays }: Measures): boolean {
  return lifeDays?.atShelfLife === true && lifeDays.firstDead === lifeDays.median;
}
