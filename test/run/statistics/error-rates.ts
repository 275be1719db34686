/**
 * How often a rule declares what is not so. Worlds are drawn from real differences, moved so that the truth is known, and
 * the rule is asked after each of them: one wrong answer on the way makes a study wrong.
 */
import seedrandom from "seedrandom";
import { summarizeSample } from "../../../src/run/statistics/confidence-sequence.ts";
import {
  type ComparisonOutcome,
  comparePaired,
  ELIMINATION_MIN_SEEDS,
  isClearlyWorse,
} from "../../../src/run/statistics/paired-comparison.ts";
import { tFactor } from "../../../src/run/statistics/t-sequence.ts";
import { EQUIVALENCE_MARGIN } from "../../../src/study/conclusion/cost-metric.ts";
import real from "./real-pairs.json" with { type: "json" };

export const ALPHA = 0.05;
/** The log ratio at which two stop being practically equal. */
export const LIMIT = -Math.log(1 - EQUIVALENCE_MARGIN);

export interface Pairs {
  readonly name: string;
  readonly logRatios: readonly number[];
}

/** What two protocols needed in the same worlds, as `test/bench/real-pairs.ts` found it. */
export const REAL_PAIRS: readonly Pairs[] = real.pairs;

/** Of what the truth is said: of the typical world (the median), or of the average. */
export type Centre = "median" | "mean";

/** Differences moved so that their centre is the truth. */
export function recentred(values: readonly number[], truth: number, centre: Centre = "median"): readonly number[] {
  const sorted = values.toSorted((a, b) => a - b);
  const half = sorted.length / 2;
  const middle =
    centre === "mean"
      ? values.reduce((sum, value) => sum + value, 0) / values.length
      : (sorted[Math.ceil(half) - 1]! + sorted[Math.floor(half)]!) / 2;
  return values.map((value) => value - middle + truth);
}

/** What a storm does: three times the energy. */
const STORM = Math.log(3);
const ORDINARY_PER_STORM = 9;

/** The same differences, with a storm in one world of ten. */
export function withStorms(values: readonly number[]): readonly number[] {
  const ordinary = Array.from({ length: ORDINARY_PER_STORM }, () => values).flat();
  return [...ordinary, ...values.map((value) => value + STORM)];
}

/** A rule that says who needs less. */
export type Judge = (ratios: readonly number[]) => ComparisonOutcome;

/** The rule of the product. */
export const judge: Judge = (ratios) => comparePaired(ratios, { alpha: ALPHA, margin: EQUIVALENCE_MARGIN }).outcome;

/** The same with `--until certain`, where one that needs far more is dropped after a few worlds. */
export const judgeWithDrops: Judge = (ratios) => droppingAfter(ELIMINATION_MIN_SEEDS)(ratios);

/** @param worlds it takes so many to drop one */
export function droppingAfter(worlds: number): Judge {
  return (ratios) => {
    if (isClearlyWorse(ratios, worlds)) return "second";
    const opposite = ratios.map((ratio) => -ratio);
    return isClearlyWorse(opposite, worlds) ? "first" : judge(ratios);
  };
}

/** The t-sequence by itself, which promises its error rate for normal differences only. */
export const tSequenceAlone: Judge = (ratios) => {
  const { mean, deviation } = summarizeSample(ratios);
  return outcomeWithin(mean, tFactor(ratios.length, ALPHA) * deviation);
};

/** Two-sided 95 % quantiles of Student's t with 1, 2, … degrees of freedom. */
const STUDENT = [
  12.706, 4.303, 3.182, 2.776, 2.571, 2.447, 2.365, 2.306, 2.262, 2.228, 2.201, 2.179, 2.16, 2.145, 2.131, 2.12, 2.11,
  2.101, 2.093, 2.086, 2.08, 2.074, 2.069, 2.064, 2.06, 2.056, 2.052, 2.048, 2.045,
];

/** The broken twin: the interval of every textbook, right when looked at once. */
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

/** The share of studies in which the rule declares something wrong after any of the worlds. */
export function errorRate({ truth, population, worlds, studies, judge }: Trial): number {
  const draw = seedrandom("error rate");
  const isWrong = (outcome: ComparisonOutcome) =>
    truth === 0 ? outcome === "first" || outcome === "second" : outcome === "equal" || outcome === "first";
  let wrong = 0;
  for (let study = 0; study < studies; study++) {
    const seen: number[] = [];
    while (seen.length < worlds) {
      seen.push(population[Math.floor(draw() * population.length)]!);
      if (!isWrong(judge(seen))) continue;
      wrong++;
      break;
    }
  }
  return wrong / studies;
}

/** After how many worlds studies are settled, ascending; infinite where they are not after `worlds`. */
export function worldsToSettle({ population, worlds, studies, judge }: Omit<Trial, "truth">): readonly number[] {
  const draw = seedrandom("worlds to settle");
  const one = () => {
    const seen: number[] = [];
    while (seen.length < worlds) {
      seen.push(population[Math.floor(draw() * population.length)]!);
      if (judge(seen) !== "open") return seen.length;
    }
    return Number.POSITIVE_INFINITY;
  };
  return Array.from({ length: studies }, one).sort((a, b) => a - b);
}
