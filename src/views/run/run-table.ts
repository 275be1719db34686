/** Formats a run's result as a terminal table: protocols side by side, with ratios to a reference. */

import { NOT_AVAILABLE } from "../../../reports/number-format.ts";
import {
  displayWidth,
  padEnd,
  padStart,
  printable,
  resolveTerminal,
  type Style,
  type TableOptions,
  truncate,
  wrap,
} from "../../../reports/terminal-text.ts";
import type { RunResult } from "../../run/result.ts";
import { buildComparison, type Comparison } from "./comparison.ts";
import type { Row } from "./row-builder.ts";
import { formatRunNotes } from "./run-notes.ts";

/** Space before each column. */
const GAP = "  ";

/** One protocol's values, or its ratios to the reference. */
interface Column {
  readonly title: string;
  readonly cell: (row: Row) => string;
  readonly isRatio: boolean;
}

/** Adjacent columns with their widths; longer titles are truncated. */
interface Block {
  readonly columns: readonly Column[];
  readonly widths: readonly number[];
}

/**
 * Splits the columns into as few blocks as fit in `available` characters. A protocol stays next to its ratio, and each block repeats the
 * reference if three columns fit.
 */
function columnBlocks(comparison: Comparison, available: number): readonly Block[] {
  const rows = comparison.sections.flatMap((section) => section.rows);
  const pairs = comparison.protocols.map((_, index) => protocolColumns(comparison, index));
  if (fullWidth(pairs.flat(), rows) <= available) return [layOutBlock(pairs.flat(), rows, available)];
  const reference = pairs[comparison.reference]!;
  const others = pairs.filter((pair) => pair !== reference);
  const isRepeated = others.every((pair) => minimumWidth([...reference, ...pair], rows) <= available);
  const start = isRepeated ? reference : [];
  const groups: (readonly Column[])[] = [];
  for (const pair of isRepeated ? others : pairs) {
    const last = groups.at(-1);
    const joined = [...(last ?? []), ...pair];
    if (last !== undefined && fullWidth(joined, rows) <= available) groups[groups.length - 1] = joined;
    else groups.push([...start, ...pair]);
  }
  return groups.map((columns) => layOutBlock(columns, rows, available));
}

function protocolColumns({ protocols, reference }: Comparison, index: number): readonly Column[] {
  const name = printable(protocols[index]!);
  const values: Column = { title: name, cell: (row) => row.shown[index]!, isRatio: false };
  if (index === reference) return [values];
  const title = `÷ ${printable(protocols[reference]!)}`;
  return [values, { title, cell: (row) => row.ratios[index]!, isRatio: true }];
}

/** Cells are never truncated. Titles share the remaining width, narrowest first. */
function layOutBlock(columns: readonly Column[], rows: readonly Row[], available: number): Block {
  const widths = columns.map((column) => cellsWidth(column, rows));
  let room = available - totalWidth(widths);
  for (; room > 0; room--) {
    const truncated = columns.flatMap(({ title }, i) => (displayWidth(title) > widths[i]! ? [i] : []));
    if (truncated.length === 0) break;
    widths[truncated.reduce((narrowest, i) => (widths[i]! < widths[narrowest]! ? i : narrowest))]++;
  }
  return { columns, widths };
}

/** Width with full titles. */
function fullWidth(columns: readonly Column[], rows: readonly Row[]): number {
  return totalWidth(columns.map((column) => Math.max(displayWidth(column.title), cellsWidth(column, rows))));
}

/** Width with titles truncated to their cells. */
function minimumWidth(columns: readonly Column[], rows: readonly Row[]): number {
  return totalWidth(columns.map((column) => cellsWidth(column, rows)));
}

function totalWidth(widths: readonly number[]): number {
  return widths.reduce((sum, width) => sum + GAP.length + width, 0);
}

function cellsWidth(column: Column, rows: readonly Row[]): number {
  return Math.max(...rows.map((row) => displayWidth(column.cell(row))));
}

/** On narrower terminals, lines are left to wrap. */
const MIN_WIDTH = 40;
const MAX_WIDTH = 160;

/** Returns the notes on settings, all metrics, digests and assumptions, with a final newline. */
export function metricsText(result: RunResult, options: TableOptions = {}): string {
  const { width: requested, style } = resolveTerminal(options);
  const width = Math.min(Math.max(requested, MIN_WIDTH), MAX_WIDTH);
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
  const assumptions = result.assumptions.flatMap((text) => wrap(`- ${printable(text)}`, width - 2, "  "));
  return [
    "",
    style.bold(`Digest (resonance-sim ${printable(result.version)}, the same on every machine)`),
    ...digests,
    ...(assumptions.length === 0 ? [] : ["", style.bold("Assumptions"), ...assumptions.map((line) => `  ${line}`)]),
  ];
}
