/** IEEE 754 half precision (binary16): 1 sign bit, 5 exponent bits (bias 15), 10 fraction bits. */

const half = new Float16Array(1);
const word = new Uint16Array(half.buffer);

/** The bits of a runtime's own NaN can differ between machines. */
const QUIET_NAN = 0x7e00;

/** Converts to float16 bits via float32, ties to even. */
export function toFloat16Bits(value: number): number {
  if (Number.isNaN(value)) return QUIET_NAN;
  half[0] = Math.fround(value);
  return word[0];
}

/** Converts 16 bits of float16 to a number. */
export function fromFloat16Bits(bits: number): number {
  word[0] = bits;
  return half[0];
}
