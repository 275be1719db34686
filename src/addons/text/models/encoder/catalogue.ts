/** Catalogue entries of the text encoders: `letter-grams`, `use-lite` and `network`. */

import { cosineDistance } from "../../../../../models/base/cosine-distance.ts";
import type { Codeword, Encoder } from "../../../../../models/base/encoder.ts";
import { choice, defineModel, flag, integer, type Values } from "../../../../../models/base/parameters.ts";
import type { Work } from "../../../../../models/base/work.ts";
import { type EncoderContext, EncoderError, requireTexts } from "../../../../../models/encoder/encoder-model.ts";
import { comparisonWork } from "../../../../../models/encoder/kernels/counted-kernels.ts";
import { LetterGrams } from "../../../../../models/encoder/letter-grams.ts";
import {
  quantiseByDeviation,
  quantiseByQuantile,
  quantiseToBinary,
  quantiseToInt8,
} from "../../../../../models/encoder/quantise.ts";
import { BACKENDS, type Backend } from "../../../../../models/encoder/text-encoder.ts";

// Codebook of a scenario's texts: one precomputed codeword per text index.

/** A vector at least this far from every codeword matches no text. */
const ORTHOGONAL_DISTANCE = 1;

export class TextCodebook implements Encoder {
  readonly dimensions: number;
  readonly work: Work;
  readonly language: string | undefined;
  readonly backend: Backend | undefined;
  readonly hasSteps: boolean;
  readonly #codewords: readonly Codeword[];
  /** Fast path for exact matches, the usual case; holds the first text with these components. */
  readonly #indexByComponents = new Map<string, number>();

  /**
   * @param components each text's codeword, by text index
   * @param works cost of encoding each text; a run charges the mean, since all of a node's samples have the same cost
   * @param language the only language that the encoder supports, if specified
   * @param backend the back end that computed the vectors, for neural encoders
   */
  constructor(components: readonly Int8Array[], works: readonly Work[], language?: string, backend?: Backend) {
    this.backend = backend;
    this.language = language;
    this.dimensions = components[0].length;
    this.hasSteps = components.some((vector) => vector.some((one) => Math.abs(one) > 1));
    this.#codewords = components.map((one) => ({ components: one }));
    components.forEach((one, index) => {
      const key = componentsKey(one);
      if (!this.#indexByComponents.has(key)) this.#indexByComponents.set(key, index);
    });
    this.work = meanWork(works, comparisonWork(this.dimensions));
  }

  encode(text: number): Codeword {
    return this.#codewords[text];
  }

  distance(a: Codeword, b: Codeword): number {
    return a === b ? 0 : cosineDistance(a.components, b.components);
  }

  /** Returns the index of the nearest text (the first on ties). */
  decode(components: Int8Array): number {
    if (components.length !== this.dimensions) return Number.NaN;
    return this.#indexByComponents.get(componentsKey(components)) ?? this.#nearest(components);
  }

  recognise(components: Int8Array): Codeword {
    return this.#codewords[this.decode(components)] ?? { components };
  }

  /** Always NaN: semantic distance has no unit. */
  distanceInSensorUnits(): number {
    return Number.NaN;
  }

  #nearest(components: Int8Array): number {
    let nearest = Number.NaN;
    let minDistance = ORTHOGONAL_DISTANCE;
    this.#codewords.forEach((codeword, index) => {
      const distance = cosineDistance(codeword.components, components);
      if (distance >= minDistance) return;
      minDistance = distance;
      nearest = index;
    });
    return nearest;
  }
}

/** Map key with one character per component. */
function componentsKey(components: Int8Array): string {
  let key = "";
  for (const component of components) key += String.fromCharCode(component + 128);
  return key;
}

function meanWork(works: readonly Work[], comparison: Work): Work {
  const mean = (select: (work: Work) => number) =>
    Math.round(works.reduce((sum, work) => sum + select(work), 0) / works.length + select(comparison));
  return {
    operations: mean((work) => work.operations),
    bytes: mean((work) => work.bytes),
    modelBytes: mean((work) => work.modelBytes ?? 0),
    forAccelerator: true,
  };
}

/** Quantisation for each value of the `form` setting. */
const FORMS = {
  ternary: (vector: ArrayLike<number>) => quantiseByDeviation(vector, 0.3),
  sparse: (vector: ArrayLike<number>) => quantiseByQuantile(vector, 0.7),
  binary: quantiseToBinary,
  steps: quantiseToInt8,
};

const form = choice(Object.keys(FORMS) as (keyof typeof FORMS)[], {
  default: "ternary",
  doc: "Quantisation of components: −1, 0 and 1 (ternary; sparse has 70 % zeros), −1 and 1 (binary), or 255 steps. The protocol's vector must carry it: trit5, binary or i8.",
  source: "SEP Level 1: ternary, 0 within 0.3 standard deviations",
});

const projection = integer({
  minimum: 1,
  maximum: 65_536,
  optional: true,
  doc: "Output dimension of a sparse random projection (additions only). Default: no projection.",
});

const numbers = flag({
  optional: true,
  doc: "Whether numbers in a text are encoded. false: texts that differ in numbers alone are the same, so that neither a new reading nor the number of a machine counts as a change; codes such as E218 are kept. Default: true.",
});

const backend = choice(BACKENDS, {
  default: "wasm",
  doc: "The TensorFlow.js back end that computes the vectors: wasm gives the same bits on every machine; native is faster, needs @tensorflow/tfjs-node, and its last bits differ between machines.",
  source: "own choice: reproducible results",
});

function preprocessTexts(texts: readonly string[], hasNumbers: boolean | undefined): readonly string[] {
  return hasNumbers === false ? texts.map(withoutNumbers) : texts;
}

/** Limit on the components of all texts together. Our choice: half a gigabyte. */
const MAX_COMPONENTS = 500_000_000;

export const letterGrams = defineModel({
  summary: "Encodes texts by letter trigrams: cheap, but does not capture synonyms",
  source: "P. Kanerva, J. Kristoferson, A. Holst, CogSci 2000; A. Joshi, J. Halseth, P. Kanerva, QI 2016",
  parameters: {
    dimensions: integer({
      minimum: 1,
      maximum: 32_768,
      default: 384,
      doc: "Vector dimension.",
      source: "SEP Level 1, size of the MiniLM embeddings that it carries",
    }),
    form,
    numbers,
  },
  build({ dimensions, form, numbers }, context: EncoderContext): TextCodebook {
    const texts = preprocessTexts(requireTexts(context).texts, numbers);
    if (texts.length * dimensions > MAX_COMPONENTS)
      throw new EncoderError(
        `${texts.length} texts of ${dimensions} dimensions would take more than half a gigabyte.`,
        ["dimensions"],
        `Use at most ${Math.floor(MAX_COMPONENTS / texts.length)}.`,
      );
    const letters = new LetterGrams(dimensions);
    return new TextCodebook(
      texts.map((text) => FORMS[form](letters.vectorOf(text))),
      texts.map((text) => letters.workOf(text)),
    );
  },
});

const neuralSettings = { form, projection, numbers, backend };

export const useLite = defineModel({
  summary: "Encodes English sentences with the Universal Sentence Encoder lite; needs optional packages",
  source: "D. Cer et al., Universal Sentence Encoder, arXiv 1803.11175, 2018",
  parameters: neuralSettings,
  build: (settings, context: EncoderContext) => buildNeuralCodebook("use-lite", settings, context, "English"),
});

export const network = defineModel({
  summary: "Encodes texts with a custom neural network, in TensorFlow.js' format",
  source: "own definition",
  parameters: {
    model: {
      type: "file",
      doc: "The network's model.json, with its weights and its vocabulary (vocab.json) in the same folder.",
    },
    ...neuralSettings,
  },
  build: (settings, context: EncoderContext) => buildNeuralCodebook(settings.model, settings, context),
});

/** @param language the only language that the encoder supports */
function buildNeuralCodebook(
  model: string,
  { form, projection, numbers, backend }: Values<typeof neuralSettings>,
  context: EncoderContext,
  language?: string,
): TextCodebook {
  const texts = preprocessTexts(requireTexts(context).texts, numbers);
  if (context.encoded === undefined) throw new Error("Neural encoders must be loaded before the world is built.");
  const encoded = context.encoded(projection === undefined ? model : `${model}:${projection}`, texts, backend);
  return new TextCodebook(
    encoded.map(({ vector }) => FORMS[form](vector)),
    encoded.map(({ work }) => work),
    language,
    backend,
  );
}

/** Matches numbers with sign, decimals or grouping, and times of day: "-4.5", "1,204", "12:30". Skips digits in codes such as E218. */
const NUMBER = /(?<![\p{L}\p{N}_-])[+\u2212-]?\p{N}+(?:[.,:/]\p{N}+)*(?![\p{L}\p{N}_])/gu;

/** Replaces each number in a text with `#`. */
export function withoutNumbers(text: string): string {
  return text.replace(NUMBER, "#");
}
