/** Our choice: a grid has a few hundred distinct distances within radio range. */
const CACHE_SLOTS = 4096;
/** Fibonacci hashing (D. Knuth, The Art of Computer Programming, vol. 3, 6.4): 2³² over the golden ratio. */
const GOLDEN = 0x9e3779b1;
const SHIFT = 20; // leaves a 12-bit slot index

/** Wraps a function of distance in a direct-mapped cache. In a grid, the same few distances recur. */
export function memoiseByDistance(compute: (distanceM: number) => number): (distanceM: number) => number {
  const distances = new Float64Array(CACHE_SLOTS).fill(Number.NaN);
  const values = new Float64Array(CACHE_SLOTS);
  const distance = new Float64Array(1);
  const words = new Int32Array(distance.buffer);
  return (distanceM) => {
    distance[0] = distanceM;
    const slot = Math.imul(words[0] ^ words[1], GOLDEN) >>> SHIFT;
    if (distances[slot] !== distanceM) {
      values[slot] = compute(distanceM);
      distances[slot] = distanceM;
    }
    return values[slot];
  };
}
