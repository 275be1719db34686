/** Tests the guesses of a table's frame counter and sender against its cells. */

import { type Diagnostic, diagnose } from "../../../../models/base/diagnostics/diagnostic.ts";
import { cellsUnder, type NamedTable, spareHeadings, withColumn } from "../../../../models/data/site/named-columns.ts";
import { quoted } from "../../../../models/data/table/name-text.ts";
import { countsRows } from "../../../../models/data/table/node-column.ts";
import { NODE_HEADINGS, PLACE_HEADINGS } from "../../../../models/data/table/node-names.ts";
import { COLUMNS, type Column } from "../../../input/links/link-columns.ts";
import { RATIOS } from "../../../input/links/link-rows.ts";
import { readLinkTimes } from "../../../input/links/link-times.ts";
import { toColumn } from "../../../input/log/column.ts";
import { findNodeColumn } from "../../../input/log/find-node-column.ts";

type Table = NamedTable<Column>;

const SENDER_HEADINGS = NODE_HEADINGS.filter((heading) => !PLACE_HEADINGS.includes(heading));

/** Returns the table with its best columns; `undefined` if it is a link table whose counter numbers the rows. */
export function chooseFrameColumns(read: Table, file: string) {
  const isUplink = /f_?cnt/iu.test(read.columns.get("counter")!);
  // Beside a delivery ratio, a counter numbers the rows.
  if (!isUplink && [...RATIOS, "received" as const].some((column) => read.columns.has(column))) return undefined;
  const diagnostics: Diagnostic[] = [];
  const warn = (column: string, text: string) =>
    diagnostics.push(diagnose("doubtful-column", `${file}: ${text}`, { values: { file, column } }));
  let table = read;
  const counter = table.columns.get("counter")!;
  const counts = cellsUnder(table, counter);
  const [other] = spareHeadings(table, COLUMNS.counter).filter((heading) =>
    cellsUnder(read, heading).every((cell) => /^\d*$/u.test(cell)),
  );
  // Deleted rows leave gaps in row numbers, so a counter with a few gaps yields too, to one that senders do not share.
  const isOutdone = other !== undefined && countsRows(counts) && !countsRows(cellsUnder(table, other));
  const distinct = (column: Column) => new Set(read.rows.map(({ cells }) => cells[column])).size;
  if (!isUplink && (isRowNumber(counts) || (isOutdone && distinct("heard") > 1))) {
    if (other !== undefined) table = withColumn(table, "counter", other);
    // Senders do not share a counter.
    else if (
      distinct("heard") > 1 &&
      table.columns.has("receiver") &&
      ["snr", "rssi", "lqi"].some((column) => read.columns.has(column as Column))
    )
      return undefined;
    else
      warn(
        counter,
        `${quoted(counter)} is read as the frame counter, but rises by 1 in every row. If it only numbers the rows, remove it.`,
      );
  }
  const sender = table.columns.has("heard") ? undefined : findSender(table, file);
  if (sender !== undefined) {
    table = withColumn(table, "heard", sender);
    warn(
      sender,
      `${quoted(sender)} seems to identify senders, and is read so. If it does, rename it to sender; if not, remove it.`,
    );
  }
  return { table, isUplink, diagnostics };
}

/** A few lost frames show that a counter is real. */
const isRowNumber = (cells: readonly string[]): boolean =>
  countsRows(cells) && cells.every((cell, at) => Number(cell) === Number(cells[0]) + at);

/** Applies the rule of sensor logs to the headings of nodes. Without times, the counter is the clock. */
function findSender(table: Table, file: string): string | undefined {
  const candidates = spareHeadings(table, SENDER_HEADINGS)
    .map((heading, at) => toColumn(heading, cellsUnder(table, heading), at))
    .filter(({ cells }) => {
      // A column that the receiver determines is another name of it.
      const pairs = new Set(table.rows.map((row, at) => `${row.cells.receiver}\n${cells[at]}`));
      return pairs.size > new Set(table.rows.map((row) => row.cells.receiver)).size;
    });
  if (candidates.length === 0) return undefined;
  const clock = table.columns.has("time")
    ? readLinkTimes(table, file).timesUs
    : table.rows.map(({ cells }) => Number(cells.counter));
  return findNodeColumn(candidates, clock)?.name;
}
