/** Row times and row order. */

import { US_PER_DAY } from "../../../sim/base/units.ts";
import type { Column } from "../table/table.ts";
import { joinedTimeReader, type TimeForm, type TimeFormat, timeReader } from "../table/time-format.ts";
import type { TimeColumn } from "./time-column.ts";

/**
 * Returns each row's time, µs; NaN if missing.
 * @param columns all columns, possibly filtered to fewer rows
 */
export function parseRowTimes(columns: readonly Column[], time: TimeColumn): readonly number[] {
  const own = time.columns.map(({ index }) => columns[index]!);
  const format: TimeFormat = { time: time.form, fraction: time.fraction, decimal: "comma", order: "oldest-first" };
  if (own.length === 1) return own[0]!.cells.map(timeReader(format));
  const read = joinedTimeReader(format, own.length);
  return own[0]!.cells.map((_, row) => read(own.map(({ cells }) => cells[row]!)));
}

/**
 * Whether most steps between a node's rows go back in time.
 * @param timesUs row times; NaN if missing
 */
export function isNewestFirst(timesUs: readonly number[], node: Column | undefined, form: TimeForm): boolean {
  const lastUs = new Map<string, number>();
  let forwards = 0;
  for (const [row, us] of timesUs.entries()) {
    if (Number.isNaN(us)) continue;
    const name = node?.cells[row] ?? "";
    const stepUs = us - (lastUs.get(name) ?? us);
    forwards += Math.sign(form === "clock" ? wrapDayUs(stepUs) : stepUs);
    lastUs.set(name, us);
  }
  return forwards < 0;
}

/** Wraps a time-of-day difference to ±12 h: 0:05 to 23:55 is −10 min. */
function wrapDayUs(stepUs: number): number {
  return stepUs - Math.round(stepUs / US_PER_DAY) * US_PER_DAY;
}
