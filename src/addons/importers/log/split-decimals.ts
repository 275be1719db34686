/** Asks whether the commas between a table's columns also split its numbers, where its headings do not rule that out. */

import type { ColumnQuestion } from "../../../input/log/column-question.ts";
import { LogError, quotedCells } from "../../../input/log/log-error.ts";
import type { LogHints } from "../../../input/log/log-hints.ts";
import type { TimedTable } from "./find-table.ts";
import type { Table } from "./table-layout.ts";

type Row = readonly string[];

const WHOLE_PART = /^[+\u2212-]?\d{1,7}$/;
/** A unit may follow the digits. */
const FRACTION = /^\d+(?![\d.:/-])/;
/** With a point, or with a comma inside quotes. */
const INTACT_DECIMAL = /^[+\u2212-]?\d{0,7}[.,]\d+(?![\d.])/;

/** @throws LogError if the user says that they do, since nothing then shows which commas separate columns */
export function askSplitDecimals(
  { table, time }: TimedTable,
  { decimal }: LogHints,
  fileName: string,
): ColumnQuestion[] {
  if (table.separator !== "comma" || decimal === "point") return [];
  const mayBeValue = (at: number): boolean => time.columns.every(({ index }) => index !== at);
  const rows = findLongRows(table, (row) => row.some((cell, at) => mayBeValue(at) && INTACT_DECIMAL.test(cell)));
  const split = rows.filter((row) =>
    row.some((cell, at) => [at, at + 1].every(mayBeValue) && WHOLE_PART.test(cell) && FRACTION.test(row[at + 1] ?? "")),
  );
  if (split.length * 2 <= rows.length) return [];
  const example = quotedCells([split[0].filter((_, at) => mayBeValue(at)).join(",")]);
  if (decimal === "comma")
    throw new LogError({
      path: "format.decimal",
      cause: `${fileName} has commas between both its columns and its decimals, as in ${example}`,
      cure: "Save it with semicolons between the columns, or with decimal points",
    });
  const reason = table.nameCount === 0 ? "has no headings" : "has rows with more cells than headings";
  const choices = [
    { name: "comma", about: "yes; the file must then be saved again, with semicolons between its columns" },
    { name: "point", about: "no, each comma separates two columns" },
  ];
  return [{ flag: "decimal", text: `${fileName} ${reason}. Are there decimal commas in ${example}?`, choices }];
}

/** The rows with more cells than headings, unless the table shows that no decimal comma added them. */
function findLongRows({ rows, nameCount }: Table, hasIntactDecimal: (row: Row) => boolean): readonly Row[] {
  const long = rows.filter(({ length }) => length > nameCount);
  // Beside intact decimals, only several empty cells are suspect: an export may join the numbers of devices with different locales.
  if (rows.some(hasIntactDecimal))
    return long.filter((row) => row.length > nameCount + 1 && row.slice(nameCount).every((cell) => cell === ""));
  // The last row may be cut short.
  const endInSeparator = rows.slice(0, -1).every((row) => row.length === nameCount + 1 && row[nameCount] === "");
  return endInSeparator && rows.some((row) => row[nameCount - 1] !== "") ? [] : long;
}
