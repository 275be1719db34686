/** Cache of generated samples, which every protocol and its metrics read several times. */

export interface SampleSource {
  /** Fills `values` and `labels` from index 0 with the samples [from, to). */
  draw(from: number, to: number, values: Float64Array, labels: Uint8Array): void;
}

/** Cache limit per sensor. Our choice: four million samples, less than the rest of a world takes. */
const MAX_CACHE_BYTES = 36e6;
/** Size of a value with its label, and fixed overhead per node. */
const SAMPLE_BYTES = 9;
const NODE_BYTES = 500;
/** Minimum number of samples generated at once. */
const BLOCK = 256;

/** Memory budget shared by the nodes of one sensor. */
export class SampleCacheBudget {
  private leftBytes = MAX_CACHE_BYTES;

  /** Allocates one node's cache; `undefined` if over budget, in which case samples are regenerated on every read. */
  allocate(count: number): SampleCache | undefined {
    const bytes = NODE_BYTES + count * SAMPLE_BYTES;
    if (bytes > this.leftBytes) return undefined;
    this.leftBytes -= bytes;
    return new SampleCache(count);
  }
}

/** One node's samples, generated on demand. */
export class SampleCache {
  private readonly values: Float64Array;
  private readonly labels: Uint8Array;
  private drawn = 0;

  constructor(count: number) {
    this.values = new Float64Array(count);
    this.labels = new Uint8Array(count);
  }

  /** Like `SensorSeries.read`; missing samples are drawn from `source`. */
  read(from: number, to: number, values: Float64Array, labels: Uint8Array, source: SampleSource): void {
    if (to > this.drawn) {
      const end = Math.min(this.values.length, Math.max(to, this.drawn + BLOCK));
      source.draw(this.drawn, end, this.values.subarray(this.drawn), this.labels.subarray(this.drawn));
      this.drawn = end;
    }
    // For the usual few samples, a loop is faster than `TypedArray.set`.
    for (let ordinal = from; ordinal < to; ordinal++) {
      values[ordinal - from] = this.values[ordinal];
      labels[ordinal - from] = this.labels[ordinal];
    }
  }
}
