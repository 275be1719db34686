/**
 * Two published rules for quantising real vectors to ternary ones. Both leave bipolar vectors unchanged.
 * For Gaussian components, zeroing |x| ≤ kσ gives a fraction erf(k/√2) of zeros.
 */

/**
 * Quantises to −1, 0 or 1, with zero within k population standard deviations. This is the specification's rule; its k = 0.3 gives 23.6 %
 * zeros for Gaussian components.
 */
export function quantiseByDeviation(components: ArrayLike<number>, k: number): Int8Array {
  return signsAbove(components, k * deviation(components));
}

/**
 * Quantises to −1, 0 or 1, with zero for the ⌊sparsity·n⌋ smallest magnitudes; ties at the cut-off are kept. This is the reference
 * encoder's rule, whose default is 0.7.
 * @param sparsity in [0, 1]
 */
export function quantiseByQuantile(components: ArrayLike<number>, sparsity: number): Int8Array {
  const magnitudes = Float64Array.from(components, Math.abs).sort();
  const zeros = Math.floor(sparsity * magnitudes.length);
  if (zeros >= magnitudes.length) return new Int8Array(components.length);
  const smallestKept = magnitudes[zeros];
  return Int8Array.from(components, (x) => (Math.abs(x) < smallestKept ? 0 : Math.sign(x)));
}

function signsAbove(components: ArrayLike<number>, threshold: number): Int8Array {
  return Int8Array.from(components, (x) => (Math.abs(x) > threshold ? Math.sign(x) : 0));
}

function deviation(components: ArrayLike<number>): number {
  let sum = 0;
  for (let i = 0; i < components.length; i++) sum += components[i];
  const mean = sum / components.length;
  let squares = 0;
  for (let i = 0; i < components.length; i++) squares += (components[i] - mean) * (components[i] - mean);
  return Math.sqrt(squares / components.length);
}
