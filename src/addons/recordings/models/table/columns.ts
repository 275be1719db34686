/** Looks up table columns by name. */

import { SettingError } from "../../../../../models/base/setting-error.ts";
import { splitDate } from "../../../../../models/data/table/calendar.ts";
import { RECEPTION_PATH, unfoldedNames } from "../../../../../models/data/table/json-batches.ts";
import { didYouMean, quoted, quotedList, splitNames } from "../../../../../models/data/table/name-text.ts";

/** The names of the columns that hold the time, the value and (optionally) the node. */
export interface ColumnNames {
  /** Several columns are joined by " + ": date and time; or year, month, day and optionally hour, minute, second. */
  readonly timestamp: string;
  /** Names are joined by " + " if each node has its own column. */
  readonly value: string;
  /** The setting that names the value column. Default: `value`. */
  readonly valueSetting?: "text" | "quantities";
  readonly node: string | undefined;
  /** The subject column, if the values are texts. */
  readonly event?: string | undefined;
  /** The columns of end times, joined by " + ". A row takes the latest of its times. */
  readonly endTime?: string | undefined;
  /** Additional quantities of a multivariate sample. */
  readonly quantities?: readonly string[];
}

/** A column's name and 0-based index. */
export interface Column {
  readonly name: string;
  readonly index: number;
}

/** Indices of the requested columns. */
export interface ColumnLayout {
  readonly times: readonly number[];
  readonly values: readonly Column[];
  readonly node: number | undefined;
  readonly event: number | undefined;
  readonly endTimes: readonly number[];
  readonly quantities: readonly number[];
  /** All remaining columns. */
  readonly others: readonly Column[];
}

/**
 * Returns column names, numbering the unnamed ones. Handles a header that is one name short because of an unnamed row-number column or a
 * date and time split by the separator.
 * @param first cells of the first row
 */
export function columnNames(header: readonly string[], first: readonly string[] = []): readonly string[] {
  const skipped = findUnnamedColumn(header, first);
  const aligned = skipped === undefined ? header : [...header.slice(0, skipped), "", ...header.slice(skipped)];
  return Array.from({ length: Math.max(aligned.length, first.length) }, (_, at) => {
    return (aligned[at] ?? "").trim().replace(/^#\s*(?=\S)/, "") || `column ${at + 1}`;
  });
}

export const TIME_HEADING = /^#?\s*(?:date|time|date.?time|timestamp|datum|zeit)(?:\s*[([].*|_[mu]?s)?$/i;

/** The index of the column for which a header has no cell. */
function findUnnamedColumn(header: readonly string[], first: readonly string[]): number | undefined {
  // Lines may end in a separator, which adds an empty cell.
  const countFilled = (cells: readonly string[]) => cells.findLastIndex((cell) => cell.trim() !== "") + 1;
  if (first.length <= header.length || countFilled(first) !== countFilled(header) + 1) return undefined;
  const [number, next = ""] = first.map((cell) => cell.trim());
  // An excerpt starts at any row. Its numbers show by pushing the date from under its heading.
  const timeAt = header.slice(0, 2).findLastIndex((name) => TIME_HEADING.test(name.trim()));
  if (timeAt === 0 && /^\d{1,7}$/.test(number) && splitDate(next) !== undefined) return 0;
  return number === "1" ? 0 : /^\d{1,2}:\d/.test(next) ? 1 : undefined;
}

const RECEIVER_NAME =
  /^(?:gateway|gw|hotspot|receiver|rx(?!$)|(?:heard|received)[ _-]?by)[ _.-]?(?:id|eui|name|node|mac|lat(?:itude)?|lon(?:g|gitude)?|lng|alt(?:itude)?|elevation|distance)?$/i;

/**
 * Marks the columns that describe a message's reception, not its sender. Beside a receiver's name or position, a distance is that of the link.
 * @param paths column names, or the full paths of JSON keys
 */
export function markReceiverFields(paths: readonly string[]): readonly boolean[] {
  const hasReceiver = paths.some((path) => RECEIVER_NAME.test(path));
  return paths.map(
    (path) =>
      RECEPTION_PATH.test(path) ||
      RECEIVER_NAME.test(path) ||
      RECEIVER_NAME.test(path.slice(path.lastIndexOf(".") + 1)) ||
      (hasReceiver && /^distance/i.test(path)),
  );
}

/** Makes names unique by appending the column number to duplicates. */
export function distinctNames(names: readonly string[]): readonly string[] {
  const counts = new Map<string, number>();
  for (const name of names) counts.set(name, (counts.get(name) ?? 0) + 1);
  return names.map((name, at) => (counts.get(name) === 1 ? name : `${name} (column ${at + 1})`));
}

/**
 * Finds columns by name.
 * @throws SettingError if one is missing or ambiguous
 */
export function locateColumns(names: readonly string[], requested: ColumnNames, fileName: string): ColumnLayout {
  const times = splitNames(requested.timestamp, names).map((name) => columnIndex("timestamp", name, names, fileName));
  const values = splitNames(requested.value, names).map((name) => ({
    name,
    index: columnIndex(requested.valueSetting ?? "value", name, names, fileName),
  }));
  const node = requested.node === undefined ? undefined : columnIndex("node", requested.node, names, fileName);
  const event = requested.event === undefined ? undefined : columnIndex("event", requested.event, names, fileName);
  const endNames = requested.endTime === undefined ? [] : splitNames(requested.endTime, names);
  const endTimes = endNames.map((name) => columnIndex("endTime", name, names, fileName));
  const quantities = (requested.quantities ?? []).map((name) => columnIndex("quantities", name, names, fileName));
  if (values.length > 1 && requested.node !== undefined) throw nodeConflictError(requested.value, requested.node);
  const usedIndices: readonly (number | undefined)[] = [
    ...times,
    ...values.map(({ index }) => index),
    node,
    event,
    ...endTimes,
    ...quantities,
  ];
  const others = names.map((name, index) => ({ name, index })).filter(({ index }) => !usedIndices.includes(index));
  return { times, values, node, event, endTimes, quantities, others };
}

/**
 * Finds one column by name.
 * @throws SettingError at `setting` if it is missing or ambiguous
 */
export function columnIndex(setting: string, name: string, columns: readonly string[], fileName: string): number {
  const exactIndex = columns.indexOf(name);
  const index = exactIndex < 0 ? distinctNames(columns).indexOf(name) : exactIndex;
  if (index < 0) {
    // A stored scenario may name the first element of a batch.
    const unfolded = unfoldedNames(name).find((other) => columns.includes(other));
    if (unfolded !== undefined) return columnIndex(setting, unfolded, columns, fileName);
    throw new SettingError({
      path: setting,
      found: `no column ${quoted(name)} in ${fileName}, which has columns ${quotedList(columns)}`,
      expected: `the name of one of its columns`,
      hint: didYouMean(name, columns, `Set ${setting}: to the column's name in the file's first line.`),
    });
  }
  if (columns.indexOf(name, index + 1) >= 0) {
    throw new SettingError({
      path: setting,
      found: `two columns ${quoted(name)} in ${fileName}`,
      expected: "one column of that name",
      hint: `Select one by its number: ${quoted(distinctNames(columns)[index])}.`,
    });
  }
  return index;
}

function nodeConflictError(value: string, node: string): SettingError {
  return new SettingError({
    path: "value",
    found: `several columns (${quoted(value)}) as well as the column ${quoted(node)}, which identifies nodes`,
    expected: "either one column of readings per node, or one column of readings and one of node names",
  });
}
