/** While a sweep runs, a terminal shows its progress and a provisional table of results. */
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { sweepDisplay } from "../../src/cli/sweep-progress.ts";

beforeEach(() => {
  vi.useFakeTimers();
  vi.stubEnv("TERM", "xterm");
});
afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllEnvs();
});

/** A terminal emulator for the display's escape sequences. It neither wraps nor scrolls. */
function terminal({ columns = 80, rows = 24 } = {}) {
  const lines = [""];
  let [row, column] = [0, 0];
  // § stands for ESC. [K erases to the end of the line, [J to the end of the screen, and [nA moves n rows up, and [B one down.
  const write = (text) => {
    for (const [piece] of text.replaceAll("\u001b", "§").matchAll(/§\[[?\d]*\w|[\r\n]|[^§\r\n]+/g)) {
      if (piece === "\r") column = 0;
      else if (piece === "\n") [row, column] = [row + 1, 0];
      else if (piece === "§[K") lines[row] = lines[row].slice(0, column);
      else if (piece === "§[J") lines.splice(row);
      else if (/^§\[\d*A$/.test(piece)) row -= Number(piece.slice(2, -1) || 1);
      else if (piece === "§[B") row++;
      else if (!piece.startsWith("§")) {
        lines[row] = lines[row].slice(0, column) + piece + lines[row].slice(column + piece.length);
        column += piece.length;
      }
      if (piece !== "§[J") lines[row] ??= "";
    }
  };
  return { lines, display: sweepDisplay({ isTTY: true, columns, rows, write }, Date.now) };
}

const progress = { cells: 1, seedsDone: 1, seeds: 5, simulationsDone: 5, simulations: 25, leftS: 20 };
const tableOf = (rows) => ({
  caption: "",
  notes: [],
  columns: [{ title: "energy", unit: "J" }],
  groups: [{ heading: "", rows: Array.from({ length: rows }, (_, i) => ({ label: `row ${i}`, cells: [null] })) }],
});
const rowsIn = (lines) => lines.filter((line) => line.startsWith("row ")).length;

it("replaces the table in place, keeps notes above it, and erases it at the end", () => {
  const { lines, display } = terminal();
  display.onProvisional({ seeds: 1, table: tableOf(5) });
  display.onProgress(progress);
  expect(rowsIn(lines)).toBe(5);
  expect(lines[1]).toMatch(/^Provisional.* 1 seed/);
  display.log("A note.");
  display.onProvisional({ seeds: 2, table: tableOf(3) });
  vi.advanceTimersByTime(1000);
  expect(rowsIn(lines)).toBe(3);
  expect(lines[2]).toMatch(/^Provisional.* 2 seeds/);
  display.clear();
  vi.advanceTimersByTime(1000);
  expect(lines).toEqual(["A note.", ""]);
});

it.each([
  [80, 10],
  [20, 5],
  [12, 2],
])("fits %i columns and %i rows", (columns, rows) => {
  const { lines, display } = terminal({ columns, rows });
  display.onProvisional({ seeds: 1, table: tableOf(100) });
  display.onProgress(progress);
  expect(lines.length).toBe(rows - 1);
  expect(Math.max(...lines.map(({ length }) => length))).toBeLessThanOrEqual(columns);
});

it("counts the time left down between results, and drops an estimate that has run out", () => {
  const { lines, display } = terminal();
  display.onProgress(progress);
  vi.advanceTimersByTime(5000);
  expect(lines[0]).toContain("15 s left");
  vi.advanceTimersByTime(16_000);
  expect(lines[0]).not.toMatch(/\d s left/);
});

it("requests no provisional table if stderr is not a terminal", () => {
  expect(sweepDisplay({ isTTY: false }).onProvisional).toBeUndefined();
});

it("keeps changing while no result arrives, and shows the share of the running simulations", () => {
  const { lines, display } = terminal();
  display.onProgress({ ...progress, seedsDone: 0, simulationsDone: 0, done: 0.129, leftS: undefined });
  expect(lines[0]).toContain("12 %");
  const shown = Array.from({ length: 5 }, () => vi.advanceTimersByTime(2000) && lines[0]);
  expect(new Set(shown).size).toBe(5);
  display.clear();
});
