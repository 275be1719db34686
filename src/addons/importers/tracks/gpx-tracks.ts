/** Reads the tracks of a GPX file, and refuses other XML. */
import { diagnose } from "../../../../models/base/diagnostics/diagnostic.ts";
import { shellCommand } from "../../../../models/base/shell-command.ts";
import { US_PER_S } from "../../../../models/base/units.ts";
import { quoted, quotedList } from "../../../../models/data/table/name-text.ts";
import { isGap } from "../../../../models/data/table/number.ts";
import type { TrackFile } from "../../../../models/mobility/track-file.ts";
import { NO_HEIGHTS, readNumber } from "../../../../models/mobility/track-formats.ts";
import { type GpxTrack, streamGpx } from "./gpx-points.ts";
import { locate, NO_FIX, readDates, reportSkipped, startAtFirstFix } from "./track-table.ts";

/** Points whose times are read at once. Our choice. */
const BATCH_POINTS = 1000;
const TIME_FORM = "a time such as 2026-03-14T13:00:00Z, in one form for all points";

interface Fix {
  readonly track: GpxTrack;
  /** Counts the points. */
  readonly line: number;
  readonly x: number;
  readonly y: number;
  readonly time: string;
  atUs: number;
}

/**
 * Each track is a node, whose segments are joined. Follows gpx.xsd 1.1: WGS 84, and times in UTC.
 * @throws SettingError unless the text is GPX
 */
export function readXmlTracks(text: string, file: TrackFile): void {
  // SUMO, docs/Tools/TraceExporter.md (15e6959).
  if (text.includes("<fcd-export")) {
    file.format = "SUMO";
    file.refuse(
      "SUMO's floating car data",
      "its conversion to ns-2's format",
      `run python $SUMO_HOME/tools/${shellCommand("traceExporter.py --fcd-input", file.path)} --ns2mobility-output tracks.tcl`,
    );
  }
  const { fixes, otherPoints: count, hasHeights } = readFixes(text, file);
  const areDates = readTimes(fixes, file);
  const { dated = [], undated } = Object.groupBy(fixes, ({ atUs }) => (Number.isNaN(atUs) ? "undated" : "dated"));
  if (undated !== undefined) reportSkipped(file, "unreadable time", undated);
  const distinct = dropCopies(dated, file);
  numberSimultaneousTracks(distinct, file);
  for (const fix of distinct) {
    file.line = fix.line;
    file.add(fix.track.name, fix);
  }
  if (areDates) startAtFirstFix(file);
  if (count > 0)
    file.warn(diagnose("track-reading", `points outside tracks are not used (${count}).`, { values: { count } }));
  if (hasHeights) file.warn(diagnose("track-heights", NO_HEIGHTS));
}

function readFixes(text: string, file: TrackFile) {
  const fixes: Fix[] = [];
  const skipped = new Map<string, { readonly line: number }[]>();
  let line = 0;
  const { root, tracks, ...contents } = streamGpx(text, ({ track, lat, lon, time }) => {
    file.format = "GPX";
    file.line = ++line;
    const hasNoFix = [lat, lon].every((cell) => isGap(cell) || Number(cell) === 0);
    if (hasNoFix || isGap(time)) {
      const reason = hasNoFix ? NO_FIX : "no time";
      if (!skipped.has(reason)) skipped.set(reason, []);
      skipped.get(reason)!.push({ line });
      return;
    }
    const x = readNumber(lon, file);
    const y = readNumber(lat, file);
    if (Math.abs(x) > 180 || Math.abs(y) > 90)
      file.refuse(`latitude ${y} and longitude ${x}`, "degrees within ±90 and ±180", "check whether they are swapped");
    fixes.push({ track, line, x, y, time, atUs: Number.NaN });
  });
  if (root !== "gpx") file.refuse(root ? `XML with the root <${root}>` : "malformed XML", "GPX, or a table of tracks");
  file.format = "GPX";
  file.unit = "deg";
  file.line = 1;
  if (line === 0)
    file.refuse(
      "no track point",
      "a recorded track (trk), not a route",
      "for standing nodes, use the file as a placement",
    );
  for (const [reason, points] of skipped) reportSkipped(file, reason, points);
  if (fixes.length === 0)
    file.refuse(`no usable waypoint (${[...skipped.keys()].join(", ")})`, "a node's position with a time");
  for (const [index, track] of tracks.entries()) track.name ||= `track-${index + 1}`;
  return { fixes, ...contents };
}

/** Sets each fix's time as in a table of tracks, NaN if it is unreadable, and returns whether the times are dates. */
function readTimes(fixes: readonly Fix[], file: TrackFile): boolean {
  // Detecting a format takes more memory than the fixes. A date that begins with its year needs no other rows to be read.
  const size = /^\d{4}-/u.test(fixes[0].time) ? BATCH_POINTS : fixes.length;
  let areDates = false;
  for (let from = 0; from < fixes.length; from += size) {
    const rows = fixes.slice(from, from + size).map((fix) => ({ line: fix.line, cells: fix }));
    const dates = readDates({ columns: new Map([["time", "time"]]), rows }, file);
    areDates ||= dates !== undefined;
    for (const [at, { cells: fix }] of rows.entries()) {
      file.line = fix.line;
      fix.atUs = areDates ? (dates?.timesUs[at] ?? Number.NaN) : readNumber(fix.time, file, TIME_FORM) * US_PER_S;
    }
  }
  return areDates;
}

/** Overlapping exports repeat a track's fixes, which makes no second node. Only one instant's keys are held at a time. */
function dropCopies(fixes: readonly Fix[], file: TrackFile): readonly Fix[] {
  const copies = new Set<Fix>();
  const seen = new Set<string>();
  let lastUs = Number.NaN;
  for (const fix of fixes.toSorted((a, b) => a.atUs - b.atUs)) {
    if (fix.atUs !== lastUs) seen.clear();
    lastUs = fix.atUs;
    if (seen.size === seen.add(`${fix.x} ${fix.y} ${fix.track.name}`).size) copies.add(fix);
  }
  if (copies.size === 0) return fixes;
  const place = locate(
    fixes.filter((fix) => copies.has(fix)),
    file,
  );
  file.warn(diagnose("rows-repeated", `left out (exact copies): ${place}.`, { values: { count: copies.size } }));
  return fixes.filter((fix) => !copies.has(fix));
}

/** Tracks of one name are one node's, unless their times overlap. */
function numberSimultaneousTracks(fixes: readonly Fix[], file: TrackFile): void {
  const spans = new Map<GpxTrack, { readonly track: GpxTrack; startUs: number; endUs: number }>();
  for (const { track, atUs } of fixes) {
    if (!spans.has(track)) spans.set(track, { track, startUs: atUs, endUs: atUs });
    const span = spans.get(track)!;
    span.startUs = Math.min(span.startUs, atUs);
    span.endUs = Math.max(span.endUs, atUs);
  }
  const byName = Map.groupBy(spans.values(), ({ track }) => track.name);
  for (const [name, group] of byName) {
    const sorted = group.toSorted((a, b) => a.startUs - b.startUs || a.endUs - b.endUs);
    if (sorted.every(({ startUs }, at) => at === 0 || startUs >= sorted[at - 1].endUs)) continue;
    let number = 0;
    for (const { track } of group) {
      do track.name = `${name}-${++number}`;
      while (byName.has(track.name));
    }
    const nodes = group.map(({ track }) => track.name);
    const text = `the tracks named ${quoted(name)} overlap in time, so each is a node: ${quotedList(nodes)}.`;
    file.warn(diagnose("track-reading", text, { values: { name, nodes } }));
  }
}
