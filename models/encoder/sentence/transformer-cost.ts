/**
 * Computational cost of a transformer encoder, such as MiniLM or the Universal Sentence Encoder.
 * Each layer multiplies every token by the query, key, value and output matrices (width × width) and two feed-forward matrices (width ×
 * inner), and computes attention between all tokens. Sums, normalisation and softmax add a few percent and are ignored.
 * Source: A. Vaswani et al., "Attention is all you need", NeurIPS 2017, 3.
 */

import { BITS_PER_BYTE } from "../../base/units.ts";
import type { Work } from "../../base/work.ts";

export interface TransformerShape {
  readonly layers: number;
  /** Hidden size. */
  readonly width: number;
  /** Feed-forward size. */
  readonly inner: number;
  readonly bitsPerWeight: number;
}

/** From sentence-transformers/all-MiniLM-L6-v2, config.json, with 8-bit weights as on microcontrollers. */
export const MINI_LM: TransformerShape = { layers: 6, width: 384, inner: 1536, bitsPerWeight: 8 };

/** The weights of the layers' matrices. */
export function transformerWeights({ layers, width, inner }: Omit<TransformerShape, "bitsPerWeight">): number {
  return layers * (4 * width * width + 2 * width * inner);
}

/** The operations for a text of `tokens` tokens. */
export function transformerOperations(shape: Omit<TransformerShape, "bitsPerWeight">, tokens: number): number {
  const comparisons = shape.layers * 2 * tokens * tokens * shape.width;
  return 2 * (tokens * transformerWeights(shape) + comparisons);
}

/** Returns the cost of encoding `tokens` tokens with one-byte activations. Weights are read once for all tokens. */
export function transformerWork({ layers, width, inner, bitsPerWeight }: TransformerShape, tokens: number): Work {
  const weights = transformerWeights({ layers, width, inner });
  const modelBytes = Math.ceil((weights * bitsPerWeight) / BITS_PER_BYTE);
  // Each product reads its input and writes its output: four times width and width, inner and width, twice tokens and width.
  const activations = layers * tokens * (8 * width + 2 * (width + inner) + 2 * (tokens + width));
  return {
    operations: transformerOperations({ layers, width, inner }, tokens),
    bytes: modelBytes + activations,
    modelBytes,
    forAccelerator: true,
  };
}
