/** Writes the values of a Parquet file as the texts of CSV cells. */

import { bytesToHex } from "@noble/hashes/utils.js";
import type { FileMetaData, ParquetParsers } from "hyparquet";
import { MS_PER_DAY } from "../../../../models/base/units.ts";
import { isMonotonic } from "../../../input/log/time-column.ts";
import { isoClock, isoDate, isoTime } from "./iso-time.ts";

type Element = FileMetaData["schema"][number];
export type CellFormatter = (cell: unknown) => string;

export interface ParquetColumn {
  readonly name: string;
  readonly element: Element;
  /** Set for durations, which Parquet stores as bare integers. */
  readonly unitNs: bigint | undefined;
  /** Whether it has bytes without an annotation, which may be text or binary. */
  readonly hasPlainBytes: boolean;
}

/** Timestamps keep full precision; the zone is added per column. */
export const PARSERS: Partial<ParquetParsers> = {
  timestampFromMilliseconds: (ms) => isoTime(Number(ms)),
  timestampFromMicroseconds: (us) => formatTimestamp(us, 1000n, 3),
  timestampFromNanoseconds: (ns) => formatTimestamp(ns, 1_000_000n, 6),
  dateFromDays: isoDate,
};

/**
 * Chooses how a column's values are written.
 * @param values its first batch
 * @param isBinary whether its bytes are no text
 */
export function columnWriter(column: ParquetColumn, values: ArrayLike<unknown>, isBinary: boolean): CellFormatter {
  if (column.hasPlainBytes) return bytesWriter(isBinary);
  return elapsedTimeWriter(column, values) ?? cellWriter(column.element);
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

/** Binary values, such as EUIs, are written in hexadecimal. */
function bytesWriter(isBinary: boolean): CellFormatter {
  const decoder = new TextDecoder();
  return (cell) => (cell instanceof Uint8Array ? (isBinary ? bytesToHex(cell) : decoder.decode(cell)) : String(cell));
}

/** Nested values are written as JSON. */
export function formatCell(cell: unknown, write: CellFormatter): string {
  if (cell === null || cell === undefined) return "";
  if (typeof cell !== "object" || cell instanceof Uint8Array) return write(cell);
  return JSON.stringify(cell, (_, member) =>
    typeof member === "bigint" ? jsonInteger(member) : member instanceof Uint8Array ? write(member) : member,
  );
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
