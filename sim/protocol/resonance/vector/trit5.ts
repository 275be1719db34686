/**
 * `trit5`: five trits per byte, the densest fixed-length packing (3^5 = 243 ≤ 256). A byte is Σ (trit + 1)·3^i, first trit least
 * significant. Bytes above 242 are invalid; unused digits are 0.
 */
import { type Packing, requireLength, requireTrit, VectorError } from "./packing.ts";

const TRIT5_TRITS_PER_BYTE = 5;
const TRIT5_CODES = 243;
const TRIT5_WEIGHTS = [1, 3, 9, 27, 81];

function trit5ByteLength(dimensions: number): number {
  return Math.ceil(dimensions / TRIT5_TRITS_PER_BYTE);
}

function encodeTrit5(components: ArrayLike<number>): Uint8Array {
  const bytes = new Uint8Array(trit5ByteLength(components.length));
  for (let i = 0; i < components.length; i++) {
    requireTrit(components[i], i);
    bytes[Math.floor(i / TRIT5_TRITS_PER_BYTE)] += (components[i] + 1) * TRIT5_WEIGHTS[i % TRIT5_TRITS_PER_BYTE];
  }
  return bytes;
}

function decodeTrit5(bytes: Uint8Array, dimensions: number): Int8Array {
  requireLength(bytes, trit5ByteLength(dimensions), dimensions);
  const components = new Int8Array(dimensions);
  for (let byte = 0, i = 0; byte < bytes.length; byte++) {
    let rest = bytes[byte];
    if (rest >= TRIT5_CODES) throw new VectorError("bad-code", `Byte ${byte} is ${rest}; five trits are at most 242.`);
    for (let place = 0; place < TRIT5_TRITS_PER_BYTE && i < dimensions; place++) {
      components[i++] = (rest % 3) - 1;
      rest = Math.floor(rest / 3);
    }
    if (rest !== 0) throw new VectorError("bad-code", "There are digits beyond the last trit.");
  }
  return components;
}

export const trit5: Packing = { summary: "Trits, 5 a byte.", byteLength: trit5ByteLength, encode: encodeTrit5, decode: decodeTrit5 };
