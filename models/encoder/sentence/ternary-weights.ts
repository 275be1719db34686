/**
 * Rounds weights to −1, 0 and 1 by a threshold, with one scale for each row.
 * Source: F. Li et al., "Ternary Weight Networks", arXiv 1605.04711, 2016.
 */
import type { Weights } from "./transformer.ts";

/** Weights within this share of their row's mean magnitude become 0. Our choice: it is near the least squared error for normal weights. */
const ZERO_SHARE = 0.75;

/** A row's weights are approximately `scale` times its trits. */
export interface TernaryRow {
  readonly trits: Int8Array;
  /** The mean magnitude of the weights whose trit is not 0, which minimises the squared error. It is 0 for a row of zeros. */
  readonly scale: number;
}

/** Rounds one row. A row that is already ternary keeps its values, and one that is not finite gets a scale that is not finite. */
export function roundRow(row: ArrayLike<number>): TernaryRow {
  let total = 0;
  for (let at = 0; at < row.length; at++) total += Math.abs(row[at]);
  const limit = (ZERO_SHARE * total) / row.length;
  const trits = new Int8Array(row.length);
  let keptTotal = 0;
  let keptCount = 0;
  for (let at = 0; at < row.length; at++) {
    if (Math.abs(row[at]) <= limit) continue;
    trits[at] = Math.sign(row[at]);
    keptTotal += Math.abs(row[at]);
    keptCount++;
  }
  return { trits, scale: keptCount === 0 ? total : keptTotal / keptCount };
}

/** Rounds the layers' matrices as they are read, with a scale for each output. Embeddings, biases and normalisations keep their floats. */
export function ternaryWeights(stored: Weights): Weights {
  return {
    rows: (name, width, indices) => stored.rows(name, width, indices),
    tensor(name, shape) {
      const values = stored.tensor(name, shape);
      if (shape.length !== 2 || !name.startsWith("encoder.layer.")) return values;
      const inputs = shape[1];
      for (let start = 0; start < values.length; start += inputs) {
        const { trits, scale } = roundRow(values.subarray(start, start + inputs));
        for (let at = 0; at < inputs; at++) values[start + at] = scale * trits[at];
      }
      return values;
    },
  };
}
