/** Converts local times to UTC, using a list of offsets with their start times. */
import { SettingError } from "../../../sim/base/setting-error.ts";
import { parseTimestampUs, zoneOffsetS } from "./timestamp.ts";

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
export function localToUtcUs(localUs: number, offsets: readonly ZoneOffset[], lastUs = Number.NEGATIVE_INFINITY): number {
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
      at === 0
        ? 'an offset for the beginning, such as "+01:00"'
        : 'a later offset, such as "+02:00 from 2026-03-29T01:00:00Z"',
  });
}
