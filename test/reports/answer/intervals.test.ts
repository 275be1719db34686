/** How a terminal prints the intervals of a summary. */
import { expect, it } from "vitest";
import { cellText } from "../../../reports/answer/cell-text.ts";
import { tableLines } from "../../../reports/answer/terminal-table.ts";
import { displayWidth, PLAIN } from "../../../reports/terminal-text.ts";

const cell = (value: number, low: number, high: number) => ({ value, low, high });
const numbersIn = (line: string) =>
  line
    .replace(/(?<=\d),(?=\d)/g, "")
    .match(/[\d.]+/g)
    ?.map(Number) ?? [];

/** The lines of the rows, whose cells are in columns that show their intervals. */
function print(rows, { isFull = false, isInPoints = false } = {}) {
  const columns = rows[0].map((_, i) => ({ id: `${i}`, title: "figure", unit: "", showsIntervals: true, isInPoints }));
  const groups = [{ heading: "", rows: rows.map((cells) => ({ label: "row", keys: ["row"], cells })) }];
  const table = { id: "best", caption: "", isSummary: true, keyTitles: [""], columns, groups, notes: [] };
  return tableLines(table, 100, PLAIN, isFull).slice(1);
}

it.each([
  [cell(3.71, 3.66, 3.76), "3.71 ±0.05"],
  [cell(100, 98.8, 100), "100 [98.8, 100]"],
  [cell(329, 0, 2499), "329 [0, 2,500]"],
  [cell(9, 0, 22.15), "9.00 [0, 22.2]"],
])("prints %j as %s", (measured, text) => {
  expect(cellText(measured, "short")).toBe(text);
});

it("prints a narrow lopsided interval only for the first metric, a marked figure, and in full", () => {
  const narrow = cell(100, 98.8, 100);
  const row = [narrow, narrow, cell(0, 0, 4.14), { ...narrow, mark: "~" }, cell(100, 62.4, 100)];
  expect(numbersIn(print([row], { isInPoints: true })[0])).toEqual([
    100, 98.8, 100, 100, 0, 100, 98.8, 100, 100, 62.4, 100,
  ]);
  expect(print([row], { isInPoints: true, isFull: true }).join().match(/\[/g)).toHaveLength(row.length);
});

it("fits three rows with seven wide intervals each into one block, and drops none", () => {
  const row = Array.from({ length: 7 }, () => cell(329, 0, 2499));
  const lines = print([row, row, row]);
  expect(lines.filter((line) => line.startsWith("row"))).toHaveLength(3);
  expect(lines.join().match(/\[/g)).toHaveLength(3 * row.length);
  expect(Math.max(...lines.map(displayWidth))).toBeLessThanOrEqual(100);
});
