/** Decides whether frames are received. The draw depends only on transmitter, receiver and start time. */

import { exp } from "../../../models/base/maths.ts";
import type { RngKeyArray } from "../../../models/base/random.ts";
import { wordsToUniform } from "../../../models/base/random.ts";
import { threefryEach } from "../../../models/base/threefry.ts";
import { TWO_POW_32 } from "../../../models/base/units.ts";
import type { EndedReceptions } from "./channel-types.ts";
import type { SpreadLayer } from "./physical-layer.ts";
import type { RadioRows } from "./power-rows.ts";
import { longestRow, NOISE_UNITS } from "./power-rows.ts";

/** An error rate below 10⁻⁹ counts as 0, which saves the draw. */
const CERTAIN_LOG = -1e-9;
/** A success rate below 10⁻⁹ counts as 0. */
export const HOPELESS_LOG = -20.8;

/** Table of e^(−i / {@link STEPS_PER_UNIT}). Adjacent entries bracket a probability, so most draws need no `exp`. */
const STEPS_PER_UNIT = 64;
const EXP_TABLE = Float64Array.from({ length: Math.ceil(-HOPELESS_LOG * STEPS_PER_UNIT) + 2 }, (_, i) =>
  exp(-i / STEPS_PER_UNIT),
);

const NOT_DRAWN = -1;

export class FrameErrorModel {
  private readonly layer: SpreadLayer;
  private readonly rows: RadioRows;
  private keys: RngKeyArray;
  /** Indices of the receptions that need a draw, and four Threefry words for each. */
  private readonly undecided: Int32Array;
  private readonly words: Int32Array;
  /** Each reception's draw, or {@link NOT_DRAWN}. */
  private drawn: Float64Array;

  /** @param keys each node's key for the "frame-error" RNG stream */
  constructor(layer: SpreadLayer, rows: RadioRows, keys: RngKeyArray) {
    this.layer = layer;
    this.rows = rows;
    this.keys = keys;
    const longest = longestRow(rows);
    this.undecided = new Int32Array(longest);
    this.words = new Int32Array(longest * 4);
    this.drawn = new Float64Array(longest);
  }

  rekey(keys: RngKeyArray): void {
    this.keys = keys;
  }

  /** Sets `finished.isClear` for the receptions [from, to). */
  decideAll(transmitter: number, finished: EndedReceptions, from: number, to: number): void {
    if (this.drawn.length < to) this.drawn = new Float64Array(to);
    const { logs, isClear } = finished;
    const { undecided, drawn } = this;
    let count = 0;
    for (let i = from; i < to; i++) {
      const log = logs[i];
      isClear[i] = log >= CERTAIN_LOG ? 1 : 0;
      drawn[i] = NOT_DRAWN;
      undecided[count] = i;
      if (log < CERTAIN_LOG && log > HOPELESS_LOG) count++;
    }
    this.draw(transmitter, finished, count);
    const unsure = this.decideByTable(finished, count);
    for (let i = 0; i < unsure; i++) {
      const index = undecided[i];
      isClear[index] = drawn[index] < exp(logs[index]) ? 1 : 0;
    }
  }

  /**
   * Decides the first `count` undecided receptions from the table. Moves those that need the exact probability to the front, and returns
   * their number.
   */
  private decideByTable({ logs, isClear }: EndedReceptions, count: number): number {
    const { undecided, words, drawn } = this;
    let unsure = 0;
    for (let i = 0; i < count; i++) {
      const index = undecided[i];
      const draw = wordsToUniform(words[i << 2], words[(i << 2) | 1]);
      const step = (-logs[index] * STEPS_PER_UNIT) | 0;
      const isSure = draw >= EXP_TABLE[step] || draw < EXP_TABLE[step + 1];
      drawn[index] = draw;
      isClear[index] = draw < EXP_TABLE[step + 1] ? 1 : 0;
      undecided[unsure] = index;
      if (!isSure) unsure++;
    }
    return unsure;
  }

  /** Whether the same draw would have received a lost frame without interference. Call it after {@link decideAll}. */
  survivesNoiseAlone(transmitter: number, finished: EndedReceptions, index: number, frameBytes: number): boolean {
    const { words, undecided, drawn, rows } = this;
    const ratio = rows.power[finished.links[index]] / rows.noise[finished.nodes[index]];
    const log = this.layer.airtimeUs(frameBytes) * this.layer.success.logPerUs(ratio);
    if (log >= CERTAIN_LOG || log <= HOPELESS_LOG) return log >= CERTAIN_LOG;
    if (drawn[index] === NOT_DRAWN) {
      undecided[0] = index;
      this.draw(transmitter, finished, 1);
      drawn[index] = wordsToUniform(words[0], words[1]);
    }
    return isBelow(drawn[index], log);
  }

  /** Draws for the first `count` undecided receptions, into the first two of each four words. */
  private draw(transmitter: number, finished: EndedReceptions, count: number): void {
    const { undecided, words } = this;
    for (let i = 0; i < count; i++) this.pairKeys(transmitter, finished.nodes[undecided[i]], i * 4);
    threefryEach(words, count);
    const { sinceUs } = finished;
    for (let i = 0; i < count; i++) {
      const startUs = sinceUs[undecided[i]];
      words[(i << 2) | 2] = startUs;
      words[(i << 2) | 3] = (startUs / TWO_POW_32) | 0;
    }
    threefryEach(words, count);
  }

  /** Writes the inputs of `deriveKeyFrom(transmitter, receiver)`. */
  private pairKeys(transmitter: number, receiver: number, at: number): void {
    const { words } = this;
    const keys = this.keys.words;
    words[at] = keys[transmitter * 2];
    words[at + 1] = keys[transmitter * 2 + 1];
    words[at + 2] = keys[receiver * 2];
    words[at + 3] = keys[receiver * 2 + 1];
  }
}

/** Whether a draw is below e^log, for log ≤ 0. */
function isBelow(draw: number, log: number): boolean {
  const step = (-log * STEPS_PER_UNIT) | 0;
  return draw < EXP_TABLE[step + 1] || (draw < EXP_TABLE[step] && draw < exp(log));
}

// Received power that a frame needs, without interference, for a given success probability.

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
