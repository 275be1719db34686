/** Received power that a frame needs, without interference, for a given success probability. */

import { exp } from "../../base/maths.ts";
import { HOPELESS_LOG } from "./frame-chance.ts";
import type { SpreadLayer } from "./physical-layer.ts";
import { NOISE_UNITS } from "./rows.ts";

/** Success probability from which a receiver counts as in range. */
const WITHIN_REACH = 0.5;

const HOPELESS_PROBABILITY = exp(HOPELESS_LOG);

export class PowerThresholds {
  private readonly layer: SpreadLayer;
  /** Caches by frame length; NaN until computed. */
  private readonly reaches: Float64Array;
  private readonly hopes: Float64Array;

  constructor(layer: SpreadLayer) {
    this.layer = layer;
    this.reaches = new Float64Array(layer.longestFrameBytes + 1).fill(Number.NaN);
    this.hopes = this.reaches.slice();
  }

  /** The power from which a receiver is in range for this frame length. */
  withinUnits(frameBytes: number): number {
    return this.unitsForSuccess(WITHIN_REACH, frameBytes, this.reaches);
  }

  /** The power below which a frame of this length is lost even without interference. */
  hopelessUnits(frameBytes: number): number {
    return this.unitsForSuccess(HOPELESS_PROBABILITY, frameBytes, this.hopes);
  }

  private unitsForSuccess(probability: number, frameBytes: number, cache: Float64Array): number {
    if (Number.isNaN(cache[frameBytes])) {
      const { success } = this.layer;
      cache[frameBytes] = success.ratioFor(this.layer.airtimeUs(frameBytes), probability) * NOISE_UNITS;
    }
    return cache[frameBytes];
  }
}
