/** Reads named node positions from CSV and GeoJSON. */

import { SettingError } from "../../base/setting-error.ts";
import { isGap, parseDecimal } from "../table/number.ts";
import type { MeshPosition } from "./mesh.ts";
import { type ColumnAliases, namedColumns, readNamedTable } from "./named-columns.ts";

export interface NamedPosition extends MeshPosition {
  readonly name: string;
  /** Location in the file, for messages: "line 3". */
  readonly where: string;
}

type Column = "name" | "latitude" | "longitude" | "height" | "x" | "y";

/** Headings used by mesh maps, Meshtastic tools and spreadsheets. Our collection. */
const ALIASES: ColumnAliases<Column> = {
  name: [
    ...["name", "node", "nodeid", "id", "user", "userid", "nodename", "shortname", "longname", "callsign", "label"],
    ...["knoten", "bezeichnung", "nom", "nombre", "naam"],
  ],
  latitude: ["latitude", "lat", "breite", "breitengrad", "latitud"],
  longitude: ["longitude", "lon", "lng", "long", "länge", "längengrad", "longitud"],
  height: ["altitude", "alt", "elevation", "height", "z", "höhe"],
  x: ["x"],
  y: ["y"],
};
const EXPECTED = "columns named name, latitude and longitude (or name, x and y in m), or GeoJSON with named points";

/**
 * Parses positions from CSV or GeoJSON.
 * @throws SettingError if there are none, or they are malformed
 */
export function parsePositions(text: string, path: string): readonly NamedPosition[] {
  const positions = /^\uFEFF?\s*\{/u.test(text) ? fromGeoJson(text, path) : fromTable(text, path);
  if (positions.length > 0) return positions;
  throw new SettingError({ path: "path", found: `no position in ${path}`, expected: "a position for each node" });
}

/** Whether a table has name and position columns. */
export function hasPositions(text: string): boolean {
  const columns = namedColumns(text, ALIASES);
  const has = (...names: readonly Column[]) => names.every((name) => columns.has(name));
  return has("name", "latitude", "longitude") || has("name", "x", "y");
}

function fromTable(text: string, path: string): readonly NamedPosition[] {
  const table = readNamedTable(text, path, ALIASES);
  const columns = table?.columns ?? new Map<Column, string>();
  const isGeographic = columns.has("latitude") && columns.has("longitude");
  if (table === undefined || !columns.has("name") || !(isGeographic || (columns.has("x") && columns.has("y")))) {
    const present =
      columns.size === 0 ? "none of the required columns" : `only the columns ${[...columns.keys()].join(", ")}`;
    throw new SettingError({
      path: "path",
      found: `${present} in ${path}`,
      expected: EXPECTED,
      hint: "name them in the first line",
    });
  }
  const [xColumn, yColumn] = isGeographic ? (["longitude", "latitude"] as const) : (["x", "y"] as const);
  return table.rows.flatMap(({ line, cells }) => {
    const where = `line ${line}`;
    // Many lists include nodes without a GPS fix.
    if (isGap(cells[xColumn]) && isGap(cells[yColumn])) return [];
    const read = (column: Column) => {
      const value = parseDecimal(cells[column].replace(/\s*[°m]$/u, "").replace("\u2212", "-"), true);
      if (!Number.isNaN(value)) return value;
      throw new SettingError({
        path: "path",
        found: `${column} "${cells[column]}" (${path}, ${where})`,
        expected: isGeographic ? "decimal degrees such as 48.137" : "metres such as 120.5",
      });
    };
    if (cells.name === "")
      throw new SettingError({ path: "path", found: `no name (${path}, ${where})`, expected: EXPECTED });
    const heightM = isGap(cells.height) ? undefined : read("height");
    return [{ name: cells.name, where, x: read(xColumn), y: read(yColumn), isGeographic, heightM }];
  });
}

/** Properties that may hold a feature's name. */
const NAME_KEYS = ["name", "id", "node", "node_id", "title", "short_name", "shortName", "long_name", "longName"];

function fromGeoJson(text: string, path: string): readonly NamedPosition[] {
  const features = parseFeatures(text, path);
  return features.flatMap((feature, i) => {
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
    return [{ name: String(name), where, x, y, isGeographic: true, heightM: typeof z === "number" ? z : undefined }];
  });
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
