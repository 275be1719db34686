/** Reads a table of vectors: key columns, then the components. */
import { BoundedCache } from "../../base/bounded-cache.ts";
import { SettingError } from "../../base/setting-error.ts";
import { quoted, quotedList } from "../../data/table/name-text.ts";
import { parseDecimal } from "../../data/table/number.ts";
import { forEachRecord, type Separator, type TextChunks } from "../../data/table/records.ts";
import type { EncoderContext } from "../encoder-model.ts";
import { type ComponentColumns, findForeignColumns } from "./component-columns.ts";
import { INPUTS_HINT, type TableSettings } from "./settings.ts";

/** How rows are matched with a sensor's windows or texts. */
export interface RowKeys {
  readonly count: number;
  readonly noun: "windows" | "texts";
  /** Names a sample in a message. */
  describe(sample: number): string;
  /** The row that serves a sample without one of its own, as `sampleOf` numbers it. That number may exceed `count`. */
  standInOf?(sample: number): number;
  /** @param names the header, in lower case */
  match(names: readonly string[]): RowMatcher;
}

export interface RowMatcher {
  /** The components follow this column. */
  readonly lastKey: number;
  /** The key columns whose role was inferred from their position. */
  readonly guessedKeys?: readonly string[];
  /** `undefined` for a row that the sensor does not need. @param numberAt parses a cell */
  sampleOf(cells: readonly string[], numberAt: (column: number) => number): number | undefined;
}

export type TableSource = Pick<TableSettings, "file" | "ignore">;
export type FileAccess = Pick<EncoderContext, "text" | "long">;

/** Never components: a state that is written as a number would give the answer away. */
const IGNORED_COLUMNS = ["split", "state", "label"];
const IGNORE_HINT = "list the columns that are neither keys nor components in encoder.ignore";
/** Our limit, the width of large language models' embeddings. */
const MAX_DIMENSIONS = 4096;
/** Our choice: the longest list of encoders. */
const CACHED_TABLES = 16;

/** An error in the table. */
export function tableError(found: string, expected: string, hint?: string): SettingError {
  return new SettingError({ path: "file", found, expected, hint });
}

/** Caches a reader by a sensor's samples and the file's content, so that runs, protocols and seeds share one reading. */
export function cachedReader<Samples extends object, T>(
  read: (samples: Samples, pieces: TextChunks, source: TableSource) => T,
): (samples: Samples, source: TableSource, access: FileAccess) => T {
  const caches = new WeakMap<Samples, BoundedCache<T>>();
  return (samples, source, { text, long }) => {
    const { file, ignore } = source;
    const pieces = long?.(file);
    const content = pieces === undefined ? text!(file) : pieces.sha256;
    const compute = () => read(samples, pieces ?? [content!], source);
    const cache = caches.getOrInsertComputed(samples, () => new BoundedCache<T>(CACHED_TABLES));
    return content === undefined ? compute() : cache.get(ignore ? JSON.stringify(ignore) + content : content, compute);
  };
}

/**
 * The vector of each sample, all of one length, and the number of rows for no sample. Rows may have any order.
 * @param ignore the columns to leave out; without it, they are inferred
 * @throws SettingError for a malformed, missing or contradictory row
 */
export function readVectors(
  pieces: TextChunks,
  file: string,
  keys: RowKeys,
  ignore?: readonly string[],
): { readonly vectors: readonly Float32Array[]; readonly surplusRows: number; readonly columns: ComponentColumns } {
  const { header, rows, errors, surplusRows } = readRows(pieces, file, keys, ignore);
  const { headings = [], read = [], isList, guessedKeys } = header ?? {};
  const names = read.map((at) => headings[at]);
  const values = rows.map((row) => row.values);
  const { foreign, doubtful } = ignore || isList ? { foreign: [], doubtful: [] } : findForeignColumns(names, values);
  const isUsed = (_: unknown, at: number) => !foreign.some((column) => column === at);
  for (const [at, error] of errors) if (isUsed(error, at)) throw error;
  const vectors = new Array<Float32Array | undefined>(keys.count).fill(undefined);
  let dimensions = 0;
  for (const { sample, line, values } of rows) {
    const refuse = (found: string, expected: string): never => {
      throw tableError(`${found} on line ${line} of ${file}`, expected);
    };
    const vector = foreign.length > 0 ? values.filter(isUsed) : values;
    dimensions ||= vector.length;
    if (dimensions < 2 || dimensions > MAX_DIMENSIONS)
      refuse(`a vector of length ${dimensions}`, `2 to ${MAX_DIMENSIONS} components after the key columns`);
    if (vector.length !== dimensions) refuse(`a vector of length ${vector.length}`, `${dimensions}, as before`);
    if (vectors[sample]?.some((value, at) => value !== vector[at]))
      refuse(`a second vector for ${keys.describe(sample)}`, `one for each of the ${keys.noun}`);
    vectors[sample] = vector;
  }
  for (let sample = 0; sample < keys.count; sample++) vectors[sample] ??= vectors[keys.standInOf?.(sample) ?? sample];
  vectors.length = keys.count;
  const missing = vectors.filter((vector) => vector === undefined).length;
  if (missing > 0)
    throw tableError(
      `${file}, which lacks ${missing} of ${keys.count} ${keys.noun}, first ${keys.describe(vectors.indexOf(undefined))}`,
      "a vector for each",
      guessedKeys && rows.length === 0
        ? `${quotedList(guessedKeys)} were read as group and recording; ${IGNORE_HINT}`
        : INPUTS_HINT,
    );
  const used = names.filter(isUsed);
  const unused = headings.filter((name, at) => at > header!.lastKey && name !== "" && !used.includes(name));
  const columns = { dimensions, used, unused, doubtful: doubtful.map((at) => names[at]) };
  return { vectors: vectors as Float32Array[], surplusRows, columns };
}

/** Parses the rows that the sensor needs. A column's first bad cell is an error only if the column proves to be a component. */
function readRows(pieces: TextChunks, file: string, keys: RowKeys, ignore: readonly string[] | undefined) {
  const separator = detectSeparator(pieces);
  const rows: { readonly sample: number; readonly line: number; readonly values: Float32Array }[] = [];
  const errors = new Map<number, SettingError>();
  let header: ReturnType<typeof readHeader> | undefined;
  let surplusRows = 0;
  const toNumber = (cell: string) => {
    const value = parseDecimal(cell.trim(), separator !== ",");
    return Number.isFinite(Math.fround(value)) ? value : Number.NaN;
  };
  forEachRecord(pieces, separator, file, (cells, line) => {
    if (header === undefined) {
      header = readHeader(cells, keys, file, ignore);
      return;
    }
    const { headings } = header;
    const place = `on line ${line} of ${file}`;
    const badCell = (cell: string, column: number, hint?: string) =>
      tableError(`${quoted(cell)} in the column ${quoted(headings[column])} ${place}`, "a finite number", hint);
    if (cells.length !== headings.length)
      throw tableError(`${cells.length} cells ${place}`, `${headings.length}, as in the header`);
    const sample = header.sampleOf(cells, (column) => {
      const value = toNumber(cells[column]);
      if (Number.isNaN(value)) throw badCell(cells[column], column);
      return value;
    });
    if (sample === undefined) {
      surplusRows++;
      return;
    }
    if (rows.length === 0) {
      // A single cell may hold all components: "[1, 2]" from Parquet, or "[1 2]" from NumPy.
      const isAlone = header.read.length === 1;
      const lists = header.read.filter((at) => (isAlone ? /\[/ : /^[\s[]*\[\s*[-+.\d][^:\]]*[\s\]]+$/).test(cells[at]));
      if (lists.length > 1)
        throw tableError(`lists in ${quotedList(lists.map((at) => headings[at]))} ${place}`, "one", IGNORE_HINT);
      // Beside a list, more numbers than it has may be the vector themselves.
      if (lists.length === 1 && (isAlone || (!ignore && header.read.length <= unpackList(cells[lists[0]]).length + 1)))
        header = { ...header, read: lists, isList: true };
    }
    const { read, isList } = header;
    const texts = isList ? unpackList(cells[read[0]]) : read.map((at) => cells[at]);
    const values = new Float32Array(texts.map(toNumber));
    values.forEach((value, at) => {
      if (Number.isNaN(value) && !errors.has(at))
        errors.set(at, isList ? badCell(texts[at], read[0]) : badCell(texts[at], read[at], IGNORE_HINT));
    });
    rows.push({ sample, line, values });
  });
  return { header, rows, errors, surplusRows };
}

function readHeader(cells: readonly string[], keys: RowKeys, file: string, ignore: readonly string[] = []) {
  const headings = cells.map((cell) => cell.trim());
  const unknown = ignore.find((name) => !headings.includes(name));
  if (unknown !== undefined)
    throw new SettingError({
      path: "ignore",
      found: quoted(unknown),
      expected: `columns of ${file}: ${quotedList(headings)}`,
    });
  const names = headings.map((name) => (ignore.includes(name) ? "" : name.toLowerCase()));
  const matcher = keys.match(names);
  const mayBeComponent = (at: number) =>
    at > matcher.lastKey && !IGNORED_COLUMNS.includes(names[at]) && !isRowIndex(names[at]);
  return { ...matcher, headings, read: [...names.keys()].filter(mayBeComponent), isList: false };
}

/** Whether a column holds the row numbers that pandas adds to CSV and Parquet. */
export function isRowIndex(name: string): boolean {
  return name === "" || name.startsWith("__index_level_");
}

function unpackList(cell: string): readonly string[] {
  return cell.match(/[^\s,[\]]+/g) ?? [];
}

function detectSeparator([first = ""]: TextChunks): Separator {
  if (first.includes("\0")) throw tableError("a binary file", "a table of vectors as CSV or Parquet", INPUTS_HINT);
  return (/[,;\t]/.exec(first)?.[0] ?? ",") as Separator;
}
