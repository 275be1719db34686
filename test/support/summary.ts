/** Reads the summary table of an answer. */
import type { Answer, Measured, Row, Table } from "../../reports/answer/answer.ts";

export const summaryOf = ({ tables }: Pick<Answer, "tables">): Table => tables.find(({ isSummary }) => isSummary)!;

/** The rows of a table, without its ratios. */
export function measuredRows({ groups }: Pick<Table, "groups">): Row[] {
  return groups.flatMap(({ rows }) => rows).filter(({ isRatio }) => !isRatio);
}

/** The cells of the column with an ID. It throws if there is no such column. */
export function cellsOf(table: Table, id: string, rows = measuredRows(table)): Measured[] {
  const at = table.columns.findIndex((column) => column.id === id);
  if (at < 0) throw new Error(`The table has no column ${id}.`);
  return rows.map(({ cells }) => cells[at] as Measured);
}

/** The IDs of the columns that the short form shows. */
export const shownColumns = ({ columns }: Table) => columns.filter(({ isDetail }) => !isDetail).map(({ id }) => id);
