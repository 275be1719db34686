/** Bulk float16 conversion; for single values see `float16.ts`. */
import { fromFloat16Bits, toFloat16Bits } from "../vector/float16.ts";
import { FrameError } from "./frame-error.ts";

const FLOAT16_VALUES = 65_536;
/** The exponent bits, all set for infinity and NaN. */
const NOT_FINITE = 0x7c00;

let decodeTable: Float32Array | undefined;

/**
 * Decodes little-endian float16 values.
 * @param bytes of even length
 */
export function decodeFloat16(bytes: Uint8Array): Float32Array {
  decodeTable ??= Float32Array.from({ length: FLOAT16_VALUES }, (_, bits) => fromFloat16Bits(bits));
  const table = decodeTable;
  const values = new Float32Array(bytes.length >>> 1);
  for (let i = 0; i < values.length; i++) values[i] = table[bytes[2 * i] | (bytes[2 * i + 1] << 8)];
  return values;
}

/**
 * Encodes values as little-endian float16 via float32, ties to even.
 * @throws FrameError `out-of-range` on overflow or NaN
 */
export function encodeFloat16(values: ArrayLike<number>): Uint8Array {
  const bytes = new Uint8Array(2 * values.length);
  for (let i = 0; i < values.length; i++) {
    const half = toFloat16Bits(values[i]);
    if ((half & NOT_FINITE) === NOT_FINITE)
      throw new FrameError("out-of-range", { found: `element ${i} of ${values[i]}`, expected: "at most ±65504" });
    bytes[2 * i] = half & 0xff;
    bytes[2 * i + 1] = half >>> 8;
  }
  return bytes;
}
