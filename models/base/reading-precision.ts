/** Precision of readings in messages: as text or as bytes, a reading keeps the seven significant digits of a float32. */

/** A float32 (IEEE 754, 24 bits) resolves 7 significant digits; 9 always round-trip. */
const SINGLE_DIGITS = 7;
const SINGLE_DIGITS_MAX = 9;
/** From here up, seven digits would leave fewer than two decimals. */
const LARGE = 100_000;
const LARGE_DECIMALS = 2;

/**
 * Rounds a reading as a text payload does.
 * @param decimals default: enough for seven significant digits, and at least two
 */
export function roundForText(reading: number, decimals?: number): number {
  if (decimals !== undefined) return Number(reading.toFixed(decimals));
  const isLarge = Math.abs(reading) >= LARGE;
  return Number(isLarge ? reading.toFixed(LARGE_DECIMALS) : reading.toPrecision(SINGLE_DIGITS));
}

/**
 * Returns the shortest decimal that rounds to a float32 (0.1 for 0.10000000149), so that a reading equal to a threshold does not exceed it
 * after transmission. Integers and non-float32 values are unchanged.
 */
export function shortestFloat32Decimal(single: number): number {
  if (Number.isInteger(single) || Math.fround(single) !== single) return single;
  for (let digits = SINGLE_DIGITS - 1; digits < SINGLE_DIGITS_MAX; digits++) {
    const decimal = Number(single.toPrecision(digits));
    if (Math.fround(decimal) === single) return decimal;
  }
  return Number(single.toPrecision(SINGLE_DIGITS_MAX));
}
