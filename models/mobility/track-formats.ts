/** Reads track files: BonnMotion's native format and ns-2's, and others through an importer. */

import { diagnose } from "../base/diagnostics/diagnostic.ts";
import { US_PER_S } from "../base/units.ts";
import type { MeshPosition } from "../data/site/mesh.ts";
import { looksLikeDegrees } from "../data/site/position-table.ts";
import { quoted } from "../data/table/name-text.ts";
import { parseDecimal } from "../data/table/number.ts";
import { skippedNotes } from "../data/table/skipped-rows.ts";
import { medianPosition, projectAround } from "../placement/file-placement.ts";
import { distanceM } from "../placement/placement.ts";
import { WAYPOINTS_MAX } from "./listed-track.ts";
import { SPEED_MAX_MPS, type Waypoint } from "./track.ts";
import type { TrackFile, TrackImporter } from "./track-file.ts";

export const NO_HEIGHTS = "z is not used; nodes keep the heights and floors of their placement.";
/** A statement of ns-2, or a row that has numbers between spaces, behind a #. BonnMotion writes pauses as comments with speed 0. */
const COMMENTED_ROW = /^#\s*(?:\$n.*node_(?!.* 0\.0"$)|\S+(?:\s+-?\d[\d.eE+-]*){2,}$|\d\S*\s+\S+(?:\s+-?[\d.]+){2}$)/;

/**
 * Detects the format by the first line that is no comment, and reads the waypoints.
 * @throws SettingError if the text is malformed or has none
 */
export function readTracks(text: string, file: TrackFile, importer?: TrackImporter): TrackFile {
  const lines = text.split(/\r\n?|\n/, WAYPOINTS_MAX + 2).map((line) => line.trim());
  if (lines.length > WAYPOINTS_MAX + 1) {
    file.line = WAYPOINTS_MAX + 1;
    file.refuse("too many lines", `at most ${WAYPOINTS_MAX}`, "export a shorter period, or larger time steps");
  }
  const first = statements(lines, file).next().value ?? "";
  if (/^(\$|set god_)/.test(first)) readNs2(lines, file);
  else if (lines[0] === "#3D" && /^-?\d/.test(first)) readBonnMotion(lines, file);
  else if (!importer?.(text, file)) {
    if (!/^-?\d[\d.eE+-]*\s+-?\d[\d.eE+-]*\s/.test(first))
      file.refuse(
        quoted(first),
        "the columns time, node, and x and y or latitude and longitude; GPX; or a movement file of BonnMotion, ns-2, Cooja or The ONE",
        importer ? "name the columns in the first line" : "tables and GPX need the add-on importers",
      );
    readBonnMotion(lines, file);
  }
  if (file.rows.length === 0) file.refuse("no waypoint", "at least one position with a time");
  const commented = lines.flatMap((line, at) => (COMMENTED_ROW.test(line) ? { line: at + 1 } : []));
  for (const note of skippedNotes("Left out as comments, although they look like waypoints", commented))
    file.warn(diagnose("rows-skipped", note));
  if (file.unit === undefined && looksLikeDegrees(file.rows)) {
    const text = `x and y are read as metres, so all tracks stay within about 1 m. If they are degrees, use a table with the columns longitude and latitude; if not, write "x (m)".`;
    file.warn(diagnose("track-degrees", text));
  }
  return file;
}

/** Converts the files that are in degrees to metres on one plane: that of the placed positions, if they are in degrees too. */
export function projectTracks(files: readonly TrackFile[], placed: readonly MeshPosition[] = []): void {
  const geographic = files.filter(({ unit }) => unit === "deg");
  if (geographic.length === 0) return;
  const origin = medianPosition(placed[0]?.isGeographic ? placed : geographic.flatMap(({ rows }) => rows));
  const project = projectAround(origin);
  for (const file of geographic) {
    file.rows = file.rows.map((row) => ({ ...row, ...project(row) }));
    const text = `positions are metres east and north of latitude ${origin.y}, longitude ${origin.x}.`;
    file.warn(diagnose("track-reading", text, { values: { latitudeDeg: origin.y, longitudeDeg: origin.x } }));
  }
}

function* statements(lines: readonly string[], file: TrackFile): Generator<string, undefined> {
  for (const [index, line] of lines.entries()) {
    if (line === "" || line.startsWith("#")) continue;
    file.line = index + 1;
    yield line;
  }
}

/** @throws SettingError unless the text is a decimal number */
export function readNumber(text: string, file: TrackFile, expected = "a number such as 12.5"): number {
  const value = parseDecimal(text.replace("\u2212", "-"), true);
  return Number.isFinite(value) ? value : file.refuse(quoted(text), expected);
}

/** One line per node: "t x y t x y …", with a z after each y if the file starts with "#3D". */
function readBonnMotion(lines: readonly string[], file: TrackFile): void {
  file.format = "BonnMotion";
  const width = lines[0] === "#3D" ? 4 : 3;
  let node = 0;
  for (const line of statements(lines, file)) {
    const numbers: number[] = [];
    for (const [word] of line.matchAll(/\S+/g)) {
      if (numbers.push(readNumber(word, file)) < width) continue;
      const [atS, x, y, z] = numbers.splice(0);
      if (z) file.warn(diagnose("track-heights", NO_HEIGHTS));
      file.add(node, { atUs: atS * US_PER_S, x, y });
    }
    if (numbers.length > 0) file.refuse("an incomplete waypoint", "time, x and y, and z if the first line is #3D");
    node++;
  }
}

const NS2_START = /^\$node_\((\d+)\) set ([XYZ])_ ([^\s;]+) ?(?:;? ?#.*|;)?$/;
const NS2_MOVE = /^\$ns_? at (\S+) " ?\\?\$node_\((\d+)\) setdest (\S+) (\S+) ([^\s"]+) ?" ?(?:;? ?#.*|;)?$/;

/** A setdest starts a leg from wherever the node is, and ends any earlier one. At speed 0 the node stops. */
function readNs2(lines: readonly string[], file: TrackFile): void {
  file.format = "ns-2";
  const nodes = new Map<number, { line: number; X?: number; Y?: number; leg?: readonly [Waypoint, Waypoint] }>();
  const startOf = (node: number): Waypoint => {
    const { X: x, Y: y } = nodes.get(node) ?? {};
    if (x !== undefined && y !== undefined) return { atUs: 0, x, y };
    return file.refuse(`no start for $node_(${node})`, "set X_ and set Y_ before its first setdest");
  };
  for (const written of statements(lines, file)) {
    // ns-2's generator adds hop counts for its own statistics.
    if (written.includes("god_")) continue;
    const line = written.replace(/\s+/g, " ");
    const start = NS2_START.exec(line);
    if (start !== null) {
      const node = Number(start[1]);
      const axis = start[2];
      const valueM = readNumber(start[3], file);
      if (nodes.get(node)?.leg) file.refuse(`set ${axis}_ after a setdest`, "the start first", "move this line up");
      if (axis === "Z" && valueM !== 0) file.warn(diagnose("track-heights", NO_HEIGHTS));
      nodes.set(node, { ...nodes.get(node), line: file.line, [axis]: valueM });
      continue;
    }
    const move =
      NS2_MOVE.exec(line) ??
      file.refuse(quoted(line), '$node_(0) set X_ 5, or $ns_ at 1 "$node_(0) setdest X Y SPEED"; nodes cannot jump');
    const [atS, node, x, y, speedMps] = move.slice(1).map((word) => readNumber(word, file));
    if (speedMps < 0 || speedMps > SPEED_MAX_MPS)
      file.refuse(`${speedMps} m/s`, `a speed from 0 to ${SPEED_MAX_MPS} m/s`, "check the units");
    const atUs = atS * US_PER_S;
    const [from, to] = nodes.get(node)?.leg ?? [startOf(node), startOf(node)];
    if (to.atUs < atUs && to !== from) file.add(node, to);
    const left = from.atUs < to.atUs ? Math.max(0, Math.min(1, (to.atUs - atUs) / (to.atUs - from.atUs))) : 0;
    const here = { atUs, x: to.x + left * (from.x - to.x), y: to.y + left * (from.y - to.y) };
    file.add(node, here);
    const end = speedMps === 0 ? here : { atUs: atUs + (US_PER_S * distanceM(here, { x, y })) / speedMps, x, y };
    nodes.set(node, { line: file.line, leg: [here, end] });
  }
  for (const [node, { line, leg }] of nodes) {
    file.line = line;
    file.add(node, leg?.[1] ?? startOf(node));
  }
}
