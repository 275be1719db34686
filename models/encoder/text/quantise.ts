/** Quantises an encoder's real-valued vectors to the small integers used in a run. */
import { quantiseByDeviation, quantiseByQuantile } from "../../base/ternary-quantise.ts";

/** Quantisation schemes, each with the packings that carry it losslessly. */
export type Quantisation =
  /** 255 uniform steps, with the largest magnitude scaled to 127. For `i8`, `f16` and `float32`. */
  | { readonly kind: "steps" }
  /** Ternary as in the specification: 0 within k standard deviations. For `trit5`, `ternary2` and `sparse`. */
  | { readonly kind: "ternary-deviation"; readonly k: number }
  /** Ternary as in the reference encoder: 0 for the `sparsity` fraction of smallest magnitude. Same packings. */
  | { readonly kind: "ternary-quantile"; readonly sparsity: number }
  /** 1 if positive, otherwise −1. For `binary`. */
  | { readonly kind: "binary" };

const INT8_MAX = 127;

/** Quantises a vector to codeword components. */
export function quantise(vector: ArrayLike<number>, quantisation: Quantisation): Int8Array {
  switch (quantisation.kind) {
    case "steps":
      return quantiseToInt8(vector);
    case "ternary-deviation":
      return quantiseByDeviation(vector, quantisation.k);
    case "ternary-quantile":
      return quantiseByQuantile(vector, quantisation.sparsity);
    case "binary":
      return Int8Array.from(vector, (component) => (component > 0 ? 1 : -1));
  }
}

function quantiseToInt8(vector: ArrayLike<number>): Int8Array {
  let largest = 0;
  for (let i = 0; i < vector.length; i++) largest = Math.max(largest, Math.abs(vector[i]));
  if (largest === 0) return new Int8Array(vector.length);
  return Int8Array.from(vector, (component) => Math.round((component / largest) * INT8_MAX));
}
