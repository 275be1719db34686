/** Reads a table of vectors: key columns, then the components. */
import { BoundedCache } from "../../base/bounded-cache.ts";
import { setAndReturn } from "../../base/set-and-return.ts";
import { SettingError } from "../../base/setting-error.ts";
import { quoted } from "../../data/table/name-text.ts";
import { parseDecimal } from "../../data/table/number.ts";
import { forEachRecord, type Separator, type TextChunks } from "../../data/table/records.ts";
import type { EncoderContext } from "../encoder-model.ts";
import { INPUTS_HINT } from "./settings.ts";

/** How rows are matched with a sensor's windows or texts. */
export interface RowKeys {
  readonly count: number;
  readonly noun: "windows" | "texts";
  /** Names a sample in a message. */
  describe(sample: number): string;
  /** @param names the header, in lower case */
  match(names: readonly string[]): RowMatcher;
}

export interface RowMatcher {
  /** The components follow this column. */
  readonly lastKey: number;
  /** `undefined` for a row that the sensor does not need. @param numberAt parses a cell */
  sampleOf(cells: readonly string[], numberAt: (column: number) => number): number | undefined;
}

export type FileAccess = Pick<EncoderContext, "text" | "long">;

/** Never components: a state that is written as a number would give the answer away. */
const IGNORED_COLUMNS = ["split", "state", "label"];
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
  read: (samples: Samples, pieces: TextChunks, file: string) => T,
): (samples: Samples, file: string, access: FileAccess) => T {
  const caches = new WeakMap<Samples, BoundedCache<T>>();
  return (samples, file, { text, long }) => {
    const pieces = long?.(file);
    const content = pieces === undefined ? text!(file) : pieces.sha256;
    const compute = () => read(samples, pieces ?? [content!], file);
    const cache = caches.get(samples) ?? setAndReturn(caches, samples, new BoundedCache<T>(CACHED_TABLES));
    return content === undefined ? compute() : cache.get(content, compute);
  };
}

/**
 * The vector of each sample, all of one length, and the number of rows for no sample. Rows may have any order.
 * @throws SettingError for a malformed, missing or contradictory row
 */
export function readVectors(
  pieces: TextChunks,
  file: string,
  keys: RowKeys,
): { readonly vectors: readonly Float32Array[]; readonly surplusRows: number } {
  const separator = detectSeparator(pieces);
  const vectors = new Array<Float32Array | undefined>(keys.count).fill(undefined);
  let header: ReturnType<typeof readHeader> | undefined;
  let dimensions: number | undefined;
  let surplusRows = 0;
  forEachRecord(pieces, separator, file, (cells, line) => {
    if (header === undefined) {
      header = readHeader(cells, keys);
      return;
    }
    const refuse = (found: string, expected: string): never => {
      throw tableError(`${found} on line ${line} of ${file}`, expected);
    };
    const toNumber = (cell: string) => {
      const value = parseDecimal(cell.trim(), separator !== ",");
      return Number.isFinite(Math.fround(value)) ? value : refuse(quoted(cell), "a finite number");
    };
    if (cells.length !== header.width) refuse(`${cells.length} cells`, `${header.width}, as in the header`);
    const sample = header.sampleOf(cells, (column) => toNumber(cells[column]));
    if (sample === undefined) {
      surplusRows++;
      return;
    }
    const vector = new Float32Array(unpackList(header.components.map((column) => cells[column])).map(toNumber));
    dimensions ??= vector.length;
    if (dimensions < 2 || dimensions > MAX_DIMENSIONS)
      refuse(`a vector of length ${dimensions}`, `2 to ${MAX_DIMENSIONS} components after the key columns`);
    if (vector.length !== dimensions) refuse(`a vector of length ${vector.length}`, `${dimensions}, as before`);
    if (vectors[sample]?.some((value, at) => value !== vector[at]))
      refuse(`a second vector for ${keys.describe(sample)}`, `one for each of the ${keys.noun}`);
    vectors[sample] = vector;
  });
  const missing = vectors.filter((vector) => vector === undefined).length;
  if (missing === 0) return { vectors: vectors as Float32Array[], surplusRows };
  throw tableError(
    `${file}, which lacks ${missing} of ${keys.count} ${keys.noun}, first ${keys.describe(vectors.indexOf(undefined))}`,
    "a vector for each",
    INPUTS_HINT,
  );
}

function readHeader(cells: readonly string[], keys: RowKeys) {
  const names = cells.map((cell) => cell.trim().toLowerCase());
  const { lastKey, sampleOf } = keys.match(names);
  const isComponent = (at: number) => at > lastKey && !IGNORED_COLUMNS.includes(names[at]) && !isRowIndex(names[at]);
  return { width: names.length, sampleOf, components: [...names.keys()].filter(isComponent) };
}

/** Whether a column holds the row numbers that pandas adds to CSV and Parquet. */
export function isRowIndex(name: string): boolean {
  return name === "" || name.startsWith("__index_level_");
}

/** A single cell may hold all components: "[1, 2]" from Parquet, or "[1 2]" from NumPy. */
function unpackList(cells: readonly string[]): readonly string[] {
  return cells.length === 1 && cells[0].includes("[") ? (cells[0].match(/[^\s,[\]]+/g) ?? []) : cells;
}

function detectSeparator([first = ""]: TextChunks): Separator {
  if (first.includes("\0")) throw tableError("a binary file", "a table of vectors as CSV or Parquet", INPUTS_HINT);
  return (/[,;\t]/.exec(first)?.[0] ?? ",") as Separator;
}
