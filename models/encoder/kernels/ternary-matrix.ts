/**
 * Ternary weight matrix with an addition-only matrix-vector product.
 * Weights are packed into two bit planes, for +1 and −1. The kernel visits only the set bits, so zeros cost no arithmetic. Sums of integer
 * inputs are exact and therefore identical on every machine.
 * Source: S. Ma et al., "The Era of 1-bit LLMs", arXiv 2402.17764, 2024.
 */
import type { NumericArray, WorkCounter } from "./counted-kernels.ts";

const BITS = 32;
const WORD_BYTES = 4;
const HIGHEST_BIT = 31;

export class TernaryMatrix {
  readonly rows: number;
  /** Row-major pairs of 32-weight words: the +1 mask, then the −1 mask. */
  readonly planes: NumericArray;
  readonly wordsPerRow: number;

  /**
   * @param weights −1, 0 or 1, row-major
   * @throws RangeError if the length is not rows × columns or a weight is not ternary
   */
  constructor(weights: ArrayLike<number>, rows: number, columns: number) {
    if (weights.length !== rows * columns)
      throw new RangeError(`${rows} × ${columns} weights are ${rows * columns}, not ${weights.length}.`);
    this.rows = rows;
    this.wordsPerRow = Math.ceil(columns / BITS);
    const planes = new Uint32Array(2 * rows * this.wordsPerRow);
    for (let row = 0; row < rows; row++) {
      for (let column = 0; column < columns; column++) {
        const weight = weights[row * columns + column];
        if (weight === 0) continue;
        if (weight !== 1 && weight !== -1) throw new RangeError(`A ternary weight is −1, 0 or 1, not ${weight}.`);
        const word = 2 * (row * this.wordsPerRow + Math.floor(column / BITS)) + (weight === 1 ? 0 : 1);
        planes[word] |= 1 << (column % BITS);
      }
    }
    this.planes = planes;
  }

  /** Size of the packed weights. */
  get bytes(): number {
    return this.planes.length * WORD_BYTES;
  }
}

/**
 * Computes output = matrix × input.
 * Each non-zero weight costs three operations: find its bit, clear it, and add or subtract the input. Ternary hardware needs only the last.
 */
export function multiplyTernary(
  matrix: Omit<TernaryMatrix, "bytes">,
  input: NumericArray,
  output: NumericArray,
  counter: WorkCounter,
): void {
  const { planes, wordsPerRow, rows } = matrix;
  for (let row = 0; row < rows; row++) {
    let sum = 0;
    for (let word = 0; word < wordsPerRow; word++) {
      const at = 2 * (row * wordsPerRow + word);
      const first = word * BITS;
      let plus = planes[at];
      let minus = planes[at + 1];
      counter.bytes += 2 * WORD_BYTES;
      while (plus !== 0) {
        const bit = HIGHEST_BIT - Math.clz32(plus);
        plus ^= 1 << bit;
        sum += input[first + bit];
        counter.operations += 3;
        counter.bytes += input.BYTES_PER_ELEMENT;
      }
      while (minus !== 0) {
        const bit = HIGHEST_BIT - Math.clz32(minus);
        minus ^= 1 << bit;
        sum -= input[first + bit];
        counter.operations += 3;
        counter.bytes += input.BYTES_PER_ELEMENT;
      }
    }
    output[row] = sum;
    counter.bytes += output.BYTES_PER_ELEMENT;
  }
}
