/** Events in windows of a signal: changes of the true state, and their detection. States are subjects here, numbered from 1. */
import { stateOfValue } from "../../../models/base/signal-windows.ts";
import type { SensorSeries } from "../../../models/sensor/sensor.ts";
import { NumberColumn } from "../base/number-column.ts";
import { bisectFirst } from "../statistics/bisect.ts";
import { lastStartedIndex, type UpdateSeries } from "./detection.ts";
import { ordinalAt, type SubjectEvents } from "./subject-events.ts";

/**
 * An event begins with a labelled window whose state differs from the last labelled one, and ends a period after the last window of that
 * state before the next change. A node's first state is no change.
 * @param first ordinal of the first window after boot
 * @param endUs the end of the run
 */
export function stateChanges(sensor: SensorSeries, first: number, endUs: number, periodUs: number): SubjectEvents {
  const starts = new NumberColumn();
  const ends = new NumberColumn();
  const states = new NumberColumn();
  const subjects = sensor.subjects!;
  const end = sensor.countBefore(endUs);
  let current = 0;
  let lastLabelled = first;
  const close = (untilUs: number) => {
    if (starts.length > 0) ends.push(Math.min(untilUs, sensor.timeUs(lastLabelled) + periodUs));
  };
  for (let ordinal = first; ordinal < end; ordinal++) {
    const state = subjects.at(ordinal);
    if (state === 0) continue;
    if (state !== current && current !== 0) {
      close(sensor.timeUs(ordinal));
      starts.push(sensor.timeUs(ordinal));
      states.push(state);
    }
    current = state;
    lastLabelled = ordinal;
  }
  close(endUs);
  return { startUs: starts.values(), endUs: ends.values(), subjects: states.values() };
}

/** Maps updates to the states that they deliver; NaN for any other value, such as a window's number. */
export function stateEstimates(updates: UpdateSeries): UpdateSeries {
  return { ...updates, value: (i) => stateOfValue(updates.value(i)) + 1 || Number.NaN };
}

/**
 * A change is detected at the first instant, up to the grace period after its end, at which the subscriber holds the new state. A switch of
 * the estimate is a false alarm if its window is labelled with another state, unless a current event has that state.
 * @param onDetected called once per detected event
 * @param warmupUs earlier false alarms are not counted
 * @returns the number of false alarms
 */
export function detectStateChanges(
  { startUs, endUs, subjects: states }: SubjectEvents,
  sensor: SensorSeries,
  estimates: UpdateSeries,
  graceUs: number,
  onDetected: (event: number, delayUs: number) => void,
  warmupUs = 0,
): number {
  const { length } = estimates;
  const isSuperseded = (i: number) => i + 1 < length && estimates.atUs(i + 1) === estimates.atUs(i);
  startUs.forEach((beginUs, event) => {
    const held = bisectFirst(-1, length, (i) => estimates.atUs(i) > beginUs) - 1;
    for (let i = Math.max(0, held); i < length && estimates.atUs(i) <= endUs[event] + graceUs; i++) {
      if (estimates.value(i) !== states[event] || isSuperseded(i)) continue;
      onDetected(event, Math.max(0, estimates.atUs(i) - beginUs));
      break;
    }
  });
  const isCurrent = (state: number, atUs: number) => {
    for (let event = lastStartedIndex(startUs, atUs); event >= 0 && atUs <= endUs[event] + graceUs; event--)
      if (states[event] === state) return true;
    return false;
  };
  let falseAlarms = 0;
  let held = Number.NaN;
  for (let i = 0; i < length; i++) {
    const state = estimates.value(i);
    if (state === held || isSuperseded(i)) continue;
    held = state;
    if (Number.isNaN(state) || estimates.atUs(i) < warmupUs) continue;
    const label = sensor.subjects!.at(ordinalAt(sensor, estimates.takenUs(i)));
    if (label !== 0 && label !== state && !isCurrent(state, estimates.atUs(i))) falseAlarms++;
  }
  return falseAlarms;
}
