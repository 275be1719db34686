/**
 * Counts the operations and memory traffic of a kernel (an encoder's inner loop on a node), so that an encoder's work is measured and not
 * estimated. Loop counters and address arithmetic are excluded: processors handle them in parallel.
 */
import type { Work } from "../../base/work.ts";

export class WorkCounter {
  /** Arithmetic operations; a multiply-accumulate is two. */
  operations = 0;
  /** Bytes loaded from and stored to memory. */
  bytes = 0;

  get work(): Work {
    return { operations: this.operations, bytes: this.bytes, forAccelerator: true };
  }
}

/** A typed array or an equivalent. */
export interface NumericArray {
  readonly length: number;
  readonly BYTES_PER_ELEMENT: number;
  [index: number]: number;
}

/** Computes a dot product: one multiply-accumulate per component. */
export function dotProduct(a: NumericArray, b: NumericArray, counter: WorkCounter): number {
  let sum = 0;
  for (let i = 0; i < a.length; i++) {
    sum += a[i] * b[i];
    counter.operations += 2;
    counter.bytes += a.BYTES_PER_ELEMENT + b.BYTES_PER_ELEMENT;
  }
  return sum;
}

/** Returns the cost of comparing two vectors at one byte per component. */
export function comparisonWork(dimensions: number): Work {
  const counter = new WorkCounter();
  dotProduct(new Int8Array(dimensions), new Int8Array(dimensions), counter);
  return counter.work;
}

/** Precomputed mapping: level = (value − low) × levels per unit. */
export interface LevelScale {
  readonly low: number;
  readonly levelsPerUnit: number;
  readonly flipsPerLevel: number;
}

/**
 * Encodes a value and compares it with the previous vector. Components are stored in flip order, so a level's vector is the base with a
 * prefix negated.
 * @param base the vector of level 0
 * @param output receives the value's vector
 * @returns the dot product of `output` and `last`
 */
export function encodeAndCompare(
  value: number,
  { low, levelsPerUnit, flipsPerLevel }: LevelScale,
  base: NumericArray,
  last: NumericArray,
  output: NumericArray,
  counter: WorkCounter,
): number {
  const level = Math.floor((value - low) * levelsPerUnit + 0.5);
  counter.operations += 3;
  const flipped = level * flipsPerLevel;
  let sum = 0;
  for (let i = 0; i < base.length; i++) {
    // One conditional negation (counted even if the sign stays) and one multiply-accumulate.
    const component = i < flipped ? -base[i] : +base[i];
    output[i] = component;
    sum += component * last[i];
    counter.operations += 3;
    counter.bytes += base.BYTES_PER_ELEMENT + last.BYTES_PER_ELEMENT + output.BYTES_PER_ELEMENT;
  }
  return sum;
}
