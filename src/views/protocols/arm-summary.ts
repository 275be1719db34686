/** A setting with the figures that pages and the adviser show, estimated as the conclusion estimates its own. */

import type { NamedProtocol } from "../../../reports/protocol-names.ts";
import { metricValue } from "../../run/metrics/metric-value.ts";
import type { Interval } from "../../run/statistics/confidence-sequence.ts";
import {
  endsAtShelfLife,
  type GroupDecision,
  LIFE_HORIZON_YEARS,
  lifetimeInterval,
  worstLifeYears,
} from "../../study/conclusion/index.ts";
import { type Estimate, meanEstimate } from "../../study/estimate.ts";
import { type MissStatistics, missStatistics } from "../../study/missed-alarms.ts";
import { type Arm, completedRuns, type Measures, type Study } from "../../study/study.ts";
import { SettingNames } from "../study/setting-names.ts";
import { protocolsOf } from "./arm-names.ts";
import type { PrimaryMetric } from "./primary-metric.ts";

export interface ArmSummary {
  /** The simulated setting, whose runs can be repeated. */
  readonly arm: Arm;
  /** The runs behind the figures: those of `arm`, some of them, interpolated ones, or those of fresh seeds. */
  readonly quoted: Arm;
  readonly named: NamedProtocol;
  /** Display label: the protocol's name, or its settings if one protocol is compared with itself. */
  readonly label: string;
  /** The tuned parameters of `arm` as text; "" if there are none. */
  readonly settings: string;
  readonly worlds: number;
  /** Estimates a value that each run has. */
  readonly estimate: (read: (run: Measures) => number | null | undefined) => Estimate | undefined;
  /** The primary metric, in its base unit. */
  readonly cost: Estimate | undefined;
  /** Interval of the median lifetime over the evaluation seeds, years; `undefined` if they are too few or lifetime is not compared. */
  readonly range: Interval | undefined;
  /**
   * Lifetime if every parameter that the scenario leaves open is unfavourable, years; `undefined` if none is open, or the effect is small
   * or unknown.
   */
  readonly worstYears?: number | undefined;
  /** `undefined` where no event happened, or none is defined. */
  readonly missed: MissStatistics | undefined;
  /** The longest time that an ended alarm stayed raised at the sink, s. */
  readonly staleS: number | undefined;
  /** Packet delivery ratio. */
  readonly delivered: number;
  /** Whether, in most runs, the first battery reached its shelf life before it was empty. */
  readonly isAtShelfLife: boolean;
}

/** Summarises a setting of a group; by default, on all its runs. */
export type Summariser = (group: GroupDecision, arm: Arm, quoted?: Arm) => ArmSummary;

/** A worst case within this fraction of the nominal lifetime is not reported. Our choice. */
const WORST_CASE_GAP_MIN = 0.1;

/** Returns the function that summarises a study's settings. */
export function summariserOf(study: Study, metric: PrimaryMetric): Summariser {
  const isLife = metric.kind === "life";
  const names = protocolsOf(study);
  const settingNames = new SettingNames(study);
  const labelsBySettings =
    names.size === 1 && new Set(study.arms.map(({ choices }) => settingNames.list(choices))).size > 1;
  return ({ rule, tuning }, arm, quoted = arm) => {
    const runs = completedRuns(quoted);
    const named = names.get(arm.protocol)!;
    const estimate: ArmSummary["estimate"] = (read) =>
      meanEstimate(
        runs.map((run) => read(run) ?? undefined),
        rule.method,
      );
    const cost = estimate(metric.of);
    const worst = isLife && study.leavesOpen?.length ? estimate(worstLifeYears)?.mean : undefined;
    return {
      arm,
      quoted,
      named,
      label: (labelsBySettings && settingNames.list(quoted.choices)) || named.name,
      settings: settingNames.list(arm.choices),
      worlds: runs.length,
      estimate,
      cost,
      range: isLife ? lifetimeInterval(quoted, tuning.judging) : undefined,
      worstYears:
        cost && worst! < (1 - WORST_CASE_GAP_MIN) * Math.min(cost.mean, LIFE_HORIZON_YEARS) ? worst : undefined,
      missed: missStatistics(quoted),
      staleS: estimate(({ staleAlarmS }) => staleAlarmS?.max)?.mean,
      delivered: estimate((run) => metricValue(run, "deliveryRatio"))?.mean ?? 0,
      isAtShelfLife: 2 * runs.filter(endsAtShelfLife).length > runs.length,
    };
  };
}
