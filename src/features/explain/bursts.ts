/** Detects traffic bursts: minutes with far more frames than the median. */

import { sumOf } from "../../../models/base/sums.ts";
import type { Observer } from "../../../sim/observer.ts";

/** Bin width. Our choice. */
export const MINUTE_US = 60e6;
/** A burst has at least this multiple of the median frame count, and at least MIN_FRAMES. Our choices. */
const FACTOR = 5;
const MIN_FRAMES = 100;

/** Times are simulation time, µs. */
interface TrafficBurst {
  readonly fromUs: number;
  readonly toUs: number;
  readonly frames: number;
}

export class BurstDetector implements Observer {
  readonly #counts: Uint32Array;
  readonly #node: number | undefined;

  /** @param node count only this node's frames; default: all nodes */
  constructor(durationUs: number, node?: number) {
    this.#counts = new Uint32Array(Math.ceil(durationUs / MINUTE_US) + 1);
    this.#node = node;
  }

  frameOnAir(node: number, startUs: number): void {
    if (this.#node === undefined || node === this.#node) this.#counts[Math.floor(startUs / MINUTE_US)]++;
  }

  /** Median frames per minute. */
  get medianFrames(): number {
    return this.#counts.slice(0, -1).sort()[(this.#counts.length - 1) >> 1] ?? 0;
  }

  /** In chronological order. */
  findBursts(): readonly TrafficBurst[] {
    const minFrames = Math.max(MIN_FRAMES, FACTOR * this.medianFrames);
    const bursts: TrafficBurst[] = [];
    for (let bin = 0; bin < this.#counts.length; bin++) {
      if (this.#counts[bin] < minFrames) continue;
      const from = bin;
      while (this.#counts[bin + 1] >= minFrames) bin++;
      const frames = sumOf(this.#counts.subarray(from, bin + 1));
      bursts.push({ fromUs: from * MINUTE_US, toUs: (bin + 1) * MINUTE_US, frames });
    }
    return bursts;
  }
}
