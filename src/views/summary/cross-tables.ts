/** Abridges a large grid: one metric at a time, with one setting across the columns and the others down the rows. */

import { formatShare } from "../../../models/base/number-format.ts";
import { sumOf } from "../../../models/base/sums.ts";
import { capital, joinList } from "../../../models/base/text-format.ts";
import type { Cell, Row, Table } from "../../../reports/answer/answer.ts";
import { columnTitle } from "../../../reports/answer/cell-text.ts";
import { MAX_MISS_RATE } from "../../study/conclusion/index.ts";
import type { Arm } from "../../study/study.ts";
import { ALARMING_PDR, losesManyMessages, missesManyAlarms } from "./columns.ts";
import { GRID_ROWS_MAX } from "./rows.ts";

/** About this many characters fit beside the keys. */
const BLOCK_WIDTH = 60;
/** A figure takes about this many characters. */
const FIGURE_WIDTH = 6;
const ALARMING_MARK = "!";

/**
 * Returns a table for each metric; none if the grid is small, or if no setting would shorten it.
 * @param arms those of the grid's rows, without the ratios
 */
export function crossTables(grid: Table, arms: readonly Arm[], metrics: readonly string[]): readonly Table[] {
  const rows = grid.groups.flatMap((group) => group.rows).filter(({ isRatio }) => !isRatio);
  if (rows.length <= GRID_ROWS_MAX) return [];
  const [layout] = grid.keyTitles!.map((_, key) => layOut(rows, key)).sort((a, b) => a.height - b.height);
  if (layout.height >= rows.length) return [];
  const { across, down, values, lines } = layout;
  const alarming = new Set(rows.filter((_, i) => isAlarming(arms[i])));
  const notes = [
    ...(alarming.size > 0
      ? [
          `${ALARMING_MARK} A node's PDR is below ${formatShare(ALARMING_PDR)}, or over ${formatShare(MAX_MISS_RATE)} of the alarms are missed.`,
        ]
      : []),
    "report --full prints the other metrics and the intervals.",
  ];
  return metrics.map((metric, i): Table => {
    const at = grid.columns.findIndex(({ id }) => id === metric);
    const cellOf = (row: Row | undefined): Cell => {
      const cell = row === undefined ? "" : row.cells[at];
      return cell && typeof cell === "object" && alarming.has(row!)
        ? { ...cell, mark: (cell.mark ?? "") + ALARMING_MARK }
        : cell;
    };
    const crossed = lines.map((line) => ({
      label: keysAt(line[0], down).join(", "),
      keys: down.length > 0 ? keysAt(line[0], down) : [""],
      cells: values.map((value) => cellOf(line.find((row) => keysAt(row, across).join(", ") === value))),
    }));
    return {
      id: `grid-${metric}`,
      caption: `${capital(columnTitle(grid.columns[at]))} by ${joinList(across.map((key) => grid.keyTitles![key] || "protocol"))}`,
      keyTitles: down.length > 0 ? down.map((key) => grid.keyTitles![key]) : [""],
      columns: values.map((title) => ({ title: title || "–", unit: "" })),
      groups: [{ heading: "", rows: crossed }],
      notes: i === metrics.length - 1 ? notes : [],
      followsSummary: "always",
    };
  });
}

const keysAt = ({ keys }: Row, positions: readonly number[]): string[] => positions.map((at) => keys![at]);

interface Layout {
  /** The positions of the keys that head the columns, and of those that name the rows. */
  readonly across: readonly number[];
  readonly down: readonly number[];
  readonly values: readonly string[];
  readonly lines: readonly (readonly Row[])[];
  /** The rows that a terminal would print. */
  readonly height: number;
}

/** Puts one key across, with those that follow from it, such as a protocol's fixed filter. */
function layOut(rows: readonly Row[], key: number): Layout {
  const distinct = (...positions: number[]): string[] => [
    ...new Set(rows.map((row) => keysAt(row, positions).join(", "))),
  ];
  const follows = (other: number): boolean =>
    distinct(other).length > 1 && distinct(key, other).length === distinct(key).length;
  const { across = [], down = [] } = Object.groupBy(rows[0].keys!.keys(), (other) =>
    other === key || follows(other) ? "across" : "down",
  );
  const values = distinct(...across);
  const lines = [...Map.groupBy(rows, (row) => JSON.stringify(keysAt(row, down))).values()];
  const width = sumOf(values.map(({ length }) => 2 + Math.max(length, FIGURE_WIDTH)));
  // Each block repeats the head, after an empty line.
  return { across, down, values, lines, height: (lines.length + 3) * Math.ceil(width / BLOCK_WIDTH) - 3 };
}

function isAlarming(arm: Arm): boolean {
  return missesManyAlarms(arm) || losesManyMessages(arm);
}
