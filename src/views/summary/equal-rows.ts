/** The note that a sweep's values made no difference, without which equal rows look like a mistake. */

import { formatShare } from "../../../models/base/number-format.ts";
import type { Cell, Table } from "../../../reports/answer/answer.ts";

/** About the last of three printed digits. Our choice. */
const EQUAL_SHARE = 0.01;

function areEqual(cells: readonly Cell[]): boolean {
  const values = cells.map((cell) => (typeof cell === "object" ? cell?.value : cell));
  if (new Set(values).size === 1) return true;
  if (!values.every((value) => typeof value === "number")) return false;
  values.sort((a, b) => a - b);
  return values.at(-1)! - values[0] <= EQUAL_SHARE * Math.abs(values[0]);
}

/** One note if every table has all of several rows, and they agree in each column that is no detail. */
export function equalRowNotes(tables: readonly Pick<Table, "columns" | "groups">[]): readonly string[] {
  const rows = tables.map(({ groups }) => groups.flatMap((group) => group.rows).filter(({ isRatio }) => !isRatio));
  const isFlat = tables.every(
    ({ columns }, at) =>
      rows[at].length === rows[0].length &&
      columns.every(({ isDetail }, i) => isDetail || areEqual(rows[at].map(({ cells }) => cells[i]))),
  );
  return isFlat && rows[0].length > 1
    ? [`The swept values change none of these figures by more than ${formatShare(EQUAL_SHARE)}.`]
    : [];
}
