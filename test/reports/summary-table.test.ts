import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { tableLines } from "../../reports/answer/terminal-table.ts";
import { displayWidth, PLAIN } from "../../reports/terminal-text.ts";

const columns = [
  { title: "objective", unit: "days", showsIntervals: true, hasBars: true },
  { title: "limited", unit: "" },
  { title: "major", unit: "", priority: 1 },
  { title: "minor", unit: "", priority: -1 },
];

function linesOf(rows, width, isSummary = true) {
  const cells = (value) => columns.map(() => ({ value, low: 0.9 * value, high: 1.1 * value }));
  const groups = [{ heading: "", rows: rows.map(([label, value]) => ({ label, cells: cells(value) })) }];
  return tableLines({ id: "best", caption: "", columns, groups, notes: [], isSummary }, width, PLAIN);
}

describe("a summary in a terminal", () => {
  const label = fc.integer({ min: 1, max: 120 }).map((length) => "x".repeat(length));
  const rows = fc.array(fc.tuple(label, fc.integer({ min: 0, max: 1e6 })), { minLength: 1 });
  const hasOneLinePerRow = (isSummary) =>
    fc.property(rows, (some) => {
      const lines = linesOf(some, 80, isSummary);
      expect(lines).toHaveLength(2 + some.length);
      expect(Math.max(...lines.map(displayWidth))).toBeLessThanOrEqual(80);
      expect(lines[0]).toMatch(/objective +limited/);
    });

  it("gives each row one line of at most 80 columns, unlike other tables", () => {
    fc.assert(hasOneLinePerRow(true));
    expect(fc.check(hasOneLinePerRow(false)).failed).toBe(true);
  });

  it("drops minor columns, then the bars, then major columns", () => {
    const shownAt = (width) => {
      const text = linesOf(
        [
          ["a", 100],
          ["b", 50],
        ],
        width,
      ).join("");
      return ["minor", "█", "major"].filter((part) => text.includes(part)).join(" ");
    };
    const stages = new Set(Array.from({ length: 55 }, (_, i) => shownAt(80 - i)));
    expect([...stages]).toEqual(["minor █ major", "█ major", "major", ""]);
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
