/** Formats times and numbers for the animation. */
import { createTimeFormatter } from "../../../../run/text/time-format.ts";
import type { LogTime } from "../messages.ts";

export { formatRoundedDuration } from "../../../../../models/base/durations.ts";

/** Global, since a page shows one animation at a time. */
let timeBase: LogTime | undefined;

/** Shows times by a log's clock or, if `undefined`, relative to the start of the run. */
export function setTimeBase(log: LogTime | undefined): void {
  timeBase = log;
}

/** Formats a time: "12:03", "1:12:03", "3 d 01:12:03". */
export function formatClock(atUs: number): string {
  return createTimeFormatter(timeBase)(atUs);
}

/** Formats the beginning of a count: "since 1:10:00", "since the start". */
export const formatSince = (fromUs: number): string => `since ${fromUs === 0 ? "the start" : formatClock(fromUs)}`;

/** Formats the playhead: "12:03 / 2:00:00", or only the time for a log. */
export function formatPlayhead(atUs: number, durationUs: number): string {
  return timeBase === undefined ? `${formatClock(atUs)} / ${formatClock(durationUs)}` : formatClock(atUs);
}

/** Formats energy with three digits: "1.24 J", "13.2 mJ". */
export function formatEnergy(joules: number): string {
  if (joules === 0) return "0 J";
  const [scale, unit] =
    joules >= 1000 ? [1e-3, "kJ"] : joules >= 1 ? [1, "J"] : joules >= 1e-3 ? [1e3, "mJ"] : [1e6, "µJ"];
  return `${Number((joules * scale).toPrecision(3)).toLocaleString("en")} ${unit}`;
}

/** Formats a reading with up to four significant digits. */
export const formatReading = (value: number) => value.toLocaleString("en", { maximumSignificantDigits: 4 });
