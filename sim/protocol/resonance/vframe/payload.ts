/** Payload sizes and validation. */
import { FrameError, type FrameErrorDetails } from "./frame-error.ts";
import { DTYPE, DTYPE_NAMES, type Dtype, UINT32_MAX } from "./layout.ts";

/** SparseCoo: the count of non-zeros, then per non-zero its flat index (u32) and its value (f16). */
export const SPARSE_COUNT_BYTES = 4;
export const SPARSE_INDEX_BYTES = 4;
export const SPARSE_VALUE_BYTES = 2;
const SPARSE_ITEM_BYTES = SPARSE_INDEX_BYTES + SPARSE_VALUE_BYTES;

export type ErrorLocation = Pick<FrameErrorDetails, "offset" | "inBody">;

/**
 * Number of elements in a shape.
 * @throws FrameError `shape-overflow` beyond the safe integers
 */
export function elementCount(shape: readonly number[], where: ErrorLocation = {}): number {
  if (shape.includes(0)) return 0;
  let count = 1;
  for (const dimension of shape) {
    count *= dimension;
    if (count > Number.MAX_SAFE_INTEGER)
      throw new FrameError("shape-overflow", {
        ...where,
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
export function sparseBytes(nonZeros: number): number {
  return SPARSE_COUNT_BYTES + nonZeros * SPARSE_ITEM_BYTES;
}

/**
 * Checks a payload against its dtype and shape.
 * @throws FrameError `shape-overflow`, `slice-length-mismatch` or `bad-payload`
 */
export function requirePayload(dtype: Dtype, shape: readonly number[], payload: Uint8Array, where: ErrorLocation = {}): void {
  const elements = elementCount(shape, where);
  const expected = denseBytes(dtype, elements);
  if (expected === undefined) requireSparse(elements, shape, payload, where);
  else if (payload.length !== expected) throw lengthMismatch(dtype, shape, payload.length, expected, where);
}

function lengthMismatch(dtype: Dtype, shape: readonly number[], found: number, expected: number, where: ErrorLocation): FrameError {
  return new FrameError("slice-length-mismatch", {
    ...where,
    found: `${found} bytes`,
    expected: `${expected} bytes of ${DTYPE_NAMES[dtype]} [${shape.join(", ")}]`,
  });
}

function requireSparse(elements: number, shape: readonly number[], payload: Uint8Array, where: ErrorLocation): void {
  if (elements > UINT32_MAX + 1)
    throw new FrameError("shape-overflow", {
      ...where,
      found: `${elements} elements`,
      expected: "at most 2^32, which 32-bit indices reach",
    });
  const view = new DataView(payload.buffer, payload.byteOffset, payload.byteLength);
  if (payload.length < SPARSE_COUNT_BYTES)
    throw lengthMismatch(DTYPE.sparseCoo, shape, payload.length, SPARSE_COUNT_BYTES, where);
  const nonZeros = view.getUint32(0, true);
  if (payload.length !== sparseBytes(nonZeros))
    throw lengthMismatch(DTYPE.sparseCoo, shape, payload.length, sparseBytes(nonZeros), where);
  let before = -1;
  for (let n = 0; n < nonZeros; n++) {
    const index = view.getUint32(SPARSE_COUNT_BYTES + n * SPARSE_INDEX_BYTES, true);
    if (index <= before || index >= elements)
      throw new FrameError("bad-payload", {
        ...where,
        found: `index ${index} after ${before}`,
        expected: `ascending indices below ${elements}`,
      });
    before = index;
  }
}
