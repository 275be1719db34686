/** Converts a Parquet file to CSV. */

import { type Compressors, type FileMetaData, type ParquetParsers, parquetMetadata, parquetScan } from "hyparquet";
import { parquetHeader } from "hyparquet/src/column.js";
import { sumBy } from "../../../../models/base/sums.ts";
import { MS_PER_DAY } from "../../../../models/base/units.ts";
import { wrapAsLogError } from "../../../input/log/log-error.ts";
import { isMonotonic } from "../../../input/log/time-column.ts";
import { MAX_COLUMNS, MAX_ROWS } from "../../recordings/models/api.ts";
import { CsvWriter } from "./csv-writer.ts";
import { durationUnitsNs, namedIndexColumns } from "./frame-metadata.ts";
import { isoClock, isoDate, isoTime } from "./iso-time.ts";
import type { SizeLimit } from "./size-limit.ts";

type Element = FileMetaData["schema"][number];
type CellFormatter = (cell: unknown) => string;

interface ParquetColumn {
  readonly name: string;
  readonly element: Element;
  /** Set for durations, which Parquet stores as bare integers. */
  readonly unitNs: bigint | undefined;
}

/** Rows and cells decoded at a time. */
const BATCH_ROWS = 131_072;
const BATCH_CELLS = 2 ** 24;
/** Our choice: a page is decoded whole, and run-length encoding declares any number of values in a few bytes. */
const MAX_RUN_VALUES = 10_000_000;
const MAX_VALUES_PER_BYTE = 1000;

/** Timestamps keep full precision; the zone is added per column. */
const PARSERS: Partial<ParquetParsers> = {
  timestampFromMilliseconds: (ms) => isoTime(Number(ms)),
  timestampFromMicroseconds: (us) => formatTimestamp(us, 1000n, 3),
  timestampFromNanoseconds: (ns) => formatTimestamp(ns, 1_000_000n, 6),
  dateFromDays: isoDate,
};

/**
 * Converts a Parquet file to chunks of CSV.
 * @throws LogError if it is not valid Parquet
 */
export async function parquetToCsv(
  bytes: Uint8Array<ArrayBuffer>,
  { name, limit, compressors }: { readonly name: string; readonly limit: SizeLimit; readonly compressors: Compressors },
): Promise<readonly Uint8Array<ArrayBuffer>[]> {
  const csv = new CsvWriter(limit);
  try {
    const file = {
      byteLength: bytes.length,
      slice: (from: number, to = bytes.length) =>
        bytes.buffer.slice(bytes.byteOffset + from, bytes.byteOffset + Math.min(to, bytes.length)),
    };
    const metadata = parquetMetadata(file.slice(0));
    const columns = topLevelColumns(metadata);
    checkDeclaredSizes(bytes, metadata, columns.length, limit);
    const { ranges, readColumn } = await parquetScan({ file, metadata, compressors, parsers: PARSERS });
    const batchRows = Math.min(BATCH_ROWS, Math.floor(BATCH_CELLS / columns.length));
    const texts = limit.fresh();
    let writers: readonly CellFormatter[] | undefined;
    csv.row(columns.map((column) => column.name));
    for (const range of ranges)
      for (let rowStart = range.rowStart; rowStart < range.rowEnd; rowStart += batchRows) {
        const rowEnd = Math.min(range.rowEnd, rowStart + batchRows);
        const cells: ArrayLike<unknown>[] = [];
        for (const column of columns) {
          const values = await readColumn({ column: column.name, rowStart, rowEnd });
          if (values.length < rowEnd - rowStart) throw new Error(`column ${column.name} has fewer rows than declared`);
          // Repeats of a dictionary's text take memory only when they are written.
          for (const value of values) if (typeof value === "string") texts.add(value.length);
          cells.push(values);
        }
        writers ??= columns.map((column, at) => elapsedTimeWriter(column, cells[at]) ?? cellWriter(column.element));
        for (let row = 0; row < rowEnd - rowStart; row++) {
          csv.row(writers.map((write, at) => formatCell(cells[at][row], write)));
        }
      }
    csv.end();
  } catch (error) {
    const remedy = "Copy it again in case it is truncated, or save the table as CSV";
    throw wrapAsLogError(error, `${name} is an unreadable Parquet file`, remedy);
  }
  return csv.pieces;
}

/** Checks the footer and all page headers, because the decoder allocates whatever they declare. */
function checkDeclaredSizes(
  bytes: Uint8Array,
  { row_groups: groups }: FileMetaData,
  columns: number,
  limit: SizeLimit,
): void {
  const rows = sumBy(groups, (group) => Math.abs(Number(group.num_rows)));
  if (rows > MAX_ROWS) throw limit.error(`it declares ${rows} rows, and the limit is ${MAX_ROWS / 1e6} million`);
  if (columns > MAX_COLUMNS) throw limit.error(`it declares ${columns} columns, and the limit is ${MAX_COLUMNS}`);
  limit.fresh().add(rows * columns);
  for (const { meta_data: meta } of groups.flatMap((group) => group.columns)) {
    if (meta === undefined) continue;
    const from = Number(meta.dictionary_page_offset || meta.data_page_offset);
    const chunk = bytes.subarray(from, from + Number(meta.total_compressed_size));
    const reader = { view: new DataView(chunk.buffer, chunk.byteOffset, chunk.length), offset: 0 };
    const unpacked = limit.fresh();
    for (let total = 0; reader.offset < chunk.length - 1; ) {
      const page = parquetHeader(reader);
      const values =
        (page.data_page_header ?? page.data_page_header_v2 ?? page.dictionary_page_header)?.num_values ?? 0;
      const size = page.uncompressed_page_size;
      if (!(Math.min(values, size, page.compressed_page_size) >= 0)) throw new Error("a page has no valid size");
      unpacked.add(size);
      if (page.type !== "DICTIONARY_PAGE") total += values;
      if (total > MAX_ROWS || values > Math.max(MAX_RUN_VALUES, page.compressed_page_size * MAX_VALUES_PER_BYTE))
        throw limit.error(`a column declares ${Math.max(total, values)} values in ${chunk.length} bytes`);
      reader.offset += page.compressed_page_size;
    }
  }
}

/** pandas stores a frame's index last. A named one comes first here, as in the frame's CSV. */
function topLevelColumns({ schema, key_value_metadata: entries }: FileMetaData): readonly ParquetColumn[] {
  const elements: Element[] = [];
  let at = 1;
  const skip = (): void => {
    const children = schema[at++].num_children ?? 0;
    for (let child = 0; child < children; child++) skip();
  };
  while (at < schema.length) {
    elements.push(schema[at]);
    skip();
  }
  const entry = (name: string) => entries?.find(({ key }) => key === name)?.value;
  const unitsNs = durationUnitsNs(entry("ARROW:schema"), elements.length);
  const index = new Map(namedIndexColumns(entry("pandas")).map((name, level) => [name, level]));
  return elements
    .map((element, at) => ({ name: element.name, element, unitNs: unitsNs[at] }))
    .sort((a, b) => (index.get(a.name) ?? index.size) - (index.get(b.name) ?? index.size));
}

/** Names that mark the rows' times, even if the rows have no order. */
const ROW_TIME_NAME = /^_?(?:t|ts|(?:up|run)?time|elapsed)$|stamp|^__index_level_/i;

/**
 * Writes durations that are the rows' times as pandas' CSV does: "0 days 00:20:00". Others, such as latencies, stay numbers, and so can be
 * readings.
 * @param values the column's first batch
 */
function elapsedTimeWriter(
  { name, element, unitNs }: ParquetColumn,
  values: ArrayLike<unknown>,
): CellFormatter | undefined {
  if (unitNs === undefined || element.type !== "INT64") return undefined;
  if (!ROW_TIME_NAME.test(name) && !isMonotonic(Array.from(values, String))) return undefined;
  return (cell) => formatTimestamp((cell as bigint) * unitNs, 1_000_000n, 6, elapsedTime);
}

function elapsedTime(ms: number, subMs = ""): string {
  const days = Math.floor(ms / MS_PER_DAY);
  return `${days} days ${days < 0 ? "+" : ""}${isoClock(ms - days * MS_PER_DAY, subMs)}`;
}

function cellWriter({ type, converted_type: converted, logical_type: logical, scale = 0 }: Element): CellFormatter {
  if (converted === "DECIMAL" || logical?.type === "DECIMAL") return (cell) => (cell as number).toFixed(scale);
  if (logical?.type === "TIMESTAMP") return logical.isAdjustedToUTC ? (cell) => `${cell}Z` : String;
  if (type === "INT96" || converted?.startsWith("TIMESTAMP")) return (cell) => `${cell}Z`;
  if (logical?.type === "TIME") {
    const perMs = { MILLIS: 1, MICROS: 1e3, NANOS: 1e6 }[logical.unit];
    return (cell) => isoClock(Math.floor(Number(cell) / perMs));
  }
  return type === "FLOAT" ? formatFloat32 : String;
}

/** Nested values are written as JSON. */
function formatCell(cell: unknown, write: CellFormatter): string {
  if (cell === null || cell === undefined) return "";
  return typeof cell === "object"
    ? JSON.stringify(cell, (_, member) => (typeof member === "bigint" ? jsonInteger(member) : member))
    : write(cell);
}

/** Quotes only integers that a number would round, such as 64-bit ids. */
function jsonInteger(integer: bigint): number | string {
  return Number.isSafeInteger(Number(integer)) ? Number(integer) : String(integer);
}

/** Formats a float32 with the fewest digits that round-trip. */
function formatFloat32(cell: unknown): string {
  const number = cell as number;
  for (let digits = 6; digits < 9; digits++) {
    const short = Number(number.toPrecision(digits));
    if (Math.fround(short) === number) return String(short);
  }
  return String(number);
}

function formatTimestamp(count: bigint, perMs: bigint, digits: number, format = isoTime): string {
  const subMs = ((count % perMs) + perMs) % perMs;
  return format(Number((count - subMs) / perMs), subMs === 0n ? "" : String(subMs).padStart(digits, "0"));
}
