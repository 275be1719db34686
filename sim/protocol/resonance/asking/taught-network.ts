/** Trains the models of a question-answering network and builds its query routing, by vector or by keyword. */

import type { Encoder } from "../../../base/encoder.ts";
import { unless } from "../../../base/errors.ts";
import type { Lesson, TextTable } from "../../../base/texts.ts";
import type { Work } from "../../../host.ts";
import { type Packing, VectorError } from "../vector/packing.ts";
import type { AskingNetwork } from "./asking-network.ts";
import { Keywords } from "./keywords.ts";
import { critiqueOf, type Learning } from "./learner.ts";
import { LearntModel } from "./learnt-model.ts";

/** Training data and settings. */
export interface Taught {
  /** The `who` setting. */
  readonly who: "most-alike" | "keywords" | "all" | "gateway";
  readonly specialists: readonly string[];
  /** Model capacity, in weights. */
  readonly weights: number;
  readonly encoder: Encoder;
  readonly packing: Packing;
  readonly texts: TextTable;
  readonly lessons: readonly Lesson[];
  /** `undefined` if nodes do not learn. */
  readonly learning: Learning | undefined;
  readonly answerBytes: number;
}

export const NO_WORK: Work = { operations: 0, bytes: 0 };
const UNLIMITED = Number.POSITIVE_INFINITY;

/**
 * Trains the models and builds the shared configuration.
 * @throws VectorError if the packing cannot carry the encoder's output; RangeError if models are too small
 */
export function taughtNetwork(taught: Taught): AskingNetwork {
  const { specialists, lessons, answerBytes } = taught;
  const models = modelsOf(taught);
  return {
    specialists,
    models,
    answerBytes,
    correctionOf: correctionsBy(models[0], taught.learning),
    textOf: (answer) => lessons.find((one) => one.answer === answer)?.text ?? Number.NaN,
    ...(taught.who === "keywords" ? byKeywords(taught) : byVectors(taught)),
  };
}

/** A model for each specialist, or one for the gateway. */
function modelsOf(taught: Taught): readonly LearntModel[] {
  const { who, specialists, lessons, learning } = taught;
  const isOfAll = who === "all" || who === "gateway";
  // A teaching gateway uses all components; the size limit applies to the learners.
  const weights = learning === undefined ? taught.weights : UNLIMITED;
  return Array.from({ length: Math.max(1, specialists.length) }, (_, part) => {
    const own = lessons.filter(({ topic }) => isOfAll || topic === part);
    const examples = own.map(({ text, answer }) => ({ vector: vectorAt(taught, text), class: answer }));
    return new LearntModel(examples, { weights, part });
  });
}

function correctionsBy(model: LearntModel, learning: Learning | undefined): AskingNetwork["correctionOf"] {
  if (learning === undefined || learning.from === "labels") return () => undefined;
  const { middles } = model;
  return (question, answer, n) => {
    const own = learning.from === "critiques" ? middles.find(([name]) => name === answer) : undefined;
    const [name, middle] = own ?? middles[n % middles.length];
    return critiqueOf(question, middle, name);
  };
}

/** Query encoding and specialist selection. */
type Asking = Pick<AskingNetwork, "queryOf" | "vectorOf" | "readingWork" | "choiceWork" | "chosenFor">;

function byVectors(taught: Taught): Asking {
  const { who, specialists, lessons, packing, encoder } = taught;
  const router = new LearntModel(
    lessons.map(({ text, topic }) => ({ vector: vectorAt(taught, text), class: topic })),
    { weights: UNLIMITED, part: 0 },
  );
  const vectorOf = (query: Uint8Array) => unless([VectorError], () => packing.decode(query, encoder.dimensions));
  return {
    queryOf: (text) => packing.encode(encoder.encode(text, 0).components),
    vectorOf,
    readingWork: NO_WORK,
    choiceWork: who === "all" ? NO_WORK : router.work,
    chosenFor(query) {
      if (who === "all") return [...specialists.keys()];
      const vector = vectorOf(query);
      return vector && [router.classOf(vector)];
    },
  };
}

/** The query is the text itself, which the answering node encodes. */
function byKeywords(taught: Taught): Asking {
  const { encoder, texts, lessons } = taught;
  const keywords = new Keywords(lessons.map(({ text, topic }) => ({ text: texts.textOf(text), topic })));
  const [toUtf8, fromUtf8] = [new TextEncoder(), new TextDecoder()];
  return {
    queryOf: (text) => toUtf8.encode(texts.textOf(text)),
    vectorOf(query) {
      const text = texts.numberOf(fromUtf8.decode(query));
      return text === undefined ? undefined : vectorAt(taught, text);
    },
    readingWork: encoder.work,
    // A lookup per word is negligible beside frame handling.
    choiceWork: NO_WORK,
    chosenFor: (query) => [keywords.topicOf(fromUtf8.decode(query))],
  };
}

/** A text's vector after packing and unpacking. */
function vectorAt({ encoder, packing }: Taught, text: number): ArrayLike<number> {
  return packing.decode(packing.encode(encoder.encode(text, 0).components), encoder.dimensions);
}
