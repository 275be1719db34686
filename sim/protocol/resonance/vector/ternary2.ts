/** `ternary2`: two bits per trit, LSB first: 00 is 0, 01 is 1, 10 is −1, and 11 is invalid. Unused bits are 0. */
import { type Packing, requireLength, requireTrit, VectorError } from "./packing.ts";

const TERNARY2_TRITS_PER_BYTE = 4;
const CODE_OF_MINUS_ONE = 2;
const UNUSED_CODE = 3;

function ternary2ByteLength(dimensions: number): number {
  return Math.ceil(dimensions / TERNARY2_TRITS_PER_BYTE);
}

function encodeTernary2(components: ArrayLike<number>): Uint8Array {
  const bytes = new Uint8Array(ternary2ByteLength(components.length));
  for (let i = 0; i < components.length; i++) {
    requireTrit(components[i], i);
    const code = components[i] < 0 ? CODE_OF_MINUS_ONE : components[i];
    bytes[i >>> 2] |= code << ((i & 3) * 2);
  }
  return bytes;
}

function decodeTernary2(bytes: Uint8Array, dimensions: number): Int8Array {
  requireLength(bytes, ternary2ByteLength(dimensions), dimensions);
  const components = new Int8Array(dimensions);
  for (let i = 0; i < bytes.length * TERNARY2_TRITS_PER_BYTE; i++) {
    const code = (bytes[i >>> 2] >>> ((i & 3) * 2)) & 3;
    if (code === UNUSED_CODE) throw new VectorError("bad-code", `Trit ${i} has the unused code 11.`);
    if (i < dimensions) components[i] = code === CODE_OF_MINUS_ONE ? -1 : code;
    else if (code !== 0) throw new VectorError("bad-code", "There are bits beyond the last trit.");
  }
  return components;
}

export const ternary2: Packing = { summary: "Trits, 4 a byte.", byteLength: ternary2ByteLength, encode: encodeTernary2, decode: decodeTernary2 };
