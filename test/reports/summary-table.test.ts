import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { tableLines } from "../../reports/answer/terminal-table.ts";
import { displayWidth, PLAIN } from "../../reports/terminal-text.ts";
import { checkProperty } from "../support/properties.ts";

const columns = [
  { title: "objective", unit: "days", showsIntervals: true, hasBars: true },
  { title: "limited", unit: "" },
  { title: "third", unit: "" },
  { title: "fourth", unit: "" },
];

function linesOf(rows, width, isSummary = true) {
  const cells = (value) => columns.map(() => ({ value, low: 0.9 * value, high: 1.1 * value }));
  const groups = [{ heading: "", rows: rows.map(([label, value]) => ({ label, keys: [label], cells: cells(value) })) }];
  const table = { id: "best", caption: "", columns, groups, notes: [] };
  return tableLines(isSummary ? { ...table, isSummary, keyTitles: [""] } : table, width, PLAIN);
}

describe("a summary in a terminal", () => {
  const rowsWithLabelsUpTo = (max) => {
    // A long label wraps between its words.
    const label = fc.integer({ min: 1, max }).map((length) => `${"x".repeat(64)} `.repeat(2).slice(0, length));
    return fc.array(fc.tuple(label, fc.integer({ min: 0, max: 1e6 })), { minLength: 1 });
  };

  it("keeps every column within 80 characters, however long the labels are", async () => {
    await fc.assert(
      fc.property(rowsWithLabelsUpTo(120), (rows) => {
        const lines = linesOf(rows, 80);
        expect(Math.max(...lines.map(displayWidth))).toBeLessThanOrEqual(80);
        for (const { title } of columns) expect(lines.join()).toContain(title);
      }),
    );
  });

  it("keeps labels of up to 70 % of the width beside their figures, unlike other tables", async () => {
    const hasNoLoneLabel = (isSummary) =>
      fc.property(rowsWithLabelsUpTo(56), (rows) => !linesOf(rows, 80, isSummary).some((line) => /^x+$/.test(line)));
    await fc.assert(hasNoLoneLabel(true));
    expect((await checkProperty(hasNoLoneLabel(false))).failed).toBe(true);
  });

  it("omits optional intervals only where that saves a block, and never in the full form", () => {
    const optional = columns.map((one, i) =>
      i === 1 ? { ...one, showsIntervals: true, mayOmitIntervals: true } : one,
    );
    const cells = columns.map(() => ({ value: 1e5, low: 9e4, high: 11e4 }));
    const groups = [{ heading: "", rows: [{ label: "a", keys: ["a"], cells }] }];
    const table = { id: "best", caption: "", columns: optional, groups, notes: [], keyTitles: [""] };
    const stagesOf = (isFull) => {
      const texts = Array.from({ length: 54 }, (_, i) => tableLines(table, 85 - i, PLAIN, isFull).join("\n"));
      return [
        ...new Set(texts.map((text) => `${text.includes("\n\n") ? "split" : "whole"}, ${text.match(/±/g).length} ±`)),
      ];
    };
    expect(stagesOf(false)).toEqual(["whole, 2 ±", "whole, 1 ±", "split, 2 ±"]);
    expect(stagesOf(true)).toEqual(["whole, 2 ±", "split, 2 ±"]);
  });

  it("drops the bars first, and then continues in a second block", () => {
    const layoutAt = (width) => {
      const text = linesOf(Object.entries({ a: 100, b: 50 }), width).join("\n");
      return `${text.split("\n\n").length} ${text.includes("█") ? "with" : "without"} bars`;
    };
    const stages = new Set(Array.from({ length: 55 }, (_, i) => layoutAt(80 - i)));
    expect([...stages]).toEqual(["1 with bars", "1 without bars", "2 without bars"]);
  });

  it("draws bars in proportion to the values", () => {
    const lines = linesOf(
      [
        ["a", 100],
        ["b", 50],
        ["c", 0],
      ],
      80,
    );
    expect(lines.slice(2).map((line) => line.split("█").length - 1)).toEqual([12, 6, 0]);
  });
});
