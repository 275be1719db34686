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

it("fits the five rows of a comparison with a named alarm into one block", () => {
  const heads = [
    ["lifetime", "days", true],
    ["current", "µA"],
    ["updates", "", true],
    ["on air", "kB"],
    ["PDR", "%"],
    ["error", "%", true],
    ["missed alarms", "%", true],
    ["alarm delay", "s"],
  ];
  const columns = heads.map(([title, unit, showsIntervals]) => ({ id: title, title, unit, showsIntervals }));
  const figures = [cell(136, 135, 137), { value: 63.8 }, cell(33, 2.3, 63.7), { value: 1680 }, { value: 100 }];
  const cells = [...figures, cell(0.0196, 0.0133, 0.0259), { ...cell(20, 5.4, 45.2), mark: "†~" }, "never†"];
  const names = ["MQTT (plain)", "MQTT (deadband)", "MQTT-SN", "Resonance (filter)", "Resonance (full)"];
  const rows = names.map((label) => ({ label, keys: [label, "0.112 (6.88 Hz)"], cells }));
  const table = { id: "best", caption: "", isSummary: true, keyTitles: ["", "filter"], columns, notes: [] };
  const lines = tableLines({ ...table, groups: [{ heading: "", rows }] }, 100, PLAIN, false);
  expect(lines.filter((line) => names.some((name) => line.startsWith(name)))).toHaveLength(names.length);
  expect(lines.filter((line) => line.includes("never"))).toHaveLength(names.length);
  expect(Math.max(...lines.map(displayWidth))).toBeLessThanOrEqual(100);
});
