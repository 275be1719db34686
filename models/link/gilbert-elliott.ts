/**
 * Links that are good or bad for a while: losses come in bursts, in time and not per packet.
 *
 * Source: E. Gilbert, "Capacity of a burst-noise channel", Bell Syst. Tech. J. 39 (1960); E. Elliott, ibid. 42 (1963),
 * in the simple form (nothing lost in the good state, everything in the bad one) and in continuous time: a stationary
 * two-state Markov chain with exponential dwell times, observed at whole µs. With π = loss rate and L = mean dwell in the
 * bad state, transitions over h have the memory e^(−λh), λ = 1/(L(1 − π)).
 *
 * The state at any instant is a pure function of the link's key and that instant, at bounded cost, without any history.
 * Time is cut into epochs so long (λ · epoch ≥ 37) that the states at epoch borders are independent to the precision of
 * doubles; each border draws its state from the stationary law. Inside an epoch the chain is filled in by halving: given
 * the states at both ends of an interval, a Markov chain's state in the middle depends on nothing else,
 *   P(bad | bad, bad) = (π + (1−π)e)² / (π + (1−π)e²),   P(bad | ends differ) = (π + (1−π)e) / (1 + e),
 *   P(bad | good, good) = π(1−π)(1−e)² / (1−π + πe²),    e = e^(−λ · half the interval).
 * Neighbouring epochs share a border, so nothing jumps there: the law is the chain's own everywhere, up to e^(−37).
 * Every instant is the middle of exactly one interval, or a border: it keys its own draw.
 */

import { exp, expm1 } from "../base/maths.ts";
import { defineModel, describe, quantity } from "../base/parameters.ts";
import { type RngKey, wordsToUniform } from "../base/random.ts";
import { threefryEach } from "../base/threefry.ts";
import { TWO_POW_32 } from "../base/units.ts";
import type { LossModel } from "./loss-model.ts";

/** e^-37 < 2^-53: a state's remaining influence is below double precision. */
const EPOCH_TIME_CONSTANTS = 37;
/** A burst longer than a day is an outage. The limit also keeps epochs below 2^48 µs. */
const MAX_BURST_US = 86_400_000_000;

/** P(bad at the midpoint) by end states, for one interval length. */
interface Bridge {
  readonly bothBad: number;
  readonly different: number;
  readonly bothGood: number;
}

/**
 * Burst losses, the same in both directions of a link.
 * @param rate long-run fraction of time in the bad state, in [0, 1]
 * @param burstUs mean dwell in the bad state, µs, above 0 and at most a day
 */
export function createGilbertElliott(rate: number, burstUs: number): LossModel {
  const timeConstantUs = burstUs * (1 - rate);
  const bridges: Bridge[] = [];
  let epochUs = 1;
  while (epochUs < EPOCH_TIME_CONSTANTS * timeConstantUs) {
    bridges.push(computeBridge(rate, epochUs / timeConstantUs));
    epochUs *= 2;
  }
  const levels = bridges.length;
  /** Four Threefry words per draw: one draw for each level's midpoint, then two for the epoch's borders. */
  const words = new Int32Array((levels + 2) * 4);
  const setDraw = (draw: number, { k0, k1 }: RngKey, timeLow: number, timeHigh: number) => {
    words[draw * 4] = k0;
    words[draw * 4 + 1] = k1;
    words[draw * 4 + 2] = timeLow;
    words[draw * 4 + 3] = timeHigh;
  };
  const uniformOf = (draw: number) => wordsToUniform(words[draw * 4], words[draw * 4 + 1]);

  return {
    meanLoss: rate,
    isLost({ state }, startUs) {
      // The midpoints depend only on the instant, so all draws are made in one batch, which the CPU can pipeline.
      const low = startUs | 0;
      const high = (startUs / TWO_POW_32) | 0;
      // A level's midpoint is the instant with that bit set and the lower ones cleared. Shifts are modulo 32.
      for (let level = 0; level < levels; level++) {
        if (level < 32) setDraw(level, state, ((low >> level) | 1) << level, high);
        else setDraw(level, state, 0, ((high >> level) | 1) << level);
      }
      for (let border = 0; border < 2; border++) {
        const borderUs = (Math.floor(startUs / epochUs) + border) * epochUs;
        setDraw(levels + border, state, borderUs | 0, (borderUs / TWO_POW_32) | 0);
      }
      threefryEach(words, levels + 2);
      let badAtStart = uniformOf(levels) < rate;
      let badAtEnd = uniformOf(levels + 1) < rate;
      for (let level = levels - 1; level >= 0; level--) {
        const bad = uniformOf(level) < midpointBadProbability(bridges[level], badAtStart, badAtEnd);
        // Usually nothing changes, which avoids an unpredictable branch.
        if (bad === badAtStart && bad === badAtEnd) continue;
        if ((((level < 32 ? low : high) >> level) & 1) === 0) badAtEnd = bad;
        else badAtStart = bad;
      }
      return badAtStart;
    },
  };
}

/** @param decay λ times half the interval */
function computeBridge(rate: number, decay: number): Bridge {
  const correlation = exp(-decay);
  const change = -expm1(-decay);
  const stay = rate + (1 - rate) * correlation;
  return {
    bothBad: (stay * stay) / (rate + (1 - rate) * correlation * correlation),
    different: stay / (1 + correlation),
    bothGood: (rate * (1 - rate) * change * change) / (1 - rate + rate * correlation * correlation),
  };
}

function midpointBadProbability(bridge: Bridge, badAtStart: boolean, badAtEnd: boolean): number {
  if (badAtStart !== badAtEnd) return bridge.different;
  return badAtStart ? bridge.bothBad : bridge.bothGood;
}

/** The catalogue entry `gilbert-elliott`. */
export const gilbertElliott = defineModel({
  summary: "Two-state burst loss: in the bad state a link loses every frame, in both directions.",
  source: "E. Gilbert 1960, E. Elliott 1963 (Bell System Technical Journal 39, 42), in continuous time",
  parameters: describe({
    rate: quantity("fraction", {
      minimum: 0,
      maximum: 1,
      doc: "Long-run fraction of time in the bad state, which equals the frame loss rate.",
    }),
    burst: quantity("time", {
      exclusiveMinimum: 0,
      maximum: MAX_BURST_US,
      doc: "Mean burst duration (dwell time in the bad state).",
    }),
  }),
  build: ({ rate, burst }) => createGilbertElliott(rate, burst),
});
