/** Reads the times of link tables and of logs of single frames, as those of sensor logs are read. */

import { type Diagnostic, diagnose } from "../../../models/base/diagnostics/diagnostic.ts";
import { isGap } from "../../../models/data/table/number.ts";
import { anyTimeReader } from "../../../models/data/table/time-format.ts";
import type { Column } from "../log/column.ts";
import { LogError, quotedCells } from "../log/log-error.ts";
import { findTimeColumn, medianStep, parseRowTimes, type TimeColumn, timeCandidates } from "../log/time-column.ts";
import type { LinkCells } from "./link-columns.ts";

/** Our choice: so many rows, spread over the file, show the format. */
const SAMPLE_ROWS = 5000;
/** Our choice: in larger steps, numbers that look like a spreadsheet's days are seconds. */
const MAX_STEP_DAYS = 0.05;

export interface LinkTimes {
  /** For each row; NaN without a readable time. */
  readonly timesUs: readonly number[];
  readonly isDateUsed: boolean;
  readonly diagnostics: readonly Diagnostic[];
}

/** Reads each row's time, and counts those that are unreadable in a warning. */
export function readLinkTimes({ columns, rows }: LinkCells, file: string): LinkTimes {
  // A server's events have no headings.
  const headings = new Map<string, string>([["time", "time"], ...columns]);
  const stride = Math.ceil(rows.length / SAMPLE_ROWS);
  const sampled = timeCandidates(
    headings,
    rows.filter((_, at) => at % stride === 0),
  );
  const time = findTime(sampled, file);
  const whole = sampled.map((column) => ({
    ...column,
    cells: rows.map(({ cells }) => cells[column.index === 0 ? "time" : "date"]),
  }));
  const detectedUs = time && parseRowTimes(whole, time);
  // Servers and merged exports mix formats.
  const readAny = anyTimeReader(true);
  const timesUs = rows.map(({ cells }, at) =>
    Number.isSafeInteger(detectedUs?.[at]) ? detectedUs![at] : readAny(cells.time),
  );
  const unread = rows.filter(({ cells }, at) => Number.isNaN(timesUs[at]) && !isGap(cells.time));
  const isDateUsed = time?.columns.some(({ index }) => index > 0) ?? false;
  if (unread.length === 0) return { timesUs, isDateUsed, diagnostics: [] };
  const column = headings.get("time")!;
  const count = unread.length;
  const [{ line, cells }] = unread;
  const text = `${file}: ${count} of the ${rows.length} times in ${quotedCells([column])} cannot be read, such as ${quotedCells([cells.time])} in line ${line}. Write them with the year first, as in 2026-03-14 13:00:00.`;
  return {
    timesUs,
    isDateUsed,
    diagnostics: [diagnose("unreadable-times", text, { values: { file, column, count } })],
  };
}

function findTime(columns: readonly Column[], file: string): TimeColumn | undefined {
  try {
    const time = findTimeColumn({ columns }, {}, file);
    const isSeconds = time?.form === "spreadsheet-days" && medianStep(columns[0].cells.map(Number)) > MAX_STEP_DAYS;
    return isSeconds ? undefined : time;
  } catch (error) {
    // The order of day and month is ambiguous.
    if (error instanceof LogError) return undefined;
    throw error;
  }
}
