/**
 * `sparse`: ascending little-endian 16-bit indices of the nonzero trits, then one sign bit each (1 is −1), LSB first; unused bits are 0. n
 * nonzeros take 2n + ⌈n/8⌉ bytes, so the length implies the count.
 */
import { type Packing, requireLength, requireTrit, VectorError } from "./packing.ts";

const INDEX_BYTES = 2;
const SPARSE_DIMENSIONS_MAX = 65_536;
/** Eight non-zeros take 8 indices and one byte of signs. */
const BYTES_OF_EIGHT = 8 * INDEX_BYTES + 1;

function sparseByteLength(_dimensions: number, nonZeros: number): number {
  return nonZeros * INDEX_BYTES + Math.ceil(nonZeros / 8);
}

function encodeSparse(components: ArrayLike<number>): Uint8Array {
  if (components.length > SPARSE_DIMENSIONS_MAX)
    throw new VectorError("not-representable", `An index has 16 bits; ${components.length} components need more.`);
  const indices: number[] = [];
  for (let i = 0; i < components.length; i++) {
    requireTrit(components[i], i);
    if (components[i] !== 0) indices.push(i);
  }
  const bytes = new Uint8Array(sparseByteLength(components.length, indices.length));
  const view = new DataView(bytes.buffer);
  const signs = indices.length * INDEX_BYTES;
  for (let n = 0; n < indices.length; n++) {
    view.setUint16(n * INDEX_BYTES, indices[n], true);
    if (components[indices[n]] < 0) bytes[signs + (n >>> 3)] |= 1 << (n & 7);
  }
  return bytes;
}

/** Inverse of the size formula. */
function countNonZeros(length: number): number {
  const rest = length % BYTES_OF_EIGHT;
  return Math.floor(length / BYTES_OF_EIGHT) * 8 + (rest === 0 ? 0 : Math.max(0, Math.floor((rest - 1) / INDEX_BYTES)));
}

/** Unordered or out-of-range indices and nonzero padding are a `bad-code`. */
function decodeSparse(bytes: Uint8Array, dimensions: number): Int8Array {
  // The byte length does not bound `dimensions`, so check before allocating.
  if (dimensions > SPARSE_DIMENSIONS_MAX)
    throw new VectorError("wrong-length", `An index has 16 bits; ${dimensions} components need more.`);
  const count = countNonZeros(bytes.length);
  requireLength(bytes, sparseByteLength(dimensions, count), dimensions);
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  const components = new Int8Array(dimensions);
  const signs = count * INDEX_BYTES;
  let before = -1;
  for (let n = 0; n < count; n++) {
    const index = view.getUint16(n * INDEX_BYTES, true);
    if (index <= before || index >= dimensions)
      throw new VectorError("bad-code", `Index ${index} follows ${before} in a vector of ${dimensions} components.`);
    components[index] = (bytes[signs + (n >>> 3)] >>> (n & 7)) & 1 ? -1 : 1;
    before = index;
  }
  if (count % 8 !== 0 && bytes[bytes.length - 1] >>> (count & 7) !== 0)
    throw new VectorError("bad-code", "There are bits beyond the last sign.");
  return components;
}

export const sparse: Packing = { summary: "Non-zero trits, 17 bits each.", byteLength: sparseByteLength, encode: encodeSparse, decode: decodeSparse };
