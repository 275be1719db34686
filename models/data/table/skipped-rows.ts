/** Tells rows from comments and titles, and describes the rows that a reader leaves out. */
import { type Diagnostic, diagnose } from "../../base/diagnostics/diagnostic.ts";
import { shortList } from "./name-text.ts";

/** Why rows were left out, as messages put it. */
export const SKIP_REASONS = {
  comment: 'Left out as comments, although they look like rows (below a header, quote a name such as "#a")',
  preamble: "Left out above the header, although they look like rows",
  incomplete: "Incomplete rows are left out",
} as const;

/** Whether a cell starts like a number or a date. */
export function startsWithNumber(cell: string): boolean {
  return /^\s*[+\u2212-]?\.?\d/u.test(cell);
}

/**
 * Whether a comment or title has a table's columns. Prose may have as many commas, but has no number after one, and a space after its #.
 * @param widths the numbers of cells that the table's rows have
 */
export function looksLikeRow(cells: readonly string[], widths: ReadonlySet<number>): boolean {
  return widths.has(cells.length) && (/^\s*#[^\s#]/u.test(cells[0]) || cells.slice(1).some(startsWithNumber));
}

/** Whether a line above a log's first row may be data, unlike a title or a key with its value. */
export function looksLikeReading(cells: readonly string[]): boolean {
  return cells.length > 1 && (startsWithNumber(cells[0]) || cells.filter(startsWithNumber).length > 1);
}

/** A sentence that counts rows and names their first lines; none without rows. */
export function skippedNotes(reason: string, rows: readonly { readonly line: number }[]): string[] {
  const lines = rows.map(({ line }) => `line ${line}`);
  return rows.length === 0 ? [] : [`${reason}: ${shortList(lines, 5)}.`];
}

/** The warnings for a file's {@link skippedNotes}. */
export function skippedWarnings(file: string, notes: readonly string[]): Diagnostic[] {
  return notes.map((note) => diagnose("rows-skipped", `${file}: ${note}`, { values: { file } }));
}
