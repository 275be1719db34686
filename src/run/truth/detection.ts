/** Matches an estimate's alarms to ground-truth events: detections and false alarms. */
import { bisectFirst } from "../statistics/bisect.ts";

/** The updates that one subscriber received from one node, in arrival order. */
export interface UpdateSeries {
  readonly length: number;
  /** Arrival time of the i-th update. */
  atUs(i: number): number;
  /** When its sample was taken. */
  takenUs(i: number): number;
  /** The resulting estimate; NaN if the update carries no value. */
  value(i: number): number;
}

/** One node's ground-truth events as [start, end), disjoint and in time order. */
export interface EventIntervals {
  readonly startUs: Float64Array;
  readonly endUs: Float64Array;
  /** The reading before each event, or NaN; omitted for labelled events. */
  readonly before?: Float64Array;
  /** The alarms that are already on where a log or its replay begins. They are no events, and to report them is no false alarm. */
  readonly underWay?: EventIntervals;
}

/** Updates that left an estimate in alarm, in time order. */
export interface AlarmUpdates {
  readonly atUs: Float64Array;
  /** When each reading was taken; `Infinity` if this update started the alarm. */
  readonly takenUs: Float64Array;
  /** The estimate from then on. */
  readonly values: Float64Array;
}

export interface DetectionLimits {
  /** An alarm still counts this long after its event's end, µs. */
  readonly grace: number;
  /** An estimate this close to the ground truth is correct. Default: 0. */
  readonly tolerance?: number | undefined;
  /** Earlier false alarms are not counted. */
  readonly warmupUs?: number;
}

/** Index of the first event that starts after the warm-up, or their count. */
export function firstAfterWarmup({ startUs }: EventIntervals, warmupUs = 0): number {
  return bisectFirst(-1, startUs.length, (at) => startUs[at] >= warmupUs);
}

/** Index of the last start time at or before `atUs`, or −1. */
export function lastStartedIndex(startUs: Float64Array, atUs: number): number {
  return bisectFirst(-1, startUs.length, (at) => startUs[at] > atUs) - 1;
}

/**
 * An estimate that *enters* alarm detects the latest event, unless that ended more than the grace period ago, which makes it a false alarm.
 * With readings that flicker around the limit, the estimate may be in alarm already: if it was within tolerance before the event, an
 * alarming reading from the event detects it. A permanent alarm thus detects at most one event.
 * @param detected called once per detected event
 * @returns the number of false alarms
 */
export function detectEvents(
  { startUs, endUs, before, underWay }: EventIntervals,
  { atUs, takenUs, values }: AlarmUpdates,
  { grace, tolerance = 0, warmupUs = 0 }: DetectionLimits,
  detected: (event: number, delayUs: number) => void,
): number {
  const isUnderWay = (us: number): boolean =>
    underWay !== undefined && us <= underWay.endUs[lastStartedIndex(underWay.startUs, us)] + grace;
  let falseAlarms = 0;
  let startedCount = 0;
  let lastDetected = -1;
  let wasInTolerance = false;
  for (let i = 0; i < atUs.length; i++) {
    for (; startedCount < startUs.length && startUs[startedCount] <= atUs[i]; startedCount++)
      wasInTolerance = i > 0 && before !== undefined && Math.abs(values[i - 1] - before[startedCount]) <= tolerance;
    const event = startedCount - 1;
    const entersAlarm = takenUs[i] === Number.POSITIVE_INFINITY;
    if (event < 0 || atUs[i] > endUs[event] + grace) {
      if (entersAlarm && atUs[i] >= warmupUs && !isUnderWay(atUs[i])) falseAlarms++;
    } else if (event !== lastDetected && (entersAlarm || (wasInTolerance && takenUs[i] >= startUs[event]))) {
      lastDetected = event;
      detected(event, atUs[i] - startUs[event]);
    }
  }
  return falseAlarms;
}
