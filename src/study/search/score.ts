/** Scores a candidate's runs for the search: what it gains in the objective, and how much of each limit it uses. */

import type { Diagnostic, DiagnosticCode } from "../../../models/base/diagnostics/diagnostic.ts";
import { ln } from "../../../models/base/maths.ts";
import { describeMetric, MISSED_ALARMS } from "../../run/metrics/registry.ts";
import { meanOf } from "../../run/statistics/averages.ts";
import {
  checkLimit,
  estimateQuantity,
  type Limit,
  MAX_EXTRA_MISS_RATE,
  MIN_RELATIVE_PDR,
  readBySeed,
  type StudyQuestion,
} from "../conclusion/index.ts";
import type { Arm } from "../study.ts";

/** The fresh seeds of a scenario without `repeat`. Our choice: intervals of a few per cent. */
export const FRESH_SEEDS = 12;

/** One setting's runs on the first few seeds of the search. */
export interface Trial {
  readonly arm: Arm;
  /** By seed. */
  readonly diagnostics: readonly (readonly Diagnostic[])[];
}

/** What a dial can spend. */
export type Spent = "latency" | "error";

export interface Score {
  /** About the logarithm of the objective, such that more is better. */
  readonly gain: number;
  /** The objective's mean. */
  readonly objective: number;
  /** For each bound, the share of it that the mean uses: 1 at the limit. */
  readonly loads: readonly number[];
  /** What the uncertainty of the choosing seeds adds to each load. */
  readonly margins: readonly number[];
}

/** A stated limit, or a part of the default reliability target. */
interface Bound {
  readonly limit: Limit;
  /** Whether a run without a value meets it, as one without alarms misses none. */
  readonly isMetIfUnknown: boolean;
  readonly needsMargin: boolean;
}

/** Warnings by which a setting abandons nodes, or has a result that cannot be projected. */
const DISQUALIFYING: readonly DiagnosticCode[] = [
  "unreachable-nodes",
  "ttl-too-low",
  "hop-limit",
  "no-route",
  "lost",
  "deaf-subscribers",
  "children",
  "unequal-roles",
  "startup-unfinished",
  "queues-growing",
  "congestion",
];
/** The share of the seeds that may have one. Our choice, as are the next three. */
const DISQUALIFIED_SHARE = 0.25;
/** A larger load tells no more, and would outweigh all else. */
const LOAD_MAX = 20;
/** Until a candidate has all choosing seeds, its margin is predicted as this many of their standard errors. */
const STANDARD_ERRORS = 2;
/** The standard normal quantiles for 95 %. */
const [Z_ONE_SIDED, Z_TWO_SIDED] = [1.645, 1.96];
/** Below this share of the start's objective, gains count linearly, so that zero and negative values have one too. */
const LINEAR_SHARE = 0.01;

/** The dial that a metric holds back, if any. */
export function spentBy(metric: string): Spent | undefined {
  if (/(?:[lL]atencyS|detectionDelayS|messageDelayS)\./.test(metric)) return "latency";
  return /nrmse|rmse|error|missed|unheard|falseAlarms|accuracy|recall/i.test(metric) ? "error" : undefined;
}

export class Scorer {
  /** For each load, the dial that spends it. */
  readonly spent: readonly (Spent | undefined)[];
  readonly #question: StudyQuestion;
  readonly #bounds: readonly Bound[];
  readonly #choosingSeeds: number;
  readonly #scale: number;

  /** @param start the runs of the first setting */
  constructor(question: StudyQuestion, start: Arm, choosingSeeds: number) {
    this.#question = question;
    this.#bounds = listBounds(question);
    this.#choosingSeeds = choosingSeeds;
    this.spent = [...this.#bounds.map(({ limit }) => spentBy(limit.metric)), undefined];
    const mean = Math.abs(estimateQuantity(start, question.objective, "none")?.mean ?? 1);
    this.#scale = LINEAR_SHARE * (mean > 0 && Number.isFinite(mean) ? mean : 1);
  }

  score({ arm, diagnostics }: Trial): Score {
    const { objective } = this.#question;
    const sign = objective.isMoreBetter ? 1 : -1;
    const values = readBySeed(arm, objective);
    const gains = values.map((value) => (value === undefined ? -LOAD_MAX : sign * signedLog(value / this.#scale)));
    const used = this.#bounds.map((bound) => this.#use(arm, bound));
    const isDisqualified = (all: readonly Diagnostic[]) =>
      all.some(({ code, level }) => level === "warning" && DISQUALIFYING.includes(code));
    const disqualified = diagnostics.filter(isDisqualified).length / diagnostics.length;
    return {
      gain: meanOf(gains),
      objective: estimateQuantity(arm, objective, "none")?.mean ?? Number.NaN,
      loads: [...used.map(({ load }) => load), disqualified / DISQUALIFIED_SHARE],
      margins: [...used.map(({ margin }) => margin), 0],
    };
  }

  #use(arm: Arm, { limit, isMetIfUnknown, needsMargin }: Bound): { load: number; margin: number } {
    const { estimate } = checkLimit(arm, limit, "student");
    if (estimate === undefined) return { load: isMetIfUnknown ? 0 : LOAD_MAX, margin: 0 };
    const load = loadOf(estimate.mean, limit);
    if (!needsMargin || estimate.interval === undefined) return { load, margin: 0 };
    const { low, high } = estimate.interval;
    if (arm.worlds.length >= this.#choosingSeeds) {
      const halfWidth = Math.max(loadOf(low, limit), loadOf(high, limit)) - load;
      return { load, margin: halfWidth * predictionFactor(this.#choosingSeeds) };
    }
    const loads = readBySeed(arm, limit).flatMap((value) => (value === undefined ? [] : loadOf(value, limit)));
    const mean = meanOf(loads);
    const variance = (meanOf(loads.map((one) => (one - mean) ** 2)) * loads.length) / Math.max(1, loads.length - 1);
    return { load, margin: STANDARD_ERRORS * Math.sqrt(variance / this.#choosingSeeds) };
  }
}

/**
 * Widens a 95 % confidence interval to a one-sided 95 % prediction bound for the mean of the fresh seeds, which varies too. The search moves
 * settings up to their limits, so with the interval alone about one choice in eight would miss a limit there.
 */
function predictionFactor(choosingSeeds: number): number {
  return Math.max(1, (Z_ONE_SIDED / Z_TWO_SIDED) * Math.sqrt(1 + choosingSeeds / FRESH_SEEDS));
}

/** Protocols are tuned separately, so the default target is held against a rival that loses nothing. */
function listBounds({ limits, checksPdr, mayMiss }: StudyQuestion): Bound[] {
  const stated = limits.flatMap(({ updateMetric, ...limit }): Bound[] => [
    { limit, isMetIfUnknown: limit.metric === MISSED_ALARMS, needsMargin: true },
    ...(updateMetric ? [{ limit: { ...limit, metric: updateMetric }, isMetIfUnknown: true, needsMargin: true }] : []),
  ]);
  const target = (metric: string, comparison: Limit["comparison"], value: number): Bound => ({
    limit: { text: "", metric, comparison, value },
    isMetIfUnknown: true,
    needsMargin: false,
  });
  return [
    ...stated,
    ...(checksPdr ? [target("settledDeliveryRatio", ">=", MIN_RELATIVE_PDR)] : []),
    ...(mayMiss === 1
      ? []
      : [target(MISSED_ALARMS, "<=", typeof mayMiss === "number" ? mayMiss : MAX_EXTRA_MISS_RATE)]),
  ];
}

/** A share that must be high counts what is lost. A limit of zero, or an equality, counts the distance from it. */
function loadOf(value: number, { metric, comparison, value: limit }: Limit): number {
  const isLower = comparison.startsWith(">");
  const isShare = describeMetric(metric).unit === "share";
  const [used, allowed] = !isLower ? [value, limit] : isShare ? [1 - value, 1 - limit] : [limit, value];
  const isRatio = (isLower || comparison.startsWith("<")) && allowed > 0 && used >= 0;
  if (isRatio) return Math.min(LOAD_MAX, used / allowed);
  const excess = isLower ? limit - value : comparison.startsWith("<") ? value - limit : Math.abs(value - limit);
  return excess > 0 ? Math.min(LOAD_MAX, 2 + excess) : 0;
}

/** The inverse hyperbolic sine, bounded. */
function signedLog(value: number): number {
  const size = Math.min(Math.abs(value), 1e6);
  return Math.sign(value) * ln(size + Math.sqrt(size * size + 1));
}
