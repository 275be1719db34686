/** Wire formats and distances of text embeddings. */

import { cosineDistance } from "../../../../models/base/cosine-distance.ts";
import { quantiseByDeviation, quantiseByQuantile, quantiseToBinary } from "../../../../models/encoder/quantise.ts";
import { type PackingName, packings } from "../../../../sim/protocol/resonance/vector/packings.ts";

export interface VectorFormat {
  readonly name: string;
  /** Returns the vector as the receiver decodes it. */
  readonly apply: (vector: Float32Array) => Float32Array | Int8Array;
  readonly packing: PackingName;
}

export const VECTOR_FORMATS: readonly VectorFormat[] = [
  { name: "float32", apply: (vector) => vector, packing: "float32" },
  // The specification's rule (drops small components) and the reference encoder's (70 % zeros).
  { name: "ternary k=0.3", apply: (vector) => quantiseByDeviation(vector, 0.3), packing: "trit5" },
  { name: "ternary 70 %", apply: (vector) => quantiseByQuantile(vector, 0.7), packing: "trit5" },
  { name: "binary", apply: quantiseToBinary, packing: "binary" },
];

/** Size of a vector in a message. */
export function vectorByteLength({ packing }: VectorFormat, dimensions: number): number {
  return packings[packing].byteLength(dimensions, dimensions);
}

/** Cosine distance; a zero vector is 1 from any other, and 0 from another zero vector. */
export function embeddingDistance(a: ArrayLike<number>, b: ArrayLike<number>): number {
  if (a instanceof Int8Array && b instanceof Int8Array) return cosineDistance(a, b);
  let dot = 0;
  let squareA = 0;
  let squareB = 0;
  for (let i = 0; i < a.length; i++) {
    dot += a[i] * b[i];
    squareA += a[i] * a[i];
    squareB += b[i] * b[i];
  }
  if (squareA === 0 || squareB === 0) return squareA === squareB ? 0 : 1;
  return Math.max(0, 1 - dot / Math.sqrt(squareA * squareB));
}
