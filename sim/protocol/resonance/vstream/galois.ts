/**
 * GF(256) with polynomial x⁸ + x⁴ + x³ + x² + 1 (0x11d) and generator 2, as in RAID 6 (H. P. Anvin, The mathematics of RAID-6). Addition is
 * XOR.
 */

const POLYNOMIAL = 0x11d;
const GF_ORDER = 255;

/** Powers of the generator, twice over, so that a sum of two logarithms needs no modulus. */
const powers = new Uint8Array(2 * GF_ORDER);
const logarithms = new Uint8Array(256);
for (let exponent = 0, power = 1; exponent < GF_ORDER; exponent++) {
  powers[exponent] = power;
  powers[exponent + GF_ORDER] = power;
  logarithms[power] = exponent;
  power <<= 1;
  if (power > 0xff) power ^= POLYNOMIAL;
}

export function gfMultiply(a: number, b: number): number {
  return a === 0 || b === 0 ? 0 : powers[logarithms[a] + logarithms[b]];
}

/** @param a nonzero */
export function gfInverse(a: number): number {
  return powers[GF_ORDER - logarithms[a]];
}

/** target += factor · source, element by element; the source may be shorter. */
export function addScaled(target: Uint8Array, factor: number, source: Uint8Array): void {
  if (factor === 0) return;
  const row = new Uint8Array(256);
  for (let value = 1; value < 256; value++) row[value] = powers[logarithms[factor] + logarithms[value]];
  for (let i = 0; i < source.length; i++) target[i] ^= row[source[i]];
}
