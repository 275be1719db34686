/**
 * Agreement on a clock rate. As in GTSP (P. Sommer, R. Wattenhofer, IPSN 2009), two beacons of a neighbour give the ratio of the two
 * uncorrected clocks, and with its correction the rate at which it counts. Phases never enter, so a phase error is not mistaken for drift.
 * A node adopts a faster rate, as in MTS (J. He et al., IEEE Trans. Autom. Control 59(3), 2014), and moves a little towards a slower one.
 * Averaging would stall between distant regions once beacons are rare. A difference counts only as far as it exceeds the measurement's
 * error, which would otherwise ratchet the common rate up. Each new rate thus lies between two existing ones, so the spread of the rates
 * cannot grow, whatever the size of the network and the length of the rounds.
 */
import type { Address } from "../../../host.ts";
import { rateRoundingError } from "./beacon.ts";

/**
 * The last reading of each neighbour, oldest first, as four numbers: its address, its clock and the local one at the same instant in µs,
 * and their skew since the reading before. It is flat because every received beacon searches it.
 */
export type ClockReadings = number[];
const FIELDS = 4;
/** Stands for the skew after a first reading; checkpoints cannot hold NaN. */
const NO_SKEW = Number.MAX_VALUE;

/** The largest error of a skew over the shortest baseline: a reading combines three times, each uncertain by a millionth of it. */
const BASELINE_ERROR = 3e-6;
/** Our choice: the part of the way that a node moves towards a slower rate. */
const SLOWER_WEIGHT = 0.02;
/** Our choices: the largest skew, that between crystals of ±500 ppm; and the largest correction, with room for a common rate raised by a fault. */
const SKEW_MAX = 1000e-6;
const RATE_MAX = 1600e-6;
/** Crystals keep their skew, so a larger change is believed only once it repeats: the beacon may have been delayed. Our choice. */
const SKEW_CHANGE_MAX = 20e-6;
/** Our choice: neighbours whose last beacon is remembered; the longest unheard goes first. */
const NEIGHBOURS_MAX = 32;

/**
 * The node's rate after a beacon; `readings` is updated in place.
 * @param baselineUs the least time between two readings, so that errors of the timestamps hardly count
 */
export function updateRate(
  rate: number,
  readings: ClockReadings,
  reading: readonly [neighbour: Address, theirUs: number, ownUs: number],
  theirRate: number,
  baselineUs: number,
): number {
  const [neighbour, theirUs, ownUs] = reading;
  const end = readings.length;
  let at = 0;
  while (at < end && readings[at] !== neighbour) at += FIELDS;
  if (at === end) {
    moveToEnd(readings, end === NEIGHBOURS_MAX * FIELDS ? 0 : end, neighbour, theirUs, ownUs, NO_SKEW);
    return rate;
  }
  const elapsedUs = ownUs - readings[at + 2];
  if (elapsedUs < baselineUs) return rate;
  // Their clock wraps at 2³², which the signed difference undoes.
  const skew = (Math.round(theirUs - readings[at + 1] - elapsedUs) | 0) / elapsedUs;
  const lastSkew = readings[at + 3];
  moveToEnd(readings, at, neighbour, theirUs, ownUs, skew);
  if (Math.abs(skew) > SKEW_MAX || (lastSkew !== NO_SKEW && Math.abs(skew - lastSkew) > SKEW_CHANGE_MAX)) return rate;
  const measured = 1 - (1 - theirRate) * (1 + skew);
  const error = (BASELINE_ERROR * baselineUs) / elapsedUs + rateRoundingError(theirRate);
  // The correction is subtracted, so a smaller one counts faster.
  const fasterBy = Math.max(0, rate - measured - error);
  const slowerBy = Math.max(0, measured - rate - error);
  return Math.max(-RATE_MAX, Math.min(RATE_MAX, rate - fasterBy + SLOWER_WEIGHT * slowerBy));
}

/** Our choices: the correction to which a raised rate returns, and the part of the guard time that this may use up in a beacon interval. */
const RESTING_RATE = -100e-6;
const RETURN_GUARD_SHARE = 1 / 16;
/** Our choice: the time constant with which a correction decays while no pair of crystals explains it. */
const EXCESS_DECAY_US = 86_400_000_000;

/**
 * The change of a correction per µs. A crystal that runs fast for a while raises the common rate, and adopting the fastest rate never lowers
 * it again. All nodes therefore give the excess back at the same pace, which keeps their phases together. A crystal that stays fast holds the
 * rate up, so the pace is one that its next beacon can undo within the guard time.
 */
export function returnPace(rate: number, guardUs: number, beaconUs: number): number {
  if (rate >= RESTING_RATE) return 0;
  const withinGuard = (2 * RETURN_GUARD_SHARE * guardUs) / (beaconUs * beaconUs);
  // Frequent beacons would allow any pace, but lost ones stretch the interval.
  const safePace = Math.min(withinGuard, -RESTING_RATE / EXCESS_DECAY_US);
  return Math.max(safePace, (-rate - SKEW_MAX) / EXCESS_DECAY_US);
}

/** Removes the reading at an index, if there is one, and appends a new one. */
function moveToEnd(
  readings: ClockReadings,
  at: number,
  neighbour: Address,
  theirUs: number,
  ownUs: number,
  skew: number,
): void {
  let to = at;
  for (; to + FIELDS < readings.length; to++) readings[to] = readings[to + FIELDS];
  readings[to] = neighbour;
  readings[to + 1] = theirUs;
  readings[to + 2] = ownUs;
  readings[to + 3] = skew;
}
