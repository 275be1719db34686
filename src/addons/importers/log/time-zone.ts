/** Resolves time zones to the UTC offsets listed in a log's format settings. */

import { US_PER_DAY, US_PER_MS } from "../../../../models/base/units.ts";
import { zoneOffsetS } from "../../../../models/data/table/calendar.ts";
import { timestampText, twoDigits } from "../../../../models/data/table/timestamp.ts";
import { LogError, quotedCells } from "../../../input/log/log-error.ts";

/** Offsets are listed only for the years that a timestamp can express (1685 to 2254), however wrong a row's year is. */
const MAX_US = Number.MAX_SAFE_INTEGER - 3 * US_PER_DAY;

/**
 * Lists a zone's offsets between two instants (µs since 1970), one entry per clock change.
 * @param zone "+01:00", or an IANA name such as "Europe/Berlin"
 * @throws LogError for an unknown zone
 */
export function offsetsBetween(zone: string, fromUs: number, toUs: number): readonly string[] {
  const fixed = /^(?:utc|gmt)?\s*[+\u2212-]|^(?:z|utc|gmt)$/i.test(zone) ? zoneOffsetS(zone) : undefined;
  if (fixed !== undefined && !Number.isNaN(fixed)) return [offsetText(fixed)];
  const clamp = (us: number) => Math.max(-MAX_US, Math.min(MAX_US, us));
  const start = timeInZone(clamp(fromUs) - US_PER_DAY, zone);
  const endMs = (clamp(toUs) + US_PER_DAY) / US_PER_MS;
  const entries = [offsetOf(start)];
  let change = start.getTimeZoneTransition("next");
  for (; change !== null && change.epochMilliseconds <= endMs; change = change.getTimeZoneTransition("next"))
    entries.push(`${offsetOf(change)} from ${timestampText(change.epochMilliseconds * US_PER_MS)}`);
  return entries;
}

function timeInZone(us: number, zone: string): Temporal.ZonedDateTime {
  const instant = Temporal.Instant.fromEpochMilliseconds(Math.floor(us / US_PER_MS));
  try {
    return new Temporal.ZonedDateTime(instant.epochNanoseconds, zone);
  } catch {
    const cause = `${quotedCells([zone])} is not a time zone`;
    throw new LogError({ path: "format.zone", cause, cure: 'Write --timezone as "Europe/Berlin" or "+01:00"' });
  }
}

/** Local mean times before the zones have seconds, which are dropped. */
function offsetOf({ offset }: Temporal.ZonedDateTime): string {
  return offset.slice(0, "+00:00".length);
}

/** Formats a UTC offset as "+01:00". */
export function offsetText(offsetS: number): string {
  const minutes = Math.round(Math.abs(offsetS) / 60);

  return `${offsetS < 0 ? "-" : "+"}${twoDigits(Math.floor(minutes / 60))}:${twoDigits(minutes % 60)}`;
}

/** IANA names for pairs of standard and summer time abbreviations. */
const PAIRS: { readonly [name: string]: string } = {
  ...{ "cet/cest": "CET", "gmt/bst": "Europe/London", "eet/eest": "EET" },
  ...{ "est/edt": "EST5EDT", "cst/cdt": "CST6CDT", "mst/mdt": "MST7MDT", "pst/pdt": "PST8PDT" },
};

/** Extracts the zone from a heading: "Date Time, GMT-07:00", "Timezone : Europe/Berlin", "Date-Time (CET)". */
export function zoneInName(name: string): string | undefined {
  const ianaName = /\b(?:Africa|America|Antarctica|Asia|Atlantic|Australia|Europe|Indian|Pacific)(?:\/\w+)+/.exec(name);
  if (ianaName !== null) return ianaName[0];
  const pair = PAIRS[/\b[a-z]{3,4}\/[a-z]{3,4}\b/i.exec(name)?.[0].toLowerCase() ?? ""];
  if (pair !== undefined) return pair;
  const offset = /\b(?:GMT|UTC)\s?([+\u2212-]\s?\d{1,2}(?::?\d{2})?)/i.exec(name)?.[1]?.replace(/\s/g, "");
  const word = /[(,]\s*([a-z]{3,4})\s*\)?$/i.exec(name)?.[1];
  const offsetS = zoneOffsetS(offset ?? word ?? "");
  return Number.isNaN(offsetS) || offsetS === 0 ? undefined : offsetText(offsetS);
}
