/** Reads a table of waypoints, with the headings of positions and the times of logs. */

import { diagnose } from "../../../../models/base/diagnostics/diagnostic.ts";
import {
  matchHeadings,
  type NamedRow,
  type NamedTable,
  namedColumns,
  readNamedTable,
} from "../../../../models/data/site/named-columns.ts";
import { LENGTH_UNITS, POSITION_ALIASES } from "../../../../models/data/site/position-headings.ts";
import { quoted, quotedList } from "../../../../models/data/table/name-text.ts";
import { NODE_HEADINGS, withIdSuffixes } from "../../../../models/data/table/node-names.ts";
import { isGap, splitUnit } from "../../../../models/data/table/number.ts";
import { skippedWarnings } from "../../../../models/data/table/skipped-rows.ts";
import { timestampText } from "../../../../models/data/table/timestamp.ts";
import type { TrackFile } from "../../../../models/mobility/track-file.ts";
import { readNumber } from "../../../../models/mobility/track-formats.ts";
import { LogError } from "../../../input/log/log-error.ts";
import { findTimeColumn, parseRowTimes, timeCandidates } from "../../../input/log/time-column.ts";
import { LineTally } from "../../recordings/models/api.ts";
import { checkNodes, chooseNodeHeading } from "./track-nodes.ts";

/** Factors by unit. The first is the default. */
type Units = { readonly [unit: string]: number };
const TIMES_US: Units = { s: 1e6, ms: 1e3, us: 1, µs: 1, ns: 1e-3, min: 60e6, h: 3600e6 };
const DEGREES: Units = { deg: 1, degrees: 1, "°": 1 };
export const NO_FIX = "no position";

/** The identifiers, `location-…` and `visible` are Movebank's. */
const ALIASES = {
  time: [
    "time",
    ...Object.keys(TIMES_US).map((unit) => `time${unit}`),
    "t",
    "timestamp",
    /^(?:date|gps|utc|sim|timestep)?time(?:stamp)?(?:utc|ms)?$/u,
    "zeit",
  ],
  date: ["date", "datum"],
  node: [
    ...["node", "name", "id", "individuallocalidentifier", "individualid", "taglocalidentifier"],
    ...[...NODE_HEADINGS, ...withIdSuffixes("animal", "collar", "vehicle", "track")],
    // Beside times, a label is the state of a signal.
    ...POSITION_ALIASES.name.filter((name) => name !== "label"),
  ],
  x: [...POSITION_ALIASES.x, "posx", "xpos", "positionx", "vehiclex", "easting"],
  y: [...POSITION_ALIASES.y, "posy", "ypos", "positiony", "vehicley", "northing"],
  longitude: [...POSITION_ALIASES.longitude, "locationlong"],
  latitude: [...POSITION_ALIASES.latitude, "locationlat"],
  visible: ["visible"],
};
type Column = keyof typeof ALIASES;
type Table = NamedTable<Column>;
type TimeCells = Pick<Table, "columns"> & {
  readonly rows: readonly {
    readonly line: number;
    readonly cells: { readonly time: string; readonly date?: string };
  }[];
};

/** Whether a header names times and positions. Without nodes, x and y are more likely a sensor's axes. */
export function isTrackTable(text: string): boolean {
  const columns = namedColumns(text, ALIASES);
  const has = (...names: readonly Column[]) => names.every((name) => columns.has(name));
  return (has("time") || has("date")) && (has("node", "x", "y") || has("longitude", "latitude"));
}

/**
 * Adds the rows of a text that {@link isTrackTable} to the file.
 * @param lineOffset turns the text's line numbers into the file's
 * @throws SettingError for a malformed row
 */
export function readTrackTable(text: string, file: TrackFile, lineOffset = 0): void {
  const table = chooseNodeHeading(readNamedTable(text, file.path, ALIASES)!, ALIASES.node);
  const { columns } = table;
  file.diagnostics.push(...skippedWarnings(file.path, table.notes));
  const isPlanar = columns.has("node") && columns.has("x") && columns.has("y");
  const axes = isPlanar ? (["x", "y"] as const) : (["longitude", "latitude"] as const);
  const units = axes.map((axis) => (isPlanar ? unitOf(columns.get(axis)!) : "deg"));
  const isGeographic = Object.hasOwn(DEGREES, units[0]);
  if (units[0] !== "") file.unit = isGeographic ? "deg" : "m";
  const [readX, readY] = units.map((unit) => cellReader(isGeographic ? DEGREES : LENGTH_UNITS, unit, file));
  const reasonToSkip = ({ cells }: NamedRow<Column>) => {
    if (axes.every((axis) => isGap(cells[axis]) || (isGeographic && Number(cells[axis]) === 0))) return NO_FIX;
    if (!isGeographic) return "";
    if (/^false$/iu.test(cells.visible)) return "marked as not visible";
    if (columns.has("node") && cells.node === "") return "no node";
    return isGap(cells.time) && isGap(cells.date) ? "no time" : "";
  };
  const filled = table.rows.filter(({ cells }) => Object.values(cells).some(Boolean));
  const byReason = Map.groupBy(
    filled.map((row) => ({ ...row, line: row.line + lineOffset })),
    reasonToSkip,
  );
  for (const [reason, skipped] of byReason) if (reason !== "") reportSkipped(file, reason, skipped);
  const distinct = dropCopies(byReason.get("") ?? [], file);
  if (distinct.length === 0 && filled.length > 0)
    file.refuse(`no usable waypoint (${[...byReason.keys()].join(", ")})`, "a node's position with a time");
  const dates = readDates({ ...table, rows: distinct }, file);
  const { rows = [], undated } = Object.groupBy(distinct, (_, at) =>
    Number.isNaN(dates?.timesUs[at]) ? "undated" : "rows",
  );
  if (undated !== undefined) reportSkipped(file, "unreadable time", undated);
  const datesUs = dates?.timesUs.filter((us) => !Number.isNaN(us));
  const readUs = cellReader(TIMES_US, unitOf(columns.get("time") ?? ""), file);
  for (const [index, { line, width, cells }] of rows.entries()) {
    file.line = line;
    if (width > table.width)
      file.refuse(`${width} cells`, `${table.width}, as in the header`, "name every column, and quote decimal commas");
    const atUs = datesUs?.[index] ?? readUs(cells.time);
    const x = readX(cells[axes[0]]);
    const y = readY(cells[axes[1]]);
    if (isGeographic && (Math.abs(x) > 180 || Math.abs(y) > 90))
      file.refuse(`latitude ${y} and longitude ${x}`, "degrees within ±90 and ±180", "check whether they are swapped");
    if (columns.has("node") && cells.node === "") file.refuse("no node", "a name or number in each row");
    file.add(columns.has("node") ? cells.node : "track-1", { atUs, x, y });
  }
  const node = checkNodes({ ...table, rows }, file);
  file.columns = { time: dates?.name ?? columns.get("time")!, node };
  if (dates !== undefined) startAtFirstFix(file);
  const used = (["time", ...axes, dates && "date", isGeographic && "visible"] as const).map(
    (column) => column && columns.get(column),
  );
  const others = table.headings.filter((heading) => heading !== "" && heading !== node && !used.includes(heading));
  const isSiteLost = matchHeadings(others, [...POSITION_ALIASES.floor, ...POSITION_ALIASES.role]).length > 0;
  const remedy = isSiteLost ? " Move floors and roles to the file of nodes.placement." : "";
  if (others.length > 0)
    file.warn(
      diagnose("unused-columns", `only time, node and position are used, not ${quotedList(others)}.${remedy}`, {
        level: isSiteLost ? "warning" : "note",
        values: { columns: others },
      }),
    );
}

/** A waypoint that occurs twice, as in overlapping exports, adds nothing. */
function dropCopies(rows: Table["rows"], file: TrackFile): Table["rows"] {
  const groups = [...Map.groupBy(rows, ({ record }) => record.join("\n")).values()];
  const copies = groups.flatMap((group) => group.slice(1));
  const text = `left out (exact copies): ${locate(copies, file)}.`;
  if (copies.length > 0) file.warn(diagnose("rows-repeated", text, { values: { count: copies.length } }));
  return groups.map(([first]) => first);
}

/** "Time (ms)" → "ms", "y_km" → "km". */
function unitOf(heading: string): string {
  return heading
    .toLowerCase()
    .replace(/[^\p{L}°]/gu, "")
    .replace(/^(?:.*time(?:stamp)?|zeit|easting|northing|(?:position|pos|vehicle)?.(?:pos)?)/u, "");
}

/** A cell's own unit overrides that of its column. */
function cellReader(units: Units, columnUnit: string, file: TrackFile): (cell: string) => number {
  const names = Object.keys(units);
  const expected = `a number, in one of ${names.join(", ")}`;
  return (cell) => {
    const { number, unit } = splitUnit(cell) ?? { number: cell, unit: columnUnit || names[0] };
    if (!names.includes(unit)) file.refuse(`${quoted(cell)} with the unit ${quoted(unit)}`, expected);
    return readNumber(number, file, expected) * units[unit];
  };
}

/** The rows' dates or Unix times in µs; `undefined` if their times count from the start of the run. */
export function readDates({ columns: headings, rows }: TimeCells, file: TrackFile) {
  const columns = timeCandidates(headings, rows);
  const isNumeric = columns[0].kind === "number" && headings.has("time");
  if (rows.length === 0 || file.format === "The ONE") return undefined;
  try {
    const time = findTimeColumn({ columns }, {}, file.path);
    // Seconds since the start may look like a spreadsheet's days, and microseconds like compact dates.
    if (time === undefined || (isNumeric && !time.form.startsWith("unix"))) return undefined;
    // Without dates, the first row of the next node cannot be told from the next day.
    file.line = rows[0].line;
    if (time.columns[0].kind !== "clock") {
      const timesUs = parseRowTimes(columns, time);
      if (timesUs.every(Number.isNaN)) file.refuse(quoted(columns[0].cells[0]), "dates such as 2026-03-14 13:00:00");
      return { name: time.name, timesUs };
    }
    return file.refuse(
      `the time of day ${quoted(time.columns[0].cells[0])}`,
      "dates, or seconds from the start",
      "add a column date",
    );
  } catch (error) {
    if (!(error instanceof LogError)) throw error;
    return file.refuse("dates that may begin with the day or the month", "dates such as 2026-03-14 13:00:00");
  }
}

/** Exports of GPS receivers may be in any order, and have several fixes for one instant. */
export function startAtFirstFix(file: TrackFile): void {
  const sorted = file.rows.toSorted((a, b) => a.atUs - b.atUs);
  const startUs = sorted[0].atUs;
  const lastUs = new Map<string | number, number>();
  const { kept = [], repeated } = Object.groupBy(sorted, ({ node, atUs }) => {
    const isRepeated = lastUs.get(node) === atUs;
    lastUs.set(node, atUs);
    return isRepeated ? "repeated" : "kept";
  });
  if (repeated !== undefined) reportSkipped(file, "same node and time as another", repeated);
  file.rows = kept.map((row) => ({ ...row, atUs: row.atUs - startUs }));
  file.warn(
    diagnose("track-reading", `the run starts at the first fix, ${timestampText(startUs)}.`, { values: { startUs } }),
  );
}

export function locate(rows: readonly { readonly line: number }[], file: TrackFile): string {
  const tally = new LineTally();
  for (const { line } of rows) tally.add(line);
  return `${rows.length} in all, ${file.format === "GPX" ? String(tally).replace("line", "point") : tally}`;
}

export function reportSkipped(file: TrackFile, reason: string, rows: readonly { readonly line: number }[]): void {
  // Missed fixes are normal.
  const level = reason === NO_FIX ? "note" : "warning";
  file.warn(
    diagnose("rows-skipped", `left out (${reason}): ${locate(rows, file)}.`, {
      level,
      values: { count: rows.length },
    }),
  );
}
