/** Quantisation of hidden states for transfer, and its error. */

import { BLOCK_ELEMENTS, blockI8, blockQ4 } from "../../../../../sim/protocol/resonance/v-frames/block-scales.ts";
import { decodeFloat16, encodeFloat16 } from "../../../../../sim/protocol/resonance/v-frames/float16-array.ts";
import { DTYPE } from "../../../../../sim/protocol/resonance/v-frames/frame-format.ts";
import {
  type Tensor,
  type TensorSlices,
  tensorValues,
} from "../../../../../sim/protocol/resonance/v-frames/message.ts";

/** Finest first: 16, 8 and 4 bits. */
export const PRECISIONS = ["f16", "i8", "q4"] as const;
export type Precision = (typeof PRECISIONS)[number];

/** Elements that share a scale in I8 and Q4. */
export const GROUP_ELEMENTS = BLOCK_ELEMENTS;
export const FLOAT16_BYTES = 2;
/** The largest finite float16 (IEEE 754). */
const FLOAT16_MAX = 65_504;

/** Bytes of {@link GROUP_ELEMENTS} elements, scale included. */
export const GROUP_BYTES: Readonly<Record<Precision, number>> = {
  f16: GROUP_ELEMENTS * FLOAT16_BYTES,
  i8: GROUP_ELEMENTS + FLOAT16_BYTES,
  q4: GROUP_ELEMENTS / 2 + FLOAT16_BYTES,
};

/** Encodes float16 elements at a precision. */
export function quantise(f16Bytes: Uint8Array, precision: Precision): TensorSlices {
  if (precision === "f16") return { dtype: DTYPE.f16, shape: [f16Bytes.length / FLOAT16_BYTES], payload: f16Bytes };
  return (precision === "i8" ? blockI8 : blockQ4)(decodeFloat16(f16Bytes));
}

/**
 * Decodes a tensor to float16.
 * @param step the scale of an I8 tensor that has none of its own
 * @throws FrameError if its values cannot be read
 */
export function dequantise(tensor: Tensor, step = 1): Uint8Array {
  const { dtype, payload } = tensor.slice;
  if (dtype === DTYPE.f16) return payload;
  const values = tensorValues(tensor);
  if (tensor.scales !== undefined) return encodeFloat16(values.map(saturate));
  return encodeFloat16(dtype === DTYPE.i8 ? values.map((value) => value * step) : values);
}

/** A rounded scale can lift the largest float16 out of range. Infinities stay, and are refused. */
function saturate(value: number): number {
  return Number.isFinite(value) ? Math.max(-FLOAT16_MAX, Math.min(FLOAT16_MAX, value)) : value;
}

/**
 * The mean of the tokens' relative L2 errors, without tokens that are all zero. One norm for a whole state would hide the damage, since a
 * model's first token has nearly all of it.
 * @param dimensions elements per token. Default: the state is one token
 */
export function relativeError(
  f16Bytes: Uint8Array,
  reference: Uint8Array,
  dimensions: number = reference.length / FLOAT16_BYTES,
): number {
  const values = decodeFloat16(f16Bytes);
  const trueValues = decodeFloat16(reference);
  let sum = 0;
  let tokens = 0;
  for (let start = 0; start < trueValues.length; start += dimensions) {
    let errorSquares = 0;
    let truthSquares = 0;
    for (let i = start; i < start + dimensions; i++) {
      const difference = values[i] - trueValues[i];
      errorSquares += difference * difference;
      truthSquares += trueValues[i] * trueValues[i];
    }
    if (truthSquares === 0) continue;
    sum += Math.sqrt(errorSquares / truthSquares);
    tokens++;
  }
  return tokens === 0 ? 0 : sum / tokens;
}
