/** Streams the track points of a GPX text, without building its element tree. */
import { Parser } from "saxen";
import { localName } from "../xml.ts";

/** A `trk`. Its name may follow its points. */
export interface GpxTrack {
  name: string;
}

/** The texts of a `trkpt`; "" if missing. */
export interface GpxPoint {
  readonly track: GpxTrack;
  readonly lat: string;
  readonly lon: string;
  time: string;
}

export interface GpxContents {
  /** The root element's name; `undefined` if the XML is malformed. */
  readonly root: string | undefined;
  readonly tracks: readonly GpxTrack[];
  /** The number of waypoints and route points. */
  readonly otherPoints: number;
  readonly hasHeights: boolean;
}

/** Passes on each track point as it ends, if the root is `gpx`. */
export function streamGpx(text: string, onPoint: (point: GpxPoint) => void): GpxContents {
  const open: string[] = [];
  const tracks: GpxTrack[] = [];
  let root: string | undefined;
  let point: GpxPoint | undefined;
  let content = "";
  let otherPoints = 0;
  let hasHeights = false;
  let isBroken = false;
  const parser = new Parser();
  parser.on("openTag", (tag, attributes, decode) => {
    const name = localName(tag);
    root ??= name;
    open.push(name);
    content = "";
    if (name === "trk") tracks.push({ name: "" });
    else if (name === "wpt" || name === "rtept") otherPoints++;
    else if (name === "ele") hasHeights = true;
    else if (name === "trkpt" && root === "gpx" && open.includes("trk")) {
      const { lat = "", lon = "" } = attributes();
      point = { track: tracks.at(-1)!, lat: decode(String(lat)).trim(), lon: decode(String(lon)).trim(), time: "" };
    }
  });
  parser.on("closeTag", () => {
    const name = open.pop();
    const parent = open.at(-1);
    if (name === "name" && parent === "trk") tracks.at(-1)!.name ||= oneLine(content);
    if (point === undefined) return;
    if (name === "time" && parent === "trkpt") point.time ||= oneLine(content);
    if (name !== "trkpt") return;
    onPoint(point);
    point = undefined;
  });
  parser.on("text", (value, decode) => {
    content += decode(value);
  });
  parser.on("cdata", (value) => {
    content += value;
  });
  parser.on("error", () => {
    isBroken = true;
  });
  parser.parse(text);
  return { root: isBroken || open.length > 0 ? undefined : root, tracks, otherPoints, hasHeights };
}

function oneLine(text: string): string {
  return text.trim().replace(/\s+/gu, " ");
}
