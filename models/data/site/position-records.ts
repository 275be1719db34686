/** Turns the records of JSON and map files into the table that the reader of positions takes. */
import { flattenValue } from "../table/json-records.ts";
import { matchHeadings, type NamedTable } from "./named-columns.ts";
import { POSITION_ALIASES, type PositionColumn, unitInHeading } from "./position-headings.ts";

/** One node of a file that is no table. */
export interface NodeRecord {
  /** Location in the file, for messages: "entry 3". */
  readonly where: string;
  readonly fields: object;
}

/** Keys become headings, and nested keys join with dots. A row's `line` counts the records from 1. */
export function recordTable(records: readonly NodeRecord[]): NamedTable<PositionColumn> {
  const values = records.map(({ fields }) => readFields(fields));
  const paths = [...new Set(values.flatMap((record) => [...record.keys()]))];
  const headings = liftPosition(paths);
  const columns = new Map<PositionColumn, string>();
  // Unlike rows, records may differ in their keys, so a column falls back on its other headings.
  const sources = (Object.keys(POSITION_ALIASES) as PositionColumn[]).map((column) => {
    const matched = matchHeadings(headings, POSITION_ALIASES[column]);
    if (matched.length > 0) columns.set(column, matched[0]);
    const alike = matched.filter((heading) => unitInHeading(heading) === unitInHeading(matched[0]));
    return [column, alike.map((heading) => headings.indexOf(heading))] as const;
  });
  const rows = values.map((fields, at) => {
    const record = paths.map((path) => (fields.get(path) ?? "").trim().replace(/^(null|undefined)$/u, ""));
    const cells = Object.fromEntries(
      sources.map(([column, indices]) => [column, indices.map((i) => record[i]).find(Boolean) ?? ""]),
    );
    return { line: at + 1, width: record.length, record, cells: cells as Record<PositionColumn, string> };
  });
  return { columns, headings, rows, width: headings.length, separator: ",", hasPreamble: false, notes: [] };
}

/** A list of words becomes one cell. Numbered members, such as neighbours, describe other things, and would each add columns. */
function readFields(fields: object): ReadonlyMap<string, string> {
  const values = new Map<string, string>();
  for (const [path, value] of flattenValue(fields)) {
    const [, list] = /^([^.]+)\.\d+$/u.exec(path) ?? [];
    if (list !== undefined) values.set(list, values.has(list) ? `${values.get(list)}; ${value}` : value);
    else if (!/\.[^.]*\d/u.test(path)) values.set(path, value);
  }
  return values;
}

/** "location.lat" and "location.floor" become "lat" and "floor". The name of a location is not that of its node. */
function liftPosition(paths: readonly string[]): readonly string[] {
  const keyOf = (path: string) => path.slice(path.lastIndexOf(".") + 1);
  const is = (column: PositionColumn, heading: string) => matchHeadings([heading], POSITION_ALIASES[column]).length > 0;
  const coordinate =
    paths.find((path) => is("latitude", path) || is("x", path)) ?? paths.find((path) => is("latitude", keyOf(path)));
  const parent = coordinate?.slice(0, -keyOf(coordinate).length);
  return paths.map((path) => {
    const key = keyOf(path);
    return parent && path === parent + key && !is("name", key) && !paths.includes(key) ? key : path;
  });
}
