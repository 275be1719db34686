/**
 * The published two-vector demonstration: linear convergence of two vectors.
 * Source: SemeAIPletinnya/proof-of-resonance-online, por_multimodal/resonance_mm.py.
 */

/** The final vectors, and their distance after each step. */
export interface ConvergenceResult {
  readonly a: Float64Array;
  readonly b: Float64Array;
  readonly distances: Float64Array;
}

/**
 * Moves both vectors towards each other by `alpha` times their difference, `steps` times. The distance scales by |1 − 2α| per step, so α >
 * 1 diverges.
 * @throws RangeError if their lengths differ
 */
export function resonate(
  first: ArrayLike<number>,
  second: ArrayLike<number>,
  alpha: number,
  steps: number,
): ConvergenceResult {
  if (first.length !== second.length)
    throw new RangeError(`vectors of ${first.length} and ${second.length} components`);
  const a = Float64Array.from(first);
  const b = Float64Array.from(second);
  const distances = new Float64Array(steps);
  for (let step = 0; step < steps; step++) {
    let squares = 0;
    for (let i = 0; i < a.length; i++) {
      const difference = a[i] - b[i];
      a[i] -= alpha * difference;
      b[i] += alpha * difference;
      squares += (a[i] - b[i]) * (a[i] - b[i]);
    }
    distances[step] = Math.sqrt(squares);
  }
  return { a, b, distances };
}
