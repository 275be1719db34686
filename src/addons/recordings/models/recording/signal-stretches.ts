/** Cuts the rows of a signal into stretches without a gap. */
import { US_PER_S } from "../../../../../models/base/units.ts";
import { INCOMPLETE, type SignalRows } from "./signal-rows.ts";

/** Consecutive samples of one recording: the rows `order[first]` to `order[first + count − 1]`. */
export interface Stretch {
  readonly recording: number;
  readonly first: number;
  count: number;
  /** If it is to be resampled: each row's time in sampling periods, increasing. */
  readonly positions?: Float64Array | undefined;
  /** If it was cut from a longer one: its part of the samples. */
  readonly samples?: number;
}

export interface Stretches {
  /** The rows, by recording and oldest first. */
  readonly order: Uint32Array;
  readonly stretches: readonly Stretch[];
  /** Rows at which the time jumps ahead or back. */
  readonly jumps: readonly number[];
  /** Each recording's usual step in time; 0 without times. */
  readonly usualStepsUs: readonly number[];
}

/** Our choice: a step is a gap if it exceeds 1.5 usual steps. The usual step is a high quantile, which allows for jitter and rounded times. */
const GAP_STEPS = 1.5;
const USUAL_QUANTILE = 0.9;
const SAMPLED_STEPS = 100_000;
/** Our choice: resampling bridges up to three lost samples. */
const BRIDGED_STEPS = 4.5;
/** Our choice: among fewer steps, a gap cannot be told from a lower rate. */
const MIN_STEPS = 8;
/** Our choice: the RC oscillators of accelerometers are off by a few per cent. */
export const RATE_TOLERANCE = 0.05;

/** The settings that concern a recording's times. */
export interface Timing {
  readonly rateHz: number;
  readonly isNewestFirst: boolean;
  readonly resample: boolean | undefined;
}

/** A stretch ends with its recording, at an incomplete row, and where the time jumps. */
export function cutStretches(rows: SignalRows, { rateHz, isNewestFirst, resample }: Timing): Stretches {
  const { recordings, states, timesUs } = rows;
  const order = sortByRecording(rows, isNewestFirst);
  const continues = (at: number) =>
    at > 0 && recordings[order[at]] === recordings[order[at - 1]] && states[order[at - 1]] !== INCOMPLETE;
  const stepUs = (at: number) => (timesUs === undefined ? 0 : timesUs[order[at]] - timesUs[order[at - 1]]);
  const sampledUs = rows.recordingNames.map((): number[] => []);
  for (let at = 1; at < order.length && timesUs !== undefined; at++) {
    const own = sampledUs[recordings[order[at]]];
    if (own.length < SAMPLED_STEPS && continues(at) && stepUs(at) > 0) own.push(stepUs(at));
  }
  const usualStepsUs = findUsualSteps(sampledUs, US_PER_S / rateHz);
  const longestStepsUs = usualStepsUs.map((usualUs) =>
    Math.max(GAP_STEPS * usualUs, resample ? BRIDGED_STEPS * Math.min(usualUs, US_PER_S / rateHz) : 0),
  );

  const stretches: Stretch[] = [];
  const jumps: number[] = [];
  for (let at = 0; at < order.length; at++) {
    const row = order[at];
    if (states[row] === INCOMPLETE) continue;
    const us = continues(at) ? stepUs(at) : undefined;
    if (us !== undefined && us >= 0 && us <= longestStepsUs[recordings[row]]) {
      stretches.at(-1)!.count++;
      continue;
    }
    if (us !== undefined) jumps.push(row);
    stretches.push({ recording: recordings[row], first: at, count: 1 });
  }
  return { order, stretches, jumps, usualStepsUs };
}

/** Recordings at the expected rate, and very short ones, pool their steps. The others each have their own usual step. */
function findUsualSteps(sampledUs: readonly (readonly number[])[], periodUs: number): number[] {
  const quantile = (sorted: Float64Array, share: number) => sorted[Math.floor(share * (sorted.length - 1))] ?? 0;
  const pooledUs: number[] = [];
  const ownUs = sampledUs.map((stepsUs) => {
    const sorted = Float64Array.from(stepsUs).sort();
    const differs = Math.abs(quantile(sorted, 0.5) - periodUs) > RATE_TOLERANCE * periodUs;
    if (differs && stepsUs.length >= MIN_STEPS) return quantile(sorted, USUAL_QUANTILE);
    for (const us of stepsUs.slice(0, SAMPLED_STEPS - pooledUs.length)) pooledUs.push(us);
    return undefined;
  });
  const sharedUs = quantile(Float64Array.from(pooledUs).sort(), USUAL_QUANTILE);
  return ownUs.map((us) => us ?? sharedUs);
}

/** The number of samples that a stretch yields. Its last row lasts one mean step. */
export function sampleCount({ count, positions, samples }: Stretch): number {
  if (samples !== undefined) return samples;
  if (positions === undefined || count < 2) return count;
  return Math.round(((positions[count - 1] - positions[0]) * count) / (count - 1));
}

/** The last row at or before a stretch's sample, as an index into `order`. */
export function rowOfSample({ first, positions }: Stretch, sample: number): number {
  // The margin absorbs rounding errors.
  return first + (positions === undefined ? sample : lastAtMost(positions, positions[0] + sample + 1e-6));
}

/** The index of the last of the ascending values that does not exceed `limit`, or −1. */
export function lastAtMost(values: ArrayLike<number>, limit: number): number {
  let low = -1;
  let high = values.length;
  while (high - low > 1) {
    const middle = (low + high) >> 1;
    if (values[middle] <= limit) low = middle;
    else high = middle;
  }
  return low;
}

/** Stable counting sort. */
function sortByRecording({ recordings, recordingNames }: SignalRows, isNewestFirst: boolean): Uint32Array {
  const next = new Uint32Array(recordingNames.length + 1);
  for (const recording of recordings) next[recording + 1]++;
  for (let recording = 1; recording < next.length; recording++) next[recording] += next[recording - 1];
  const order = new Uint32Array(recordings.length);
  for (let i = 0; i < order.length; i++) {
    const row = isNewestFirst ? order.length - 1 - i : i;
    order[next[recordings[row]]++] = row;
  }
  return order;
}
