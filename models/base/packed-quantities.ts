/**
 * Packs several simultaneous readings into one sample value.
 * Each quantity is quantised as by an ADC, and the step counts are the digits of a mixed-radix integer, so no lookup table is needed.
 */

import { type MeasuredQuantity, Quantities } from "./quantities.ts";

/** A quantity and its quantisation. Changes are measured relative to its range. */
export interface QuantisedQuantity extends MeasuredQuantity {
  /** The value of step 0. */
  readonly low: number;
  readonly step: number;
  /** Number of steps. */
  readonly steps: number;
}

const MAX_PACKED = Number.MAX_SAFE_INTEGER;

export class PackedQuantities extends Quantities<QuantisedQuantity> {
  /** @throws RangeError if the packed value would exceed the safe integer range */
  constructor(all: readonly QuantisedQuantity[]) {
    if (all.reduce((product, { steps }) => product * steps, 1) > MAX_PACKED)
      throw new RangeError("Too many steps to encode in one number.");
    super(all);
  }

  /** Quantises and packs readings, clamping each to its limits. */
  numberOf(readings: ArrayLike<number>): number {
    let packed = 0;
    for (let i = this.all.length - 1; i >= 0; i--) {
      const { low, step, steps } = this.all[i];
      const nearest = Math.floor((readings[i] - low) / step + 0.5);
      packed = packed * steps + Math.min(steps - 1, Math.max(0, nearest));
    }
    return packed;
  }

  /** Unpacks the readings, into `into` if given. */
  readingsOf(packed: number, into: Float64Array = new Float64Array(this.all.length)): Float64Array {
    let rest = packed;
    for (let i = 0; i < this.all.length; i++) {
      const { low, step, steps } = this.all[i];
      const count = rest % steps;
      into[i] = low + count * step;
      rest = (rest - count) / steps;
    }
    return into;
  }

  /** The largest change of any quantity between two samples, as a fraction of its range. */
  largestChange(a: number, b: number): number {
    let restA = a;
    let restB = b;
    let largest = 0;
    for (const { step, steps, range } of this.all) {
      const countA = restA % steps;
      const countB = restB % steps;
      largest = Math.max(largest, (Math.abs(countA - countB) * step) / (range[1] - range[0]));
      restA = (restA - countA) / steps;
      restB = (restB - countB) / steps;
    }
    return largest;
  }
}

/** Returns the largest step count with which `quantities` values fit into a safe integer. */
export function maxStepsPerQuantity(quantities: number): number {
  const fits = (steps: number) => {
    let product = 1;
    for (let i = 0; i < quantities; i++) product *= steps;
    return product <= MAX_PACKED;
  };
  let maxSteps = 1;
  let tooMany = 4_294_967_296;
  while (tooMany - maxSteps > 1) {
    const middle = Math.floor((maxSteps + tooMany) / 2);
    if (fits(middle)) maxSteps = middle;
    else tooMany = middle;
  }
  return maxSteps;
}
