/** Resolves time zones to the UTC offsets listed in a log's format settings. */

import { US_PER_DAY } from "../../../../models/base/units.ts";
import { zoneOffsetS } from "../../../../models/data/table/calendar.ts";
import { timestampText, twoDigits } from "../../../../models/data/table/timestamp.ts";
import { LogError, quotedCells } from "../../../input/log/log-error.ts";

/** Offsets are listed only for the years that a timestamp can express (1685 to 2254), however wrong a row's year is. */
const MAX_US = Number.MAX_SAFE_INTEGER - 3 * US_PER_DAY;
/** Our choice: clock changes are assumed to be further apart. */
const STEP_US = 4 * US_PER_DAY;

/**
 * Lists a zone's offsets between two instants (µs since 1970), one entry per clock change.
 * @param zone "+01:00", or an IANA name such as "Europe/Berlin"
 * @throws LogError for an unknown zone
 */
export function offsetsBetween(zone: string, fromUs: number, toUs: number): readonly string[] {
  const fixed = /^(?:utc|gmt)?\s*[+\u2212-]|^(?:z|utc|gmt)$/i.test(zone) ? zoneOffsetS(zone) : undefined;
  if (fixed !== undefined && !Number.isNaN(fixed)) return [offsetText(fixed)];
  const offsetAt = offsetReader(zone);
  const clamp = (us: number) => Math.max(-MAX_US, Math.min(MAX_US, us));
  const startUs = clamp(fromUs) - US_PER_DAY;
  const endUs = startUs + Math.ceil((clamp(toUs) - startUs) / US_PER_DAY + 1) * US_PER_DAY;
  let offsetS = offsetAt(startUs);
  const entries = [offsetText(offsetS)];
  for (let us = startUs; us < endUs; us += STEP_US) {
    let before = us;
    let after = Math.min(us + STEP_US, endUs);
    if (offsetAt(after) === offsetS) continue;
    while (after - before > 1e6) {
      const middle = Math.round((before + after) / 2e6) * 1e6;
      if (offsetAt(middle) === offsetS) before = middle;
      else after = middle;
    }
    offsetS = offsetAt(after);
    entries.push(`${offsetText(offsetS)} from ${timestampText(after)}`);
  }
  return entries;
}

/** Creates a lookup from instant to UTC offset in seconds. */
function offsetReader(zone: string): (us: number) => number {
  let format: Intl.DateTimeFormat;
  try {
    format = new Intl.DateTimeFormat("en-US", { timeZone: zone, timeZoneName: "longOffset" });
  } catch {
    const cause = `${quotedCells([zone])} is not a time zone`;
    throw new LogError({ path: "format.zone", cause, cure: 'Write --timezone as "Europe/Berlin" or "+01:00"' });
  }
  return (us) => {
    const name = format.formatToParts(us / 1e3).find(({ type }) => type === "timeZoneName")!.value;
    // Local mean times before the zones have seconds, which are dropped.
    return name === "GMT" ? 0 : zoneOffsetS(name.slice(0, "GMT+00:00".length));
  };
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
