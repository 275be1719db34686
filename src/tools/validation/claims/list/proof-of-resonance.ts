/** Claims about Proof-of-Resonance. */

import { type ChainStudy, type Mean, studyChains } from "../../../../addons/sockets/por/chain-study.ts";
import { type SoloAnswer, studyGain, type Turn } from "../../../../addons/sockets/por/gain-study.ts";
import { studyVectors } from "../../../../addons/sockets/por/vector-study.ts";
import { lockChain, REFERENCE_CHAIN_SETTINGS, REFERENCE_LENGTH } from "../../../../addons/sockets/protocol/chain.ts";
import { MESSAGE_PAIRS } from "../../../../addons/text/encoders/message-pairs.ts";
import { openEncoder } from "../../../../addons/text/neural/open-encoder.ts";
import type { Case, Chapter, Claim, Found } from "../claim.ts";
import { arithmetic, reckoned, simulation, typical } from "../trials.ts";
import { SOURCES } from "./published-sources.ts";

/** Cache of the studies that several figures share, by noise level. */
const studies = new Map<number, ChainStudy>();

/** A figure over 200 chains, as `resonance por chain` reports it. */
const chains = (when: string, noiseLevel: number, figure: (study: ChainStudy) => Mean): Case => ({
  when,
  by: "simulation",
  command: `npx resonance por chain --noise-level ${noiseLevel}`,
  find: (): Found => {
    const study = studies.get(noiseLevel) ?? studyChains({ noiseLevel });
    studies.set(noiseLevel, study);
    const { mean: value, low, high } = figure(study);
    return { value, low, high, over: `${study.chains} chains of ${study.chainLength} values` };
  },
});
const AS_PUBLISHED = "noise is 0.03, as published";
/** Ten times the published noise: own choice. */
const STRONG_NOISE = 0.3;

const atEachNoise = (figure: (study: ChainStudy) => Mean): readonly Case[] => [
  chains(AS_PUBLISHED, REFERENCE_CHAIN_SETTINGS.noise, figure),
  chains(`noise is ${STRONG_NOISE}`, STRONG_NOISE, figure),
];

/** Removes floating-point noise. */
const rounded = (value: number): number => Math.round(value * 1e9) / 1e9;

/**
 * The difference between a locking step and a gradient-descent step on the squared differences between neighbours, with a step
 * size of a third of the coupling strength; in percent of the larger of the two.
 */
function gradientDeviationPercent(): number {
  const chain = Float64Array.from({ length: REFERENCE_LENGTH }, (_, i) => ((i * i * 7) % 23) / 11 - 1);
  const locked = lockChain(chain, REFERENCE_CHAIN_SETTINGS.strength);
  let apart = 0;
  let largest = 0;
  for (let i = 1; i < chain.length - 1; i++) {
    const slope = 2 * chain[i] - chain[i - 1] - chain[i + 1];
    const step = locked[i] - chain[i];
    const descent = (-REFERENCE_CHAIN_SETTINGS.strength / 3) * slope;
    apart = Math.max(apart, Math.abs(step - descent));
    largest = Math.max(largest, Math.abs(step), Math.abs(descent));
  }
  return rounded((100 * apart) / largest);
}

/** The margin between the least similar of 100 related pairs and the most similar of 100 unrelated ones. */
function separationMargin(steps: number): Found {
  const { related, unrelated } = studyVectors({ steps });
  const apart = rounded(related.coherenceAfter.lowest - unrelated.coherenceAfter.highest);
  return { ...reckoned(apart), over: "100 pairs of each kind" };
}

/** The mean coherence of MiniLM's vectors for the shipped pairs of messages with one similarity score. */
async function sentenceCoherence(score: number, stage: "coherenceBefore" | "coherenceAfter"): Promise<Found> {
  const pairs = MESSAGE_PAIRS.filter((pair) => pair.score === score);
  const encoder = await openEncoder("minilm");
  const vectors = await encoder.vectorsOf(pairs.flatMap(({ first, second }) => [first, second]));
  const values = pairs.map(
    (_, i) => studyVectors({ pair: [[...vectors[2 * i]], [...vectors[2 * i + 1]]], pairs: 1 }).related[stage].lowest,
  );
  return typical(values.map(rounded), `${pairs.length} model-written, model-labelled pairs`);
}

/** PoR-Gain of three turns by the published formula, in percent. */
function gainPercent(soloScore: number, text: string): number {
  const solo: SoloAnswer = { task_id: "task", task_score: soloScore };
  const turn: Turn = { input: text, a_output: text, b_output: text };
  return 100 * studyGain([solo], [{ task_id: "task", turns: [turn, turn, turn] }]).meanGain;
}

const locking = (nodes: number, columns: number) => ({
  file: "por-locking.yaml",
  set: [
    `nodes.count=${nodes}`,
    `nodes.placement.columns=${columns}`,
    "duration=3 min",
    "faults=null",
    "radio.listening.afterCorruptCopy=listen",
    "protocols={ beacons-only: { kind: por } }",
  ],
});
const SIZES = [
  [24, 6],
  [100, 10],
  [400, 20],
] as const;

const atEachSize = (metric: "orderParameter" | "lockTimeS"): readonly Case[] =>
  SIZES.map(([nodes, columns]) =>
    simulation(`there are ${nodes} nodes`, [locking(nodes, columns)], (found) => found["beacons-only"][metric]!),
  );

const claims: readonly Claim[] = [
  {
    number: 45,
    says: "Systems converge toward low noise, high stability, minimal drift and strong coherence.",
    source: SOURCES.por,
    conditions: "a chain of 64 values, 200 iterations; noise is a setting, 0.03 unless another is given",
    trials: [
      {
        what: "growth of stability, which is 1 less the variance of the differences between neighbours",
        unit: "",
        claimed: { is: "at least", printed: "0.00", isReading: true },
        cases: atEachNoise(({ growth }) => growth.stability),
      },
      {
        what: "growth of coherence",
        unit: "",
        claimed: { is: "at least", printed: "0.00", isReading: true },
        cases: atEachNoise(({ growth }) => growth.coherence),
      },
      {
        what: "growth of drift, which is how far values move in an iteration",
        unit: "",
        claimed: { is: "at most", printed: "0.00", isReading: true },
        cases: atEachNoise(({ growth }) => growth.phaseDrift),
      },
      {
        what: "mean square of how far the ends walk on in the second half",
        unit: "",
        cases: [
          chains("there is no noise", 0, ({ lateGrowth }) => lateGrowth.endsMovedSquared),
          chains(AS_PUBLISHED, REFERENCE_CHAIN_SETTINGS.noise, ({ lateGrowth }) => lateGrowth.endsMovedSquared),
        ],
      },
    ],
    remark:
      "“Converge toward” is read as: these figures become better. It does not ask that the chain comes to rest. With noise it does not: its ends have neighbours on one side only, and locking does not hold them.",
  },
  {
    number: 46,
    says: "Resonance optimisation replaces the minimisation of a loss.",
    source: SOURCES.por,
    conditions: "none",
    trials: [
      {
        what: "how far a locking step is from a step of gradient descent",
        unit: "%",
        claimed: { is: "at least", printed: "1", isReading: true },
        cases: [arithmetic("the loss is the sum of squared differences between neighbours", gradientDeviationPercent)],
      },
    ],
    remark:
      "Where both steps are the same, the chain minimises a loss. Its ends are left out, since locking does not move them.",
  },
  {
    number: 47,
    says: "Phases synchronise.",
    source: SOURCES.por,
    conditions: "a chain; nodes with clocks and radios are our addition",
    standIn: "our phase-locking nodes, not the published chain",
    trials: [
      {
        what: "order parameter after 3 minutes, 1 being all in step",
        unit: "",
        claimed: { is: "at least", printed: "0.99", isReading: true },
        cases: atEachSize("orderParameter"),
      },
      {
        what: "time until all are in step",
        unit: "s",
        cases: atEachSize("lockTimeS"),
      },
    ],
    remark: "The nodes follow a rule of ours that grew out of the published one.",
  },
  {
    number: 48,
    says: "Coherence tells how well an image and a text resonate.",
    source: SOURCES.por,
    conditions: "150 steps",
    trials: [
      {
        what: "coherence of related vectors, beyond that of unrelated ones",
        unit: "",
        claimed: { is: "at least", printed: "0.01", isReading: true },
        cases: [1, 10, 150].map((steps) => ({
          when: steps === 1 ? "they make one step towards each other" : `they make ${steps} steps towards each other`,
          by: "simulation",
          command: `npx resonance por vectors --steps ${steps}`,
          find: () => separationMargin(steps),
          isBeside: steps !== 150,
        })),
      },
      {
        what: "coherence of two sentences, by MiniLM",
        unit: "",
        cases: (
          [
            ["they mean the same, before the first step", 5, "coherenceBefore"],
            ["they are unrelated, before the first step", 0, "coherenceBefore"],
            ["they mean the same, after 150 steps", 5, "coherenceAfter"],
            ["they are unrelated, after 150 steps", 0, "coherenceAfter"],
          ] as const
        ).map(([when, score, stage]) => ({ when, by: "simulation", find: () => sentenceCoherence(score, stage) })),
      },
    ],
    remark:
      "Vectors are drawn or come from sentences, since no encoder of images is shipped. The published code lacks a coherence of two vectors, so we take their cosine. The rule pulls any two vectors together.",
  },
  {
    number: 49,
    says: "Two models that answer in turns are better than one, which PoR-Gain measures.",
    source: SOURCES.por,
    conditions: "GPT-4.1 and its small version",
    trials: [
      {
        what: "PoR-Gain of three turns, by the published formula",
        unit: "%",
        cases: [
          arithmetic("one model alone has a score of 0, as the published program writes", () => gainPercent(0, "Yes.")),
          arithmetic("one model alone has a score of 0.5", () => gainPercent(0.5, "Yes.")),
          arithmetic("it has 0.5, and all answers in turns are empty", () => gainPercent(0.5, "")),
        ],
      },
    ],
    untried: {
      because: "cannot be tested here",
      reason:
        "No answers of these models were published. The published programs write placeholders, and say so; their formula looks at the number of turns alone.",
    },
  },
  {
    number: 50,
    says: "“PoR stability: validated.”",
    source: SOURCES.por,
    conditions: "a badge",
    untried: { because: "cannot be tested here", reason: "What was validated, and how, is not said." },
  },
];

export const proofOfResonance: Chapter = { title: "Proof-of-Resonance", claims };
