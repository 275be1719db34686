/**
 * Lookup table of frame success probability by linear SINR, for the channel's inner loop. Each part of a frame adds its duration times the
 * entry for its SINR to the log probability.
 */
import { exp } from "../../../models/base/maths.ts";

/** The error model that a table is built from. */
export interface SuccessCurve {
  /** Natural logarithm of the success probability per µs, at a linear SINR ≥ 0. */
  logPerUs(ratio: number): number;
  /** Linear SINR from which there are no errors. */
  readonly certainRatio: number;
  /** Entries per unit of linear SINR, interpolated linearly. */
  readonly stepsPerUnit: number;
}

export class SuccessTable {
  readonly certainRatio: number;
  readonly stepsPerUnit: number;
  /**
   * The curve at i / {@link stepsPerUnit}, plus one final entry. NaN until needed, since filling it would take a third of the start-up time
   * of a command without a radio.
   */
  readonly entries: Float64Array;
  private readonly curve: SuccessCurve;

  constructor(curve: SuccessCurve) {
    this.curve = curve;
    this.certainRatio = curve.certainRatio;
    this.stepsPerUnit = curve.stepsPerUnit;
    this.entries = new Float64Array(Math.ceil(curve.certainRatio * curve.stepsPerUnit) + 2).fill(Number.NaN);
  }

  /** Fills the table and returns it for direct access. */
  fillAll(): Float64Array {
    for (let step = 0; step < this.entries.length; step++) this.entryOf(step);
    return this.entries;
  }

  /** Natural logarithm of the success probability per µs, at a linear SINR ≥ 0. */
  logPerUs(ratio: number): number {
    if (ratio >= this.certainRatio) return 0;
    const position = ratio * this.stepsPerUnit;
    const step = Math.floor(position);
    const left = this.entryOf(step);
    return left + (this.entryOf(step + 1) - left) * (position - step);
  }

  /** The linear SINR at which a frame of this duration succeeds with `probability`, by bisection to 10⁻⁹ of the table's range. */
  ratioFor(durationUs: number, probability: number): number {
    let low = 0;
    let high = this.certainRatio;
    for (let i = 0; i < 32; i++) {
      const middle = (low + high) / 2;
      if (exp(durationUs * this.logPerUs(middle)) < probability) low = middle;
      else high = middle;
    }
    return high;
  }

  private entryOf(step: number): number {
    const cached = this.entries[step];
    if (!Number.isNaN(cached)) return cached;
    const ratio = step / this.stepsPerUnit;
    this.entries[step] = ratio < this.certainRatio ? this.curve.logPerUs(ratio) : 0;
    return this.entries[step];
  }
}
