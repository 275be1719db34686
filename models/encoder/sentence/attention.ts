/** Multi-head self-attention within one text. */
import { softmax } from "./activations.ts";
import type { NetworkSettings } from "./model-settings.ts";
import { multiply, type TensorOps } from "./products.ts";

/**
 * The distances at which MPNet's buckets of relative positions begin. They are tabulated, because the original rounds a logarithm.
 * Source: `MPNetEncoder.relative_position_bucket` in Python's transformers.
 */
const BUCKET_STARTS = [0, 1, 2, 3, 4, 5, 6, 7, 8, 12, 16, 23, 32, 46, 64, 91];
/** Earlier tokens have the first half, and later ones the second. */
export const POSITION_BUCKETS = 2 * BUCKET_STARTS.length;

/**
 * Returns a row for each token: the mixture of all tokens' values that each head chooses.
 * @param projected a row for each token, with its query, key and value side by side
 * @param positionBiases MPNet's addition to the scores, with a row for each bucket and a column for each head
 */
export function attend(
  tf: TensorOps,
  { width, heads }: NetworkSettings,
  projected: Float32Array,
  positionBiases: Float32Array | undefined,
): Float32Array {
  const tokens = projected.length / (3 * width);
  const size = width / heads;
  const scale = 1 / Math.sqrt(size);
  const [queries, keys, values] = [0, 1, 2].map(() => new Float32Array(tokens * size));
  const result = new Float32Array(tokens * width);
  for (let head = 0; head < heads; head++) {
    for (let token = 0; token < tokens; token++) {
      const start = token * 3 * width + head * size;
      for (let at = 0; at < size; at++) {
        queries[token * size + at] = projected[start + at] * scale;
        keys[at * tokens + token] = projected[start + width + at]; // transposed
        values[token * size + at] = projected[start + 2 * width + at];
      }
    }
    const scores = multiply(tf, queries, keys, size);
    if (positionBiases) addByOffset(scores, tokens, (offset) => positionBiases[bucketOf(offset) * heads + head]);
    const mixed = multiply(tf, softmax(scores, tokens), values, tokens);
    for (let token = 0; token < tokens; token++)
      for (let at = 0; at < size; at++) result[token * width + head * size + at] = mixed[token * size + at];
  }
  return result;
}

function addByOffset(scores: Float32Array, tokens: number, biasOf: (offset: number) => number): void {
  const biases = Float32Array.from({ length: 2 * tokens }, (_, at) => biasOf(at - tokens));
  for (let from = 0; from < tokens; from++)
    for (let to = 0; to < tokens; to++) scores[from * tokens + to] += biases[tokens + to - from];
}

function bucketOf(offset: number): number {
  return (offset > 0 ? BUCKET_STARTS.length : 0) + BUCKET_STARTS.findLastIndex((start) => start <= Math.abs(offset));
}
