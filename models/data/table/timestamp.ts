/** Parses and formats timestamps and time zones to the microsecond, without `Date`. */

import { SettingError } from "../../base/setting-error.ts";
import { parseDecimal } from "./number.ts";

/** The formats that {@link parseTimestampUs} accepts, for error messages. */
export const TIMESTAMP_FORMS =
  "ISO 8601 (2024-05-01T12:00:00Z, 2024-05-01 12:00:00.250; UTC by default), day.month.year (31.12.2024 23:59) or Unix epoch in seconds or milliseconds";

const ISO_8601 =
  /^(\d{4})-(\d{2})-(\d{2})(?:[Tt ](\d{2}):(\d{2})(?::(\d{2})(?:[.,](\d+))?)?(?: ?([Zz]|[+-]\d{2}(?::?\d{2})?))?)?$/;

/** With dots, the day always comes first (DIN 5008, much of Europe). Slashes are ambiguous. */
const DAY_MONTH_YEAR = /^(\d{1,2})\.(\d{1,2})\.(\d{4})(?:,? (\d{1,2}):(\d{2})(?::(\d{2})(?:[.,](\d+))?)?)?$/;

/** Smaller numbers are seconds (up to the year 5138), larger ones milliseconds (from 1973). */
const FIRST_MILLISECONDS = 1e11;
/** From here (the year 2286 in ms), a number must be another notation, such as 20240501120000. */
const FIRST_UNREADABLE = 1e13;

/**
 * Parses a timestamp to µs since 1970-01-01T00:00Z, truncating further digits. NaN if invalid or outside the years 1685 to 2254, the range
 * of whole µs in a double.
 * @param decimalComma whether an epoch number may have a decimal comma
 */
export function parseTimestampUs(text: string, decimalComma: boolean): number {
  const iso = ISO_8601.exec(text);
  if (iso !== null) return civilUs(iso.slice(1));
  const dotted = DAY_MONTH_YEAR.exec(text);
  if (dotted !== null) return civilUs([dotted[3], dotted[2], dotted[1], ...dotted.slice(4)]);
  const epoch = parseDecimal(text, decimalComma);
  return epochUs(epoch);
}

/** Converts Unix seconds or milliseconds, distinguished by magnitude, to µs; NaN if out of range. */
export function epochUs(epoch: number): number {
  const size = Math.abs(epoch);
  if (!(size < FIRST_UNREADABLE)) return Number.NaN;
  return Math.round(size < FIRST_MILLISECONDS ? epoch * 1e6 : epoch * 1e3);
}

/**
 * Days from 1970-01-01 to a date of the proleptic Gregorian calendar.
 * Source: H. Hinnant, "chrono-Compatible Low-Level Date Algorithms", 2021, `days_from_civil`.
 * @param month 1 … 12
 */
export function daysFromCivil(year: number, month: number, day: number): number {
  const marchYear = month <= 2 ? year - 1 : year;
  const era = Math.floor(marchYear / 400);
  const yearOfEra = marchYear - era * 400;
  const dayOfYear = Math.floor((153 * ((month + 9) % 12) + 2) / 5) + day - 1;
  const dayOfEra = yearOfEra * 365 + Math.floor(yearOfEra / 4) - Math.floor(yearOfEra / 100) + dayOfYear;
  return era * 146097 + dayOfEra - 719468;
}

/**
 * Formats µs since the Unix epoch as ISO 8601, rounded down to the second: "2024-05-01T12:00:00Z".
 * Source: H. Hinnant, "chrono-Compatible Low-Level Date Algorithms", 2021, `civil_from_days`.
 */
export function timestampText(us: number): string {
  const seconds = Math.floor(us / 1e6);
  const days = Math.floor(seconds / 86400);
  const second = seconds - days * 86400;
  const era = Math.floor((days + 719468) / 146097);
  const dayOfEra = days + 719468 - era * 146097;
  const yearOfEra = Math.floor(
    (dayOfEra - Math.floor(dayOfEra / 1460) + Math.floor(dayOfEra / 36524) - Math.floor(dayOfEra / 146096)) / 365,
  );
  const dayOfYear = dayOfEra - (365 * yearOfEra + Math.floor(yearOfEra / 4) - Math.floor(yearOfEra / 100));
  const marchMonth = Math.floor((5 * dayOfYear + 2) / 153);
  const month = marchMonth < 10 ? marchMonth + 3 : marchMonth - 9;
  const year = yearOfEra + era * 400 + (month <= 2 ? 1 : 0);
  const day = dayOfYear - Math.floor((153 * marchMonth + 2) / 5) + 1;
  const clock = [Math.floor(second / 3600), Math.floor(second / 60) % 60, second % 60].map(twoDigits).join(":");
  return `${String(year).padStart(4, "0")}-${twoDigits(month)}-${twoDigits(day)}T${clock}Z`;
}

export function twoDigits(number: number): string {
  return String(number).padStart(2, "0");
}

/** @param parts year, month, day, hour, minute, second, fraction and zone, as text */
function civilUs(parts: readonly (string | undefined)[]): number {
  const [yearText, monthText, dayText, hourText = "0", minuteText = "0", secondText = "0", fraction = "", zone] = parts;
  const month = Number(monthText);
  const day = Number(dayText);
  const hour = Number(hourText);
  const minute = Number(minuteText);
  const second = Number(secondText);
  const offsetS = isoOffsetS(zone);
  const valid =
    month >= 1 &&
    month <= 12 &&
    day >= 1 &&
    day <= daysInMonth(Number(yearText), month) &&
    hour < 24 &&
    minute < 60 &&
    second < 60;
  if (!valid) return Number.NaN;
  const seconds = daysFromCivil(Number(yearText), month, day) * 86400 + hour * 3600 + minute * 60 + second - offsetS;
  const us = seconds * 1e6 + Number(fraction.slice(0, 6).padEnd(6, "0"));
  return Number.isSafeInteger(us) ? us : Number.NaN;
}

/** The number of days in a month (1 … 12). */
export function daysInMonth(year: number, month: number): number {
  if (month === 2) return (year % 4 === 0 && year % 100 !== 0) || year % 400 === 0 ? 29 : 28;
  return month === 4 || month === 6 || month === 9 || month === 11 ? 30 : 31;
}

/** {@link zoneOffsetS} for ISO 8601 only, which cuts parsing time by a third. */
function isoOffsetS(zone: string | undefined): number {
  if (zone === undefined || zone === "Z" || zone === "z") return 0;
  const hours = Number(zone.slice(1, 3));
  const minutes = Number(zone.slice(3).replace(":", "") || "0");
  if (hours > 23 || minutes > 59) return Number.NaN;
  return (zone[0] === "-" ? -1 : 1) * (hours * 3600 + minutes * 60);
}

/** Hours east of Greenwich. Sources: RFC 5322, 4.3 (North America); Directive 2000/84/EC (European Union). */
const ZONE_HOURS: { readonly [name: string]: number } = {
  ...{ z: 0, utc: 0, gmt: 0, ut: 0 },
  ...{ est: -5, edt: -4, cst: -6, cdt: -5, mst: -7, mdt: -6, pst: -8, pdt: -7 },
  ...{ wet: 0, west: 1, cet: 1, cest: 2, mez: 1, mesz: 2, eet: 2, eest: 3 },
};

/** UTC offset in seconds of "Z", "CET", "+01:00", "-0530" or "GMT-07:00"; NaN if unknown. */
export function zoneOffsetS(zone: string): number {
  const hours = ZONE_HOURS[zone.toLowerCase()];
  if (hours !== undefined) return hours * 3600;
  const match = /([+\u2212-])(\d{1,2}):?(\d{2})?$/.exec(zone);
  if (match === null || Number(match[2]) > 23 || Number(match[3] ?? 0) > 59) return Number.NaN;
  return (match[1] === "+" ? 1 : -1) * (Number(match[2]) * 3600 + Number(match[3] ?? 0) * 60);
}

// Converts local times to UTC, using a list of offsets with their start times.

/** A UTC offset that applies from `fromUs` until the next entry. */
export interface ZoneOffset {
  readonly fromUs: number;
  readonly offsetUs: number;
}

const ZONE_ENTRY = /^([+-]\d{2}:\d{2})(?: from (\S+))?$/;

/**
 * Parses the `zone` setting.
 * @throws SettingError for a malformed or out-of-order entry
 */
export function parseZoneOffsets(entries: readonly string[]): readonly ZoneOffset[] {
  let lastUs = Number.NEGATIVE_INFINITY;
  return entries.map((entry, at) => {
    const [, offset = "", from] = ZONE_ENTRY.exec(entry) ?? [];
    const fromUs = from === undefined ? Number.NEGATIVE_INFINITY : parseTimestampUs(from, false);
    const offsetUs = offset === "" ? Number.NaN : zoneOffsetS(offset) * 1e6;
    if (Number.isNaN(offsetUs) || !(at === 0 ? fromUs === lastUs : fromUs > lastUs)) throw badEntry(entry, at);
    lastUs = fromUs;
    return { fromUs, offsetUs };
  });
}

/**
 * Converts a local time to UTC. The hour repeated in autumn maps to its first occurrence, unless that precedes the last reading. The hour
 * skipped in spring uses the earlier offset.
 */
export function localToUtcUs(
  localUs: number,
  offsets: readonly ZoneOffset[],
  lastUs = Number.NEGATIVE_INFINITY,
): number {
  let first: number | undefined;
  for (const [at, { fromUs, offsetUs }] of offsets.entries()) {
    const us = localUs - offsetUs;
    const endUs = offsets[at + 1]?.fromUs ?? Number.POSITIVE_INFINITY;
    if (us < fromUs) break;
    if (us >= endUs && localUs - offsets[at + 1]!.offsetUs >= endUs) continue;
    if (us >= lastUs) return us;
    first ??= us;
  }
  return first ?? localUs - (offsets[0]?.offsetUs ?? 0);
}

function badEntry(entry: string, at: number): SettingError {
  return new SettingError({
    path: "format.zone",
    found: `"${entry}"`,
    expected:
      at === 0 ? 'an initial offset, such as "+01:00"' : 'a later offset, such as "+02:00 from 2026-03-29T01:00:00Z"',
  });
}
