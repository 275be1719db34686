/** What becomes of the published Proof-of-Resonance chain, over many chains that differ in their start and noise. */
import { setupStream } from "../../../sim/base/chance.ts";
import { normalFromUniforms } from "../../../sim/base/maths.ts";
import { REFERENCE, REFERENCE_LENGTH, ResonanceChain } from "../../../sim/protocol/resonance/por/chain.ts";
import { coherence, phaseDrift, porScore, stability } from "../../../sim/protocol/resonance/por/chain-metrics.ts";
import { QuestionError } from "../../experiment/explain/explain.ts";
import { type Interval, sampleOf } from "../../experiment/statistics/interval.ts";
import { tFactor } from "../../experiment/statistics/t-sequence.ts";

/** The parameters of the published engine, under its names, and how many chains are simulated. */
export interface ChainQuestion {
  readonly chainLength: number;
  /** Standard deviation of what each iteration adds to each value. */
  readonly noiseLevel: number;
  /** Share of the way to the mean of its neighbours and itself that a value goes in an iteration. */
  readonly lockStrength: number;
  readonly iterations: number;
  readonly chains: number;
  readonly seed: string;
}

/** The published defaults; the number of chains is our own choice: they take a second. */
export const CHAIN_DEFAULTS: ChainQuestion = {
  chainLength: REFERENCE_LENGTH,
  noiseLevel: REFERENCE.noise,
  lockStrength: REFERENCE.strength,
  iterations: 200,
  chains: 200,
  seed: "por",
};

/** A mean over all chains, with the interval that holds that of endless many with 95 %. */
export interface Mean extends Interval {
  readonly mean: number;
}

/** What is measured after an iteration. */
export interface ChainFigures<Figure = Mean> {
  readonly stability: Figure;
  readonly coherence: Figure;
  readonly phaseDrift: Figure;
  readonly porScore: Figure;
  /** Mean square of how far the two ends are from where they began. */
  readonly endsMovedSquared: Figure;
}

export interface ChainStudy extends ChainQuestion {
  readonly first: ChainFigures;
  readonly halfway: ChainFigures;
  readonly last: ChainFigures;
  /** By how much each figure grew in a chain, from the first iteration to the last. */
  readonly growth: ChainFigures;
  /** The same from halfway on: zero for what has come to rest. */
  readonly lateGrowth: ChainFigures;
}

/** Above it, neighbours overshoot each other by more in each iteration: the factor of the fastest mode is 1 − 4s/3. */
const LARGEST_STRENGTH = 1.5;
/** Fewer chains tell nothing with certainty. */
const LEAST_CHAINS = 10;
/** Some minutes of work: own choice. */
const MOST_VALUES = 1e9;

/**
 * Simulates chains and measures them after the first iteration, halfway and after the last.
 * @throws QuestionError for parameters that no chain can have
 */
export function studyChains(asked: Partial<ChainQuestion> = {}): ChainStudy {
  const question = { ...CHAIN_DEFAULTS, ...asked };
  requireSound(question);
  const runs = Array.from({ length: question.chains }, (_, chain) => figuresOf(question, chain));
  const grown = (from: number) => summary(runs.map((looks) => mapped((name) => looks[2]![name] - looks[from]![name])));
  return {
    ...question,
    first: summary(runs.map((looks) => looks[0]!)),
    halfway: summary(runs.map((looks) => looks[1]!)),
    last: summary(runs.map((looks) => looks[2]!)),
    growth: grown(0),
    lateGrowth: grown(1),
  };
}

function requireSound({ chainLength, noiseLevel, lockStrength, iterations, chains }: ChainQuestion): void {
  const wholeFrom = (value: number, least: number) => Number.isSafeInteger(value) && value >= least;
  const wrong = [
    wholeFrom(chainLength, 3) || `A chain of ${chainLength} values has no interior. Give a whole number from 3 on.`,
    (noiseLevel >= 0 && noiseLevel < Number.POSITIVE_INFINITY) ||
      `Noise of ${noiseLevel} is no standard deviation. Give 0 or more.`,
    (lockStrength >= 0 && lockStrength < LARGEST_STRENGTH) ||
      `With a lock strength of ${lockStrength} values grow without end. Give 0 or more, and less than ${LARGEST_STRENGTH}.`,
    wholeFrom(iterations, 3) || `${iterations} iterations have no middle. Give a whole number from 3 on.`,
    wholeFrom(chains, LEAST_CHAINS) || `${chains} chains are too few for an estimate. Give ${LEAST_CHAINS} or more.`,
    chainLength * iterations * chains <= MOST_VALUES ||
      `${chains} chains of ${chainLength} values take too long for ${iterations} iterations. Give fewer of them.`,
  ].find((sentence) => sentence !== true);
  if (typeof wrong === "string") throw new QuestionError(wrong);
}

/** The figures of one chain after the first iteration, halfway and after the last. */
function figuresOf(question: ChainQuestion, ordinal: number): readonly ChainFigures<number>[] {
  const { chainLength, noiseLevel: noise, lockStrength: strength, iterations, seed } = question;
  const next = setupStream(`${seed}/${ordinal}`, "node");
  const normal = () => normalFromUniforms(next(), next());
  const chain = ResonanceChain.drawn({ strength, noise }, chainLength, next, normal);
  const begin = chain.values;
  const looks: ChainFigures<number>[] = [];
  for (let iteration = 1; iteration <= iterations; iteration++) {
    chain.step();
    if (iteration !== 1 && iteration !== Math.ceil(iterations / 2) && iteration !== iterations) continue;
    const { before, values } = chain;
    const moved = [0, chainLength - 1].map((end) => values[end]! - begin[end]!);
    looks.push({
      stability: stability(values),
      coherence: coherence(values),
      phaseDrift: phaseDrift(before, values),
      porScore: porScore(before, values),
      endsMovedSquared: moved.reduce((sum, distance) => sum + distance * distance, 0) / moved.length,
    });
  }
  return looks;
}

function mapped<Figure>(figure: (name: keyof ChainFigures) => Figure): ChainFigures<Figure> {
  return {
    stability: figure("stability"),
    coherence: figure("coherence"),
    phaseDrift: figure("phaseDrift"),
    porScore: figure("porScore"),
    endsMovedSquared: figure("endsMovedSquared"),
  };
}

function summary(chains: readonly ChainFigures<number>[]): ChainFigures {
  return mapped((name) => {
    const { mean, deviation } = sampleOf(chains.map((figures) => figures[name]));
    const radius = deviation * tFactor(chains.length, 0.05);
    return { mean, low: mean - radius, high: mean + radius };
  });
}
