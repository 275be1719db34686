/**
 * Turns texts into vectors as Python's sentence-transformers does: prompt, tokens, transformer, pooling and normalisation.
 * Source: N. Reimers, I. Gurevych, "Sentence-BERT", EMNLP 2019.
 */

import { sumBy } from "../../base/sums.ts";
import { damagedModel } from "./model-errors.ts";
import { MODEL_FILES, type ModelSettings } from "./model-settings.ts";
import type { TensorOps } from "./products.ts";
import { loadTransformer, type TokenisedTexts, type Weights } from "./transformer.ts";
import { transformerOperations } from "./transformer-cost.ts";

export interface SentenceNetwork {
  /**
   * Returns each text's vector, and the operations that it takes. A text is cut at the model's limit of tokens.
   * @throws EncoderError if the weights are damaged
   */
  encode(texts: readonly string[]): { vector: Float32Array; operations: number }[];
}

/** Our limit on the tokens that are stacked, which bounds the memory. A longer text goes alone. */
const BATCH_TOKENS = 256;
/** From `torch.nn.functional.normalize`. */
const MIN_NORM = 1e-12;

/**
 * @param prompt precedes each text
 * @throws EncoderError
 */
export function createSentenceNetwork(
  tf: TensorOps,
  settings: ModelSettings,
  tokenise: (text: string) => number[],
  weights: Weights,
  prompt = settings.defaultPrompt,
): SentenceNetwork {
  const transform = loadTransformer(tf, settings, weights);
  const summarise = (rows: Float32Array) => ({
    vector: pool(rows, settings),
    operations: transformerOperations(settings, rows.length / settings.width),
  });
  return {
    encode: (texts) =>
      toBatches(texts.map((text) => tokenise(prompt + text))).flatMap((batch) => transform(batch).map(summarise)),
  };
}

function toBatches(texts: TokenisedTexts): TokenisedTexts[] {
  const batches: (readonly number[])[][] = [];
  let room = 0;
  for (const ids of texts) {
    if (ids.length > room) {
      batches.push([]);
      room = BATCH_TOKENS;
    }
    batches.at(-1)!.push(ids);
    room -= ids.length;
  }
  return batches;
}

function pool(rows: Float32Array, { width, pooling, isNormalised }: ModelSettings): Float32Array {
  const tokens = pooling === "cls" ? 1 : rows.length / width;
  const mean = new Float64Array(width);
  for (let token = 0; token < tokens; token++)
    for (let at = 0; at < width; at++) mean[at] += rows[token * width + at] / tokens;
  const norm = Math.sqrt(sumBy(mean, (value) => value * value));
  if (!Number.isFinite(norm))
    throw damagedModel(`the weights in ${MODEL_FILES.weights} give a vector that is not finite`);
  return new Float32Array(isNormalised ? mean.map((value) => value / Math.max(norm, MIN_NORM)) : mean);
}
