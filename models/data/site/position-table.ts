/** Reads named node positions from CSV and GeoJSON. */

import { SettingError } from "../../base/setting-error.ts";
import { quoted, shortList } from "../table/name-text.ts";
import { countsRows } from "../table/node-column.ts";
import { NODE_HEADINGS } from "../table/node-names.ts";
import { isGap, parseDecimal } from "../table/number.ts";
import type { MeshPosition } from "./mesh.ts";
import {
  type ColumnAliases,
  cellsUnder,
  type NamedTable,
  namedColumns,
  readNamedTable,
  spareHeadings,
} from "./named-columns.ts";

export interface NamedPosition extends MeshPosition {
  readonly name: string;
  /** Location in the file, for messages: "line 3". */
  readonly where: string;
  /** The role in the file's own words, if it has one. */
  readonly role?: string;
}

type Column = "name" | "latitude" | "longitude" | "height" | "floor" | "x" | "y";

/** Metres per unit. */
export const LENGTH_UNITS: { readonly [unit: string]: number } = {
  m: 1,
  km: 1000,
  cm: 0.01,
  mm: 0.001,
  ft: 0.3048,
  feet: 0.3048,
};
/** "x (km)", "alt_ft", "X [°]". */
const UNIT_IN_HEADING = /(?:[([]\s*|[_ ])(m|km|cm|mm|ft|feet|deg|°)(?:rees?)?\s*(?:[)\]]|$)/iu;

const withUnits = (...names: readonly string[]) =>
  ["", "deg", ...Object.keys(LENGTH_UNITS)].flatMap((unit) => names.map((name) => name + unit));

/** "x", "posX", "x_coordinate". */
const axisHeadings = (axis: string) => [
  axis,
  ...["pos", "position", "coord", "coordinate", "loc", "location"].flatMap((word) => [word + axis, axis + word]),
];

/** Headings used by mesh maps, Meshtastic tools and spreadsheets. Our collection. */
export const POSITION_ALIASES: ColumnAliases<Column> = {
  name: [
    ...["name", "node", "nodeid", "id", "user", "userid", "nodename", "shortname", "longname", "callsign", "label"],
    ...["knoten", "bezeichnung", "nom", "nombre", "naam"],
    ...NODE_HEADINGS,
  ],
  latitude: ["latitude", "lat", "breite", "breitengrad", "latitud"],
  longitude: ["longitude", "lon", "lng", "long", "länge", "längengrad", "longitud"],
  height: withUnits("altitude", "alt", "elevation", "height", ...axisHeadings("z"), "höhe"),
  floor: [
    /^(floor|storey|story)(id|no|nr|number|level)?$/u,
    "etage",
    "étage",
    "stockwerk",
    "geschoss",
    "piso",
    "planta",
  ],
  x: withUnits(...axisHeadings("x")),
  y: withUnits(...axisHeadings("y")),
};
const ROLE_HEADINGS = ["role", "noderole", "devicerole"];
const LIKE_FLOOR = /^(level|lvl|deck)$|floor|storey/iu;
/** Spreadsheets add such a row below a table. */
const SUMMARY_ROW = /^((grand )?totals?|sum|summe|gesamt|average):?$/iu;
/** Our choice: above the highest building, so that a room's number is noticed. */
const FLOORS_MAX = 200;

const EXPECTED = "columns named latitude and longitude, or x and y in m, or GeoJSON with named points";

/**
 * Parses positions from CSV or GeoJSON.
 * @param notes receives what is dropped, assumed or converted
 * @throws SettingError if there are none, or they are malformed
 */
export function parsePositions(text: string, path: string, notes: string[] = []): readonly NamedPosition[] {
  const positions = /^\uFEFF?\s*\{/u.test(text) ? fromGeoJson(text, path, notes) : fromTable(text, path, notes);
  const unfloored =
    positions.some(({ floor }) => floor !== undefined) && positions.find(({ floor }) => floor === undefined);
  if (unfloored)
    throw new SettingError({
      path: "path",
      found: `no floor for ${quoted(unfloored.name)} (${path}, ${unfloored.where})`,
      expected: "a floor for every node, since others have one",
    });
  if (positions.length > 0) return positions;
  throw new SettingError({ path: "path", found: `no position in ${path}`, expected: "a position for each node" });
}

/** Whether a table has position columns, and names or nothing else. Beside other columns, unnamed x and y are a sensor's axes. */
export function hasPositions(text: string): boolean {
  const columns = namedColumns(text, { ...POSITION_ALIASES, role: ROLE_HEADINGS });
  const has = (...names: readonly Column[]) => names.every((name) => columns.has(name));
  return (has("latitude", "longitude") || has("x", "y")) && (has("name") || !columns.has(undefined));
}

/** Whether a table has no columns besides names and positions. */
export function hasOnlyPositions(text: string, path: string): boolean {
  const table = readNamedTable(text, path, POSITION_ALIASES);
  return table !== undefined && table.width === table.columns.size;
}

function fromTable(text: string, path: string, notes: string[]): readonly NamedPosition[] {
  const table = readNamedTable(text, path, POSITION_ALIASES);
  const columns = table?.columns ?? new Map<Column, string>();
  const isGeographic = columns.has("latitude") && columns.has("longitude");
  if (table === undefined || !(isGeographic || (columns.has("x") && columns.has("y")))) {
    const present =
      columns.size === 0 ? "none of the required columns" : `only the columns ${[...columns.keys()].join(", ")}`;
    throw new SettingError({
      path: "path",
      found: `${present} in ${path}`,
      expected: EXPECTED,
      hint: "name them in the first line",
    });
  }
  if (table.separator === " ") checkRowWidths(table, path);
  const [xColumn, yColumn] = isGeographic ? (["longitude", "latitude"] as const) : (["x", "y"] as const);
  const unitOf = (column: Column) => UNIT_IN_HEADING.exec(columns.get(column)?.trim() ?? "")?.[1]?.toLowerCase();
  const factorOf = (column: Column) => LENGTH_UNITS[unitOf(column) ?? "m"] ?? 1;
  const converted = [xColumn, yColumn, "height" as const].filter((column) => factorOf(column) !== 1);
  if (converted.length > 0) notes.push(`Converted to metres: ${converted.map((one) => columns.get(one)).join(", ")}.`);
  const unplaced: string[] = [];
  const [roleHeading] = spareHeadings(table, ROLE_HEADINGS);
  const roles = roleHeading === undefined ? [] : cellsUnder(table, roleHeading);
  let numbered = 0;
  const positions = table.rows.flatMap(({ line, cells }, row) => {
    const where = `line ${line}`;
    if (row === table.rows.length - 1 && SUMMARY_ROW.test(cells.name)) {
      notes.push(`The last row, ${quoted(cells.name)}, is read as a summary and not as a node.`);
      return [];
    }
    // Many lists include nodes without a GPS fix.
    if (isGap(cells[xColumn]) && isGap(cells[yColumn])) {
      if (cells.name !== "") unplaced.push(cells.name);
      return [];
    }
    const read = (column: Column) => {
      const value = parseDecimal(cells[column].replace(/(?<!\s)\s*[°m]$/u, "").replace("\u2212", "-"), true);
      if (!Number.isNaN(value)) return cells[column].endsWith("m") ? value : value * factorOf(column);
      throw new SettingError({
        path: "path",
        found: `${column} "${cells[column]}" (${path}, ${where})`,
        expected: isGeographic ? "decimal degrees such as 48.137" : "metres such as 120.5",
      });
    };
    const name = columns.has("name") ? cells.name : `node-${++numbered}`;
    if (name === "")
      throw new SettingError({ path: "path", found: `no name (${path}, ${where})`, expected: "a name in each row" });
    const heightM = isGap(cells.height) ? undefined : read("height");
    const optional = { ...(roles[row] && { role: roles[row] }), ...readFloor(cells.floor, `${path}, ${where}`) };
    return [{ name, where, x: read(xColumn), y: read(yColumn), isGeographic, heightM, ...optional }];
  });
  notes.push(...table.notes, ...rowNumberNotes(table), ...unplacedNotes(unplaced));
  const spare = table.headings.filter((one) => one.trim() !== "" && ![...columns.values(), roleHeading].includes(one));
  if (!columns.has("name"))
    notes.push(
      `No column has names, so the rows are node-1 to node-${numbered}.${spare.length > 0 ? ` If ${shortList(spare.map(quoted))} names them, call that column name.` : ""}`,
    );
  const [level] = columns.has("floor") ? [] : spareHeadings(table, [LIKE_FLOOR]);
  if (level !== undefined) notes.push(`${quoted(level)} is not used. If it gives the floors, call that column floor.`);
  const unit = unitOf("x") ?? unitOf("y") ?? /[°m]$/u.exec(table.rows[0]?.cells.x ?? "")?.[0];
  if (isGeographic || (unit === undefined ? !looksLikeDegrees(positions) : unit in LENGTH_UNITS)) return positions;
  if (unit === undefined)
    notes.push(
      'x and y are read as longitude and latitude: as metres, all nodes would lie within 1 m. For metres, write the heading "x (m)".',
    );
  return positions.map((position) => ({ ...position, isGeographic: true }));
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

export function unplacedNotes(names: readonly string[]): readonly string[] {
  return names.length === 0
    ? []
    : [`Left out for lack of a position, unless a topology has them: ${shortList(names)}.`];
}

/** Properties that may hold a feature's name. */
const NAME_KEYS = ["name", "id", "node", "node_id", "title", "short_name", "shortName", "long_name", "longName"];

function fromGeoJson(text: string, path: string, notes: string[]): readonly NamedPosition[] {
  const features = parseFeatures(text, path);
  let level: string | undefined;
  const points = features.flatMap((feature, i) => {
    const where = `feature ${i + 1}`;
    const { geometry, properties, id } = feature as { readonly [key: string]: Record<string, unknown> | undefined };
    if (geometry?.type !== "Point") return [];
    const name = NAME_KEYS.map((key) => properties?.[key]).find(isName) ?? (isName(id) ? id : undefined);
    const [x, y, z] = Array.isArray(geometry.coordinates) ? geometry.coordinates : [];
    if (name === undefined || typeof x !== "number" || typeof y !== "number") {
      const found = name === undefined ? "a point without a name" : "a point without coordinates";
      const expected = "a property name, and [longitude, latitude]";
      throw new SettingError({ path: "path", found: `${found} (${path}, ${where})`, expected });
    }
    const heightM = typeof z === "number" ? z : undefined;
    const role = typeof properties?.role === "string" ? properties.role : undefined;
    if (properties?.floor === undefined) level ??= Object.keys(properties ?? {}).find((key) => LIKE_FLOOR.test(key));
    const floor = readFloor(String(properties?.floor ?? ""), `${path}, ${where}`);
    return [{ name: String(name), where, x, y, isGeographic: true, heightM, ...(role && { role }), ...floor }];
  });
  if (level !== undefined)
    notes.push(`${quoted(level)} is not used. If it gives the floors, call that property floor.`);
  const others = features.length - points.length;
  if (others > 0) notes.push(`Features that are not points are left out (${others}).`);
  return points;
}

function parseFeatures(text: string, path: string): readonly unknown[] {
  let value: unknown;
  try {
    value = JSON.parse(text.replace(/^\uFEFF/u, ""));
  } catch (error) {
    throw new SettingError({
      path: "path",
      found: `broken JSON in ${path} (${(error as Error).message})`,
      expected: EXPECTED,
    });
  }
  const { type, features } = value as { readonly type?: unknown; readonly features?: unknown };
  if (type === "FeatureCollection" && Array.isArray(features)) return features;
  if (type === "Feature") return [value];
  throw new SettingError({
    path: "path",
    found: `JSON without features in ${path}`,
    expected: "GeoJSON, a FeatureCollection of points",
  });
}

function isName(value: unknown): value is string | number {
  return typeof value === "number" || (typeof value === "string" && value.trim() !== "");
}
