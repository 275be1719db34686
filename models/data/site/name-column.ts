/** Chooses the column that tells the nodes of a list apart. */
import { quoted } from "../table/name-text.ts";
import { PLACE_HEADINGS } from "../table/node-names.ts";
import { isGap } from "../table/number.ts";
import type { SiteNote } from "./mesh.ts";
import { cellsUnder, matchHeadings, type NamedTable, spareHeadings, withColumn } from "./named-columns.ts";
import { coordinateColumns, LIKE_TIME, POSITION_ALIASES, type PositionColumn } from "./position-headings.ts";

/** Headings that can replace that of a shared name, such as IoT-LAB's `network_address` and `uid`. */
const IDENTIFIERS = [...POSITION_ALIASES.name, /addr(ess)?$/u, /^[gu]?uid$/u];

/**
 * Replaces a name column that nodes at different positions share, a place or a constant, with one of unique values.
 * Other repeated names stay, since they show a mistake or a log.
 * @param notes receives the choice
 */
export function withDistinctNames(
  table: NamedTable<PositionColumn>,
  notes: SiteNote[] = [],
): NamedTable<PositionColumn> {
  const heading = table.columns.get("name");
  if (heading === undefined || spareHeadings(table, [LIKE_TIME]).length > 0) return table;
  const axes = coordinateColumns(table.columns) ?? [];
  const rows = table.rows.filter(({ cells }) => axes.some((axis) => !isGap(cells[axis])));
  const names = new Set(rows.map(({ cells }) => cells.name));
  const positions = new Set(rows.map(({ cells }) => axes.map((axis) => cells[axis]).join(" ")));
  const mayBeShared = names.size === 1 || matchHeadings([heading], PLACE_HEADINGS).length > 0;
  if (!mayBeShared || names.size >= positions.size) return table;
  const unique = spareHeadings(table, IDENTIFIERS).find(
    (other) => new Set(cellsUnder({ ...table, rows }, other).filter(Boolean)).size === rows.length,
  );
  if (unique === undefined) return table;
  notes.push(`The nodes are named by ${quoted(unique)}, since ${quoted(heading)} does not tell them apart.`);
  return withColumn(table, "name", unique);
}
