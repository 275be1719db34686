/** Which columns stand next to each other, and how wide they are. */
import type { Row } from "./row-maker.ts";
import type { Comparison } from "./rows.ts";
import { printable, displayWidth } from "./text.ts";

/** Space before each column. */
export const GAP = "  ";

/** One protocol's values, or its ratios to the reference. */
export interface Column {
  readonly title: string;
  readonly cell: (row: Row) => string;
  readonly isRatio: boolean;
}

/** Adjacent columns with their widths; longer titles are truncated. */
export interface Block {
  readonly columns: readonly Column[];
  readonly widths: readonly number[];
}

/**
 * Splits the columns into as few blocks as fit in `available` characters. A protocol stays next to its ratio, and each block repeats the
 * reference if three columns fit.
 */
export function columnBlocks(comparison: Comparison, available: number): readonly Block[] {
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
  for (let isWider = true; room > 0 && isWider; ) {
    const wanting = columns.flatMap(({ title }, i) => (displayWidth(title) > widths[i]! ? [i] : []));
    const narrowest = Math.min(...wanting.map((i) => widths[i]!));
    const next = wanting.find((i) => widths[i] === narrowest);
    isWider = next !== undefined;
    if (next !== undefined) widths[next] = narrowest + 1;
    room--;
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
