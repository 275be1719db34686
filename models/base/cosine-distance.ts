/** Cosine distance of vectors. For small integers it is exact, except for one square root and one division. */

/**
 * Returns 1 − a·b/(‖a‖‖b‖) in [0, 2], computed as (s − a·b)/s with s = √(‖a‖²‖b‖²). Sums of integers are exact, so at equal norms their
 * result is correctly rounded. Two zero vectors have distance 0; a zero and a non-zero vector have distance 1.
 * @throws RangeError if the lengths differ
 */
export function cosineDistance(a: Int8Array | Float32Array, b: Int8Array | Float32Array): number {
  if (a.length !== b.length) throw new RangeError(`Cannot compare vectors of ${a.length} and ${b.length} components.`);
  let dot = 0;
  let squareA = 0;
  let squareB = 0;
  for (let i = 0; i < a.length; i++) {
    const x = a[i];
    const y = b[i];
    dot += x * y;
    squareA += x * x;
    squareB += y * y;
  }
  if (squareA === 0 || squareB === 0) return squareA === squareB ? 0 : 1;
  const norms = squareA === squareB ? squareA : Math.sqrt(squareA * squareB);
  return (norms - dot) / norms;
}
