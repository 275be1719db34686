/** Summarises a track file, for `inspect` and `validate`. */
import { formatWholeDuration } from "../../../models/base/durations.ts";
import { formatCountOf } from "../../../models/base/number-format.ts";
import { US_PER_S } from "../../../models/base/units.ts";
import { quoted, shortList } from "../../../models/data/table/name-text.ts";
import type { ListedTrack } from "../../../models/mobility/listed-track.ts";
import type { TrackFile } from "../../../models/mobility/track-file.ts";
import { boundingBox, distanceM } from "../../../models/placement/placement.ts";
import { formatFigure } from "./text-format.ts";

export type TrackSummary = ReturnType<typeof summariseTracks>;

/** The mean speed is that of the moving nodes, from their first waypoint to their last, pauses included. */
export function summariseTracks({ path, format, rows, columns }: TrackFile, tracks: ReadonlyMap<string, ListedTrack>) {
  const moving = [...tracks].filter(([, track]) => track.speedMaxMps > 0);
  let lengthM = 0;
  let travelUs = 0;
  let speedMaxMps = 0;
  for (const [, { points, speedMaxMps: ownMps }] of moving) {
    for (let i = 1; i < points.length; i++) lengthM += distanceM(points[i - 1], points[i]);
    travelUs += points.at(-1)!.atUs - points[0].atUs;
    speedMaxMps = Math.max(speedMaxMps, ownMps);
  }
  const { left, right, bottom, top } = boundingBox(rows);
  return {
    file: path,
    format,
    nodes: [...tracks.keys()],
    moving: moving.map(([name]) => name),
    extentM: [right - left, top - bottom],
    centreM: [(left + right) / 2, (bottom + top) / 2],
    startS: rows.reduce((first, { atUs }) => Math.min(first, atUs), Infinity) / US_PER_S,
    endS: rows.reduce((last, { atUs }) => Math.max(last, atUs), -Infinity) / US_PER_S,
    speedMeanMps: travelUs && (US_PER_S * lengthM) / travelUs,
    speedMaxMps,
    ...(format === "table" && columns && { columns }),
  };
}

/** The summary in one line. */
export function formatTrackSummary(summary: TrackSummary): string {
  const { file, format, nodes, moving, extentM, centreM, startS, endS, speedMeanMps, speedMaxMps } = summary;
  const area = `${extentM.map((m) => `${formatFigure(m)} m`).join(" × ")} about (${centreM.map((m) => `${Math.round(m)} m`).join(", ")})`;
  const speeds = `${formatFigure(speedMeanMps)} m/s on average and ${formatFigure(speedMaxMps)} m/s at most`;
  const movers = moving.length === 0 ? "No node moves" : `Moving, at ${speeds}: ${shortList(moving, 8)}`;
  const { time, node } = summary.columns ?? {};
  const roles =
    time === undefined ? "" : ` Times: ${quoted(time)}; nodes: ${node === undefined ? "no column" : quoted(node)}.`;
  return `${file} (${format}): ${formatCountOf(nodes.length, "track")} over ${formatWholeDuration(Math.round((endS - startS) * US_PER_S), 2)}, within ${area}. ${movers}.${roles}`;
}
