/** Elapsed time as written by loggers: hours beyond 24, or a leading day count. */
import { US_PER_DAY } from "../../../sim/base/units.ts";

/** 74:00:05, 74:00, 1.02:00:05 (.NET), "1 day, 2:00:05" (Python), "1 days 02:00:05" (pandas), 1d 02:00:05, 74:0:5 (Arduino) */
const ELAPSED =
  /^(?:(\d+)(?:\.|\s?(?:d|days?|tage?)[\s,]+))?(\d{1,6}):([0-5]\d|\d(?=:))(?::([0-5]?\d)(?:[.,](\d+))?)?$/i;
const MINUTES_SECONDS = /^\d{1,6}:[0-5]\d(?:[.,]\d+)?$/;

/** Parses an elapsed time to µs; NaN if invalid. */
export function elapsedClockUs(text: string): number {
  const match = ELAPSED.exec(text);
  if (match === null) return Number.NaN;
  const [, days = "0", hours, minutes, seconds = "0", fraction = ""] = match;
  const wholeS = (Number(hours) * 60 + Number(minutes)) * 60 + Number(seconds);
  return Number(days) * US_PER_DAY + wholeS * 1e6 + Number(fraction.slice(0, 6).padEnd(6, "0"));
}

/** Like {@link elapsedClockUs}, but reads two fields as minutes and seconds: 74:05.5. */
export function minutesSecondsUs(text: string): number {
  return elapsedClockUs(
    MINUTES_SECONDS.test(text) ? `0:${text}`.replace(/^0:(\d+)/, (_, minutes) => hours(minutes)) : text,
  );
}

function hours(minutes: string): string {
  return `${Math.floor(Number(minutes) / 60)}:${String(Number(minutes) % 60).padStart(2, "0")}`;
}

/** Whether a text has a day count or exceeds 24 hours, and so is not a time of day. */
export function isBeyondDay(text: string): boolean {
  const us = elapsedClockUs(text);
  return us > US_PER_DAY || (us >= 0 && !/^\d+:/.test(text));
}
