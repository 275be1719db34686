/** Decides whether frames are received. The draw depends only on transmitter, receiver and start time. */

import { fraction } from "../../base/chance.ts";
import type { Keys } from "../../base/keys.ts";
import { exp } from "../../base/maths.ts";
import { threefryEach } from "../../base/threefry.ts";
import type { Finished } from "./finished.ts";
import type { SpreadLayer } from "./physical-layer.ts";
import type { RadioRows } from "./radio-rows.ts";
import { longestRow } from "./rows.ts";

const TWO_POW_32 = 4294967296;
/** An error rate below 10⁻⁹ counts as 0, which saves the draw. */
const CERTAIN_LOG = -1e-9;
/** A success rate below 10⁻⁹ counts as 0. */
export const HOPELESS_LOG = -20.8;

/** Table of e^(−i / {@link STEPS_PER_UNIT}). Adjacent entries bracket a probability, so most draws need no `exp`. */
const STEPS_PER_UNIT = 64;
const POWERS = Float64Array.from({ length: Math.ceil(-HOPELESS_LOG * STEPS_PER_UNIT) + 2 }, (_, i) =>
  exp(-i / STEPS_PER_UNIT),
);

const NONE = -1;

export class FrameChance {
  private readonly layer: SpreadLayer;
  private readonly rows: RadioRows;
  private keys: Keys;
  /** Indices of the receptions that need a draw, and four Threefry words for each. */
  private readonly open: Int32Array;
  private readonly words: Int32Array;
  /** Each reception's draw, or {@link NOT_DRAWN}. */
  private drawn: Float64Array;

  /** @param keys each node's key for the "frame-error" RNG stream */
  constructor(layer: SpreadLayer, rows: RadioRows, keys: Keys) {
    this.layer = layer;
    this.rows = rows;
    this.keys = keys;
    const longest = longestRow(rows);
    this.open = new Int32Array(longest);
    this.words = new Int32Array(longest * 4);
    this.drawn = new Float64Array(longest);
  }

  rekey(keys: Keys): void {
    this.keys = keys;
  }

  /** Sets `finished.isClear` for the receptions [from, to). */
  judge(transmitter: number, finished: Finished, from: number, to: number): void {
    if (this.drawn.length < to) this.drawn = new Float64Array(to);
    const { logs, isClear } = finished;
    const { open, drawn } = this;
    let count = 0;
    for (let i = from; i < to; i++) {
      const log = logs[i];
      isClear[i] = log >= CERTAIN_LOG ? 1 : 0;
      drawn[i] = NONE;
      open[count] = i;
      if (log < CERTAIN_LOG && log > HOPELESS_LOG) count++;
    }
    this.draw(transmitter, finished, count);
    const unsure = this.decide(finished, count);
    for (let i = 0; i < unsure; i++) {
      const place = open[i];
      isClear[place] = drawn[place] < exp(logs[place]) ? 1 : 0;
    }
  }

  /**
   * Decides the first `count` undecided receptions from the table. Moves those that need the exact probability to the front, and returns
   * their number.
   */
  private decide({ logs, isClear }: Finished, count: number): number {
    const { open, words, drawn } = this;
    let unsure = 0;
    for (let i = 0; i < count; i++) {
      const place = open[i];
      const draw = fraction(words[i << 2], words[(i << 2) | 1]);
      const step = (-logs[place] * STEPS_PER_UNIT) | 0;
      const isSure = draw >= POWERS[step] || draw < POWERS[step + 1];
      drawn[place] = draw;
      isClear[place] = draw < POWERS[step + 1] ? 1 : 0;
      open[unsure] = place;
      if (!isSure) unsure++;
    }
    return unsure;
  }

  /** Whether the same draw would have received a lost frame without interference. Call it after {@link decideAll}. */
  arrivesAlone(transmitter: number, finished: Finished, place: number, frameBytes: number): boolean {
    const { words, open, drawn, rows } = this;
    const ratio = rows.power[finished.links[place]] / rows.noise[finished.nodes[place]];
    const log = this.layer.airtimeUs(frameBytes) * this.layer.success.logPerUs(ratio);
    if (log >= CERTAIN_LOG || log <= HOPELESS_LOG) return log >= CERTAIN_LOG;
    if (drawn[place] === NONE) {
      open[0] = place;
      this.draw(transmitter, finished, 1);
      drawn[place] = fraction(words[0], words[1]);
    }
    return isBelow(drawn[place], log);
  }

  /** Draws for the first `count` undecided receptions, into the first two of each four words. */
  private draw(transmitter: number, finished: Finished, count: number): void {
    const { open, words } = this;
    for (let i = 0; i < count; i++) this.pairKeys(transmitter, finished.nodes[open[i]], i * 4);
    threefryEach(words, count);
    const { sinceUs } = finished;
    for (let i = 0; i < count; i++) {
      const startUs = sinceUs[open[i]];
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
  return draw < POWERS[step + 1] || (draw < POWERS[step] && draw < exp(log));
}
