/**
 * Evaluates reporting thresholds on a log without simulation: the reports that each sends, and the alarms that it misses even with instant,
 * lossless delivery.
 */

import { exceedsDeadband } from "../../../../models/base/encoder.ts";
import { measureSteps, type ReadingSteps } from "../../../../models/sensor/reading-summary.ts";
import { type AlarmRule, EstimateAlarms } from "../../../run/truth/alarm-intervals.ts";
import { detectEvents } from "../../../run/truth/detection.ts";
import { findValueRange } from "../../recordings/models/api.ts";
import type { ReadingSeries, Readings } from "./readings.ts";

/** A threshold tried on the log. */
export interface ThresholdTrial {
  /** A reading is reported if it differs from the last one reported by more than this, in the sensor's unit. */
  readonly delta: number;
  readonly reports: number;
  /** Per alarm of the log, whether it is detected. */
  readonly detected: readonly boolean[];
}

/** How a protocol applies a threshold. */
export interface ReadingFilter {
  readonly deadband: number;
  /** Maps a reading to the value reported, if that is the nearest level of an encoder. */
  readonly quantize?: (reading: number) => number;
}

/** Selects alarms of the log by index. */
export type AlarmFilter = (alarm: number) => boolean;

/** Thresholds follow the series 1, 2, 5, 10, … Our choice. */
const STEPS = [1, 2, 5];

/** Statistics that determine the thresholds to try, in the sensor's unit. */
export interface SignalStats extends Pick<ReadingSteps, "resolution" | "noise"> {
  /** Distance from normal readings to the nearest alarm limit. */
  readonly alarmMargin: number;
}

export function signalStats({ series }: Pick<Readings, "series">): SignalStats {
  const margins = series.flatMap(({ values, alarm }) => (alarm === undefined ? [] : alarmMargins(values, alarm)));
  const { resolution = 1, noise = 1 } = measureSteps(series.map(({ values }) => values)) ?? {};
  return { resolution, noise, alarmMargin: Math.min(Number.POSITIVE_INFINITY, ...margins) };
}

/**
 * Evaluates all thresholds from below the sensor's resolution up to the log's span, finest first.
 * @param filterFor gives `undefined` for a threshold that the protocol cannot have
 */
export function tryThresholds(
  readings: Readings,
  { resolution }: SignalStats,
  filterFor: (delta: number) => ReadingFilter | undefined = (deadband) => ({ deadband }),
): readonly ThresholdTrial[] {
  const { min: low, max: high } = findValueRange(readings.series.map(({ values }) => values));
  const trials: ThresholdTrial[] = [];
  let isFirst = true;
  for (let power = Math.floor(Math.log10(resolution / 4)); ; power++) {
    for (const step of STEPS) {
      const delta = Number(`${step}e${power}`);
      if (!(delta >= resolution / 4)) continue;
      if (!isFirst && delta >= high - low) return trials;
      isFirst = false;
      const filter = filterFor(delta);
      if (filter !== undefined) trials.push({ delta, ...tryFilter(readings, filter) });
    }
  }
}

/**
 * Thresholds that miss at most `mayMiss` of the alarms, finest first, starting at the noise level (or below it if that is too coarse). As a
 * safety margin they stay within half the distance from normal readings to the limit, so that marginal alarms are detected too. If the
 * limit is too close for that, the margin is one step.
 */
export function safeThresholds(
  trials: readonly ThresholdTrial[],
  { noise, alarmMargin }: SignalStats,
  mayMiss: number,
  isCounted: AlarmFilter = () => true,
): readonly ThresholdTrial[] {
  const failing = trials.findIndex(({ detected }) => {
    const all = detected.filter((_, alarm) => isCounted(alarm));
    return all.filter((isDetected) => !isDetected).length > mayMiss * all.length;
  });
  const passing = trials.slice(0, failing < 0 ? trials.length : Math.max(1, failing));
  const withinMargin = passing.filter(({ delta }) => delta <= alarmMargin / 2);
  const safe = withinMargin.length > 0 ? withinMargin : passing.slice(0, Math.max(1, passing.length - 1));
  const aboveNoise = safe.filter(({ delta }) => delta >= noise);
  if (aboveNoise.length === 0) return safe.slice(-1);
  // Without alarms, nothing shows what a coarser threshold would lose.
  return trials[0].detected.length === 0 ? aboveNoise.slice(0, 1) : aboveNoise;
}

/** Share of the non-alarm readings that count as normal. Our choice. */
const NORMAL_QUANTILE = 0.95;

/** Distance from normal readings to each alarm limit. */
function alarmMargins(values: Float64Array, { above, below, outside, rate }: AlarmRule): readonly number[] {
  if (rate !== undefined) return [rate.change];
  const low = outside?.[0] ?? below;
  const high = outside?.[1] ?? above;
  const normal = values.filter((value) => !(value < (low ?? value) || value > (high ?? value))).sort();
  if (normal.length === 0) return [];
  const at = (share: number) => normal[Math.round(share * (normal.length - 1))];
  return [
    ...(high === undefined ? [] : [high - at(NORMAL_QUANTILE)]),
    ...(low === undefined ? [] : [at(1 - NORMAL_QUANTILE) - low]),
  ];
}

function tryFilter({ series, graceUs, alarms }: Readings, filter: ReadingFilter): Omit<ThresholdTrial, "delta"> {
  let reports = 0;
  const detected: boolean[] = [];
  series.forEach((sensor, index) => {
    const { timesUs, values, alarm, tolerance } = sensor;
    const estimate = alarm && new EstimateAlarms(alarm);
    for (const i of reportedIndices(sensor, filter)) {
      reports++;
      estimate?.step(timesUs[i], filter.quantize?.(values[i]) ?? values[i]);
    }
    if (estimate === undefined) return;
    const seriesAlarms = alarms.filter((event) => event.series === index);
    const events = {
      startUs: Float64Array.from(seriesAlarms, ({ startUs }) => startUs),
      endUs: Float64Array.from(seriesAlarms, ({ endUs }) => endUs),
      before: Float64Array.from(seriesAlarms, ({ before }) => before),
    };
    const found = new Set<number>();
    detectEvents(events, estimate.updates, { grace: graceUs, tolerance }, (event) => found.add(event));
    detected.push(...seriesAlarms.map((_, event) => found.has(event)));
  });
  return { reports, detected };
}

/** Yields the indices of the readings that pass a filter. */
export function* reportedIndices({ values }: ReadingSeries, { deadband, quantize }: ReadingFilter): Generator<number> {
  let last = Number.NaN;
  for (let i = 0; i < values.length; i++) {
    const value = quantize?.(values[i]) ?? values[i];
    if (i > 0 && !exceedsDeadband(Math.abs(value - last), deadband)) continue;
    last = value;
    yield i;
  }
}

/** With fewer alarms in either half of a log, a hold-out validation would be dominated by noise. Our choice. */
export const MIN_ALARMS = 10;

/**
 * Splits a log for hold-out validation: settings are tuned on the first half and validated on the second.
 * @returns the start of the second half, moved past any ongoing alarm; `undefined` if a half has too few alarms
 */
export function holdoutStartUs({ alarms, durationUs }: Pick<Readings, "alarms" | "durationUs">): number | undefined {
  let atUs = Math.ceil(durationUs / 2e6) * 1e6;
  for (const { startUs, endUs } of alarms.toSorted((a, b) => a.startUs - b.startUs)) {
    if (startUs < atUs && endUs >= atUs) atUs = (Math.floor(endUs / 1e6) + 1) * 1e6;
  }
  const before = alarms.filter(({ startUs }) => startUs < atUs).length;
  return Math.min(before, alarms.length - before) >= MIN_ALARMS ? atUs : undefined;
}

/**
 * Two-fold cross-validation: chooses a threshold on every other alarm, counts misses among the rest, and then swaps.
 * @param delta the threshold chosen on all alarms
 */
export function crossValidatedMisses(
  trials: readonly ThresholdTrial[],
  signal: SignalStats,
  mayMiss: number,
  delta: number,
): number {
  // Only the coarsest safe threshold depends on which alarms were used; a finer one was chosen for other reasons and stays.
  const isCoarsest = safeThresholds(trials, signal, mayMiss).at(-1)?.delta === delta;
  const missesOutside = (fold: number): number => {
    const isInFold = (alarm: number) => alarm % 2 === fold;
    const chosen = isCoarsest
      ? safeThresholds(trials, signal, mayMiss, isInFold).at(-1)
      : trials.find((trial) => trial.delta === delta);
    return chosen?.detected.filter((isDetected, alarm) => !isInFold(alarm) && !isDetected).length ?? 0;
  };
  return missesOutside(0) + missesOutside(1);
}
