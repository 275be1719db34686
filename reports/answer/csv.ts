/** Renders an answer's table as CSV, with its figures as numbers. */
import { type CsvCell, formatCsv } from "../csv.ts";
import type { Cell, Measured, Table } from "./answer.ts";
import { columnTitle } from "./cell-text.ts";
import { withKeyColumns } from "./short-form.ts";

/** As in the explorer's CSV. */
const DIGITS = 5;

/** A file has no footnotes, so it spells out the marks that qualify a figure. */
const MARK_WORDS: { readonly [mark: string]: string | undefined } = {
  "*": "capped by the shelf life",
  "†": "misses its limit",
  "~": "may miss its limit",
  "‡": "lacks failed runs",
  "≈": "interpolated",
};

/** The parts of a figure, by the suffix of their column. */
const PARTS: { readonly [suffix: string]: (figure: Measured) => CsvCell } = {
  "": ({ value }) => value,
  " low": ({ low }) => low,
  " high": ({ high }) => high,
  " before": ({ before }) => before?.value,
  " note": ({ mark = "", remark }) =>
    [...Array.from(mark, (sign) => MARK_WORDS[sign]), remark].filter(Boolean).join("; ") || undefined,
};

function partOf(cell: Cell, suffix: string): CsvCell {
  if (cell === null || typeof cell === "string") return suffix === "" ? cell : undefined;
  const value = cell.objection === undefined ? PARTS[suffix](cell) : undefined;
  return typeof value === "number" ? Number(value.toPrecision(DIGITS)) : value;
}

/** In a column with changes, a figure without one is its own former value. */
function withFormerValues(cells: readonly Cell[]): readonly Cell[] {
  const isFigure = (cell: Cell): cell is Measured => cell !== null && typeof cell !== "string";
  if (!cells.some((cell) => isFigure(cell) && cell.before !== undefined)) return cells;
  return cells.map((cell) => (isFigure(cell) ? { before: cell, ...cell } : cell));
}

/** Each column is followed by those of its interval, its former value and its note, where a row has them. */
export function tableCsv(table: Table): string {
  const { labelTitle, columns, groups } = withKeyColumns(table);
  const rows = groups.flatMap((group) => group.rows);
  const parts = columns.flatMap((column, at) =>
    Object.keys(PARTS)
      .map((suffix) => ({
        title: columnTitle(column) + suffix,
        cells: withFormerValues(rows.map(({ cells }) => cells[at] ?? null)).map((cell) => partOf(cell, suffix)),
      }))
      .filter(({ cells }, i) => i === 0 || cells.some((cell) => cell !== undefined)),
  );
  return formatCsv({
    columns: [labelTitle || "row", ...parts.map(({ title }) => title)],
    rows: rows.map(({ label }, row) => [label, ...parts.map(({ cells }) => cells[row])]),
  });
}
