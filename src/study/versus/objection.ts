/** The one condition for claiming a gain: both sides are known to do the job, on the same uncongested link. */

import { metricValue } from "../../run/metrics/metric-value.ts";
import { COMMAND_PDR, MESSAGES_SAVED, MISSED_ALARMS, MISSED_ALL_CLEARS } from "../../run/metrics/registry.ts";
import { CONGESTION_LOAD } from "../../run/recorders/channel-load.ts";
import { type DecisionEntry, PDR_METRICS, writtenLimits } from "../conclusion/index.ts";
import { chooseErrorMetric } from "../error-metric.ts";
import { estimateMetric, type RunQuantity, valuesBySeed } from "../estimate.ts";
import { DUPLICATES_COLUMN } from "../job.ts";
import { type Arm, hasTraffic, type Measures, type Study } from "../study.ts";
import { footingOf } from "./footing.ts";

/** An arm, with its entry if a decision judged it. */
interface Side {
  readonly arm: Arm;
  readonly entry?: DecisionEntry;
}

/** A side must achieve this share of the deliveries and detections. Our choice. */
const DONE_MIN = 0.5;
/** A side must achieve this share of its rival's deliveries and detections. Our choice. */
const OF_RIVAL_MIN = 0.75;

/** Why the costs of two sides show no gain. */
export interface Objection {
  readonly cause: "pdr" | "missed" | "all-clears" | "commands" | "link" | "congestion" | "unknown-misses";
  /** The positions of the sides that lose too much or congest the channel; empty for the other causes. */
  readonly failing: readonly (0 | 1)[];
}

/** What an output may state of two sides: the ratio of their costs, or else why it shows no gain. */
export type Gain<Ratio> =
  | { readonly ratio: Ratio | undefined; readonly objection?: undefined }
  | { readonly ratio?: undefined; readonly objection: Objection };

const POSITIONS = [0, 1] as const;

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

/** Whether an arm's mean load draws the warning `congestion`. With generated traffic, the load is the subject of the study. */
function congests(arm: Arm): boolean {
  return (meanOf(arm, "channelLoad.max") ?? 0) > CONGESTION_LOAD && !arm.worlds.some(hasTraffic);
}

/** Whether one filter of texts saves more than another, at a price in alarms that is not known. */
function mayHideMisses({ hasTexts }: Study, arms: readonly Arm[]): boolean {
  if (!hasTexts || arms.every((arm) => meanOf(arm, MISSED_ALARMS) !== undefined)) return false;
  const [own, other] = arms.map((arm) => meanOf(arm, MESSAGES_SAVED));
  return own !== undefined && other !== undefined && own !== other;
}

/** The first reason against comparing the costs of two sides; `undefined` if there is none. */
function findObjection(study: Study, sides: readonly [Side, Side]): Objection | undefined {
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
    ["all-clears", [MISSED_ALL_CLEARS], arms.map((arm) => 1 - (meanOf(arm, MISSED_ALL_CLEARS) ?? 0))],
    ["commands", [COMMAND_PDR], arms.map((arm) => meanOf(arm, COMMAND_PDR))],
  ] as const;
  for (const [cause, metrics, done] of jobs) {
    const needed = Math.max(DONE_MIN, ...done.map((share = 0) => OF_RIVAL_MIN * share));
    const failing = POSITIONS.filter((at) => (done[at] ?? 1) < needed && !meetsOwnLimit(sides[at], metrics));
    if (failing.length > 0) return { cause, failing };
  }
  const [own, other] = sides.map(({ arm, entry }) => footingOf(study, entry?.simulated ?? arm).link);
  if (own && other && own !== other) return { cause: "link", failing: [] };
  const congesting = POSITIONS.filter((at) => congests(arms[at]));
  if (congesting.length > 0) return { cause: "congestion", failing: congesting };
  return mayHideMisses(study, arms) ? { cause: "unknown-misses", failing: [] } : undefined;
}

/**
 * Returns the ratio of two sides' costs if it may be stated, or else the objection. Every statement of a gain passes through here.
 * Two settings of one protocol have no objection, since the user chose their difference.
 * @param pair the sides, or two entries of a conclusion
 * @param ratio in the form that the output needs; left out where only the objection is shown
 */
export function findGain<Ratio>(study: Study, pair: readonly (Side | DecisionEntry)[], ratio?: Ratio): Gain<Ratio> {
  const [own, other] = pair.map((entry): Side => ("quoted" in entry ? { arm: entry.quoted, entry: entry } : entry));
  const objection = own.arm.protocol === other.arm.protocol ? undefined : findObjection(study, [own, other]);
  return objection ? { objection } : { ratio };
}
