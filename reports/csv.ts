/** Writes tables as CSV (RFC 4180). */

/** `null`, `undefined` and NaN become empty cells; infinity becomes "inf", which pandas and DuckDB read. */
export type CsvCell = string | number | boolean | null | undefined;

export interface CsvTable {
  readonly columns: readonly string[];
  readonly rows: readonly (readonly CsvCell[])[];
}

export function formatCsv({ columns, rows }: CsvTable): string {
  return [columns, ...rows].map((row) => `${row.map(formatCsvCell).join(",")}\r\n`).join("");
}

/** Text that spreadsheets would take for a formula. */
export const FORMULA = /^\s*[=+\-@\t\r]/;

/** Formats and quotes one cell. */
export function formatCsvCell(cell: CsvCell): string {
  if (cell === null || cell === undefined) return "";
  if (Number.isFinite(cell)) return String(cell);
  if (typeof cell === "number") return Number.isNaN(cell) ? "" : String(cell).replace("Infinity", "inf");
  if (typeof cell === "boolean") return String(cell);
  return quoteCsvCell(FORMULA.test(cell) ? `'${cell}` : cell);
}

/** Many readers trim a cell that has no quotes. */
const NEEDS_QUOTES = /[",\r\n]|^\s|\s$/;

/** Quotes a text if a reader would otherwise change it, or if `isForced`. Unlike {@link formatCsvCell}, it leaves formulas as they are. */
export function quoteCsvCell(text: string, isForced = false): string {
  return isForced || NEEDS_QUOTES.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
}

/** Builds a table with a row for each item and a column for each entry of `cellsOf`, whose keys must not be numeric. */
export function csvTable<Item>(
  items: readonly Item[],
  cellsOf: { readonly [column: string]: (item: Item) => CsvCell },
): CsvTable {
  return { columns: Object.keys(cellsOf), rows: items.map((item) => Object.values(cellsOf).map((cell) => cell(item))) };
}
