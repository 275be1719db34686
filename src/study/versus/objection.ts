/** The one condition for claiming a gain: both sides do the job, on the same link. */

import { metricValue } from "../../run/metrics/metric-value.ts";
import { MISSED_ALARMS } from "../../run/metrics/registry.ts";
import { type DecisionEntry, PDR_METRICS, writtenLimits } from "../conclusion/index.ts";
import { chooseErrorMetric } from "../error-metric.ts";
import { estimateMetric, type RunQuantity, valuesBySeed } from "../estimate.ts";
import { DUPLICATES_COLUMN } from "../job.ts";
import type { Arm, Measures, Study } from "../study.ts";
import { footingOf } from "./footing.ts";

/** An arm, with its entry if a decision judged it. */
interface Side {
  readonly arm: Arm;
  readonly entry?: DecisionEntry;
}

/** A side must achieve this share of the deliveries and detections, and this share of its rival's. Our choices. */
const [DONE_MIN, OF_RIVAL_MIN] = [0.5, 0.75];

/** Why the costs of two sides show no gain. */
export interface Objection {
  readonly cause: "pdr" | "missed" | "link";
  /** The positions of the sides that do not do the job; empty for `link`. */
  readonly failing: readonly (0 | 1)[];
}

const meanOf = (arm: Arm, quantity: string | RunQuantity): number | undefined =>
  estimateMetric(arm, quantity, "none")?.mean;

/** The PDR by which an arm is judged. Semantic duplicates are meant to be dropped, and count as delivered if its misses can show the harm. */
export function judgedPdr(arm: Arm): RunQuantity {
  const metric = "deliveryRatio";
  if (!valuesBySeed(arm, DUPLICATES_COLUMN).some(Boolean) || meanOf(arm, MISSED_ALARMS) === undefined)
    return { metric };
  const read = (run: Measures): number | undefined => {
    const pdr = metricValue(run, metric);
    return pdr && Math.min(1, pdr + (metricValue(run, DUPLICATES_COLUMN) ?? 0) / run.expectedDeliveries);
  };
  return { metric, read };
}

/** Whether the question limits one of some metrics, and a side meets that. The user's limit then defines the job. */
function meetsOwnLimit({ entry }: Side, metrics: readonly string[]): boolean {
  const limits = entry ? writtenLimits(entry).filter(({ limit }) => metrics.includes(limit.metric)) : [];
  return limits.length > 0 && limits.every(({ isMetByMean }) => isMetByMean);
}

/** The first reason against comparing the costs of two sides; `undefined` if there is none. */
export function findObjection(study: Study, sides: readonly [Side, Side]): Objection | undefined {
  const arms = sides.map(({ arm }) => arm);
  // Some changes of state are always missed, and the accuracy counts them.
  const alarmed = study.hasTexts || chooseErrorMetric({ arms }) !== "accuracy" ? arms : [];
  const jobs = [
    ["pdr", PDR_METRICS, arms.map((arm) => meanOf(arm, judgedPdr(arm)))],
    [
      "missed",
      [MISSED_ALARMS],
      alarmed.map((arm) => meanOf(arm, MISSED_ALARMS)).map((share) => (share === undefined ? share : 1 - share)),
    ],
  ] as const;
  for (const [cause, metrics, done] of jobs) {
    const needed = Math.max(DONE_MIN, ...done.map((share = 0) => OF_RIVAL_MIN * share));
    const failing = ([0, 1] as const).filter((at) => (done[at] ?? 1) < needed && !meetsOwnLimit(sides[at], metrics));
    if (failing.length > 0) return { cause, failing };
  }
  const [own, other] = sides.map(({ arm, entry }) => footingOf(study, entry?.simulated ?? arm).link);
  return own && other && own !== other ? { cause: "link", failing: [] } : undefined;
}

/** The same for two entries of a conclusion, unless they are settings of one protocol, whose difference the user chose. */
export function objectionBetween(study: Study, a: DecisionEntry, b: DecisionEntry): Objection | undefined {
  const [own, other] = [a, b].map((entry) => ({ arm: entry.quoted, entry }));
  return a.arm.protocol === b.arm.protocol ? undefined : findObjection(study, [own, other]);
}
