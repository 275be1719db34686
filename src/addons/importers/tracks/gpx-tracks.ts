/** Reads the tracks of a GPX file, and refuses other XML. */
import { diagnose } from "../../../../models/base/diagnostics/diagnostic.ts";
import { shellCommand } from "../../../../models/base/shell-command.ts";
import type { TrackFile } from "../../../../models/mobility/track-file.ts";
import { NO_HEIGHTS } from "../../../../models/mobility/track-formats.ts";
import { childText, findElements, parseXml } from "../xml.ts";
import { readTrackTable } from "./track-table.ts";

/**
 * Each named track is a node, whose segments are joined. Follows gpx.xsd 1.1: WGS 84, and times in UTC.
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
  const root = parseXml(text);
  if (root?.name !== "gpx")
    file.refuse(root ? `XML with the root <${root.name}>` : "malformed XML", "GPX, or a table of tracks");
  file.format = "GPX";
  const rows = findElements(root, "trk").flatMap((track, index) => {
    const name = childText(track, "name") || `track-${index + 1}`;
    return findElements(track, "trkpt").map((point) =>
      [childText(point, "time"), name, point.attributes.lat, point.attributes.lon]
        .map((cell = "") => `"${cell.replace(/\s+/gu, " ").replaceAll('"', '""')}"`)
        .join(),
    );
  });
  if (rows.length === 0)
    file.refuse(
      "no track point",
      "a recorded track (trk), not a route",
      "for standing nodes, use the file as a placement",
    );
  readTrackTable(["time,node,lat,lon", ...rows].join("\n"), file, -1);
  const count = findElements(root, "wpt").length + findElements(root, "rtept").length;
  if (count > 0)
    file.warn(diagnose("track-reading", `points outside tracks are not used (${count}).`, { values: { count } }));
  if (findElements(root, "ele").length > 0) file.warn(diagnose("track-heights", NO_HEIGHTS));
}
