/** Conversion between numbers and tensor slices (F16, I8, Q4, SparseCoo), and payload validation. */

import { decodeFloat16, encodeFloat16 } from "./float16-array.ts";
import { FrameError, type FrameErrorDetails } from "./frame-error.ts";
import { DTYPE, DTYPE_NAMES, type Dtype, FRAME_BYTES_MAX, type Slice, UINT32_MAX } from "./frame-format.ts";

// Payload sizes and validation.

/** SparseCoo: the count of non-zeros, then per non-zero its flat index (u32) and its value (f16). */
const SPARSE_COUNT_BYTES = 4;
const SPARSE_INDEX_BYTES = 4;
export const SPARSE_VALUE_BYTES = 2;
const SPARSE_ITEM_BYTES = SPARSE_INDEX_BYTES + SPARSE_VALUE_BYTES;

export type ErrorLocation = Pick<FrameErrorDetails, "offset" | "inBody">;

/**
 * Number of elements in a shape.
 * @throws FrameError `shape-overflow` beyond the safe integers
 */
export function elementCount(shape: readonly number[], location: ErrorLocation = {}): number {
  if (shape.includes(0)) return 0;
  let count = 1;
  for (const dimension of shape) {
    count *= dimension;
    if (count > Number.MAX_SAFE_INTEGER)
      throw new FrameError("shape-overflow", {
        ...location,
        found: `shape [${shape.join(", ")}]`,
        expected: "a number of elements below 2^53",
      });
  }
  return count;
}

/** Payload bytes of a dense tensor; `undefined` for a sparse one. */
export function denseBytes(dtype: Dtype, elements: number): number | undefined {
  if (dtype === DTYPE.f16) return 2 * elements;
  if (dtype === DTYPE.i8) return elements;
  if (dtype === DTYPE.q4) return Math.ceil(elements / 2);
  return undefined;
}

/** Payload bytes of a sparse tensor with so many non-zeros. */
function sparseBytes(nonZeros: number): number {
  return SPARSE_COUNT_BYTES + nonZeros * SPARSE_ITEM_BYTES;
}

/**
 * Checks a payload against its dtype and shape.
 * @throws FrameError `shape-overflow`, `slice-length-mismatch` or `bad-payload`
 */
export function requirePayload(
  dtype: Dtype,
  shape: readonly number[],
  payload: Uint8Array,
  at: ErrorLocation = {},
): void {
  const elements = elementCount(shape, at);
  const expected = denseBytes(dtype, elements);
  if (expected === undefined) requireSparse(elements, shape, payload, at);
  else requireBytes({ dtype, shape, payload }, expected, at);
}

function requireBytes({ dtype, shape, payload }: Slice, expected: number, location: ErrorLocation): void {
  if (payload.length === expected) return;
  throw new FrameError("slice-length-mismatch", {
    ...location,
    found: `${payload.length} bytes`,
    expected: `${expected} bytes of ${DTYPE_NAMES[dtype]} [${shape.join(", ")}]`,
  });
}

function requireSparse(elements: number, shape: readonly number[], payload: Uint8Array, location: ErrorLocation): void {
  if (elements > UINT32_MAX + 1)
    throw new FrameError("shape-overflow", {
      ...location,
      found: `${elements} elements`,
      expected: "at most 2^32, the limit of 32-bit indices",
    });
  const view = new DataView(payload.buffer, payload.byteOffset, payload.byteLength);
  const nonZeros = payload.length < SPARSE_COUNT_BYTES ? 0 : view.getUint32(0, true);
  requireBytes({ dtype: DTYPE.sparseCoo, shape, payload }, sparseBytes(nonZeros), location);
  let previous = -1;
  for (let n = 0; n < nonZeros; n++) {
    const index = view.getUint32(SPARSE_COUNT_BYTES + n * SPARSE_INDEX_BYTES, true);
    if (index <= previous || index >= elements)
      throw new FrameError("bad-payload", {
        ...location,
        found: `index ${index} after ${previous}`,
        expected: `ascending indices below ${elements}`,
      });
    previous = index;
  }
}

/** Q4 goes from −8 to 7; a scale maps the largest magnitude to 7. */
export const Q4_LARGEST = 7;
const Q4_LOWEST = -8;

/**
 * Encodes an F16 slice.
 * @throws FrameError `out-of-range` or `slice-length-mismatch`
 */
export function f16Slice(values: ArrayLike<number>, shape: readonly number[] = [values.length]): Slice {
  requireCount(values, shape);
  return { dtype: DTYPE.f16, shape, payload: encodeFloat16(values) };
}

/**
 * Encodes an I8 slice.
 * @throws FrameError `out-of-range` or `slice-length-mismatch`
 */
export function i8Slice(values: ArrayLike<number>, shape: readonly number[] = [values.length]): Slice {
  requireCount(values, shape);
  const payload = new Uint8Array(values.length);
  for (let i = 0; i < values.length; i++) payload[i] = requireInteger(values[i], i, -128, 127);
  return { dtype: DTYPE.i8, shape, payload };
}

/** Wraps raw bytes as an I8 slice. */
export function byteSlice(bytes: Uint8Array): Slice {
  return { dtype: DTYPE.i8, shape: [bytes.length], payload: bytes };
}

/**
 * Encodes integers from −8 to 7, low nibble first.
 * @throws FrameError `out-of-range` or `slice-length-mismatch`
 */
export function q4Slice(values: ArrayLike<number>, shape: readonly number[] = [values.length]): Slice {
  requireCount(values, shape);
  const payload = new Uint8Array(Math.ceil(values.length / 2));
  for (let i = 0; i < values.length; i++)
    payload[i >>> 1] |= (requireInteger(values[i], i, Q4_LOWEST, Q4_LARGEST) & 0xf) << (4 * (i & 1));
  return { dtype: DTYPE.q4, shape, payload };
}

/**
 * Quantises to a Q4 slice and an F16 slice of scales. For hidden states use `blockQ4`: with one scale, an outlier erases the other values.
 * @param groupElements elements per scale; must divide their number. Default: all
 */
export function scaledQ4(
  values: ArrayLike<number>,
  shape: readonly number[] = [values.length],
  groupElements: number = values.length,
): readonly [quantised: Slice, scales: Slice] {
  const groups = groupElements === 0 ? 0 : values.length / groupElements;
  if (!Number.isInteger(groups) || groups < 0)
    throw new FrameError("out-of-range", {
      found: `groups of ${groupElements}`,
      expected: `a divisor of ${values.length}`,
    });
  const largest = new Float32Array(groups);
  for (let i = 0; i < values.length; i++) {
    const group = Math.floor(i / groupElements);
    largest[group] = Math.max(largest[group], Math.abs(values[i]));
  }
  const scales = f16Slice(largest.map((value) => value / Q4_LARGEST));
  const rounded = decodeFloat16(scales.payload);
  const steps = Array.from(values, (value, i) => quantiseQ4(value, rounded[Math.floor(i / groupElements)]));
  return [q4Slice(steps, shape), scales];
}

/** A scale that underflows float16 gives zeros. */
function quantiseQ4(value: number, scale: number): number {
  return scale === 0 ? 0 : Math.max(Q4_LOWEST, Math.min(Q4_LARGEST, Math.round(value / scale)));
}

/**
 * Encodes the nonzeros as ascending flat indices and float16 values.
 * @throws FrameError as {@link f16Slice} does
 */
export function sparseSlice(values: ArrayLike<number>, shape: readonly number[] = [values.length]): Slice {
  requireCount(values, shape);
  const indices: number[] = [];
  for (let i = 0; i < values.length; i++) if (values[i] !== 0) indices.push(i);
  const payload = new Uint8Array(sparseBytes(indices.length));
  const view = new DataView(payload.buffer);
  view.setUint32(0, indices.length, true);
  for (const [n, index] of indices.entries()) view.setUint32(SPARSE_COUNT_BYTES + n * SPARSE_INDEX_BYTES, index, true);
  const f16Bytes = encodeFloat16(indices.map((index) => values[index]));
  payload.set(f16Bytes, SPARSE_COUNT_BYTES + indices.length * SPARSE_INDEX_BYTES);
  return { dtype: DTYPE.sparseCoo, shape, payload };
}

/** A sparse slice as indices and values, without densifying it. */
export interface SparseValues {
  readonly indices: Uint32Array;
  readonly values: Float32Array;
}

/** @throws FrameError `bad-payload` unless the slice is sparse */
export function sparseValues({ dtype, payload }: Slice): SparseValues {
  if (dtype !== DTYPE.sparseCoo)
    throw new FrameError("bad-payload", { found: `dtype ${dtype}`, expected: "SparseCoo (16)" });
  const view = new DataView(payload.buffer, payload.byteOffset, payload.byteLength);
  const count = view.getUint32(0, true);
  const indices = new Uint32Array(count);
  for (let n = 0; n < count; n++) indices[n] = view.getUint32(SPARSE_COUNT_BYTES + n * SPARSE_INDEX_BYTES, true);
  return { indices, values: decodeFloat16(payload.subarray(SPARSE_COUNT_BYTES + count * SPARSE_INDEX_BYTES)) };
}

/** Limit for densifying a sparse tensor; use {@link sparseValues} beyond it. */
export const DENSE_ELEMENTS_MAX = 2 * FRAME_BYTES_MAX;

/**
 * Decodes a validated slice's values.
 * @param scales for Q4, one per equal group of elements; without them, the integers are returned
 * @throws FrameError `out-of-range` if a sparse tensor exceeds {@link DENSE_ELEMENTS_MAX} elements; `slice-length-mismatch` if the scales
 * do not divide the elements
 */
export function sliceValues(slice: Slice, scales?: Float32Array): Float32Array {
  const elements = elementCount(slice.shape);
  if (slice.dtype === DTYPE.f16) return decodeFloat16(slice.payload);
  if (slice.dtype === DTYPE.i8) return Float32Array.from(slice.payload, (byte) => (byte << 24) >> 24);
  if (slice.dtype === DTYPE.q4) return q4Values(slice.payload, elements, scales);
  if (elements > DENSE_ELEMENTS_MAX)
    throw new FrameError("out-of-range", { found: `${elements} elements`, expected: `at most ${DENSE_ELEMENTS_MAX}` });
  const dense = new Float32Array(elements);
  const { indices, values } = sparseValues(slice);
  for (let n = 0; n < indices.length; n++) dense[indices[n]] = values[n];
  return dense;
}

function q4Values(payload: Uint8Array, elements: number, scales: Float32Array | undefined): Float32Array {
  const values = new Float32Array(elements);
  const groupElements = scales === undefined || elements === 0 ? 1 : elements / scales.length;
  if (!Number.isInteger(groupElements))
    throw new FrameError("slice-length-mismatch", {
      found: `${scales?.length} scales`,
      expected: `a number of scales that divides ${elements} elements`,
    });
  for (let i = 0; i < elements; i++) {
    const steps = (payload[i >>> 1] << (28 - 4 * (i & 1))) >> 28;
    values[i] = scales === undefined ? steps : steps * scales[Math.floor(i / groupElements)];
  }
  return values;
}

function requireCount(values: ArrayLike<number>, shape: readonly number[]): void {
  const elements = elementCount(shape);
  if (values.length !== elements)
    throw new FrameError("slice-length-mismatch", {
      found: `${values.length} elements`,
      expected: `${elements} of shape [${shape.join(", ")}]`,
    });
}

function requireInteger(value: number, index: number, lowest: number, largest: number): number {
  if (Number.isInteger(value) && value >= lowest && value <= largest) return value;
  throw new FrameError("out-of-range", {
    found: `element ${index} of ${value}`,
    expected: `a whole number from ${lowest} to ${largest}`,
  });
}
