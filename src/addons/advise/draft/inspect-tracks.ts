/** Adds a file's tracks to what `resonance inspect` reports. */

import { diagnosticText } from "../../../../models/base/diagnostics/diagnostic.ts";
import { SettingError } from "../../../../models/base/setting-error.ts";
import { encodingWarnings } from "../../../../models/data/table/invalid-bytes.ts";
import { baseName } from "../../../../models/data/table/name-text.ts";
import { TrackFile } from "../../../../models/mobility/track-file.ts";
import { projectTracks, readTracks } from "../../../../models/mobility/track-formats.ts";
import { createAnswer } from "../../../../reports/answer/answer.ts";
import { printable } from "../../../../reports/terminal-text.ts";
import { openLog } from "../../../platform/node/open-log.ts";
import { formatTrackSummary, summariseTracks } from "../../../run/text/track-summary.ts";
import { importTracks } from "../../importers/api.ts";

/** Longer files are only read as logs. Our choice: 100 characters for each waypoint allowed. */
const MAX_TRACK_CHARS = 100_000_000;
/** A log without times may look like the other formats. */
const MARKED_FORMATS: readonly TrackFile["format"][] = ["ns-2", "four columns", "The ONE", "GPX", "SUMO"];

/**
 * Summarises a file as tracks; `undefined` if it has none.
 * @param isReadOtherwise whether it is a valid log or mesh too, and so counts only if it has valid tracks that move
 * @throws {SettingError} if it can only be a track file, but is malformed
 */
export function inspectTracks(path: string, isReadOtherwise: boolean) {
  const log = openLog(path);
  if (log.length > MAX_TRACK_CHARS) return undefined;
  const text = log.slice(0, log.length);
  const file = new TrackFile(baseName(path));
  try {
    projectTracks([readTracks(text, file, importTracks)]);
    const summary = summariseTracks(file, file.toTracks());
    if (summary.moving.length === 0 && (isReadOtherwise || !MARKED_FORMATS.includes(file.format))) return undefined;
    const diagnostics = [...encodingWarnings(text, baseName(path)), ...file.diagnostics];
    const answer = createAnswer({ headline: [printable(formatTrackSummary(summary))] });
    return {
      data: { tracks: { ...summary, diagnostics: file.diagnostics }, diagnostics },
      answer,
      warnings: diagnostics.map(diagnosticText).map(printable),
    };
  } catch (error) {
    const isTrackFile = MARKED_FORMATS.includes(file.format) || (file.format === "table" && file.rows.length > 0);
    if (error instanceof SettingError && (isReadOtherwise || !isTrackFile)) return undefined;
    throw error;
  }
}
