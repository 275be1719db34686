/** Formats simulation times and durations for pages and explanations. */
import { S_PER_MIN, US_PER_MS, US_PER_S } from "../../../models/base/units.ts";

const MIN_PER_H = 60;
const H_PER_DAY = 24;
const SECONDS_PER_FIELD = [1, S_PER_MIN, S_PER_MIN * MIN_PER_H] as const;

const twoDigits = (value: number) => String(value).padStart(2, "0");

/** Maps simulation time to the dates of a replayed log, in consecutive segments. */
export interface LogTime {
  /** "UTC", or "" for the log's local time. */
  readonly zone: "UTC" | "";
  /** Start of each segment in simulation time and in log time (ms since 1970). */
  readonly stretches: readonly { readonly fromUs: number; readonly logMs: number }[];
  /** Sample period in log time, ms. */
  readonly periodMs: number;
  /** Log time per unit of simulation time. */
  readonly speedup: number;
}

/** Formats a simulation time given in µs. */
export type TimeFormatter = (atUs: number) => string;

/** Returns a formatter for log dates ("2026-06-06 02:10"), or {@link formatClock} if there is no log. */
export function createTimeFormatter(log: LogTime | undefined): TimeFormatter {
  return log === undefined ? formatClock : (atUs) => formatLogTime(log, atUs);
}

function formatLogTime({ stretches, periodMs, speedup, zone }: LogTime, atUs: number): string {
  const { fromUs, logMs } = stretches.findLast((stretch) => stretch.fromUs <= atUs) ?? stretches[0];
  // Nodes replay a reading up to one period late, so that they do not all send at once.
  const periods = Math.max(0, Math.floor(((atUs - fromUs) * speedup) / US_PER_MS / periodMs));
  const time = new Date(logMs + periods * periodMs).toISOString().slice(0, 16).replace("T", " ");
  return zone === "" ? time : `${time} ${zone}`;
}

/** Formats a simulation time: "12:03" (minutes and seconds), "1:12:03", "3 d 01:12:03". */
export function formatClock(atUs: number): string {
  const s = Math.floor(atUs / US_PER_S);
  const min = Math.floor(s / S_PER_MIN);
  const h = Math.floor(min / MIN_PER_H);
  const minutes = `${twoDigits(min % MIN_PER_H)}:${twoDigits(s % S_PER_MIN)}`;
  if (h < 1) return minutes;
  if (h < H_PER_DAY) return `${h}:${minutes}`;
  return `${Math.floor(h / H_PER_DAY)} d ${twoDigits(h % H_PER_DAY)}:${minutes}`;
}

/** Parses the output of {@link formatClock} to µs; `undefined` if invalid. */
export function parseClockUs(text: string): number | undefined {
  const [, days = "0", time] = /^(?:(\d{1,6}) d )?(\d{1,2}(?::\d\d){1,2})$/.exec(text.trim()) ?? [];
  if (time === undefined) return undefined;
  const parts = time.split(":").reverse().map(Number);
  const s = parts.reduce((sum, part, i) => sum + part * SECONDS_PER_FIELD[i], 0);
  return (Number(days) * H_PER_DAY * SECONDS_PER_FIELD[2] + s) * US_PER_S;
}
