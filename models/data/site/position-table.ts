/** Reads named node positions from tables, and from the records of JSON and map files. */

import { diagnose } from "../../base/diagnostics/diagnostic.ts";
import { highMedianOf } from "../../base/median.ts";
import { SettingError } from "../../base/setting-error.ts";
import { quoted, shortList } from "../table/name-text.ts";
import { countsRows } from "../table/node-column.ts";
import { isGap, parseDecimal } from "../table/number.ts";
import { findJsonNodes, isJson } from "./json-nodes.ts";
import type { MeshNode, MeshPosition, SiteNote } from "./mesh.ts";
import { withDistinctNames } from "./name-column.ts";
import { type NamedTable, namedColumns, readNamedTable, spareHeadings } from "./named-columns.ts";
import {
  type PositionColumn as Column,
  coordinateColumns,
  LENGTH_UNITS,
  POSITION_ALIASES,
  unitInHeading,
} from "./position-headings.ts";
import { type NodeRecord, recordTable } from "./position-records.ts";
import { parseRoles } from "./role-labels.ts";
import { unusedColumnWarnings } from "./site-notes.ts";

export interface NamedPosition extends MeshPosition {
  readonly name: string;
  /** Location in the file, for messages: "line 3". */
  readonly where: string;
}

/** Spreadsheets add such a row below a table. */
const SUMMARY_ROW = /^((grand )?totals?|sum|summe|gesamt|average):?$/iu;
/** Our choice: above the highest building, so that a room's number is noticed. */
const FLOORS_MAX = 200;

/**
 * Parses the positions of a table, JSON or GeoJSON.
 * @throws SettingError if there are none, or they are malformed
 */
export function parsePositions(text: string, path: string): readonly NamedPosition[] {
  return parseNodes(text, path, []).flatMap(({ name, where, place }) => (place ? { name, where, ...place } : []));
}

/**
 * Like {@link parsePositions}, with the roles, and with the nodes that have no position.
 * @param notes receives what is dropped, assumed or converted
 */
export function parseNodes(text: string, path: string, notes: SiteNote[]): readonly MeshNode[] {
  const records = isJson(text) ? findJsonNodes(text, path, notes) : undefined;
  const table = records ? recordTable(records) : readNamedTable(text, path, POSITION_ALIASES);
  if (table === undefined || coordinateColumns(table.columns) === undefined) {
    const noun = records ? "keys" : "columns";
    const known = [...(table?.columns.keys() ?? [])].join(", ");
    throw new SettingError({
      path: "path",
      found: `${known === "" ? `none of the required ${noun}` : `only the ${noun} ${known}`} in ${path}`,
      expected: `${noun} named latitude and longitude, or x and y in m, or GeoJSON with named points`,
      hint: records ? "list an object for each node" : "name them in the first line",
    });
  }
  if (table.separator === " ") checkRowWidths(table, path);
  const nodes = readRows(withDistinctNames(records ? table : withNodeRows(table, notes), notes), path, notes, records);
  if (nodes.some(({ place }) => place !== undefined)) return nodes;
  throw new SettingError({ path: "path", found: `no position in ${path}`, expected: "a position for each node" });
}

/**
 * Reads one node from each record, as if it were a table's row.
 * @param format names the file in errors
 * @throws SettingError if a position or floor is malformed
 */
export function readRecords(records: readonly NodeRecord[], format: string, notes: SiteNote[]): readonly MeshNode[] {
  return readRows(recordTable(records), format, notes, records);
}

/** Whether a table has position columns, and names or nothing else. Beside other columns, unnamed x and y are a sensor's axes. */
export function hasPositions(text: string): boolean {
  const columns = namedColumns(text, POSITION_ALIASES);
  return coordinateColumns(columns) !== undefined && (columns.has("name") || !columns.has(undefined));
}

/** Whether a table has no columns besides names and positions. */
export function hasOnlyPositions(text: string, path: string): boolean {
  const table = readNamedTable(text, path, POSITION_ALIASES);
  return table !== undefined && table.width === table.columns.size;
}

/** Drops the rows that state no node: empty ones, those of links, and a summary. */
function withNodeRows(table: NamedTable<Column>, notes: SiteNote[]): NamedTable<Column> {
  const rows = table.rows.filter(({ cells }) => cells.name !== "" || !Object.values(cells).every(isGap));
  const last = rows.at(-1)?.cells.name ?? "";
  if (!SUMMARY_ROW.test(last)) return { ...table, rows };
  notes.push(`The last row, ${quoted(last)}, is read as a summary and not as a node.`);
  return { ...table, rows: rows.slice(0, -1) };
}

function readRows(
  table: NamedTable<Column>,
  path: string,
  notes: SiteNote[],
  records?: readonly NodeRecord[],
): readonly MeshNode[] {
  const { columns } = table;
  const axes = coordinateColumns(columns);
  const [xColumn, yColumn] = axes ?? (["x", "y"] as const);
  const isGeographic = xColumn === "longitude";
  const unitOf = (column: Column) => unitInHeading(columns.get(column));
  const factorOf = (column: Column) => LENGTH_UNITS[unitOf(column) ?? "m"] ?? 1;
  const converted = [xColumn, yColumn, "height" as const].filter((column) => factorOf(column) !== 1);
  if (converted.length > 0)
    notes.push(`Converted to metres: ${converted.map((column) => columns.get(column)).join(", ")}.`);
  const roles = parseRoles(table.rows.map(({ cells }) => cells.role));
  let numbered = 0;
  const nodes = table.rows.map(({ line, cells }, row): MeshNode => {
    const where = records?.[row].where ?? `line ${line}`;
    // Many lists include nodes without a GPS fix.
    if (axes?.every((axis) => isGap(cells[axis])) !== false) return { name: cells.name || where, where, ...roles[row] };
    const read = (column: Column) => {
      const value = parseDecimal(cells[column].replace(/(?<!\s)\s*[°m]$/u, "").replace("\u2212", "-"), true);
      if (!Number.isNaN(value)) return cells[column].endsWith("m") ? value : value * factorOf(column);
      throw new SettingError({
        path: "path",
        found: `${column} "${cells[column]}" (${path}, ${where})`,
        expected: isGeographic && column !== "height" ? "decimal degrees such as 48.137" : "metres such as 120.5",
      });
    };
    const name = columns.has("name") ? cells.name : `node-${++numbered}`;
    if (name === "")
      throw new SettingError({ path: "path", found: `no name (${path}, ${where})`, expected: "a name for each node" });
    const heightM = isGap(cells.height) ? undefined : read("height");
    const floor = readFloor(cells.floor, `${path}, ${where}`);
    return {
      name,
      where,
      place: { x: read(xColumn), y: read(yColumn), isGeographic, heightM, ...floor },
      ...roles[row],
    };
  });
  checkFloors(nodes, path);
  notes.push(...table.notes.map((note) => diagnose("rows-skipped", note)), ...rowNumberNotes(table));
  const spare = table.headings.filter((heading) => heading.trim() !== "" && ![...columns.values()].includes(heading));
  if (numbered > 0)
    notes.push(
      `No column has names, so the rows are node-1 to node-${numbered}.${spare.length > 0 ? ` If ${shortList(spare.map(quoted))} names them, call that column name.` : ""}`,
    );
  notes.push(...unusedColumnWarnings(table, "floor"), ...unusedColumnWarnings(table, "role"));
  const unit = unitOf("x") ?? unitOf("y") ?? /[°m]$/u.exec(table.rows[0]?.cells.x ?? "")?.[0];
  const places = nodes.flatMap(({ place }) => place ?? []);
  if (isGeographic || (unit !== undefined && unit in LENGTH_UNITS)) return nodes;
  if (unit === undefined && !looksLikeDegrees(places)) {
    const text = `x and y are read as metres, but look like degrees. If they are, call them longitude and latitude; if not, write "x (m)".`;
    if (mayBeDegrees(places)) notes.push(diagnose("track-degrees", text));
    return nodes;
  }
  if (unit === undefined)
    notes.push(
      'x and y are read as longitude and latitude: as metres, all nodes would lie within 1 m. For metres, write the heading "x (m)".',
    );
  return nodes.map((node) => ({ ...node, place: node.place && { ...node.place, isGeographic: true } }));
}

/** @throws SettingError if only some positions have a floor */
function checkFloors(nodes: readonly MeshNode[], path: string): void {
  const unfloored = nodes.find(({ place }) => place && place.floor === undefined);
  if (unfloored === undefined || nodes.every(({ place }) => place?.floor === undefined)) return;
  throw new SettingError({
    path: "path",
    found: `no floor for ${quoted(unfloored.name)} (${path}, ${unfloored.where})`,
    expected: "a floor for every node, since others have one",
  });
}

/**
 * Where spaces separate the columns, one in a name or heading would shift the numbers. Some rows may lack their last cells, such as a role.
 * @throws SettingError if the rows do not match the headings
 */
function checkRowWidths({ rows, width }: NamedTable<Column>, path: string): void {
  const odd = rows.some((row) => row.width >= width) ? rows.find((row) => row.width > width) : rows[0];
  if (odd === undefined) return;
  throw new SettingError({
    path: "path",
    found: `${odd.width} values under ${width} headings (${path}, line ${odd.line})`,
    expected: "one value per heading",
    hint: "put names and headings that contain spaces in double quotes, or use commas",
  });
}

/** @throws SettingError unless the cell is empty or a whole number */
function readFloor(cell: string, where: string): { readonly floor?: number } {
  if (isGap(cell)) return {};
  const floor = parseDecimal(cell.replace("\u2212", "-"), true);
  if (Number.isInteger(floor) && Math.abs(floor) <= FLOORS_MAX) return { floor };
  throw new SettingError({
    path: "path",
    found: `floor ${quoted(cell)} (${where})`,
    expected: `a whole number up to ${FLOORS_MAX}, such as 0 for the ground floor and -1 for the basement`,
  });
}

/** Links may refer to nodes by number, so row numbers stay their names even if the table suggests otherwise. */
function rowNumberNotes(table: NamedTable<Column>): readonly string[] {
  const [other] = spareHeadings(table, [...POSITION_ALIASES.name, "t", /^time/u]);
  if (other === undefined || !table.columns.has("name") || !countsRows(table.rows.map(({ cells }) => cells.name)))
    return [];
  const heading = quoted(table.columns.get("name")!);
  return [
    `Each row is a node named by ${heading}, and ${quoted(other)} is not used. If ${heading} only numbers the rows, remove it.`,
  ];
}

/** GIS programs write degrees under X and Y. A layout on a desk is as small, but starts near the origin. */
export function looksLikeDegrees([first, ...others]: readonly Pick<MeshPosition, "x" | "y">[]): boolean {
  if (first === undefined || Math.abs(first.x) > 180 || Math.abs(first.y) > 90) return false;
  const spread = others.reduce((max, { x, y }) => Math.max(max, Math.abs(x - first.x), Math.abs(y - first.y)), 0);
  return spread > 0 && spread < 1 && Math.abs(first.x) + Math.abs(first.y) > 2;
}

/** The radii of a town and of a country. Our choice. */
const TOWN_RADIUS_DEG = 0.2;
const COUNTRY_RADIUS_DEG = 5;

/**
 * A weaker sign than {@link looksLikeDegrees}, which distant nodes do not hide: most positions cluster far from the origin.
 * As metres, a cluster wider than a town could be a room, so there only digits finer than a millimetre count.
 */
function mayBeDegrees(places: readonly MeshPosition[]): boolean {
  const distinct = [...new Map(places.map((place) => [`${place.x} ${place.y}`, place])).values()];
  if (distinct.length < 2) return false;
  const x0 = highMedianOf(distinct.map(({ x }) => x));
  const y0 = highMedianOf(distinct.map(({ y }) => y));
  if (Math.abs(x0) > 180 || Math.abs(y0) > 90) return false;
  const clustered = distinct.filter(({ x, y }) => {
    const isFine = [x, y].some((value) => Math.abs(value - Number(value.toFixed(3))) > 1e-5);
    const radius = Math.min(isFine ? COUNTRY_RADIUS_DEG : TOWN_RADIUS_DEG, (Math.abs(x0) + Math.abs(y0)) / 20);
    return Math.max(Math.abs(x - x0), Math.abs(y - y0)) < radius;
  });
  return 2 * clustered.length > distinct.length;
}
