/** Formats timestamps and converts local times to UTC, without `Date`. */

import { SettingError } from "../../base/setting-error.ts";
import { zoneOffsetS } from "./calendar.ts";
import { anyTimeReader } from "./time-format.ts";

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
    const fromUs = from === undefined ? Number.NEGATIVE_INFINITY : anyTimeReader(false)(from);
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
    if (us >= endUs && localUs - offsets[at + 1].offsetUs >= endUs) continue;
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
