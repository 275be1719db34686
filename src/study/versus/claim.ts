/** Decides what can be said of two arms: which gains, by how much, and at what price. */

import { metricValue } from "../../run/metrics/metric-value.ts";
import { LIFETIME, MEAN_CURRENT, MESSAGES_SAVED, MISSED_ALARMS, UNDERSTOOD } from "../../run/metrics/registry.ts";
import { chooseCostMetric, type Decision, EQUIVALENCE_MARGIN } from "../conclusion/index.ts";
import { chooseErrorMetric, EQUAL_ERROR_FACTOR, isErrorMetric } from "../error-metric.ts";
import {
  type Estimate,
  estimateMetric,
  estimateRatio,
  type IntervalMethod,
  meanEstimate,
  messageMetric,
  valuesBySeed,
} from "../estimate.ts";
import { type Arm, completedRuns, mayMisreadTexts } from "../study.ts";

/** A quality is notably worse if its loss exceeds the other's by both a factor and an amount. The gravest is first. Our choices. */
export const QUALITIES = {
  pdr: { factor: 1.1, amount: 0.02 },
  missed: { factor: 1.25, amount: 0.02 },
  understood: { factor: 1.1, amount: 0.02 },
  error: { factor: EQUAL_ERROR_FACTOR, amount: 0.0025 },
  accuracy: { factor: EQUAL_ERROR_FACTOR, amount: 0.01 },
  latency: { factor: 1.5, amount: 0.1 },
};
/** Traffic is a notable gain or price from this factor on. Our choice. */
const TRAFFIC_FACTOR = 2;
/** Costs are not compared if one side delivers less than this share of what the other does. Our choice. */
const COMPARABLE_PDR = 0.75;
const PRICES_MAX = 2;

type Quality = keyof typeof QUALITIES;
export type Aspect = "saved" | "messages" | "bytes" | "energy" | "current" | "lifetime" | Quality;

/** Whether an aspect describes what the subscribers get, and not what that costs. */
const isQuality = (aspect: Aspect): aspect is Quality => aspect in QUALITIES;

/** One metric of two arms. */
export interface Contrast {
  readonly aspect: Aspect;
  readonly metric: string;
  /** The two means, in the metric's unit. */
  readonly values: readonly [number, number];
  /** For a cost: the first ÷ the second, paired by seed. A lifetime at its shelf life has none. */
  readonly ratio?: Estimate;
  /** How the first fares; absent for a cost without a ratio, and for the messages saved, which only the misses can judge. */
  readonly outcome?: "better" | "worse" | "alike";
  /** Present if the interval over seeds includes no difference. */
  readonly isUncertain?: true;
}

/** Whether a metric is a lifetime of any kind, of the network or of a group. */
const isLifetime = (metric: string): boolean => /^(groups\..+\.)?(life\w*|service)Days\./u.test(metric);

/** Each aspect of a study with its metric. As in the table, a variant that the question names replaces the usual one. */
export function chooseAspects({ study, rule, isAsked }: Decision): readonly (readonly [Aspect, string])[] {
  const asked = isAsked ? [rule.question.objective, ...rule.question.limits].map(({ metric }) => metric) : [];
  const error = asked.find(isErrorMetric) ?? chooseErrorMetric(study);
  const hasEnergy = study.radio !== "link" && chooseCostMetric(study) !== "bytes";
  const metrics = {
    ...(study.hasTexts && { saved: MESSAGES_SAVED, missed: MISSED_ALARMS }),
    ...(mayMisreadTexts(study) && { understood: UNDERSTOOD }),
    messages: messageMetric(study.arms),
    bytes: "bytesOnAir",
    ...(hasEnergy && { energy: "energyJ", current: MEAN_CURRENT, lifetime: asked.find(isLifetime) ?? LIFETIME }),
    pdr: "deliveryRatio",
    // Some changes of state are always missed, and the accuracy counts them.
    ...(error === "accuracy" ? { accuracy: error } : { missed: MISSED_ALARMS, ...(error && { error }) }),
    latency: asked.find((metric) => metric.startsWith("latencyS.")) ?? "latencyS.p90",
  };
  return Object.entries(metrics) as [Aspect, string][];
}

/** Whether a metric is a lifetime that ends at the shelf life in any of an arm's runs. */
export function isCappedByShelfLife(arm: Arm, metric: string): boolean {
  const [name] = metric.split(".");
  if (name !== "lifeDays" && name !== "lifeAtWorstDays") return false;
  // The flag is set as soon as the median node reaches it.
  return completedRuns(arm).some((run) => run[name]?.atShelfLife && metricValue(run, metric) === run[name].median);
}

function uncertainAt(
  value: number,
  estimate: Estimate | undefined,
  method: IntervalMethod,
): Pick<Contrast, "isUncertain"> {
  const { low = value, high = value } = estimate?.interval ?? {};
  return method !== "none" && low <= value && value <= high ? { isUncertain: true } : {};
}

/** Contrasts two arms in one metric; `undefined` if either lacks it. */
export function contrast(
  a: Arm,
  b: Arm,
  [aspect, metric]: readonly [Aspect, string],
  method: IntervalMethod,
): Contrast | undefined {
  const [own, other] = [a, b].map((arm) => estimateMetric(arm, metric, method)?.mean);
  if (own === undefined || other === undefined) return undefined;
  const measured = { aspect, metric, values: [own, other] } as const;
  if (aspect === "saved") return measured;
  if (isQuality(aspect)) {
    const { factor, amount } = QUALITIES[aspect];
    const losses = measured.values.map((value) =>
      ["pdr", "accuracy", "understood"].includes(aspect) ? 1 - value : value,
    );
    const isNotable = Math.max(...losses) >= factor * Math.min(...losses) && Math.abs(own - other) >= amount;
    if (!isNotable) return { ...measured, outcome: "alike" };
    const others = valuesBySeed(b, metric);
    const differences = valuesBySeed(a, metric)
      .map((one, seed) => one! - others[seed]!)
      .filter(Number.isFinite);
    const outcome = losses[0] > losses[1] ? "worse" : "better";
    return { ...measured, outcome, ...uncertainAt(0, meanEstimate(differences, method), method) };
  }
  const ratio = estimateRatio(a, b, metric, method);
  if (ratio === undefined || [a, b].some((arm) => isCappedByShelfLife(arm, metric))) return measured;
  if (Math.max(ratio.mean, 1 / ratio.mean) < 1 + EQUIVALENCE_MARGIN) return { ...measured, ratio, outcome: "alike" };
  const outcome = ratio.mean > 1 === (aspect === "lifetime") ? "better" : "worse";
  return { ...measured, ratio, outcome, ...uncertainAt(1, ratio, method) };
}

/** What is said of a pair. Its contrasts have the subject first. */
export interface Claim {
  /** The side that gains, or that fails to deliver: 0 for the lead, and 1 for its rival. */
  readonly subject: 0 | 1;
  /** The cost, or the PDR where costs cannot be compared. */
  readonly main: Contrast;
  readonly gains: readonly Contrast[];
  readonly prices: readonly Contrast[];
}

const pick = (contrasts: readonly Contrast[], ...aspects: Aspect[]): Contrast[] =>
  aspects.flatMap((aspect) => contrasts.filter((one) => one.aspect === aspect && one.outcome !== undefined));

const isLarge = ({ ratio }: Contrast): boolean => !ratio || Math.max(ratio.mean, 1 / ratio.mean) >= TRAFFIC_FACTOR;

/**
 * Finds a pair's claim; `undefined` if no cost has a ratio.
 * @param views the contrasts with the lead first, and those with its rival first
 */
export function findClaim(views: readonly [readonly Contrast[], readonly Contrast[]]): Claim | undefined {
  for (const subject of [0, 1] as const) {
    const [pdr] = pick(views[subject], "pdr");
    if (pdr && pdr.values[0] < COMPARABLE_PDR * pdr.values[1]) return { subject, main: pdr, gains: [], prices: [] };
  }
  const costs = views.map((view) => pick(view, "lifetime", "current", "bytes").at(0));
  const subject = costs[0]?.outcome === "worse" ? 1 : 0;
  const main = costs[subject];
  if (main === undefined) return undefined;
  // For texts, the messages are stated already, and the bytes always follow.
  const isOfTexts = views[subject].some(({ aspect }) => aspect === "saved");
  const others = views[subject].filter((one) => one !== main && !(isOfTexts && one.aspect === "messages"));
  // Fewer messages are worth naming only where they gain nothing else, and then never without more bytes.
  const gain = pick(others, "pdr", "missed", "error", "accuracy", "bytes", "latency", "messages").find(
    (one) =>
      one.outcome === "better" &&
      !one.isUncertain &&
      (isOfTexts || isLarge(one)) &&
      (one.aspect !== "messages" || main.outcome === "alike"),
  );
  const prices = pick(others, "pdr", "missed", "error", "accuracy", "latency", "bytes")
    .filter((one) => one.outcome === "worse" && (isOfTexts || isLarge(one) || gain?.aspect === "messages"))
    .slice(0, PRICES_MAX);
  return { subject, main, gains: gain && prices.length < PRICES_MAX ? [gain] : [], prices };
}
