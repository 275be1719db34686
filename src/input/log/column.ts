/** A table's column, and the kinds of its cells. */

import {
  epochDays,
  isBeyondDay,
  isMinutesToMilliseconds,
  parseTimeOfDay,
  splitDate,
} from "../../../models/data/table/calendar.ts";
import { cellLogTime } from "../../../models/data/table/log-time.ts";
import { isGap, splitUnit } from "../../../models/data/table/number.ts";

/** A column with its sampled cells, in file order. */
export interface Column {
  readonly name: string;
  /** The full name, if the header spans two lines. */
  readonly heading?: string;
  readonly index: number;
  /** From a row of units. */
  readonly unit: string | undefined;
  readonly cells: readonly string[];
  /** The predominant kind of its non-empty cells. */
  readonly kind: CellKind;
  /** Whether it describes the reception of a message, such as a gateway's id or position. */
  readonly isReceiverField: boolean;
}

/** Share of cells that determines a column's kind. */
const MAJORITY = 0.8;

/** The predominant kind of the cells, ignoring gaps. */
export function columnKind(cells: readonly string[]): CellKind {
  const counts = { date: 0, clock: 0, number: 0, gap: 0, text: 0 };
  for (const cell of cells) counts[cellKind(cell)]++;
  const filledCount = cells.length - counts.gap;
  if (filledCount === 0) return "gap";
  return (["date", "clock", "number"] as const).find((kind) => counts[kind] >= MAJORITY * filledCount) ?? "text";
}

/** `date`: with or without a time of day. `clock`: time of day or elapsed time. `number`: with an optional unit. `gap`: no reading. */
export type CellKind = "date" | "clock" | "number" | "gap" | "text";

const NUMBER = /^[+\u2212-]?(?:\d(?:[\d.,'’\s\u202F]*[\d.])?|[.,]\d+)(?:[eE][+-]?\d+)?$/;
/** Longer text after a number is not a unit: "3 rooms upstairs". */
const LONGEST_UNIT = 8;
const CLOCK = /^\d{1,2}:\d/;
/** A time of day after a date that may lack its year. */
const AFTER_DATE = /^.{4,20}[ T:_-]\d\d?:\d.{0,24}$/;
/** ISO 8601's basic format of date and time: 20260301T001500Z. */
const BASIC = /^\d{8}T\d{4}(?:\d{2})?(?:[.,]\d+)?Z?$/;

/** Classifies a single cell. */
export function cellKind(cell: string): CellKind {
  if (isGap(cell)) return "gap";
  if (CLOCK.test(cell) && parseTimeOfDay(cell) !== undefined) return "clock";
  if (isBeyondDay(cell) || isMinutesToMilliseconds(cell)) return "clock";
  const date = splitDate(cell);
  if (date !== undefined && parseTimeOfDay(date.clock) !== undefined) {
    const orders = ["day-month-year", "month-day-year", "year-month-day"] as const;
    if (orders.some((order) => !Number.isNaN(epochDays(date, order)))) return "date";
  }
  // Numeric times count as numbers; `time-column.ts` detects their format.
  if (NUMBER.test(cell) || BASIC.test(cell)) return "number";
  if (date === undefined && AFTER_DATE.test(cell) && cellLogTime(cell) !== undefined) return "date";
  const parts = splitUnit(cell);
  return parts !== undefined && parts.unit.length <= LONGEST_UNIT && !/\d/.test(parts.unit) ? "number" : "text";
}

/** Makes a column of a small table's cells. */
export function toColumn(name: string, cells: readonly string[], index: number): Column {
  return { name, index, cells, kind: columnKind(cells), unit: undefined, isReceiverField: false };
}
