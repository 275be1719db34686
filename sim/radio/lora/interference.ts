/** LoRa interference: applies the capture model at the end of a frame to find which receivers lose it. */

import { fromDecibel } from "../../base/maths.ts";
import type { RadioRows } from "../../net/air/radio-rows.ts";
import { type CaptureRule, captureRatioDb } from "./capture.ts";
import type { LoraTransmission } from "./flight.ts";
import type { LinkPowers } from "./link-powers.ts";
import { SPREADING_FACTORS } from "./modulation.ts";

const { least: FIRST, most: LAST } = SPREADING_FACTORS;
const FACTORS = LAST - FIRST + 1;

export class Interference {
  private readonly rows: RadioRows;
  private readonly powers: LinkPowers;
  private readonly usesPeakPower: boolean;
  private readonly sparesPreamble: boolean;
  /** Minimum linear SIR, by wanted and then interfering spreading factor. */
  private readonly ratios: Float64Array;
  /** Per receiver of the current frame: interference power of one spreading factor. */
  private readonly sums: Float64Array;
  /** Overlapping frames and their power weights. */
  private readonly others: LoraTransmission[] = [];
  private readonly weights: number[] = [];
  /** 1 where the frame is lost. */
  readonly isLost: Uint8Array;

  constructor(rows: RadioRows, powers: LinkPowers, rule: CaptureRule, longestRow: number) {
    this.rows = rows;
    this.powers = powers;
    this.usesPeakPower = rule.weighs !== "energy";
    this.sparesPreamble = rule.weighs === "overlap";
    this.ratios = Float64Array.from({ length: FACTORS * FACTORS }, (_, i) =>
      fromDecibel(captureRatioDb(rule, FIRST + Math.floor(i / FACTORS), FIRST + (i % FACTORS))),
    );
    this.sums = new Float64Array(longestRow);
    this.isLost = new Uint8Array(longestRow);
  }

  /** Fills {@link isLost} for all locked receivers, in the order of the frame's links. */
  evaluate(flight: LoraTransmission, known: readonly LoraTransmission[]): void {
    const { isLost, others, weights } = this;
    isLost.fill(0, 0, flight.locked);
    let count = 0;
    let factors = 0;
    for (let i = 0; i < known.length; i++) {
      const weight = this.weight(flight, known[i]);
      if (weight === 0) continue;
      others[count] = known[i];
      weights[count++] = weight;
      factors |= 1 << known[i].spreadingFactor;
    }
    for (let factor = FIRST; factor <= LAST; factor++)
      if ((factors & (1 << factor)) !== 0) this.evaluateFactor(flight, factor, count);
  }

  /** Interference of one spreading factor, from the first `count` of {@link others}. */
  private evaluateFactor(flight: LoraTransmission, factor: number, count: number): void {
    const { sums, isLost, others, weights, powers, usesPeakPower: isWhole } = this;
    const { power } = this.rows;
    const { links, locked } = flight;
    const ratio = this.ratios[(flight.spreadingFactor - FIRST) * FACTORS + factor - FIRST] / flight.strength;
    if (ratio === 0) return;
    sums.fill(0, 0, locked);
    for (let i = 0; i < count; i++) {
      const { spreadingFactor, transmitter, strength } = others[i];
      if (spreadingFactor === factor) powers.addTo(sums, transmitter, weights[i] * strength, isWhole, links, locked);
    }
    for (let i = 0; i < locked; i++) if (power[links[i]] < ratio * sums[i]) isLost[i] = 1;
  }

  /** The fraction of another frame's power that counts as interference. */
  private weight(flight: LoraTransmission, other: LoraTransmission): number {
    if (other === flight || other.channel !== flight.channel) return 0;
    const fromUs = Math.max(flight.startUs, other.startUs);
    const toUs = Math.min(flight.endUs, other.endUs);
    if (toUs <= fromUs) return 0;
    if (!this.usesPeakPower) return (toUs - fromUs) / (flight.endUs - flight.startUs);
    // As in LoRaSim, neither frame is lost if the later one keeps enough preamble.
    const neededUs = other.startUs > flight.startUs ? other.lockUs : flight.lockUs;
    return this.sparesPreamble && toUs <= neededUs ? 0 : 1;
  }
}
