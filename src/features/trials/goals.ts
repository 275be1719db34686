/** Finds the figures that a protocol's run leaves to improve. */

import type { Diagnostic, DiagnosticCode } from "../../../models/base/diagnostics/diagnostic.ts";
import { idleListeningWarnings } from "../../run/diagnoses/idle-listening-warning.ts";
import { parseExpectations } from "../../run/expect/parse-expectation.ts";
import {
  boundedBy,
  COMMAND_PDR,
  DOWNTIME,
  describeMetric,
  LIFETIME,
  MISSED_ALARMS,
  WORST_PDR,
} from "../../run/metrics/registry.ts";
import type { RunResult } from "../../run/result/result.ts";
import { checkLimit, concludeStudy, type Decision } from "../../study/conclusion/index.ts";
import { estimateMetric } from "../../study/estimate.ts";
import { runAsStudy } from "../../study/single-run-study.ts";
import { type Arm, completedRuns } from "../../study/study.ts";
import { findMissingLimits } from "../../views/conclusion/untuned-note.ts";
import { statedLimits } from "../../views/run/trial-table.ts";
import { ALARMING_PDR, losesManyMessages, missesManyAlarms } from "../../views/summary/columns.ts";
import type { Figure } from "./changes.ts";

/** A metric to improve, and the list of changes that may do so. */
export interface Goal {
  readonly metric: string;
  readonly figure: Figure;
}

/** A start-up counts as finished once this share of the nodes has completed it, as in the warning `startup-unfinished`. */
const STARTED_SHARE = 0.95;

const meanOf = (arm: Arm, metric: string): number | undefined => estimateMetric(arm, metric, "none")?.mean;

const hasLowPdr = (arm: Arm): boolean => (meanOf(arm, "deliveryRatio") ?? 1) < ALARMING_PDR;

/** A goal that needs no limit. An alarming figure sets it, or a warning with one of its codes. */
interface AlarmingGoal extends Goal {
  readonly codes?: readonly DiagnosticCode[];
  /** If this is given, the warning must name a setting within it. */
  readonly within?: string;
  isAlarming?(arm: Arm): boolean;
}

const ALARMING: readonly AlarmingGoal[] = [
  {
    figure: "alignment",
    metric: "alignedShare",
    isAlarming: (arm) => (meanOf(arm, "alignedShare") ?? 1) < STARTED_SHARE,
  },
  {
    figure: "phase-lock",
    metric: "lockedShare",
    codes: ["no-time-root", "beacons-missed"],
    isAlarming: (arm) => (meanOf(arm, "lockedShare") ?? 1) < STARTED_SHARE,
  },
  { figure: "phase-lock", metric: "withinGuardShare", codes: ["outside-guard"] },
  {
    figure: "alignment",
    metric: "alignTimeS",
    codes: ["not-settled", "startup-unfinished"],
    within: "protocols.*.alignment",
  },
  { figure: "solar", metric: DOWNTIME, isAlarming: (arm) => (meanOf(arm, DOWNTIME) ?? 0) > 0 },
  { figure: "solar", metric: LIFETIME, codes: ["solar-shortfall"] },
  {
    figure: "delivery",
    metric: "deliveryRatio",
    codes: ["ttl-too-low", "duty-cycle-drops", "cell-full", "not-synchronised", "congestion"],
    isAlarming: hasLowPdr,
  },
  { figure: "delivery", metric: WORST_PDR, isAlarming: (arm) => !hasLowPdr(arm) && losesManyMessages(arm) },
  { figure: "delivery", metric: COMMAND_PDR, isAlarming: (arm) => (meanOf(arm, COMMAND_PDR) ?? 1) < ALARMING_PDR },
  { figure: "error", metric: MISSED_ALARMS, isAlarming: missesManyAlarms },
];

/** The figures of the metrics that bound neither the latency nor the error. Any other metric is a cost, like the energy. */
const FIGURES: readonly (readonly [RegExp, Figure])[] = [
  [/deliver|throughput|recovery/iu, "delivery"],
  [/^align/u, "alignment"],
  [/^(lock|phase)/u, "phase-lock"],
  [/^downS$/u, "solar"],
];

function goalOf(metric: string): Goal {
  const figure = FIGURES.find(([pattern]) => pattern.test(metric))?.[1] ?? boundedBy(metric) ?? "lifetime";
  return { metric, figure };
}

/** A report of what a run missed, beside its figures. */
interface Findings {
  readonly diagnostics?: readonly Diagnostic[];
  /** The metrics of the expectations that it does not meet. */
  readonly unmet?: readonly string[];
}

/** The goals of one run of a protocol, missed limits first. Idle listening is a goal only where there is no other. */
export function findGoals(decision: Decision, arm: Arm, { diagnostics = [], unmet = [] }: Findings = {}): Goal[] {
  const missed = statedLimits(decision)
    .map((limit) => checkLimit(arm, limit, "none"))
    .flatMap(({ status, estimate, limit }) => (status === "missed" && estimate ? limit.metric : []));
  const isWarnedOf = ({ codes = [], within = "" }: AlarmingGoal): boolean =>
    diagnostics.some(
      ({ code, level, path }) => level === "warning" && codes.includes(code) && (path ?? "").startsWith(within),
    );
  const alarming = ALARMING.filter((goal) => goal.isAlarming?.(arm) || isWarnedOf(goal));
  const goals = [...[...missed, ...unmet].map(goalOf), ...alarming.map(({ metric, figure }) => ({ metric, figure }))];
  if (goals.length > 0) return goals;
  const onlyListens = meanOf(arm, LIFETIME) !== undefined && idleListeningWarnings(completedRuns(arm)).length > 0;
  return onlyListens ? [goalOf(LIFETIME)] : [];
}

/** A protocol of a run that has something to improve. */
export interface AffectedProtocol {
  readonly arm: Arm;
  readonly goals: readonly Goal[];
  /** Its own diagnostics, and those about all protocols. */
  readonly diagnostics: readonly Diagnostic[];
}

/** The protocols that `--try` repeats. */
export function findAffected(result: RunResult): readonly AffectedProtocol[] {
  const decision = concludeStudy(runAsStudy(result));
  return decision.study.arms.flatMap((arm) => {
    const diagnostics = result.diagnostics.filter(({ protocol }) => (protocol ?? arm.protocol) === arm.protocol);
    const unmet = (result.expectations ?? []).flatMap(({ text, protocols }) => {
      const found = protocols[arm.protocol];
      if (found === undefined || found.isMet || found.isTooShort) return [];
      const { paths, atWorst } = parseExpectations([text])[0].metric;
      return (found.isAtWorst && atWorst ? [atWorst] : paths).find((path) => meanOf(arm, path) !== undefined) ?? [];
    });
    const goals = findGoals(decision, arm, { diagnostics, unmet });
    return goals.length === 0 ? [] : [{ arm, goals, diagnostics }];
  });
}

/** Whether a run misses a stated limit, which other settings may meet. */
export function missesLimits(result: RunResult): boolean {
  return findMissingLimits(concludeStudy(runAsStudy(result))).length > 0;
}

/** Orders runs by a metric, the best first. Those that lack it go last. */
export function compareBy(metric: string): (a: Arm, b: Arm) => number {
  const sign = describeMetric(metric).better === "more" ? -1 : 1;
  const costOf = (arm: Arm): number => sign * (meanOf(arm, metric) ?? sign * Number.POSITIVE_INFINITY);
  return (a, b) => Math.sign(costOf(a) - costOf(b)) || 0;
}
