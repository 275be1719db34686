/** Quantisation of hidden states for transfer, and its error. */

import { decodeFloat16, encodeFloat16 } from "../../../../../sim/protocol/resonance/vframe/float16-array.ts";
import { DTYPE } from "../../../../../sim/protocol/resonance/vframe/frame-format.ts";
import type { Tensor, TensorSlices } from "../../../../../sim/protocol/resonance/vframe/message.ts";
import { tensorValues } from "../../../../../sim/protocol/resonance/vframe/message.ts";
import { i8Slice, scaledQ4 } from "../../../../../sim/protocol/resonance/vframe/tensor.ts";

/** Finest first: 16, 8 and 4 bits. */
export const PRECISIONS = ["f16", "i8", "q4"] as const;
export type Precision = (typeof PRECISIONS)[number];

/** Elements that share a scale in Q4, as in ggml's Q4_0 (ggml-org/ggml, QK4_0). */
export const GROUP_ELEMENTS = 32;
export const FLOAT16_BYTES = 2;
const I8_LARGEST = 127;

/** Bytes of {@link GROUP_ELEMENTS} elements, scale included. */
export const GROUP_BYTES: Readonly<Record<Precision, number>> = {
  f16: GROUP_ELEMENTS * FLOAT16_BYTES,
  i8: GROUP_ELEMENTS,
  q4: GROUP_ELEMENTS / 2 + FLOAT16_BYTES,
};

/** The I8 scale for a whole state, since a V-Frame's I8 slice has none. */
export function i8Scale(f16Bytes: Uint8Array): number {
  const largest = decodeFloat16(f16Bytes).reduce((most, value) => Math.max(most, Math.abs(value)), 0);
  return largest === 0 ? 1 : largest / I8_LARGEST;
}

/**
 * Encodes float16 elements at a precision.
 * @param step the I8 scale
 */
export function quantise(f16Bytes: Uint8Array, precision: Precision, step: number): TensorSlices {
  const elements = f16Bytes.length / FLOAT16_BYTES;
  if (precision === "f16") return { dtype: DTYPE.f16, shape: [elements], payload: f16Bytes };
  const values = decodeFloat16(f16Bytes);
  if (precision === "i8") return i8Slice(Array.from(values, (value) => Math.round(value / step)));
  return scaledQ4(values, [elements], elements % GROUP_ELEMENTS === 0 ? GROUP_ELEMENTS : elements);
}

/**
 * Decodes a tensor to float16.
 * @throws FrameError if its values cannot be read
 */
export function dequantise(tensor: Tensor, step: number): Uint8Array {
  const { dtype, payload } = tensor.slice;
  if (dtype === DTYPE.f16) return payload;
  const values = tensorValues(tensor);
  return encodeFloat16(dtype === DTYPE.i8 ? values.map((value) => value * step) : values);
}

/** Relative L2 error of a state. */
export function relativeError(f16Bytes: Uint8Array, reference: Uint8Array): number {
  const [values, trueValues] = [decodeFloat16(f16Bytes), decodeFloat16(reference)];
  let [errorSquares, truthSquares] = [0, 0];
  for (let i = 0; i < trueValues.length; i++) {
    const difference = values[i] - trueValues[i];
    errorSquares += difference * difference;
    truthSquares += trueValues[i] * trueValues[i];
  }
  return truthSquares === 0 ? 0 : Math.sqrt(errorSquares / truthSquares);
}
