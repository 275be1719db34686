/** Events in texts and multi-quantity samples, defined by their subject, and their detection. */
import type { SensorSeries } from "../../../models/sensor/sensor.ts";
import { NumberColumn } from "../base/number-column.ts";
import { type EventIntervals, lastStartedIndex, type UpdateSeries } from "./detection.ts";

/** Events of one node's messages. */
export interface SubjectEvents extends EventIntervals {
  /** Each event's subject: see `Subjects`. */
  readonly subjects: Float64Array;
}

export function isSubjectEvents(events: EventIntervals): events is SubjectEvents {
  return "subjects" in events;
}

/**
 * Consecutive samples on one subject form an event. It ends at the next sample, or one period after its last if that is sooner.
 * @param first ordinal of the first sample after boot
 * @param endUs the end of the run
 */
export function subjectEvents(sensor: SensorSeries, first: number, endUs: number, periodUs: number): SubjectEvents {
  const subjects = sensor.subjects!;
  const end = sensor.countBefore(endUs);
  const starts = new NumberColumn();
  const ends = new NumberColumn();
  const eventSubjects = new NumberColumn();
  let current = 0;
  for (let ordinal = first; ordinal <= end; ordinal++) {
    const subject = ordinal < end ? subjects.at(ordinal) : 0;
    if (subject === current) continue;
    const atUs = ordinal < end ? sensor.timeUs(ordinal) : endUs;
    if (current !== 0) ends.push(Math.min(atUs, sensor.timeUs(ordinal - 1) + periodUs));
    current = subject;
    if (current === 0) continue;
    starts.push(atUs);
    eventSubjects.push(current);
  }
  return { startUs: starts.values(), endUs: ends.values(), subjects: eventSubjects.values() };
}

/**
 * Any sample of an event that arrives within the grace period after its end detects it, unless it is misread. A text taken for another
 * alarm is a false alarm.
 * @param onDetected called once per detected event
 * @param warmupUs earlier false alarms are not counted
 * @returns the number of false alarms
 */
export function detectSubjectEvents(
  events: SubjectEvents,
  sensor: SensorSeries,
  updates: UpdateSeries,
  graceUs: number,
  onDetected: (event: number, delayUs: number) => void,
  warmupUs = 0,
): number {
  const subjects = sensor.subjects!;
  let falseAlarms = 0;
  const isDetected = new Uint8Array(events.startUs.length);
  for (let i = 0; i < updates.length; i++) {
    const text = updates.value(i);
    if (Number.isNaN(text)) continue;
    const subject = conveyedSubject(sensor, updates, i);
    if (Number.isNaN(subject)) {
      if (!subjects.isAbout(text, 0) && updates.atUs(i) >= warmupUs) falseAlarms++;
      continue;
    }
    const event = subject === 0 ? -1 : lastStartedIndex(events.startUs, updates.takenUs(i));
    if (event < 0 || isDetected[event] === 1 || updates.atUs(i) > events.endUs[event] + graceUs) continue;
    isDetected[event] = 1;
    onDetected(event, updates.atUs(i) - events.startUs[event]);
  }
  return falseAlarms;
}

/** Maps updates to their subjects; NaN if a text was taken for another subject. */
export function subjectEstimates(updates: UpdateSeries, sensor: SensorSeries): UpdateSeries {
  const { subjects } = sensor;
  return {
    ...updates,
    value(i) {
      if (subjects === undefined || Number.isNaN(updates.value(i))) return updates.value(i) * 0;
      return conveyedSubject(sensor, updates, i);
    },
  };
}

/** The subject of the i-th update's sample; NaN if what the subscriber read does not convey it. */
function conveyedSubject(sensor: SensorSeries, updates: UpdateSeries, i: number): number {
  const ordinal = ordinalAt(sensor, updates.takenUs(i));
  const subject = sensor.subjects!.at(ordinal);
  const written = sensor.texts && textAt(sensor, ordinal);
  return sensor.subjects!.isAbout(updates.value(i), subject, written) ? subject : Number.NaN;
}

/** The index of a sample's text. */
export function textAt(sensor: Pick<SensorSeries, "read">, ordinal: number): number {
  const value = new Float64Array(1);
  sensor.read(ordinal, ordinal + 1, value, new Uint8Array(1));
  return value[0];
}

/** The ordinal of the sample taken at `takenUs`. */
export function ordinalAt(sensor: SensorSeries, takenUs: number): number {
  return sensor.countBefore(takenUs + 1) - 1;
}
