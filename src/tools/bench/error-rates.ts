/**
 * Monte Carlo error rates of sequential decision rules. Paired differences are resampled from real runs and shifted to
 * a known true value. The rule is evaluated after every seed, and a study counts as wrong if any of these results is
 * wrong.
 */
import seedrandom from "seedrandom";
import { sumOf } from "../../../models/base/sums.ts";
import { summarizeSample } from "../../run/statistics/confidence-sequence.ts";
import {
  type ComparisonOutcome,
  comparePaired,
  ELIMINATION_MIN_SEEDS,
  isClearlyWorse,
} from "../../run/statistics/paired-comparison.ts";
import { tFactor } from "../../run/statistics/t-sequence.ts";
import { EQUIVALENCE_MARGIN } from "../../study/conclusion/index.ts";
import real from "./real-pairs.json" with { type: "json" };

export const ALPHA = 0.05;
/** The log ratio beyond which two protocols are no longer practically equivalent. */
export const LIMIT = -Math.log(1 - EQUIVALENCE_MARGIN);

export interface Pairs {
  readonly name: string;
  readonly logRatios: readonly number[];
}

/** Paired costs of two protocols on the same seeds, measured by `src/tools/bench/real-pairs.ts`. */
export const REAL_PAIRS: readonly Pairs[] = real.pairs;

/** The statistic that has the true value. */
export type Centre = "median" | "mean";

/** The differences, shifted so that their centre equals `truth`. */
export function recentred(values: readonly number[], truth: number, centre: Centre = "median"): readonly number[] {
  const sorted = values.toSorted((a, b) => a - b);
  const half = sorted.length / 2;
  const middle =
    centre === "mean" ? sumOf(values) / values.length : (sorted[Math.ceil(half) - 1] + sorted[Math.floor(half)]) / 2;
  return values.map((value) => value - middle + truth);
}

/** An outlier seed uses three times the energy. */
const OUTLIER = Math.log(3);
const ORDINARY_PER_OUTLIER = 9;

/** The same differences, with an outlier in one seed out of ten. */
export function withStorms(values: readonly number[]): readonly number[] {
  const ordinary = Array.from({ length: ORDINARY_PER_OUTLIER }, () => values).flat();
  return [...ordinary, ...values.map((value) => value + OUTLIER)];
}

/** A decision rule for which of two protocols costs less. */
export type Judge = (ratios: readonly number[]) => ComparisonOutcome;

/** The rule that the product uses. */
export const judge: Judge = (ratios) => comparePaired(ratios, { alpha: ALPHA, margin: EQUIVALENCE_MARGIN }).outcome;

/** The same with `--until certain`, which eliminates a clearly worse protocol after a few seeds. */
export const judgeWithDrops: Judge = (ratios) => droppingAfter(ELIMINATION_MIN_SEEDS)(ratios);

/** @param worlds the number of seeds needed for an elimination */
export function droppingAfter(worlds: number): Judge {
  return (ratios) => {
    if (isClearlyWorse(ratios, worlds)) return "second";
    const opposite = ratios.map((ratio) => -ratio);
    return isClearlyWorse(opposite, worlds) ? "first" : judge(ratios);
  };
}

/** The t-sequence alone, whose error rate is guaranteed only for normally distributed differences. */
export const tSequenceAlone: Judge = (ratios) => {
  const { mean, deviation } = summarizeSample(ratios);
  return outcomeWithin(mean, tFactor(ratios.length, ALPHA) * deviation);
};

/** Two-sided 95 % quantiles of Student's t with 1, 2, … degrees of freedom. */
const STUDENT = [
  12.706, 4.303, 3.182, 2.776, 2.571, 2.447, 2.365, 2.306, 2.262, 2.228, 2.201, 2.179, 2.16, 2.145, 2.131, 2.12, 2.11,
  2.101, 2.093, 2.086, 2.08, 2.074, 2.069, 2.064, 2.06, 2.056, 2.052, 2.048, 2.045,
];

/** A deliberately faulty method: the textbook t-interval, which is valid only for a single look at the data. */
export const ordinaryTInterval: Judge = (ratios) => {
  const { mean, deviation } = summarizeSample(ratios);
  const quantile = STUDENT[ratios.length - 2];
  return quantile === undefined ? "open" : outcomeWithin(mean, (quantile * deviation) / Math.sqrt(ratios.length - 1));
};

function outcomeWithin(mean: number, radius: number): ComparisonOutcome {
  if (mean - radius >= -LIMIT && mean + radius <= LIMIT) return "equal";
  if (mean + radius < 0) return "first";
  return mean - radius > 0 ? "second" : "open";
}

export interface Trial {
  /** Log ratio at the centre: 0, or {@link LIMIT}. */
  readonly truth: number;
  readonly population: readonly number[];
  readonly worlds: number;
  readonly studies: number;
  readonly judge: Judge;
}

/** The share of studies in which the rule gives a wrong result after any seed. */
export function errorRate({ truth, population, worlds, studies, judge }: Trial): number {
  const draw = seedrandom("error rate");
  const isWrong = (outcome: ComparisonOutcome) =>
    truth === 0 ? outcome === "first" || outcome === "second" : outcome === "equal" || outcome === "first";
  let wrong = 0;
  for (let study = 0; study < studies; study++) {
    const seen: number[] = [];
    while (seen.length < worlds) {
      seen.push(population[Math.floor(draw() * population.length)]);
      if (!isWrong(judge(seen))) continue;
      wrong++;
      break;
    }
  }
  return wrong / studies;
}

/**
 * The number of seeds that each study needs for a decision, ascending; infinite if it is undecided after `worlds`
 * seeds.
 */
export function worldsToSettle({ population, worlds, studies, judge }: Omit<Trial, "truth">): readonly number[] {
  const draw = seedrandom("worlds to settle");
  const trial = () => {
    const seen: number[] = [];
    while (seen.length < worlds) {
      seen.push(population[Math.floor(draw() * population.length)]);
      if (judge(seen) !== "open") return seen.length;
    }
    return Number.POSITIVE_INFINITY;
  };
  return Array.from({ length: studies }, trial).sort((a, b) => a - b);
}
