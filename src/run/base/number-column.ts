/** A growable array of float64 values. */
import type { Quantiles } from "./metric-types.ts";

export class NumberColumn {
  private data: Float64Array;
  length = 0;

  /** @param capacity initial capacity, at least 1. Up to 8 values, V8 needs no separate buffer. */
  constructor(capacity = 8) {
    this.data = new Float64Array(capacity);
  }

  push(value: number): void {
    if (this.length === this.data.length) {
      const larger = new Float64Array(this.length * 2);
      larger.set(this.data);
      this.data = larger;
    }
    this.data[this.length++] = value;
  }

  at(index: number): number {
    return this.data[index];
  }

  set(index: number, value: number): void {
    this.data[index] = value;
  }

  /** The values so far, as a view. */
  values(): Float64Array {
    return this.data.subarray(0, this.length);
  }

  /** Quantiles of the values divided by `unit`. */
  quantiles(unit = 1): Quantiles | null {
    return computeQuantiles(unit === 1 ? this.values() : this.values().map((value) => value / unit));
  }
}

/** Nearest-rank quantiles of a sample; `null` if it is empty. Does not modify the input. */
export function computeQuantiles(values: Float64Array): Quantiles | null {
  const count = values.length;
  if (count === 0) return null;
  const sorted = values.toSorted();
  let sum = 0;
  for (let i = 0; i < count; i++) sum += sorted[i];
  const rank = (share: number) => sorted[Math.max(0, Math.ceil(share * count) - 1)];
  return { count, mean: sum / count, p50: rank(0.5), p90: rank(0.9), p99: rank(0.99), max: sorted[count - 1] };
}
