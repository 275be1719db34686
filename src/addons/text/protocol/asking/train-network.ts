/** Trains the models of a question-answering network and builds its query routing, by vector or by keyword. */

import { catchExpected } from "../../../../../models/base/codec-errors.ts";
import { type Encoder, exactVector } from "../../../../../models/base/encoder.ts";
import { sumOf } from "../../../../../models/base/sums.ts";
import type { TextTable, TrainingExample } from "../../../../../models/base/text-table.ts";
import type { Work } from "../../../../../sim/host.ts";
import { type Packing, VectorError } from "../../../../../sim/protocol/resonance/vector/packing.ts";
import { CentroidClassifier } from "./centroid-classifier.ts";
import { buildCritique, type LearningSettings } from "./online-learner.ts";
import type { QuestionNetwork } from "./question-network.ts";

/** Selects a specialist without vectors: each word of a question votes for the topics whose training texts contain it. */
export class KeywordRouter {
  /** Per word, the number of training texts of each topic that contain it. */
  readonly #counts = new Map<string, number[]>();
  readonly #topics: number;

  constructor(trainingSet: readonly { readonly text: string; readonly topic: number }[]) {
    this.#topics = Math.max(...trainingSet.map(({ topic }) => topic)) + 1;
    for (const { text, topic } of trainingSet)
      for (const word of tokenise(text)) {
        const counts = this.#counts.get(word) ?? Array.from({ length: this.#topics }, () => 0);
        counts[topic]++;
        this.#counts.set(word, counts);
      }
  }

  /** The topic with the most votes; the first on a tie. */
  classify(text: string): number {
    const votes = Array.from({ length: this.#topics }, () => 0);
    for (const word of tokenise(text)) {
      const counts = this.#counts.get(word) ?? [];
      const total = sumOf(counts);
      counts.forEach((count, topic) => {
        votes[topic] += count / total;
      });
    }
    return votes.indexOf(Math.max(...votes));
  }
}

function tokenise(text: string): ReadonlySet<string> {
  return new Set(text.toLowerCase().match(/\p{L}+/gu));
}

/** Training data and settings. */
export interface TrainingSetup {
  /** The `who` setting. */
  readonly who: "most-alike" | "keywords" | "all" | "gateway";
  readonly specialists: readonly string[];
  /** Model capacity, in weights. */
  readonly weights: number;
  readonly encoder: Encoder;
  readonly packing: Packing;
  readonly texts: TextTable;
  readonly trainingSet: readonly TrainingExample[];
  /** `undefined` if nodes do not learn. */
  readonly learning: LearningSettings | undefined;
  readonly answerBytes: number;
}

export const NO_WORK: Work = { operations: 0, bytes: 0 };
const UNLIMITED = Number.POSITIVE_INFINITY;

/**
 * Trains the models and builds the shared configuration.
 * @throws VectorError if the packing cannot carry the encoder's output; RangeError if models are too small
 */
export function trainNetwork(setup: TrainingSetup): QuestionNetwork {
  const { specialists, trainingSet, answerBytes } = setup;
  const models = trainModels(setup);
  return {
    specialists,
    models,
    answerBytes,
    correctionFor: createCorrections(models[0], setup.learning),
    answerText: (answer) => trainingSet.find((example) => example.answer === answer)?.text ?? Number.NaN,
    ...(setup.who === "keywords" ? keywordRouting(setup) : vectorRouting(setup)),
  };
}

/** A model for each specialist, or one for the gateway. */
function trainModels(setup: TrainingSetup): readonly CentroidClassifier[] {
  const { who, specialists, trainingSet, learning } = setup;
  const learnsAllTopics = who === "all" || who === "gateway";
  // A teaching gateway uses all components; the size limit applies to the learners.
  const weights = learning === undefined ? setup.weights : UNLIMITED;
  return Array.from({ length: Math.max(1, specialists.length) }, (_, index) => {
    const training = trainingSet.filter(({ topic }) => learnsAllTopics || topic === index);
    const examples = training.map(({ text, answer }) => ({ vector: receivedVector(setup, text), class: answer }));
    return new CentroidClassifier(examples, { weights, subsetIndex: index });
  });
}

function createCorrections(
  model: CentroidClassifier,
  learning: LearningSettings | undefined,
): QuestionNetwork["correctionFor"] {
  if (learning === undefined || learning.from === "labels") return () => undefined;
  const { centroids } = model;
  return (question, answer, n) => {
    const match = learning.from === "critiques" ? centroids.find(([label]) => label === answer) : undefined;
    const [name, centroid] = match ?? centroids[n % centroids.length];
    return buildCritique(question, centroid, name);
  };
}

/** Query encoding and specialist selection. */
type QueryRouting = Pick<QuestionNetwork, "queryOf" | "vectorOf" | "readingWork" | "choiceWork" | "chosenFor">;

function vectorRouting(setup: TrainingSetup): QueryRouting {
  const { who, specialists, trainingSet, packing, encoder } = setup;
  const router = new CentroidClassifier(
    trainingSet.map(({ text, topic }) => ({ vector: receivedVector(setup, text), class: topic })),
    { weights: UNLIMITED, subsetIndex: 0 },
  );
  const vectorOf = (query: Uint8Array) => catchExpected([VectorError], () => packing.decode(query, encoder.dimensions));
  return {
    queryOf: (text) => packing.encode(exactVector(encoder.encode(text, 0))),
    vectorOf,
    readingWork: NO_WORK,
    choiceWork: who === "all" ? NO_WORK : router.work,
    chosenFor(query) {
      if (who === "all") return [...specialists.keys()];
      const vector = vectorOf(query);
      return vector && [router.classify(vector)];
    },
  };
}

/** The query is the text itself, which the answering node encodes. */
function keywordRouting(setup: TrainingSetup): QueryRouting {
  const { encoder, texts, trainingSet } = setup;
  const keywords = new KeywordRouter(trainingSet.map(({ text, topic }) => ({ text: texts.textOf(text), topic })));
  const toUtf8 = new TextEncoder();
  const fromUtf8 = new TextDecoder();
  return {
    queryOf: (text) => toUtf8.encode(texts.textOf(text)),
    vectorOf(query) {
      const text = texts.numberOf(fromUtf8.decode(query));
      return text === undefined ? undefined : receivedVector(setup, text);
    },
    readingWork: encoder.work,
    // A lookup per word is negligible beside frame handling.
    choiceWork: NO_WORK,
    chosenFor: (query) => [keywords.classify(fromUtf8.decode(query))],
  };
}

/** A text's vector after packing and unpacking. */
function receivedVector({ encoder, packing }: TrainingSetup, text: number): ArrayLike<number> {
  return packing.decode(packing.encode(exactVector(encoder.encode(text, 0))), encoder.dimensions);
}
