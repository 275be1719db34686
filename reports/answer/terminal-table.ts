/** Lays a table out for a terminal. A summary drops what does not fit; any other table continues below. */
import { displayWidth, padEnd, padStart, printable, proseLines, type Style } from "../terminal-text.ts";
import type { Column, Row, Table } from "./answer.ts";
import { cellText } from "./cell-text.ts";

/** Row limit of the short form: about one screen. Our choice. */
const ROWS_MAX = 48;
const LABEL_WIDTH_MIN = 20;
const BAR_WIDTH = 12;
const GAP = "  ";

/** A column as text. */
interface PrintedColumn extends Pick<Column, "priority" | "staysWithPrevious"> {
  readonly head: readonly [string, string];
  readonly cells: ReadonlyMap<Row, string>;
  readonly pad: typeof padStart;
  readonly width: number;
}

interface Layout {
  readonly blocks: readonly (readonly PrintedColumn[])[];
  readonly gap: string;
  readonly labelWidth: number;
}

/** A table's lines. */
export function tableLines(table: Table, width: number, style: Style, isFull = true): readonly string[] {
  const { labelTitle = "", isSummary } = table;
  const groups = isFull ? table.groups : firstGroups(table.groups);
  const rows = groups.flatMap((group) => group.rows);
  const hiddenRows = table.groups.reduce((sum, group) => sum + group.rows.length, -rows.length);
  const columns = table.columns.flatMap((column, i) =>
    column.isDetail && !isFull
      ? []
      : [...(column.hasBars ? printBars(rows, i) : []), printColumn(column, rows, i, !isSummary)],
  );
  const labelWidths = rows.map(({ label }) => displayWidth(printable(label)));
  const longestLabel = labelWidths.reduce((a, b) => Math.max(a, b), displayWidth(labelTitle));
  const { blocks, gap, labelWidth } = isSummary
    ? dropColumns(columns, longestLabel, width)
    : wrapColumns(columns, longestLabel, labelWidths, width);
  const fitLabel = (label: string) => (isSummary ? shorten(printable(label), labelWidth) : printable(label));
  const body = blocks.flatMap((block, i) => {
    const line = (label: string, text: (column: PrintedColumn) => string) =>
      (
        padEnd(fitLabel(label), labelWidth) + block.map((one) => gap + one.pad(text(one), one.width)).join("")
      ).trimEnd();
    return [
      ...(i === 0 ? [] : [""]),
      ...[0, 1]
        .map((index) => line(index === 0 ? labelTitle : "", ({ head }) => head[index]))
        .filter((one) => one !== "")
        .map(style.dim),
      ...groups.flatMap(({ heading, rows }) => [
        ...(heading === "" ? [] : proseLines(heading, "", width).map(style.bold)),
        ...rows.flatMap((row) => {
          const isLong = displayWidth(fitLabel(row.label)) > labelWidth;
          const numbers = line(isLong ? "" : row.label, ({ cells }) => cells.get(row)!);
          return isLong ? [...proseLines(row.label, "", width), numbers] : [numbers];
        }),
      ]),
    ];
  });
  const notes = isSummary ? (!isFull && table.briefNotes) || table.notes : [table.notes.join(" ")];
  return [
    ...proseLines(table.caption, "", width),
    ...body,
    ...(hiddenRows > 0 ? [`… and ${hiddenRows} more rows: --full prints all.`] : []),
    ...notes.flatMap((note) => proseLines(note, isSummary ? GAP : "", width)).map(style.dim),
  ];
}

function printColumn(column: Column, rows: readonly Row[], index: number, isPrecise: boolean): PrintedColumn {
  const { title, unit, showsIntervals, hasPlainRatios, isText, hasBars } = column;
  const intervals = ({ isRatio }: Row) => (showsIntervals && !(isRatio && hasPlainRatios) ? "short" : "none");
  const plain = rows.map((row) =>
    printable(cellText(row.cells[index] ?? null, hasBars ? "short" : intervals(row), isPrecise)),
  );
  const texts = hasBars ? alignValues(plain) : plain;
  const cellWidth = widest(texts);
  const head = headLines(printable(title), printable(unit), cellWidth);
  const cells = new Map(rows.map((row, i) => [row, texts[i]]));
  return { ...column, head, cells, pad: isText ? padEnd : padStart, width: Math.max(cellWidth, widest(head)) };
}

const widest = (texts: readonly string[]): number => texts.reduce((max, one) => Math.max(max, displayWidth(one)), 0);

/** Pads the margins of texts such as "295 ±1", so that their values end below each other. */
function alignValues(texts: readonly string[]): readonly string[] {
  const margins = texts.map((text) => text.replace(/^\S*/u, ""));
  const width = widest(margins);
  return texts.map((text, i) => text + " ".repeat(width - displayWidth(margins[i])));
}

const EIGHTHS = ["", "▏", "▎", "▍", "▌", "▋", "▊", "▉"];

/** Bars start at zero, so there are none if a value is negative. */
function printBars(rows: readonly Row[], index: number): PrintedColumn[] {
  const values = rows.map(({ cells: { [index]: cell } }) => (cell && typeof cell !== "string" ? cell.value : 0));
  const largest = values.filter(Number.isFinite).reduce((a, b) => Math.max(a, b), 0);
  if (rows.length < 2 || largest === 0 || values.some((value) => !(value >= 0))) return [];
  const bar = (value: number) => {
    const eighths = Math.round(8 * BAR_WIDTH * Math.min(1, value / largest));
    return "█".repeat(Math.floor(eighths / 8)) + EIGHTHS[eighths % 8];
  };
  const cells = new Map(rows.map((row, i) => [row, bar(values[i])]));
  return [{ head: ["", ""], cells, pad: padEnd, width: BAR_WIDTH, priority: 0 }];
}

const roomBeside = (columns: readonly PrintedColumn[], gap: string, width: number): number =>
  columns.reduce((rest, one) => rest - gap.length - one.width, width);

/** Drops columns by priority until the labels fit. After that, the labels are shortened. */
function dropColumns(columns: readonly PrintedColumn[], longestLabel: number, width: number): Layout {
  const optional = columns.filter(({ priority }) => priority !== undefined).sort((a, b) => a.priority! - b.priority!);
  let kept = columns;
  for (const column of optional)
    if (roomBeside(kept, GAP, width) < longestLabel) kept = kept.filter((one) => one !== column);
  const gap = roomBeside(kept, GAP, width) < longestLabel ? " " : GAP;
  const labelWidth = Math.min(longestLabel, Math.max(LABEL_WIDTH_MIN / 2, roomBeside(kept, gap, width)));
  return { blocks: splitIntoBlocks(kept, gap, width - labelWidth), gap, labelWidth };
}

/** Cuts the middle, since variants of a protocol differ at the end. */
function shorten(label: string, width: number): string {
  const characters = [...label];
  if (characters.length <= width) return label;
  const start = Math.floor(width / 3);
  return [...characters.slice(0, start), "…", ...characters.slice(start + 1 - width)].join("");
}

/** Keeps all columns. */
function wrapColumns(
  columns: readonly PrintedColumn[],
  longestLabel: number,
  labelWidths: readonly number[],
  width: number,
): Layout {
  const roomWith = (gap: string): number => roomBeside(columns, gap, width);
  const overlong = (gap: string): number => labelWidths.filter((one) => one > roomWith(gap)).length;
  // Narrow gaps are better than a second line for most rows, or a second block.
  const isTight = (gap: string): boolean => roomWith(gap) < Math.min(LABEL_WIDTH_MIN, longestLabel);
  const savesLines = 2 * overlong(GAP) > labelWidths.length && 2 * overlong(" ") <= labelWidths.length;
  const gap = savesLines || (isTight(GAP) && !isTight(" ")) ? " " : GAP;
  const freeWidth = roomWith(gap);
  // A few long labels get lines of their own, rather than breaking the table in two.
  const labelWidth = Math.min(longestLabel, freeWidth >= LABEL_WIDTH_MIN ? freeWidth : Math.floor(0.4 * width));
  return { blocks: splitIntoBlocks(columns, gap, width - labelWidth), gap, labelWidth };
}

function splitIntoBlocks(columns: readonly PrintedColumn[], gap: string, width: number): Layout["blocks"] {
  const blocks: PrintedColumn[][] = [[]];
  for (const [i, column] of columns.entries()) {
    const block = blocks.at(-1)!;
    const joining = columns.slice(i, i + (columns[i + 1]?.staysWithPrevious ? 2 : 1));
    if (block.length > 0 && roomBeside([...block, ...joining], gap, width) < 0) blocks.push([column]);
    else block.push(column);
  }
  return blocks;
}

/** Two header lines: title, then unit. If the title is wider than the cells, its last word moves down. */
function headLines(title: string, unit: string, cellWidth: number): readonly [string, string] {
  const at = title.lastIndexOf(" ");
  if (at < 2 || displayWidth(title) <= cellWidth) return [title, unit];
  return [title.slice(0, at), `${title.slice(at + 1)} ${unit}`.trim()];
}

/** The leading groups that fit in ROWS_MAX; the first is truncated if necessary. */
function firstGroups(groups: Table["groups"]): Table["groups"] {
  let rows = 0;
  return groups.flatMap((group, i) => {
    rows += group.rows.length;
    if (rows <= ROWS_MAX) return [group];
    return i === 0 ? [{ ...group, rows: group.rows.slice(0, ROWS_MAX) }] : [];
  });
}
