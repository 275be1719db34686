/** Hidden states for benchmarks. */

/** Uniform draws in [0, 1) by xorshift32: quick, and the same in every run. */
function draws(seed: number): () => number {
  let state = seed;
  return () => {
    state ^= state << 13;
    state ^= state >>> 17;
    state ^= state << 5;
    return (state >>> 0) / 2 ** 32;
  };
}

/** Standard normal numbers (Box–Muller). */
export function gaussians(count: number, seed = 12_345): Float32Array {
  const draw = draws(seed);
  return Float32Array.from(
    { length: count },
    () => Math.sqrt(-2 * Math.log(1 - draw())) * Math.cos(2 * Math.PI * draw()),
  );
}
