/** Decides what can be said of two arms: which gains, by how much, and at what price. */

import { ln } from "../../../models/base/maths.ts";
import {
  COMMAND_LATENCY,
  COMMAND_PDR,
  LIFETIME,
  MEAN_CURRENT,
  MESSAGES_SAVED,
  MISSED_ALARMS,
  UNDERSTOOD,
} from "../../run/metrics/registry.ts";
import { comparePaired } from "../../run/statistics/paired-comparison.ts";
import { chooseCostMetric, type Decision, STUDY_ALPHA } from "../conclusion/index.ts";
import { chooseErrorMetric, EQUAL_ERROR_FACTOR, isErrorMetric, toNormalisedError } from "../error-metric.ts";
import {
  type Estimate,
  estimateMetric,
  estimateRatio,
  type IntervalMethod,
  meanEstimate,
  messageMetric,
  type RunQuantity,
  valuesBySeed,
} from "../estimate.ts";
import { type Arm, mayMisreadTexts } from "../study.ts";
import { judgedPdr, type Objection } from "./objection.ts";

/** A quality is notably worse if its loss exceeds the other's by both a factor and an amount. The gravest is first. Our choices. */
export const QUALITIES = {
  pdr: { factor: 1.1, amount: 0.02 },
  missed: { factor: 1.25, amount: 0.02 },
  commandPdr: { factor: 1.1, amount: 0.02 },
  understood: { factor: 1.1, amount: 0.02 },
  error: { factor: EQUAL_ERROR_FACTOR, amount: 0.0025 },
  accuracy: { factor: EQUAL_ERROR_FACTOR, amount: 0.01 },
  latency: { factor: 1.5, amount: 0.1 },
  commandLatency: { factor: 1.5, amount: 0.1 },
};
/** Traffic is a notable gain or price from this factor on. Our choice. */
const TRAFFIC_FACTOR = 2;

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
  /** Present if either is a lifetime that ends at the shelf life in some seeds. */
  readonly areCapped?: readonly [boolean, boolean];
  /** For a cost: the first ÷ the second, paired by seed. A lifetime at its shelf life has none. */
  readonly ratio?: Estimate;
  /** How the first fares; absent for a cost without a ratio, and for the messages saved, which only the misses can judge. */
  readonly outcome?: "better" | "worse" | "alike";
  /** Present if the interval over seeds includes no difference or, for costs that are alike, reaches beyond the margin. */
  readonly isUncertain?: true;
}

/** A contrast from the other side's view. */
export function reverseContrast({ values, areCapped, ratio, outcome, ...rest }: Contrast): Contrast {
  const { interval } = ratio ?? {};
  const inverse = interval && { interval: { low: 1 / interval.high, high: 1 / interval.low } };
  return {
    ...rest,
    values: [values[1], values[0]],
    ...(areCapped && { areCapped: [areCapped[1], areCapped[0]] }),
    ...(ratio && { ratio: { ...ratio, mean: 1 / ratio.mean, ...inverse } }),
    ...(outcome && { outcome: ({ better: "worse", worse: "better", alike: "alike" } as const)[outcome] }),
  };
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
    commandPdr: COMMAND_PDR,
    commandLatency: asked.find((metric) => metric.startsWith("commandLatencyS.")) ?? COMMAND_LATENCY,
  };
  return Object.entries(metrics) as [Aspect, string][];
}

/** Marks a difference whose interval includes zero. */
function doubtOf(estimate: Estimate | undefined, method: IntervalMethod): Pick<Contrast, "isUncertain"> {
  const { low = 0, high = 0 } = estimate?.interval ?? {};
  return method !== "none" && low <= 0 && high >= 0 ? { isUncertain: true } : {};
}

/** How the conclusion tests a pair. */
export interface PairRule {
  readonly method: IntervalMethod;
  /** Costs within this share are alike. */
  readonly margin: number;
  /** The objective, if the conclusion leaves the pair open. A sequential test is stricter than the quoted interval. */
  readonly openMetric?: string;
}

/** Whether a ratio's interval proves neither a tie nor a lead. */
function isOpen({ mean, interval }: Estimate, margin: number): boolean {
  if (interval === undefined) return true;
  const logs = { low: ln(interval.low), high: ln(interval.high) };
  return comparePaired([ln(mean)], { alpha: STUDY_ALPHA, margin: margin / (1 + margin) }, logs).outcome === "open";
}

/** Contrasts two arms in one metric; `undefined` if either lacks it. */
export function contrast(
  a: Arm,
  b: Arm,
  [aspect, metric]: readonly [Aspect, string],
  { method, margin, openMetric }: PairRule,
): Contrast | undefined {
  const [own, other] = [a, b].map((arm) => estimateMetric(arm, metric, method));
  if (own === undefined || other === undefined) return undefined;
  const caps =
    (own.capped || other.capped) && ({ areCapped: [own.capped !== undefined, other.capped !== undefined] } as const);
  const measured = { aspect, metric, values: [own.mean, other.mean], ...(caps || {}) } as const;
  if (aspect === "saved") return measured;
  if (isQuality(aspect)) {
    const { factor, amount } = QUALITIES[aspect];
    const judged = (arm: Arm): RunQuantity => (aspect === "pdr" ? judgedPdr(arm) : { metric });
    const means = [a, b].map((arm) => estimateMetric(arm, judged(arm), method)!.mean);
    const losses = means.map((value) =>
      ["pdr", "commandPdr", "accuracy", "understood"].includes(aspect) ? 1 - value : value,
    );
    // The amount of an error is a share of the readings' range.
    const amounts = [a, b].map((arm, i) =>
      aspect === "error" ? (estimateMetric(arm, toNormalisedError(metric), method)?.mean ?? 0) : means[i],
    );
    const isNotable =
      Math.max(...losses) >= factor * Math.min(...losses) && Math.abs(amounts[0] - amounts[1]) >= amount;
    if (!isNotable) return { ...measured, outcome: "alike" };
    const others = valuesBySeed(b, judged(b));
    const differences = valuesBySeed(a, judged(a))
      .map((value, seed) => value! - others[seed]!)
      .filter(Number.isFinite);
    const outcome = losses[0] > losses[1] ? "worse" : "better";
    return { ...measured, outcome, ...doubtOf(meanEstimate(differences, method), method) };
  }
  const ratio = estimateRatio(a, b, metric, method);
  if (ratio === undefined) return measured;
  const isAlike = Math.max(ratio.mean, 1 / ratio.mean) < 1 + margin;
  const isUncertain = method !== "none" && (metric === openMetric || isOpen(ratio, margin));
  const outcome = isAlike ? "alike" : ratio.mean > 1 === (aspect === "lifetime") ? "better" : "worse";
  return { ...measured, ratio, outcome, ...(isUncertain && { isUncertain }) };
}

/** What is said of a pair. Its contrasts have the subject first. */
export interface Claim {
  /** The side that gains, or that does not do the job: 0 for the lead, and 1 for its rival. */
  readonly subject: 0 | 1;
  /** The cost, or the quality in which the subject fails. */
  readonly main: Contrast;
  readonly gains: readonly Contrast[];
  readonly prices: readonly Contrast[];
}

const pick = (contrasts: readonly Contrast[], ...aspects: Aspect[]): Contrast[] =>
  aspects.flatMap((aspect) =>
    contrasts.filter((contrast) => contrast.aspect === aspect && contrast.outcome !== undefined),
  );

const isLarge = ({ ratio }: Contrast): boolean => !ratio || Math.max(ratio.mean, 1 / ratio.mean) >= TRAFFIC_FACTOR;

/**
 * Finds a pair's claim; `undefined` if no cost has a ratio, or unknown misses may explain it.
 * @param views the contrasts with the lead first, and those with its rival first
 */
export function findClaim(
  views: readonly [readonly Contrast[], readonly Contrast[]],
  objection: Objection | undefined,
): Claim | undefined {
  if (objection?.cause === "unknown-misses") return undefined;
  if (objection?.cause === "pdr" || objection?.cause === "missed") {
    const [subject] = objection.failing;
    const main = pick(views[subject], objection.cause).at(0);
    return main && { subject, main, gains: [], prices: [] };
  }
  const costs = views.map((view) => pick(view, "lifetime", "current", "bytes").at(0));
  const subject = costs[0]?.outcome === "worse" ? 1 : 0;
  const main = costs[subject];
  if (main === undefined) return undefined;
  // For texts, the messages are stated already, and the bytes always follow.
  const isOfTexts = views[subject].some(({ aspect }) => aspect === "saved");
  const others = views[subject].filter(
    (contrast) => contrast !== main && !(isOfTexts && contrast.aspect === "messages"),
  );
  const isGain = ({ outcome, isUncertain }: Contrast): boolean => outcome === "better" && !isUncertain;
  const qualities = pick(others, "pdr", "missed", "commandPdr", "error", "accuracy", "latency", "commandLatency");
  // Less traffic is worth naming only where it gains nothing else, and fewer messages never without more bytes.
  const traffic = pick(others, "bytes", "messages").find(
    (contrast) =>
      isGain(contrast) &&
      (isOfTexts || (isLarge(contrast) && !qualities.some(isGain))) &&
      (contrast.aspect !== "messages" || main.outcome === "alike"),
  );
  const prices = [...qualities, ...pick(others, "bytes")].filter(
    (contrast) => contrast.outcome === "worse" && (isOfTexts || isLarge(contrast) || traffic?.aspect === "messages"),
  );
  return { subject, main, gains: [...qualities.filter(isGain), ...(traffic ? [traffic] : [])], prices };
}
