/** Formats the outcome of each logged alarm as a line: missed ones first, then the slowest. */

import { count, duration } from "../../../models/base/number-format.ts";
import { ALARM_DELAY } from "../../run/metrics/registry.ts";
import type { LoggedAlarm } from "../../study/missed-alarms.ts";
import type { Study } from "../../study/study.ts";
import { valueText } from "../protocols/metric-column.ts";
import { STALE_S } from "../protocols/metric-text.ts";

/**
 * Returns the lines.
 * @param maxLines includes the line that counts the rest
 * @param clock the log's UTC offsets; without it, times are marked UTC
 * @param protocol named in each line, if several are listed
 */
export function alarmLines(
  alarms: readonly LoggedAlarm[],
  maxLines: number,
  clock: Study["clock"],
  protocol?: string,
): readonly string[] {
  const sorted = alarms.toSorted(
    (a, b) =>
      b.missed / b.times - a.missed / a.times ||
      roundUpS(b.delayS ?? 0) - roundUpS(a.delayS ?? 0) ||
      a.startMs - b.startMs,
  );
  const shown = sorted.length <= maxLines ? sorted : sorted.slice(0, maxLines - 1);
  const omitted = sorted.slice(shown.length);
  const missed = omitted.filter((alarm) => alarm.missed > 0).length;
  const start = protocol === undefined ? "" : `with ${protocol} `;
  const rest = `${start}${missed === 0 ? "all noticed" : `${count(missed)} of them missed at times`}`;
  return [
    ...shown.map((alarm) => `Alarm ${alarmLabel(alarm, clock)}: ${start}${alarmOutcome(alarm)}.`),
    ...(omitted.length === 0 ? [] : [`… and ${count(omitted.length)} more, ${rest}.`]),
  ];
}

/** "of KR04, 2026-06-06 02:10, 6 h long". */
function alarmLabel({ source, startMs, lastsS }: LoggedAlarm, clock: Study["clock"]): string {
  return `${source === "" ? "" : `of ${source}, `}${formatStart(startMs, clock)}, ${formatRounded(lastsS)} long`;
}

function alarmOutcome({ times, missed, delayS, staleS }: LoggedAlarm): string {
  if (missed === times) return "missed";
  const noticed = `noticed after ${times > 1 ? "up to " : ""}${valueText(ALARM_DELAY, delayS ?? 0)}`;
  const late = staleS !== undefined && staleS >= STALE_S ? `, cleared ${formatRounded(staleS)} after its end` : "";
  return `${missed === 0 ? noticed : `missed ${count(missed)} of ${count(times)} times, else ${noticed}`}${late}`;
}

function formatRounded(seconds: number): string {
  return duration(roundUpS(seconds));
}

/** Whole seconds, minutes or hours, rounded up. */
function roundUpS(seconds: number): number {
  const step = seconds > 36_000 ? 3600 : seconds > 600 ? 60 : 1;
  return Math.max(1, Math.ceil(seconds / step) * step);
}

/** Earlier timestamps are taken as relative to the start of the log. */
const ABSOLUTE_MIN_MS = Date.UTC(1975);

/** In the log's local time: "2026-06-06 02:10". */
function formatStart(startMs: number, clock: Study["clock"]): string {
  if (startMs < ABSOLUTE_MIN_MS) return `after ${formatRounded(startMs / 1000)}`;
  const offsetMs = clock?.findLast(({ fromMs }) => (fromMs ?? Number.NEGATIVE_INFINITY) <= startMs)?.offsetMs ?? 0;
  const time = new Date(startMs + offsetMs).toISOString().slice(0, 16).replace("T", " ");
  return clock === undefined ? `${time} UTC` : time;
}
