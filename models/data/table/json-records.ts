/** Reads JSON as a table: one object per reading, on separate lines, in a list, or after a log line's prefix. */
import { SettingError } from "../../base/setting-error.ts";
import { stripColourCodes } from "./colour-codes.ts";
import { findBatch, unfoldBatch } from "./json-batches.ts";

// Readings nested in one JSON object, as sent by web services: {"channel": {…}, "feeds": [{…}, {…}]}.

/** Matches strings, brackets and newlines. A lone quote starts a string that continues in the next chunk. */
const TOKENS = /"[^"\\]*(?:\\[\s\S][^"\\]*)*"|["{}[\]\n]/g;

/** A list element, the list's key, and the line on which the element ends. */
export interface ListItem {
  readonly text: string;
  readonly list: string;
  readonly line: number;
}

/** The open brackets around a list's objects: "{[" for {"feeds": [{…}]}. */
type Nesting = string;

/**
 * Finds the outermost list with several objects in the start of a text.
 * @returns `undefined` if there is none, or if there are several top-level objects (each is then a reading)
 */
function findReadingList(prefix: string): Nesting | undefined {
  if (!/^\uFEFF?[\s[]*\{/.test(prefix)) return undefined;
  const counts = new Map<Nesting, number>();
  let nesting = "";
  for (const [token] of prefix.matchAll(TOKENS)) {
    if (token === '"') break;
    if (token === "{") {
      const isOutermost = !nesting.includes("{");
      const listNesting = isOutermost ? "" : nesting;
      const count = (counts.get(listNesting) ?? 0) + 1;
      if (isOutermost && count > 1) return undefined;
      counts.set(listNesting, count);
    }
    nesting = updateNesting(nesting, token);
  }
  const lists = [...counts].filter(([place, count]) => place.endsWith("[") && count > 1).map(([place]) => place);
  return lists.reduce<Nesting | undefined>((a, b) => (a === undefined || b.length < a.length ? b : a), undefined);
}

function updateNesting(nesting: Nesting, token: string): Nesting {
  if (token === "{" || token === "[") return nesting + token;
  return token === "}" || token === "]" ? nesting.slice(0, -1) : nesting;
}

/**
 * Streams the objects of all lists at the given nesting. A truncated last object is dropped.
 * @param checkRest called with the text carried over to the next chunk
 */
function* listItems(
  pieces: Iterable<string>,
  listNesting: Nesting,
  checkRest: (rest: string) => void,
): Generator<ListItem> {
  let rest = "";
  let nesting = "";
  let key = "";
  let list = "";
  let line = 1;
  for (const piece of pieces) {
    const text = rest + piece;
    let checkpoint = { at: 0, nesting, line }; // the next chunk rescans from here
    let start = -1;
    for (const { 0: token, index } of text.matchAll(TOKENS)) {
      if (token === '"') {
        if (start < 0) checkpoint = { at: index, nesting, line };
        break;
      }
      if (token === "{" && start < 0 && nesting === listNesting) {
        start = index;
        checkpoint = { at: index, nesting, line };
      }
      if (token === "\n") line++;
      if (token === "[" && start < 0) list = key;
      if (token.length > 1 && start < 0) key = token.slice(1, -1);
      nesting = updateNesting(nesting, token);
      if (start >= 0 && nesting !== listNesting) continue;
      const end = index + token.length;
      if (start >= 0) yield { text: text.slice(start, end), list, line };
      start = -1;
      checkpoint = { at: end, nesting, line };
    }
    ({ nesting, line } = checkpoint);
    rest = text.slice(checkpoint.at);
    checkRest(rest);
  }
}

/** Columns are inferred from the keys in this many leading characters. Our choice. */
const PREFIX_LENGTH = 200_000;
const MAX_OBJECT_LENGTH = 1_000_000;

/** @param paths with the column names of JSON: the full path of each key */
export type RecordHandler = (cells: string[], line: number, paths?: readonly string[]) => unknown;

/** Column with the key of a reading's list, if one object holds the lists. */
export const LIST_COLUMN = "list";

interface ParsedObject {
  /** The words before it on its line. */
  readonly words: readonly string[];
  readonly values: ReadonlyMap<string, string>;
  readonly line: number;
}

/**
 * Passes the column names to `onRecord` as line 0, then each object's values and end line, until it returns false. Nested keys are columns
 * too. If one object holds all readings in lists, their elements are the rows and the last column names the list. If each object
 * holds a batch of timed readings, each of those is a row, with the object's other keys.
 * @throws SettingError if an object is too long
 */
export function forEachObject(pieces: Iterable<string>, fileName: string, onRecord: RecordHandler): void {
  let buffered: ParsedObject[] | undefined = [];
  let charsRead = 0;
  let cellsOf = (_: ParsedObject): string[] => [];
  let unfold = (object: ParsedObject): readonly ParsedObject[] => [object];
  const emit = (object: ParsedObject): boolean =>
    unfold(object).every((row) => onRecord(cellsOf(row), row.line) !== false);
  const fillEntity = entityReader();
  const begin = (parsed: readonly ParsedObject[]): boolean => {
    buffered = undefined;
    const batch = findBatch(parsed.map(({ values }) => values));
    if (batch !== undefined)
      unfold = (object) => unfoldBatch(object.values, batch).map((values) => ({ ...object, values }));
    const columns = inferColumns(parsed.flatMap(unfold));
    cellsOf = columns.cellsOf;
    return onRecord(columns.names, 0, columns.paths) !== false && parsed.every(emit);
  };
  for (const { text, words, list, line } of scanReadings(pieces, fileName)) {
    const values = flatten(text);
    if (values === undefined) continue;
    fillEntity(values);
    if (list !== undefined) values.set(LIST_COLUMN, list);
    const found = { words, values, line };
    charsRead += text.length;
    if (buffered === undefined) {
      if (!emit(found)) return;
    } else {
      buffered.push(found);
      if (charsRead > PREFIX_LENGTH && !begin(buffered)) return;
    }
  }
  if (buffered !== undefined && buffered.length > 0) begin(buffered);
}

/** Home Assistant's short histories (`minimal_response`) name the entity in the first of its states only. */
function entityReader(): (values: Map<string, string>) => void {
  let entity: string | undefined;
  return (values) => {
    const named = values.get(ENTITY);
    if (named === undefined && entity !== undefined && values.has("state")) values.set(ENTITY, entity);
    else entity = named;
  };
}

const ENTITY = "entity_id";

interface Reading {
  readonly text: string;
  readonly words: readonly string[];
  readonly list?: string;
  readonly line: number;
}

/** Streams the text of each object, whether they are on separate lines or in a list. */
export function* scanReadings(pieces: Iterable<string>, fileName: string): Generator<Reading> {
  const rest = pieces[Symbol.iterator]();
  const prefix: string[] = [];
  for (let length = 0; length < PREFIX_LENGTH; length += prefix.at(-1)!.length) {
    const { done, value } = rest.next();
    if (done) break;
    prefix.push(value);
  }
  const all = chained(prefix, rest);
  const listNesting: Nesting | undefined = findReadingList(prefix.join("").slice(0, PREFIX_LENGTH));
  if (listNesting === undefined) yield* scanObjects(all, fileName);
  else
    for (const listed of listItems(all, listNesting, (text) => checkLength(text, fileName)))
      yield { ...listed, words: [] };
}

function* chained(prefix: readonly string[], rest: Iterator<string>): Generator<string> {
  yield* prefix;
  for (let next = rest.next(); !next.done; next = rest.next()) yield next.value;
}

/** Streams the top-level objects. A truncated last object is dropped. */
function* scanObjects(pieces: Iterable<string>, fileName: string): Generator<Reading> {
  const marks = /\\.|["{}\n]/g;
  let rest = "";
  let line = 1;
  for (const piece of pieces) {
    const text = rest + piece;
    let depth = 0;
    let inString = false;
    let lineStart = 0;
    let from = 0; // end of the last object, or start of the line
    let object = { start: 0, from, line };
    marks.lastIndex = 0;
    for (let token = marks.exec(text); token !== null; token = marks.exec(text)) {
      const [sign] = token;
      if (sign === "\n") {
        line++;
        lineStart = token.index + 1;
      } else if (sign === '"') inString = depth > 0 && !inString;
      else if (inString) continue;
      else if (sign === "{" && depth++ === 0) object = { start: token.index, from: Math.max(from, lineStart), line };
      else if (sign === "}" && depth > 0 && --depth === 0) {
        from = token.index + 1;
        yield { text: text.slice(object.start, from), words: splitWords(text.slice(object.from, object.start)), line };
      }
    }
    // An incomplete object is rescanned with the next chunk, from the start of its line.
    rest = text.slice(depth > 0 ? object.from : Math.max(from, lineStart));
    if (depth > 0) line = object.line;
    checkLength(rest, fileName);
  }
}

function splitWords(text: string): readonly string[] {
  return text.split(/[\s,;|="[\]]+/).filter((word) => word !== "");
}

/** Our choice: far above any server's messages, and far below the call stack's limit. */
const MAX_DEPTH = 200;

/**
 * Flattens JSON to a map from path to text; `undefined` if invalid.
 * @throws SettingError if it is nested too deeply
 */
export function flatten(text: string): Map<string, string> | undefined {
  // Quotes are doubled inside a quoted CSV cell.
  const object = tryParseJson(text) ?? (text.includes('""') ? tryParseJson(text.replaceAll('""', '"')) : undefined);
  return object === undefined ? undefined : flattenValue(object);
}

/** Like {@link flatten}, for JSON that is already parsed. */
export function flattenValue(object: unknown): Map<string, string> {
  const values = new Map<string, string>();
  const walk = (value: unknown, path: string, depth = 0): void => {
    if (depth > MAX_DEPTH)
      throw new SettingError({
        path: "file",
        found: `JSON nested more than ${MAX_DEPTH} deep`,
        expected: "one object for each reading",
      });
    const inner = typeof value === "string" && /^\s*\{/.test(value) ? tryParseJson(value) : undefined;
    if (inner !== undefined) walk(inner, path, depth + 1);
    else if (path === JOURNAL_MESSAGE && isByteList(value)) values.set(path, decodeMessage(value));
    else if (typeof value !== "object" || value === null) values.set(path, String(value));
    else for (const [key, inner] of Object.entries(value)) walk(inner, path === "" ? key : `${path}.${key}`, depth + 1);
  };
  walk(object, "");
  return values;
}

/** `journalctl -o json` writes this field as a list of bytes if it has control characters, such as colour codes (journalctl(1)). */
const JOURNAL_MESSAGE = "MESSAGE";

function isByteList(value: unknown): value is readonly number[] {
  return Array.isArray(value) && value.every((item) => Number.isInteger(item) && item >= 0 && item <= 255);
}

const utf8 = new TextDecoder();
const decodeMessage = (bytes: readonly number[]) => stripColourCodes(utf8.decode(Uint8Array.from(bytes)));

export interface JsonObject {
  readonly [key: string]: unknown;
}

/** Whether a value is an object, and not a list. */
export function isObject(value: unknown): value is JsonObject {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

/** Parses JSON; `undefined` if invalid. */
export function tryParseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

/** A column is named by its last key, or by its full path if that is ambiguous. */
function inferColumns(objects: readonly ParsedObject[]): {
  readonly names: string[];
  readonly paths: readonly string[];
  readonly cellsOf: (object: ParsedObject) => string[];
} {
  const paths = [...new Set(objects.flatMap(({ values }) => [...values.keys()]))];
  const lastKey = (path: string) => path.slice(path.lastIndexOf(".") + 1);
  const counts = new Map<string, number>();
  for (const path of paths) counts.set(lastKey(path), (counts.get(lastKey(path)) ?? 0) + 1);
  const words = objects.reduce((most, object) => Math.max(most, object.words.length), 0);
  const wordNames = Array.from({ length: words }, (_, at) => `column ${at + 1}`);
  return {
    names: [...wordNames, ...paths.map((path) => (counts.get(lastKey(path)) === 1 ? lastKey(path) : path))],
    paths: [...wordNames, ...paths],
    cellsOf: (object) => [
      ...Array.from({ length: words }, (_, at) => object.words[at] ?? ""),
      ...paths.map((path) => object.values.get(path) ?? ""),
    ],
  };
}

function checkLength(rest: string, fileName: string): void {
  if (rest.length <= MAX_OBJECT_LENGTH) return;
  throw new SettingError({
    path: "file",
    found: `a JSON object of more than ${MAX_OBJECT_LENGTH} characters in ${fileName}`,
    expected: "one object for each reading",
  });
}
