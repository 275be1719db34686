/** What a sensor's readings are like, as far as an encoder's range and an alarm's hysteresis follow from that. */

import { exceedsDeadband } from "../base/encoder.ts";
import { type AlarmLimits, isInAlarm, type LevelLimits } from "../base/limit-alarm.ts";
import { sumBy } from "../base/sums.ts";

/** Values are in the sensor's unit. */
export interface ReadingSummary {
  /** The lowest and highest reading, apart from noise. */
  readonly low: number;
  readonly high: number;
  /** A change that noise alone seldom causes. */
  readonly noiseBand: number;
  /** Of recorded readings, whether they are those of a switch, a mode or a set point. */
  readonly hasFewLevels?: boolean;
  /** The median of the readings that are no alarm; `undefined` if all are. */
  usualReading(limits: LevelLimits): number | undefined;
  /** Whether some readings lie between these two values, apart from noise. */
  hasReadingsBetween(from: number, to: number): boolean;
  /** Of recorded readings, whether one has exactly this value. */
  includes?(value: number): boolean;
  /** Of recorded readings, the largest change that a deadband withholds, and the smallest that it sends. */
  changesAround?(deadband: number): readonly [withheld: number, sent: number];
}

/**
 * The summary of a signal that leaves its baseline now and then.
 * @param offsets the ranges of its distance from the baseline, which is negative below it
 */
export function summariseSignal(
  baseline: number,
  offsets: readonly (readonly [least: number, most: number])[],
  noiseBand: number,
): ReadingSummary {
  return {
    low: baseline + Math.min(0, ...offsets.flat()),
    high: baseline + Math.max(0, ...offsets.flat()),
    noiseBand,
    hasReadingsBetween: (from, to) =>
      offsets.some(([least, most]) => baseline + least <= to && from <= baseline + most),
    usualReading: (limits) => (isInAlarm(baseline, limits, false) ? undefined : baseline),
  };
}

/** For each node, enough to estimate the 99 % quantile to 0.05 percentage points. Our choice. */
const MAX_SORTED_READINGS = 50_000;
/** A log's noise band is this many median steps between readings, which covers jitter in the last digit. Our choice. */
const NOISE_STEPS = 1.5;
/** For sensors of high resolution, it is at least this share of the range between these quantiles. Our choices. */
const MIN_NOISE_SHARE = 0.01;
export const TYPICAL_QUANTILES = [0.05, 0.95] as const;

/** A signal with at most this many values is a switch, a mode or a set point. Our choice. */
const MAX_LEVELS = 10;
/** More digits than any sensor has, and fewer than a double keeps. */
const DIGITS = 9;

/** How a log's readings change, in the sensor's unit. */
export interface ReadingSteps {
  /** The smallest usual change. */
  readonly resolution: number;
  /** The typical change that means nothing. Where all changes matter, it is a third of the smallest. */
  readonly noise: number;
  readonly hasFewLevels: boolean;
}

/**
 * Measures the noise as the median change between consecutive readings. Changes are the signal instead if it has few levels, or if its noise
 * band would take over half of its span, as with a heater's power that is logged when it switches.
 * @returns `undefined` if no change is found
 */
export function measureSteps(recordings: readonly Float64Array[]): ReadingSteps | undefined {
  const levels = recordings.map(findFewLevels);
  const hasFewLevels = levels.every((own) => own !== undefined);
  const steps = hasFewLevels
    ? Float64Array.from(levels, smallestStep).filter(Number.isFinite).sort()
    : mergeSorted(recordings.map(sampleSteps));
  if (steps.length === 0) return undefined;
  // Without this rounding, a threshold of 0.1 might fall short of a noise of 0.1.
  const stepAt = (share: number): number => Number(quantile(steps, share).toPrecision(DIGITS));
  const resolution = stepAt(hasFewLevels ? 0 : 0.01);
  const [low, high] = extremesOf(recordings);
  const isSignal = hasFewLevels || NOISE_STEPS * stepAt(0.5) > (high - low) / 2;
  return { resolution, noise: isSignal ? resolution / (2 * NOISE_STEPS) : stepAt(0.5), hasFewLevels };
}

/** A recording's distinct values in ascending order; `undefined` if it has many. */
function findFewLevels(values: Float64Array): Float64Array | undefined {
  const levels = new Set<number>();
  for (const value of values) if (levels.add(value).size > MAX_LEVELS) return undefined;
  return Float64Array.from(levels).sort();
}

function extremesOf(recordings: readonly Float64Array[]): readonly [low: number, high: number] {
  let low = Number.POSITIVE_INFINITY;
  let high = Number.NEGATIVE_INFINITY;
  for (const values of recordings)
    for (const value of values) [low, high] = [Math.min(low, value), Math.max(high, value)];
  return [low, high];
}

/** The summary of recorded readings. @param recordings each node's values in time order */
export function summariseRecordings(recordings: readonly Float64Array[]): ReadingSummary {
  const sorted = sortedSample(recordings);
  const typicalRange = quantile(sorted, TYPICAL_QUANTILES[1]) - quantile(sorted, TYPICAL_QUANTILES[0]);
  const { noise = 0, hasFewLevels = false } = measureSteps(recordings) ?? {};
  const band = Math.max(NOISE_STEPS * noise, hasFewLevels ? 0 : MIN_NOISE_SHARE * typicalRange);
  const [low, high] = extremesOf(recordings);
  // A log that is constant but for floating-point error gets a band from its magnitude.
  const isConstant = band <= Math.max(Math.abs(high), 1) * 1e-12;
  return {
    low,
    high,
    hasFewLevels,
    noiseBand: Number((isConstant ? Math.max(Math.abs(high) * MIN_NOISE_SHARE, 1e-6) : band).toPrecision(2)),
    usualReading(limits) {
      const usual = sorted.filter((value) => !isInAlarm(value, limits, false));
      return usual.length === 0 ? undefined : quantile(usual, 0.5);
    },
    hasReadingsBetween: (from, to) => sorted.some((value) => from <= value && value <= to),
    includes: (value) => sorted.includes(value),
    changesAround(deadband) {
      let withheld = 0;
      let sent = Number.POSITIVE_INFINITY;
      for (let from = 0, to = 0; from < sorted.length; from++) {
        while (to < sorted.length && !exceedsDeadband(sorted[to] - sorted[from], deadband)) to++;
        withheld = Math.max(withheld, sorted[to - 1] - sorted[from]);
        if (to < sorted.length) sent = Math.min(sent, sorted[to] - sorted[from]);
      }
      return [withheld, sent];
    },
  };
}

/** The range that covers these readings with their noise, rounded outwards to a hundredth of its width or less. */
export function coveringRange(
  summaries: readonly Pick<ReadingSummary, "low" | "high" | "noiseBand">[],
  leastWidth = 0,
): readonly [number, number] {
  const low = Math.min(...summaries.map(({ low, noiseBand }) => low - noiseBand));
  const high = Math.max(...summaries.map(({ high, noiseBand }) => high + noiseBand));
  // A constant signal without noise has no scale of its own.
  const spanned = Math.max(high - low, leastWidth);
  const width = spanned > 1e-9 * Math.max(Math.abs(high), 1e-9) ? spanned : Math.max(Math.abs(high), 1);
  const margin = (width - (high - low)) / 2;
  const step = Number(`1e${Number(width.toExponential().split("e")[1]) - 2}`);
  const round = (end: number, outwards: (steps: number) => number): number =>
    Number((outwards(Number((end / step).toPrecision(12))) * step).toPrecision(12)) + 0;
  return [round(low - margin, Math.floor), round(high + margin, Math.ceil)];
}

/** The noise band, but at most half of the way from a limit to the usual reading, so that an alarm ends when all is normal. */
export function hysteresisFor(summary: ReadingSummary, limits: AlarmLimits): number {
  // For a rate, no change is normal.
  if ("change" in limits) return Number(Math.min(summary.noiseBand, limits.change / 2).toPrecision(2));
  const usual = summary.usualReading(limits);
  if (usual === undefined) return 0;
  return Number(Math.min(summary.noiseBand, (usual - limits.low) / 2, (limits.high - usual) / 2).toPrecision(2));
}

/** The readings in ascending order; of a long recording, an evenly spaced part. */
export function sortedSample(recordings: readonly Float64Array[]): Float64Array {
  return mergeSorted(recordings.map((values) => values.filter((_, i) => i % samplingStride(values) === 0)));
}

/** The lowest value that has more than this share of the values at or below it. It is never interpolated. */
export function quantile(sorted: Float64Array, share: number): number {
  return sorted[Math.min(sorted.length - 1, Math.floor(share * sorted.length))];
}

/** The smallest difference between two values; infinite if all are equal. */
export function smallestStep(sorted: Float64Array): number {
  let step = Number.POSITIVE_INFINITY;
  for (let i = 1; i < sorted.length; i++)
    if (sorted[i] > sorted[i - 1]) step = Math.min(step, sorted[i] - sorted[i - 1]);
  return step;
}

/** The sizes of the changes between consecutive readings. */
function sampleSteps(values: Float64Array): Float64Array {
  const steps: number[] = [];
  for (let i = 1; i < values.length; i += samplingStride(values))
    if (values[i] !== values[i - 1]) steps.push(Math.abs(values[i] - values[i - 1]));
  return Float64Array.from(steps);
}

function samplingStride({ length }: Float64Array): number {
  return Math.max(1, Math.ceil(length / MAX_SORTED_READINGS));
}

function mergeSorted(parts: readonly Float64Array[]): Float64Array {
  const all = new Float64Array(sumBy(parts, ({ length }) => length));
  let filled = 0;
  for (const part of parts) {
    all.set(part, filled);
    filled += part.length;
  }
  return all.sort();
}
