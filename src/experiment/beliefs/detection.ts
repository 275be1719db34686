/** Events that a belief detected, and its false alarms. */
import { firstWhere } from "../statistics/bisect.ts";

/** Events of one node's truth as [start, end), disjoint and in time order, µs. */
export interface Events {
  readonly startUs: Float64Array;
  readonly endUs: Float64Array;
  /** The reading before each, NaN where there was none; left out where events are labelled. */
  readonly before?: Float64Array;
}

/** News after which a belief was in alarm, in the order of time. */
export interface AlarmNews {
  readonly atUs: Float64Array;
  /** When the reading that they tell of was taken; `Infinity`: with them, the belief entered alarm. */
  readonly takenUs: Float64Array;
  /** What was believed from then on. */
  readonly values: Float64Array;
}

/** What a belief is held against. */
export interface Limits {
  /** An alarm that arrives so long after its end still counts, µs. */
  readonly grace: number;
  /** A belief so near the truth is right; `undefined`: only the truth itself is. */
  readonly tolerance?: number | undefined;
  /** False alarms before this instant are not counted, µs. */
  readonly warmupUs?: number;
}

/** The first of the events that begins after the warm-up; their number where none does. */
export function firstMeasured({ startUs }: Events, warmupUs = 0): number {
  return firstWhere(-1, startUs.length, (at) => startUs[at] >= warmupUs);
}

/** Which of rising instants is the last one not after another; −1: none. */
export function lastBegun(startUs: Float64Array, atUs: number): number {
  return firstWhere(-1, startUs.length, (at) => startUs[at] > atUs) - 1;
}

/**
 * A belief that *enters* alarm, at the start of a run of alarm, detects the event that began last, where that is not over
 * for longer than the grace; else it is a false alarm. Where readings flicker about the limit, a belief can be in alarm already: if it
 * was right before the event, within the tolerance, it detects the event by an alarming reading taken in it. So being alarmed for ever,
 * rightly or not, pays one event at most.
 * @param detected is told of each event detected, once, with its delay
 * @returns the number of false alarms
 */
export function detect(
  { startUs, endUs, before }: Events,
  { atUs, takenUs, values }: AlarmNews,
  { grace, tolerance = 0, warmupUs = 0 }: Limits,
  detected: (event: number, delayUs: number) => void,
): number {
  let falseAlarms = 0;
  let begun = 0;
  let lastDetected = -1;
  let wasRight = false;
  for (let i = 0; i < atUs.length; i++) {
    for (; begun < startUs.length && startUs[begun] <= atUs[i]; begun++)
      wasRight = i > 0 && before !== undefined && Math.abs(values[i - 1] - before[begun]) <= tolerance;
    const event = begun - 1;
    const isEntered = takenUs[i] === Number.POSITIVE_INFINITY;
    if (event < 0 || atUs[i] > endUs[event] + grace) {
      if (isEntered && atUs[i] >= warmupUs) falseAlarms++;
    } else if (event !== lastDetected && (isEntered || (wasRight && takenUs[i] >= startUs[event]))) {
      lastDetected = event;
      detected(event, atUs[i] - startUs[event]);
    }
  }
  return falseAlarms;
}
