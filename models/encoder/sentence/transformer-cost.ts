/**
 * Computational cost of a transformer encoder, such as MiniLM or the Universal Sentence Encoder.
 * Each layer multiplies every token by the query, key, value and output matrices (width × width) and two feed-forward matrices (width ×
 * inner), and computes attention between all tokens. Sums, normalisation and softmax add a few percent and are ignored.
 * Source: A. Vaswani et al., "Attention is all you need", NeurIPS 2017, 3.
 */

export interface TransformerShape {
  readonly layers: number;
  /** Hidden size. */
  readonly width: number;
  /** Feed-forward size. */
  readonly inner: number;
}

/** From sentence-transformers/all-MiniLM-L6-v2, config.json. */
export const MINI_LM: TransformerShape = { layers: 6, width: 384, inner: 1536 };

/** The weights of the layers' matrices. */
export function transformerWeights({ layers, width, inner }: TransformerShape): number {
  return layers * (4 * width * width + 2 * width * inner);
}

/** The operations for a text of `tokens` tokens. */
export function transformerOperations(shape: TransformerShape, tokens: number): number {
  const comparisons = shape.layers * 2 * tokens * tokens * shape.width;
  return 2 * (tokens * transformerWeights(shape) + comparisons);
}
