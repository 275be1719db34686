/** Renders an answer's table as CSV, with its figures as numbers. */
import { type CsvCell, formatCsv } from "../csv.ts";
import type { Cell, Measured, Table } from "./answer.ts";
import { columnTitle } from "./cell-text.ts";
import { withKeyColumns } from "./short-form.ts";

/** As in the explorer's CSV. */
const DIGITS = 5;

/** The parts of a figure, by the suffix of their column. */
const PARTS: { readonly [suffix: string]: (figure: Measured) => number | undefined } = {
  "": ({ value }) => value,
  " low": ({ low }) => low,
  " high": ({ high }) => high,
  " before": ({ before }) => before?.value,
};

function partOf(cell: Cell, suffix: string): CsvCell {
  if (cell === null || typeof cell === "string") return suffix === "" ? cell : undefined;
  const value = cell.objection === undefined ? PARTS[suffix](cell) : undefined;
  return value && Number(value.toPrecision(DIGITS));
}

/** In a column with changes, a figure without one is its own former value. */
function withFormerValues(cells: readonly Cell[]): readonly Cell[] {
  const isFigure = (cell: Cell): cell is Measured => cell !== null && typeof cell !== "string";
  if (!cells.some((cell) => isFigure(cell) && cell.before !== undefined)) return cells;
  return cells.map((cell) => (isFigure(cell) ? { before: cell, ...cell } : cell));
}

/** Each column is followed by those of its interval and its former value, where a row has them. */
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
