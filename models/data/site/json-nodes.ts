/** Finds the records of nodes in JSON and GeoJSON. */
import { diagnose } from "../../base/diagnostics/diagnostic.ts";
import { SettingError } from "../../base/setting-error.ts";
import { isObject, type JsonObject, tryParseJson } from "../table/json-records.ts";
import { quotedList, shortList } from "../table/name-text.ts";
import type { SiteNote } from "./mesh.ts";
import { coordinateColumns } from "./position-headings.ts";
import { type NodeRecord, recordTable } from "./position-records.ts";
import { namesRole } from "./role-labels.ts";

/** Whether a text starts with an object, or with a list of them. */
export function isJson(text: string): boolean {
  return /^\s*(?:\[\s*)?\{/u.test(text);
}

/**
 * Returns the records of GeoJSON's features, of a list, of JSON lines, or of the lists within an object.
 * @param notes receives what is left out
 * @throws SettingError if the JSON is broken
 */
export function findJsonNodes(text: string, path: string, notes: SiteNote[] = []): readonly NodeRecord[] {
  const json = parseJson(text.trim(), path);
  if (isObject(json) && json.type === "Feature") return featureRecords([json], notes);
  if (isObject(json) && json.type === "FeatureCollection" && Array.isArray(json.features))
    return featureRecords(json.features.filter(isObject), notes);
  const lists = findLists(json, "", MAX_DEPTH);
  const placed = lists.filter(({ isPlaced }) => isPlaced);
  const named = lists.filter(({ key }) => NODE_LIST.test(key) || roleOfList(key));
  // A plan's walls and rooms have positions too.
  const main =
    placed.find(({ key }) => NODE_LIST.test(key)) ??
    placed.filter((list) => !named.includes(list)).sort((a, b) => b.records.length - a.records.length)[0];
  const used = lists.filter((list) => list === main || named.includes(list));
  const others = placed.filter((list) => !used.includes(list)).map(({ key }) => key);
  if (others.length > 0) {
    const text = `Lists that have positions, but are not read: ${quotedList(others)}. Move any nodes among them to the list of nodes.`;
    notes.push(diagnose("rows-skipped", text, { values: { lists: others } }));
  }
  return used.flatMap(({ records }) => records);
}

function parseJson(text: string, path: string): unknown {
  try {
    return JSON.parse(text);
  } catch (error) {
    const lines = text.split(/[\r\n]\s*/u).map(tryParseJson);
    if (lines.every(isObject)) return lines;
    const found = `broken JSON in ${path} (${(error as Error).message})`;
    throw new SettingError({ path: "path", found, expected: "GeoJSON, or a list with an object for each node" });
  }
}

/** Objects around a list, as in {"data": {"site": {"nodes": […]}}}. Our choice. */
const MAX_DEPTH = 4;
const NODE_LIST = /^(node|device|sensor|mote|tag|beacon|station)s$/iu;

/** "gateways" → "gateway". */
function roleOfList(key: string): string | undefined {
  return [key.replace(/ves$/u, "f").replace(/s$/u, "")].find(namesRole);
}

interface NodeList {
  readonly key: string;
  readonly records: readonly NodeRecord[];
  readonly isPlaced: boolean;
}

/** A list is an array of objects, an object that has them by name, or a single object with a position. */
function findLists(value: unknown, key: string, depth: number): readonly NodeList[] {
  if (Array.isArray(value)) return [toList(key, value.filter(isObject))];
  if (!isObject(value) || depth === 0) return [];
  const entries = Object.entries(value);
  const inner = entries.flatMap(([name, member]) => findLists(member, name, depth - 1));
  if (inner.some(({ isPlaced, records }) => isPlaced && records.length > 1)) return inner;
  const byName = entries.flatMap(([id, entry]) => (isObject(entry) ? { id, ...entry } : []));
  const list = toList(key, byName.length === entries.length && byName.length > 1 ? byName : [{ id: key, ...value }]);
  return list.isPlaced && !inner.some((list) => list.isPlaced && Array.isArray(value[list.key])) ? [list] : inner;
}

function toList(key: string, objects: readonly JsonObject[]): NodeList {
  const role = roleOfList(key);
  const records = objects.map((object, i) => ({
    where: `entry ${i + 1}${key && ` of ${key}`}`,
    // As in Meshtastic's own formats, the long name goes before the node's number.
    fields: { ...(role && { role }), ...("long_name" in object && { name: object.long_name }), ...object },
  }));
  return { key, records, isPlaced: coordinateColumns(recordTable(records).columns) !== undefined };
}

/** A feature without a geometry is a node without a position (RFC 7946, 3.2). */
function featureRecords(features: readonly JsonObject[], notes: SiteNote[]): readonly NodeRecord[] {
  const shapes: string[] = [];
  const records = features.flatMap(({ geometry, properties, id }, i) => {
    const where = `feature ${i + 1}`;
    const { type = "Point", coordinates } = isObject(geometry) ? geometry : {};
    const points = type === "Point" ? [coordinates] : type === "MultiPoint" ? coordinates : undefined;
    if (!Array.isArray(points) || points.length > 1) {
      if (!/LineString$/u.test(String(type))) shapes.push(where);
      return [];
    }
    const [longitude, latitude, altitude] = Array.isArray(points[0]) ? points[0] : [];
    const point = { longitude, latitude, ...(altitude !== undefined && { altitude }) };
    // The geometry comes first and last, to prevail over properties in any spelling.
    const fields = {
      ...point,
      ...(id !== undefined && { featureId: id }),
      ...(isObject(properties) && properties),
      ...point,
    };
    return { where, fields };
  });
  notes.push(...shapeNotes(shapes, features.length - records.length - shapes.length));
  return records;
}

/** Reports the shapes of a map that are no single points. A line is a link or a path, but an area may stand for a node. */
export function shapeNotes(shapes: readonly string[], lines: number): SiteNote[] {
  const text = `Left out, since they are not single points: ${shortList(shapes, 5)}. Draw each node as a point, and remove other shapes.`;
  return [
    ...(shapes.length > 0 ? [diagnose("rows-skipped", text, { values: { shapes } })] : []),
    ...(lines > 0 ? [`Lines are left out (${lines}).`] : []),
  ];
}
