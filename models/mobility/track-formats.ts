/** Reads waypoints from CSV, BonnMotion's native format and ns-2's. */

import { type Diagnostic, diagnose } from "../base/diagnostics/diagnostic.ts";
import { US_PER_S } from "../base/units.ts";
import { readNamedTable } from "../data/site/named-columns.ts";
import { LENGTH_UNITS } from "../data/site/position-table.ts";
import { quoted, quotedList } from "../data/table/name-text.ts";
import { NODE_HEADINGS } from "../data/table/node-names.ts";
import { parseDecimal, splitUnit } from "../data/table/number.ts";
import { distanceM } from "../placement/placement.ts";
import { type Refuse, WAYPOINTS_MAX } from "./listed-track.ts";
import { SPEED_MAX_MPS, type Waypoint } from "./track.ts";

/** Receives a file's contents. */
export interface TrackSink {
  /** The reader sets it, for messages. */
  line: number;
  /** @param node a name, or a number from 0 */
  add(node: string | number, point: Waypoint): void;
  warn(diagnostic: Diagnostic): void;
  readonly refuse: Refuse;
}

const NO_HEIGHTS = "z is not used; nodes keep the heights of their placement.";
const LENGTHS_M = new Map(Object.entries(LENGTH_UNITS));
const TIMES_US = new Map(Object.entries({ s: US_PER_S, ms: 1e3, us: 1, µs: 1, min: 60e6, h: 3600e6 }));
const UNITS = { time: TIMES_US, x: LENGTHS_M, y: LENGTHS_M };
const withUnits = (column: keyof typeof UNITS) => ["", ...UNITS[column].keys()].map((unit) => column + unit);
const ALIASES = {
  time: [...withUnits("time"), "t"],
  node: ["node", "name", "id", ...NODE_HEADINGS],
  x: withUnits("x"),
  y: withUnits("y"),
};

/** Detects the format by the first line that is no comment, and passes each waypoint to the sink. */
export function readTracks(text: string, path: string, sink: TrackSink): void {
  const lines = text.split(/\r\n?|\n/, WAYPOINTS_MAX + 2).map((line) => line.trim());
  if (lines.length > WAYPOINTS_MAX + 1) {
    sink.line = WAYPOINTS_MAX + 1;
    sink.refuse("too many lines", `at most ${WAYPOINTS_MAX}`, "export a shorter period, or larger time steps");
  }
  const first = statements(lines, sink).next().value ?? "";
  if (/^(\$|set god_)/.test(first)) readNs2(lines, sink);
  else if (/^-?\d[\d.eE+-]*\s+-?\d[\d.eE+-]*\s/.test(first)) readBonnMotion(lines, sink);
  else readTable(text, path, sink);
}

function* statements(lines: readonly string[], sink: TrackSink): Generator<string, undefined> {
  for (const [index, line] of lines.entries()) {
    if (line === "" || line.startsWith("#")) continue;
    sink.line = index + 1;
    yield line;
  }
}

function readNumber(text: string, sink: TrackSink, expected = "a number such as 12.5"): number {
  const value = parseDecimal(text.replace("\u2212", "-"), true);
  return Number.isFinite(value) ? value : sink.refuse(quoted(text), expected);
}

function readTable(text: string, path: string, sink: TrackSink): void {
  const table = readNamedTable(text, path, ALIASES);
  const missing = Object.keys(ALIASES).filter((column) => !table?.columns.has(column as never));
  if (table === undefined || missing.length > 0)
    sink.refuse(
      `no column ${missing.join(", ")}`,
      "the columns time, node, x and y, or a movement file of BonnMotion or ns-2",
      "name the columns in the first line; project latitude and longitude to metres",
    );
  const used = new Set(["", ...table.columns.values()]);
  const others = table.headings.filter((heading) => !used.has(heading));
  if (others.length > 0)
    sink.warn(
      diagnose("unused-columns", `only time, node, x and y are used, not ${quotedList(others)}.`, {
        values: { columns: others },
      }),
    );
  const [readUs, readX, readY] = (["time", "x", "y"] as const).map((column) => {
    const units = [...UNITS[column].keys()];
    const heading = table.columns.get(column)!.toLowerCase().replace(/\P{L}/gu, "");
    const columnUnit = heading.replace(/^(time|.)/, "") || units[0];
    const expected = `${column} as a number, in one of ${units.join(", ")}`;
    return (cell: string) => {
      const { number, unit } = splitUnit(cell) ?? { number: cell, unit: columnUnit };
      const factor = UNITS[column].get(unit) ?? sink.refuse(`${quoted(cell)} with the unit ${quoted(unit)}`, expected);
      return readNumber(number, sink, expected) * factor;
    };
  });
  for (const { line, width, cells } of table.rows) {
    sink.line = line;
    if (cells.time + cells.node + cells.x + cells.y === "") continue;
    if (width > table.width)
      sink.refuse(`${width} cells`, `${table.width}, as in the header`, "name every column, and quote decimal commas");
    sink.add(cells.node, { atUs: readUs(cells.time), x: readX(cells.x), y: readY(cells.y) });
  }
}

/** One line per node: "t x y t x y …", with a z after each y if the file starts with "#3D". */
function readBonnMotion(lines: readonly string[], sink: TrackSink): void {
  const width = lines[0] === "#3D" ? 4 : 3;
  let node = 0;
  for (const line of statements(lines, sink)) {
    const numbers: number[] = [];
    for (const [word] of line.matchAll(/\S+/g)) {
      if (numbers.push(readNumber(word, sink)) < width) continue;
      const [atS, x, y, z] = numbers.splice(0);
      if (z) sink.warn(diagnose("track-heights", NO_HEIGHTS));
      sink.add(node, { atUs: atS * US_PER_S, x, y });
    }
    if (numbers.length > 0) sink.refuse("an incomplete waypoint", "time, x and y, and z if the first line is #3D");
    node++;
  }
}

const NS2_START = /^\$node_\((\d+)\) set ([XYZ])_ ([^\s;]+) ?(?:;? ?#.*|;)?$/;
const NS2_MOVE = /^\$ns_? at (\S+) " ?\\?\$node_\((\d+)\) setdest (\S+) (\S+) ([^\s"]+) ?" ?(?:;? ?#.*|;)?$/;

/** A setdest starts a leg from wherever the node is, and ends any earlier one. At speed 0 the node stops. */
function readNs2(lines: readonly string[], sink: TrackSink): void {
  const nodes = new Map<number, { line: number; X?: number; Y?: number; leg?: readonly [Waypoint, Waypoint] }>();
  const startOf = (node: number): Waypoint => {
    const { X: x, Y: y } = nodes.get(node) ?? {};
    if (x !== undefined && y !== undefined) return { atUs: 0, x, y };
    return sink.refuse(`no start for $node_(${node})`, "set X_ and set Y_ before its first setdest");
  };
  for (const written of statements(lines, sink)) {
    // ns-2's generator adds hop counts for its own statistics.
    if (written.includes("god_")) continue;
    const line = written.replace(/\s+/g, " ");
    const start = NS2_START.exec(line);
    if (start !== null) {
      const [node, axis, valueM] = [Number(start[1]), start[2], readNumber(start[3], sink)];
      if (nodes.get(node)?.leg) sink.refuse(`set ${axis}_ after a setdest`, "the start first", "move this line up");
      if (axis === "Z" && valueM !== 0) sink.warn(diagnose("track-heights", NO_HEIGHTS));
      nodes.set(node, { ...nodes.get(node), line: sink.line, [axis]: valueM });
      continue;
    }
    const move =
      NS2_MOVE.exec(line) ??
      sink.refuse(quoted(line), '$node_(0) set X_ 5, or $ns_ at 1 "$node_(0) setdest X Y SPEED"; nodes cannot jump');
    const [atS, node, x, y, speedMps] = move.slice(1).map((word) => readNumber(word, sink));
    if (speedMps < 0 || speedMps > SPEED_MAX_MPS)
      sink.refuse(`${speedMps} m/s`, `a speed from 0 to ${SPEED_MAX_MPS} m/s`, "check the units");
    const atUs = atS * US_PER_S;
    const [from, to] = nodes.get(node)?.leg ?? [startOf(node), startOf(node)];
    if (to.atUs < atUs && to !== from) sink.add(node, to);
    const left = from.atUs < to.atUs ? Math.max(0, Math.min(1, (to.atUs - atUs) / (to.atUs - from.atUs))) : 0;
    const here = { atUs, x: to.x + left * (from.x - to.x), y: to.y + left * (from.y - to.y) };
    sink.add(node, here);
    const end = speedMps === 0 ? here : { atUs: atUs + (US_PER_S * distanceM(here, { x, y })) / speedMps, x, y };
    nodes.set(node, { line: sink.line, leg: [here, end] });
  }
  for (const [node, { line, leg }] of nodes) {
    sink.line = line;
    sink.add(node, leg?.[1] ?? startOf(node));
  }
}
