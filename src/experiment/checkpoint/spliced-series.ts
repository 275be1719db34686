/** A sensor whose data change at an instant. */
import type { SensorSeries, Subjects } from "../../../models/sensor/sensor.ts";

/** Joins one series before `atUs` with another from then on. Alarm windows are cut at the joint. Both series must use the same symbols. */
export function splicedSeries(before: SensorSeries, atUs: number, after: SensorSeries): SensorSeries {
  const cut = before.countBefore(atUs);
  const skipped = after.countBefore(atUs);
  return {
    count: cut + after.count - skipped,
    timeUs: (ordinal) => (ordinal < cut ? before.timeUs(ordinal) : after.timeUs(ordinal - cut + skipped)),
    countBefore: (timeUs) =>
      timeUs <= atUs ? before.countBefore(timeUs) : cut + Math.max(0, after.countBefore(timeUs) - skipped),
    read(from, to, values, labels) {
      const first = Math.max(0, Math.min(to, cut) - from);
      if (first > 0) before.read(from, from + first, values, labels);
      if (first < to - from)
        after.read(from + first - cut + skipped, to - cut + skipped, values.subarray(first), labels.subarray(first));
    },
    windows: splicedWindows(before.windows, atUs, after.windows),
    ...(before.texts && { texts: before.texts }),
    ...(before.quantities && { quantities: before.quantities }),
    ...((before.subjects ?? after.subjects) && {
      subjects: splicedSubjects(before.subjects, cut, after.subjects, skipped),
    }),
  };
}

/** Above any log's subject count; the second series' subjects start here. */
const SECOND_SUBJECT_BASE = 2 ** 30;

/** Events are cut at the joint. A series without subjects has no events. */
function splicedSubjects(
  before: Subjects | undefined,
  cut: number,
  after: Subjects | undefined,
  skipped: number,
): Subjects {
  const late = (subject: number) => (subject > 0 ? SECOND_SUBJECT_BASE + subject : 0);
  return {
    at: (ordinal) => (ordinal < cut ? (before?.at(ordinal) ?? 0) : late(after?.at(ordinal - cut + skipped) ?? 0)),
    nameOf: (subject) => (subject < SECOND_SUBJECT_BASE ? before?.nameOf(subject) : after?.nameOf(subject - SECOND_SUBJECT_BASE)) ?? "",
    isAbout(text, subject) {
      if (subject >= SECOND_SUBJECT_BASE) return after?.isAbout(text, subject - SECOND_SUBJECT_BASE) ?? false;
      const isSaidBefore = before?.isAbout(text, subject) ?? subject === 0;
      return isSaidBefore || (subject === 0 && (after?.isAbout(text, 0) ?? true));
    },
  };
}

type AlarmWindows = NonNullable<SensorSeries["windows"]>;

/** A series without windows contributes none; `undefined` if neither has any. */
function splicedWindows(
  before: AlarmWindows | undefined,
  atUs: number,
  after: AlarmWindows | undefined,
): SensorSeries["windows"] {
  if (before === undefined && after === undefined) return undefined;
  return [
    ...(before ?? []).flatMap(([from, to]) => (from < atUs ? [[from, Math.min(to, atUs)] as const] : [])),
    ...(after ?? []).flatMap(([from, to]) => (to > atUs ? [[Math.max(from, atUs), to] as const] : [])),
  ];
}
