/** Withholds the ratios of a table that show no gain, and says why. */

import { joinList } from "../../../models/base/text-format.ts";
import type { Cell, RowGroup } from "../../../reports/answer/answer.ts";
import type { Objection } from "../../study/versus/objection.ts";
import { objectionClause } from "./objection-text.ts";

/** Marks a ratio with the objection of its pair, if there is one. */
export function withObjection(cell: Cell, objection: Objection | undefined): Cell {
  return objection && cell !== null && typeof cell !== "string" ? { ...cell, objection: objection.cause } : cell;
}

/** The footnote on the ratios that a table withholds; none if it has no such ratio. */
export function objectionNotes(groups: readonly RowGroup[]): readonly string[] {
  const causes = groups
    .flatMap(({ rows }) => rows.flatMap(({ cells }) => cells))
    .flatMap((cell) => (typeof cell === "string" ? [] : (cell?.objection ?? [])));
  const clauses = [...new Set(causes as Objection["cause"][])].map(
    (cause) => `where ${objectionClause({ cause, failing: [0] }, ["a protocol"])}`,
  );
  return clauses.length === 0 ? [] : [`No ratio is given ${joinList(clauses)}.`];
}
