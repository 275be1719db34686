/** Decides whether frames are received. The draw depends only on transmitter, receiver and start time. */

import { exp } from "../../../models/base/maths.ts";
import { deriveKeyFrom, type RngKeyArray, uniformAt, wordsToUniform } from "../../../models/base/random.ts";
import { threefryEach } from "../../../models/base/threefry.ts";
import { TWO_POW_32 } from "../../../models/base/units.ts";
import type { EndedReceptions } from "./channel-types.ts";
import type { SinrPhy } from "./physical-layer.ts";
import { longestRow, NOISE_UNITS, type RadioRows } from "./power-rows.ts";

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
  private readonly layer: SinrPhy;
  private readonly rows: RadioRows;
  private keys: RngKeyArray;
  /** Indices of the receptions that need a draw, and four Threefry words for each. */
  private readonly undecided: Int32Array;
  private readonly words: Int32Array;
  /** Each reception's draw, or {@link NOT_DRAWN}. */
  private draws: Float64Array;

  /** @param keys each node's key for the "frame-error" RNG stream */
  constructor(layer: SinrPhy, rows: RadioRows, keys: RngKeyArray) {
    this.layer = layer;
    this.rows = rows;
    this.keys = keys;
    const maxReceivers = longestRow(rows);
    this.undecided = new Int32Array(maxReceivers);
    this.words = new Int32Array(maxReceivers * 4);
    this.draws = new Float64Array(maxReceivers);
  }

  rekey(keys: RngKeyArray): void {
    this.keys = keys;
  }

  /** Sets `finished.isIntact` for the receptions [from, to). */
  decideAll(transmitter: number, finished: EndedReceptions, from: number, to: number): void {
    if (this.draws.length < to) this.draws = new Float64Array(to);
    const { logSuccess: logs, isClear } = finished;
    const { undecided, draws } = this;
    let count = 0;
    for (let i = from; i < to; i++) {
      const log = logs[i];
      isClear[i] = log >= CERTAIN_LOG ? 1 : 0;
      draws[i] = NOT_DRAWN;
      undecided[count] = i;
      if (log < CERTAIN_LOG && log > HOPELESS_LOG) count++;
    }
    if (count === 0) return;
    this.draw(transmitter, finished, count);
    const pendingCount = this.decideByTable(finished, count);
    for (let i = 0; i < pendingCount; i++) {
      const index = undecided[i];
      isClear[index] = draws[index] < exp(logs[index]) ? 1 : 0;
    }
  }

  /**
   * Decides the first `count` undecided receptions from the table. Moves those that need the exact probability to the front, and returns
   * their number.
   */
  private decideByTable({ logSuccess: logs, isClear }: EndedReceptions, count: number): number {
    const { undecided, words, draws } = this;
    let pendingCount = 0;
    for (let i = 0; i < count; i++) {
      const index = undecided[i];
      const draw = wordsToUniform(words[i << 2], words[(i << 2) | 1]);
      const step = (-logs[index] * STEPS_PER_UNIT) | 0;
      const isDecided = draw >= EXP_TABLE[step] || draw < EXP_TABLE[step + 1];
      draws[index] = draw;
      isClear[index] = draw < EXP_TABLE[step + 1] ? 1 : 0;
      undecided[pendingCount] = index;
      if (!isDecided) pendingCount++;
    }
    return pendingCount;
  }

  /**
   * Whether the same draw would have received a lost frame without interference. Call it after {@link decideAll}.
   * @param gains the frame's fade at each node
   */
  survivesNoiseAlone(
    transmitter: number,
    finished: EndedReceptions,
    index: number,
    frameBytes: number,
    gains?: Float64Array,
  ): boolean {
    const { words, undecided, draws, rows } = this;
    const node = finished.nodes[index];
    const ratio = (rows.power[finished.links[index]] * (gains?.[node] ?? 1)) / rows.noise[node];
    const log = this.layer.airtimeUs(frameBytes) * this.layer.success.logPerUs(ratio);
    if (log >= CERTAIN_LOG || log <= HOPELESS_LOG) return log >= CERTAIN_LOG;
    if (draws[index] === NOT_DRAWN) {
      undecided[0] = index;
      this.draw(transmitter, finished, 1);
      draws[index] = wordsToUniform(words[0], words[1]);
    }
    return isBelow(draws[index], log);
  }

  /** Ranks equally strong frames that start together at a receiver. The instant's first draw decides the errors, so this is its second. */
  drawRank(transmitter: number, receiver: number, startUs: number): number {
    return uniformAt(deriveKeyFrom(this.keys.at(transmitter), this.keys.at(receiver)), startUs, 1);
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
const IN_RANGE_PROBABILITY = 0.5;

const HOPELESS_PROBABILITY = exp(HOPELESS_LOG);

export class PowerThresholds {
  private readonly layer: SinrPhy;
  /** Caches by frame length; NaN until computed. */
  private readonly inRangeCache: Float64Array;
  private readonly hopelessCache: Float64Array;

  constructor(layer: SinrPhy) {
    this.layer = layer;
    this.inRangeCache = new Float64Array(layer.longestFrameBytes + 1).fill(Number.NaN);
    this.hopelessCache = this.inRangeCache.slice();
  }

  /** The power from which a receiver is in range for this frame length. */
  inRangeUnits(frameBytes: number): number {
    return this.unitsForSuccess(IN_RANGE_PROBABILITY, frameBytes, this.inRangeCache);
  }

  /** The power below which a frame of this length is lost even without interference. */
  hopelessUnits(frameBytes: number): number {
    return this.unitsForSuccess(HOPELESS_PROBABILITY, frameBytes, this.hopelessCache);
  }

  private unitsForSuccess(probability: number, frameBytes: number, cache: Float64Array): number {
    if (Number.isNaN(cache[frameBytes])) {
      const { success } = this.layer;
      cache[frameBytes] = success.ratioFor(this.layer.airtimeUs(frameBytes), probability) * NOISE_UNITS;
    }
    return cache[frameBytes];
  }
}
