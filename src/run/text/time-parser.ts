/** Parses user-supplied times: simulation times, or dates of the replayed log. */
import { US_PER_MS, US_PER_S } from "../../../models/base/units.ts";
import { type LogTime, parseClockUs } from "./time-format.ts";

const MS_PER_MIN = 60_000;
/** "2026-12-15 03:40 UTC", as explanations print it. */
const DATE = /^(\d{4}-\d\d-\d\d)[ T](\d\d:\d\d)(?::00)?( ?UTC|Z)?$/;
/** "1 d 4 h 20 min 13 s", optionally prefixed with "after". */
const ELAPSED = /^(?:after )?(?=\d)(?:(\d{1,6}) d ?)?(?:(\d{1,2}) h ?)?(?:(\d{1,2}) min ?)?(?:(\d{1,2}) s)?$/;

/** A date, to the minute. */
export interface ParsedDate {
  /** ms since 1970, in the run's calendar. */
  readonly logMs: number;
  /** Whether the text named UTC explicitly. */
  readonly isUtc: boolean;
  readonly text: string;
}

/** An interval of simulation time, µs. */
export interface RunInterval {
  readonly atUs: number;
  /** Exclusive. */
  readonly untilUs: number;
}

/** Parses a simulation time (µs) or a date; `undefined` if the text is neither. */
export function parseTime(text: string): number | ParsedDate | undefined {
  const trimmed = text.trim();
  const [, day, minute, zone] = DATE.exec(trimmed) ?? [];
  if (day !== undefined) {
    const logMs = Date.parse(`${day}T${minute}Z`);
    return Number.isNaN(logMs) ? undefined : { logMs, isUtc: zone !== undefined, text: trimmed };
  }
  const clock = parseClockUs(trimmed);
  if (clock !== undefined) return clock;
  const [, d = 0, h = 0, min = 0, s = 0] = (ELAPSED.exec(trimmed) ?? []).map((part) => Number(part ?? 0));
  return ELAPSED.test(trimmed) ? (((d * 24 + h) * 60 + min) * 60 + s) * US_PER_S : undefined;
}

/** Returns the interval that prints as this date, or else that minute itself; `undefined` if the run has no such date. */
export function dateToInterval(
  { stretches, periodMs, speedup }: LogTime,
  { logMs }: ParsedDate,
): RunInterval | undefined {
  for (const [i, { fromUs, logMs: firstMs }] of stretches.entries()) {
    const endUs = stretches[i + 1]?.fromUs ?? Number.POSITIVE_INFINITY;
    const usOf = (sinceMs: number) => fromUs + (sinceMs * US_PER_MS) / speedup;
    // Printed dates are those of the log's latest reading: see `formatLogTime`.
    const period = Math.max(0, Math.ceil((logMs - firstMs) / periodMs));
    const end = Math.max(0, Math.ceil((logMs + MS_PER_MIN - firstMs) / periodMs));
    const sinceMs = logMs - firstMs;
    const interval =
      end > period
        ? { atUs: usOf(period * periodMs), untilUs: usOf(end * periodMs) }
        : { atUs: usOf(sinceMs), untilUs: usOf(sinceMs + MS_PER_MIN) };
    if (sinceMs > -MS_PER_MIN && interval.atUs < endUs)
      return { ...interval, untilUs: Math.min(interval.untilUs, endUs) };
  }
  return undefined;
}
