/** Formats a run's result as a terminal table: protocols side by side, with ratios to a reference. */
import type { RunResult } from "../src/experiment/result.ts";
import { type Column, columnBlocks, GAP } from "./columns.ts";
import { formatRunNotes } from "./notes.ts";
import { NOT_AVAILABLE } from "./number.ts";
import type { Row } from "./row-maker.ts";
import { type Comparison, buildComparison } from "./rows.ts";
import { truncate, padEnd, padStart, printable, type Style, type TableOptions, resolveTerminal, displayWidth, wrap } from "./text.ts";

/** On narrower terminals, lines are left to wrap. */
const MIN_WIDTH = 40;
const MAX_WIDTH = 160;

/** Returns the notes on settings, all metrics, digests and assumptions, with a final newline. */
export function metricsText(result: RunResult, options: TableOptions = {}): string {
  const { width: wanted, style } = resolveTerminal(options);
  const width = Math.min(Math.max(wanted, MIN_WIDTH), MAX_WIDTH);
  const comparison = buildComparison(result);
  const notes = formatRunNotes(result).flatMap((note) => wrap(printable(note), width, "  "));
  const lines = [
    ...(notes.length === 0 ? [] : ["", ...notes]),
    ...body(comparison, width, style),
    ...footer(result, width, style),
  ];
  return `${lines.join("\n")}\n`;
}

function body(comparison: Comparison, width: number, style: Style): readonly string[] {
  const rows = comparison.sections.flatMap(({ rows }) => rows);
  const labelWidth = Math.max(...rows.map((row) => displayWidth(label(row))));
  return columnBlocks(comparison, width - labelWidth).flatMap(({ columns, widths }) => {
    const titles = columns.map(({ title }, i) => GAP + padStart(truncate(title, widths[i]!), widths[i]!));
    const parts = comparison.sections.flatMap((section) => [
      "",
      style.bold(section.title),
      ...section.rows.map((row) => {
        const cells = columns.map((column, i) => formatCell(column, row, widths[i]!, style));
        return (padEnd(label(row), labelWidth) + cells.join("")).trimEnd();
      }),
    ]);
    return ["", style.bold(padEnd("", labelWidth) + titles.join("")), ...parts];
  });
}

function formatCell(column: Column, row: Row, width: number, style: Style): string {
  const text = column.cell(row);
  const padded = GAP + padStart(text, width);
  return column.isRatio || text === NOT_AVAILABLE ? style.dim(padded) : padded;
}

function label({ label, unit }: Row): string {
  return `  ${printable(label)}${unit === "" ? "" : `, ${unit}`}`;
}

function footer(result: RunResult, width: number, style: Style): readonly string[] {
  const names = Object.keys(result.protocols).map(printable);
  const longest = Math.max(...names.map(displayWidth));
  const digests = Object.values(result.protocols).map(({ digest }, i) => `  ${padEnd(names[i]!, longest)}  ${digest}`);
  return [
    "",
    style.bold(`Digest (resonance-sim ${printable(result.version)}, the same on every machine)`),
    ...digests,
    ...bulletList("Assumptions", result.assumptions, width, style),
  ];
}

function bulletList(title: string, list: readonly string[], width: number, style: Style): readonly string[] {
  if (list.length === 0) return [];
  return [
    "",
    style.bold(title),
    ...list.flatMap((text) => wrap(`- ${printable(text)}`, width - 2, "  ").map((l) => `  ${l}`)),
  ];
}
