/**
 * Reed–Solomon erasure coding: each parity shard can replace any one lost data shard. Uses a Cauchy matrix, in which every square submatrix
 * is invertible (J. Blömer et al., An XOR-based erasure-resilient coding scheme, 1995). Data shard i maps to field element i, parity shard
 * j to 255 − j; the coefficient is the inverse of their sum.
 */

// GF(256) with polynomial x⁸ + x⁴ + x³ + x² + 1 (0x11d) and generator 2, as in RAID 6 (H. P. Anvin, The mathematics of RAID-6). Addition is
// XOR.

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

/** Maximum of data plus parity shards: the size of the field. */
export const SHARDS_MAX = 256;

function coefficient(parity: number, data: number): number {
  return gfInverse((255 - parity) ^ data);
}

function requireShards(data: number, parity: number): void {
  if (data < 1 || parity < 0 || data + parity > SHARDS_MAX)
    throw new RangeError(
      `${data} data and ${parity} parity shards; the limit is ${SHARDS_MAX}, with at least one data shard.`,
    );
}

/**
 * Computes parity shards as long as the longest data shard; shorter shards are zero-padded.
 * @throws RangeError for too many shards, or no data
 */
export function parityShards(data: readonly Uint8Array[], parity: number): readonly Uint8Array[] {
  requireShards(data.length, parity);
  const length = data.reduce((longest, shard) => Math.max(longest, shard.length), 0);
  return Array.from({ length: parity }, (_, j) => {
    const shard = new Uint8Array(length);
    for (const [i, bytes] of data.entries()) addScaled(shard, coefficient(j, i), bytes);
    return shard;
  });
}

/**
 * Recovers the missing data shards, keyed by index and padded to the parity length.
 * @param data undefined where a shard is missing
 * @param parity by index, at least one per missing shard; of equal length, none shorter than a data shard
 * @throws RangeError for too few parity shards
 */
export function recoverShards(
  data: readonly (Uint8Array | undefined)[],
  parity: ReadonlyMap<number, Uint8Array>,
): ReadonlyMap<number, Uint8Array> {
  const missing = data.flatMap((shard, i) => (shard === undefined ? [i] : []));
  if (missing.length > parity.size)
    throw new RangeError(`${missing.length} shards are missing; ${parity.size} parity shards are too few.`);
  const used = [...parity].slice(0, missing.length);
  // Subtract the known data shards from the parity.
  const sums = used.map(([j, shard]) => {
    const sum = shard.slice();
    for (const [i, bytes] of data.entries()) if (bytes !== undefined) addScaled(sum, coefficient(j, i), bytes);
    return sum;
  });
  const matrix = used.map(([j]) => Uint8Array.from(missing, (i) => coefficient(j, i)));
  eliminate(matrix, sums);
  return new Map(missing.map((i, n) => [i, sums[n]]));
}

/** Gauss–Jordan elimination, applying the same row operations to `sums`. */
function eliminate(matrix: readonly Uint8Array[], sums: readonly Uint8Array[]): void {
  const size = matrix.length;
  for (let column = 0; column < size; column++) {
    // The pivot is never 0: it is a quotient of determinants of leading Cauchy submatrices.
    scale(matrix[column], sums[column], gfInverse(matrix[column][column]));
    for (let row = 0; row < size; row++) {
      if (row === column) continue;
      const factor = matrix[row][column];
      addScaled(matrix[row], factor, matrix[column]);
      addScaled(sums[row], factor, sums[column]);
    }
  }
}

function scale(row: Uint8Array, sum: Uint8Array, factor: number): void {
  for (const bytes of [row, sum]) for (let i = 0; i < bytes.length; i++) bytes[i] = gfMultiply(bytes[i], factor);
}
