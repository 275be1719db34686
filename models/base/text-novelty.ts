/** Whether a log's texts could have been known beforehand, judged by its first half. */
import type { TextTable } from "./text-table.ts";

/** One node's messages. */
export interface TextSeries {
  readonly timesUs: Float64Array;
  /** Indices into the table of texts. */
  readonly values: Float64Array;
}

/** Distinct values of a one-byte code. */
const CODES = 256;

/** The distinct texts of a log's first half, and the lines of its second. */
function splitLog(series: readonly TextSeries[]): { early: ReadonlySet<number>; later: readonly number[] } {
  const rows = series.flatMap(({ timesUs, values }) => Array.from(values, (text, i) => ({ text, us: timesUs[i] })));
  const lines = rows.sort((a, b) => a.us - b.us).map(({ text }) => text);
  return { early: new Set(lines.slice(0, lines.length >> 1)), later: lines.slice(lines.length >> 1) };
}

/** Whether a fixed codebook works: one byte suffices, and the log's second half has no new text. Our choice. */
export function isCodable({ texts }: TextTable, series: readonly TextSeries[]): boolean {
  return texts.length <= CODES && splitLog(series).early.size === texts.length;
}

/** The share of the lines in a log's second half whose text does not occur in its first. */
export function newTextShare(series: readonly TextSeries[]): number {
  const { early, later } = splitLog(series);
  return later.filter((text) => !early.has(text)).length / Math.max(1, later.length);
}
