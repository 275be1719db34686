/** Lays a table out for a terminal. Where it does not fit, intervals go below their values, or else columns continue in a block below. */

import { displayWidth, padEnd, padStart, printable, proseLines, type Style } from "../terminal-text.ts";
import type { Cell, Column, Row, Table } from "./answer.ts";
import { cellParts, formatMeasured, hasWideInterval } from "./cell-text.ts";
import { isPrecise, rowsWithoutRepeats } from "./short-form.ts";

/** Row limit of the short form: about one screen. Our choice. */
const ROWS_MAX = 48;
const LABEL_WIDTH_MIN = 20;
/** Keys that take more of the width than this get lines of their own. Our choice. */
const KEYS_SHARE_MAX = 0.7;
/** A first key that is longer stands above its rows. Our choice. */
const FIRST_KEY_WIDTH_MAX = 28;
const BAR_WIDTH = 12;
const GAP = "  ";

/** A column as text. */
interface PrintedColumn
  extends Partial<Pick<Column, "title" | "unit" | "staysWithPrevious" | "sharesHead" | "mayBeOmitted">> {
  readonly isBars?: true;
  readonly head: readonly string[];
  readonly cells: ReadonlyMap<Row, string>;
  /** The intervals, if they have lines of their own. */
  readonly below?: ReadonlyMap<Row, string>;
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
  const shown = isFull ? table.groups : firstGroups(table.groups);
  const { titles, groups } = printLabels({ ...table, groups: shown });
  const rows = groups.flatMap((group) => group.rows);
  const hiddenRows = table.groups.reduce((sum, group) => sum + group.rows.length, -rows.length);
  const print = (some: readonly Column[], isStacked = false): readonly PrintedColumn[] =>
    some
      .flatMap((column, i) => [
        ...(column.hasBars ? printBars(rows, i) : []),
        printColumn(column, rows, i, { isPrecise: isPrecise(table, column), showsAll: isFull || i === 0, isStacked }),
      ])
      .map(shareHead);
  const labelWidths = rows.map(({ label }) => displayWidth(label));
  const longestLabel = labelWidths.reduce((a, b) => Math.max(a, b), widest(titles));
  const fits = (some: readonly PrintedColumn[], gap = GAP): boolean => roomBeside(some, gap, width) >= longestLabel;
  const fitsNarrow = (some: readonly PrintedColumn[]): boolean => fits(withoutBars(some).map(narrow), " ");
  const all = print(table.columns);
  const whole = isFull || fits(all) ? all : all.filter(({ mayBeOmitted }) => !mayBeOmitted);
  const leaner = () => [false, true].map((isStacked) => print(table.columns.map(omitIntervals), isStacked));
  const columns = isFull || fitsNarrow(whole) ? whole : (leaner().find(fitsNarrow) ?? whole);
  const plain = fits(columns) ? columns : withoutBars(columns);
  const kept = table.keyTitles && !fits(plain) && fitsNarrow(plain) ? plain.map(narrow) : plain;
  const { blocks, gap, labelWidth } =
    table.keyTitles && longestLabel <= KEYS_SHARE_MAX * width
      ? layOutBesideKeys(kept, longestLabel, width)
      : wrapColumns(kept, longestLabel, labelWidths, width);
  const isLongTitle = widest(titles) > labelWidth;
  const labelHead = isLongTitle ? [] : kept === plain ? titles : ["", ...titles];
  const body = blocks.flatMap((block, i) => {
    const line = (label: string, text: (column: PrintedColumn) => string) =>
      block
        .reduce(
          (left, column) => {
            // A shared head reaches into the space above the previous column.
            const excess = Math.max(0, displayWidth(text(column)) - column.width);
            return (left + gap).slice(0, left.length + gap.length - excess) + column.pad(text(column), column.width);
          },
          padEnd(label, labelWidth),
        )
        .trimEnd();
    return [
      ...(i === 0 ? [] : [""]),
      ...(isLongTitle
        ? proseLines((table.keyTitles ?? titles).filter(Boolean).join(", "), "", width).map(style.dim)
        : []),
      ...[0, 1, 2]
        .map((index) => line(labelHead[index] ?? "", ({ head }) => head[index] ?? ""))
        .filter((part) => part !== "")
        .map(style.dim),
      ...groups.flatMap(({ heading, rows }) => [
        ...(heading === "" ? [] : proseLines(heading, "", width).map(style.bold)),
        ...rows.flatMap((row) => {
          if (row.isRatio && block.every(({ cells }) => cells.get(row)!.trim() === "")) return [];
          const isLong = displayWidth(row.label) > labelWidth;
          const numbers = line(isLong ? "" : row.label, ({ cells }) => cells.get(row)!);
          const intervals = line("", ({ below }) => below?.get(row) ?? "");
          return [
            ...(isLong ? proseLines(row.label, "", width) : []),
            numbers,
            ...(intervals === "" ? [] : [intervals]),
          ];
        }),
      ]),
    ];
  });
  const { isSummary } = table;
  const notes = isSummary ? table.notes : [table.notes.join(" ")];
  return [
    ...proseLines(table.caption, "", width),
    ...body,
    ...(hiddenRows > 0 ? [`… and ${hiddenRows} more rows: --full prints all.`] : []),
    ...notes.flatMap((note) => proseLines(note, isSummary ? GAP : "", width)).map(style.dim),
  ];
}

const withoutBars = (columns: readonly PrintedColumn[]): readonly PrintedColumn[] =>
  columns.filter(({ isBars }) => !isBars);

/** Prints the first line that two heads share only above the second column. */
function shareHead(column: PrintedColumn, i: number, all: readonly PrintedColumn[]): PrintedColumn {
  const shares = (at: number): boolean => all[at]?.sharesHead === true && all[at].head[0] === all[at - 1]?.head[0];
  const width = Math.max(displayWidth(column.head[1]), widestCell(column));
  if (shares(i)) return { ...column, width, staysWithPrevious: true };
  return shares(i + 1) ? { ...column, width, head: ["", column.head[1]] } : column;
}

function omitIntervals(column: Column): Column {
  const { showsIntervals: _, ...bare } = column;
  return column.mayOmitIntervals ? bare : column;
}

/** Makes the labels printable. A table's keys become its labels, aligned below their titles. */
function printLabels(table: Table): Pick<Table, "groups"> & { readonly titles: readonly string[] } {
  const { keyTitles, labelTitle = "", groups } = table;
  if (keyTitles === undefined) {
    const print = (row: Row): Row => ({ ...row, label: printable(row.label) });
    return {
      titles: [printable(labelTitle)],
      groups: groups.map((group) => ({ ...group, rows: group.rows.map(print) })),
    };
  }
  const rows = table.repeatsKeys ? groups.flatMap((group) => group.rows) : rowsWithoutRepeats(table);
  const isHeading =
    keyTitles.length > 1 && widest(rows.map(({ keys }) => (keys!.length > 1 ? keys![0] : ""))) > FIRST_KEY_WIDTH_MAX;
  const body = rows.map(({ keys }) =>
    keys!.map((key, i) => (isHeading && i === 0 && keys!.length > 1 ? "" : printable(key))),
  );
  const heads = keyTitles.map((title, i) => headLines(printable(title), "", widest(body.map((keys) => keys[i] ?? ""))));
  const lines = [...[0, 1].map((line) => heads.map((head) => head[line])), ...body];
  // A last key may run on into the columns after it.
  const widths = keyTitles.map((_, i) => widest(lines.map((keys) => (i < keys.length - 1 ? keys[i] : ""))));
  const [top, bottom, ...labels] = lines.map((keys) =>
    keys
      .map((key, i) => (i < keys.length - 1 ? padEnd(key, widths[i]) : key))
      .join(GAP)
      .trimEnd(),
  );
  return {
    titles: [top, bottom],
    groups: rows.map((row, i) => ({
      heading: body[i][0] === "" ? row.keys![0] : "",
      rows: [{ ...row, label: labels[i] }],
    })),
  };
}

interface CellStyle {
  readonly isPrecise: boolean;
  /** Whether a lopsided interval, which takes much room, is shown even where it is narrow. */
  readonly showsAll: boolean;
  /** Whether intervals go below their values. */
  readonly isStacked: boolean;
}

function printColumn(
  column: Column,
  rows: readonly Row[],
  index: number,
  { isPrecise, showsAll, isStacked }: CellStyle,
): PrintedColumn {
  const { title, unit, showsIntervals, hasPlainRatios, isText, id } = column;
  const isWorthRoom = (cell: Cell): boolean =>
    cell === null ||
    typeof cell === "string" ||
    showsAll ||
    cell.mark !== undefined ||
    hasWideInterval(cell, column) ||
    formatMeasured(cell, isPrecise).margin !== undefined;
  const parts = rows.map(({ isRatio, cells: { [index]: cell = null } }) => {
    const hasInterval = showsIntervals && !(isRatio && hasPlainRatios) && isWorthRoom(cell);
    return cellParts(cell, hasInterval ? "short" : "none", isPrecise).map(printable);
  });
  const plain = parts.map(([value, interval]) => (isStacked || interval === "" ? value : `${value} ${interval}`));
  const intervals = parts.map(([, interval]) => (isStacked ? interval : ""));
  const texts = id !== undefined && showsIntervals ? alignValues(plain) : plain;
  const cellWidth = widest([...texts, ...intervals]);
  const head = headLines(printable(title), printable(unit), cellWidth);
  const [cells, below] = [texts, intervals].map((some) => new Map(rows.map((row, i) => [row, some[i]])));
  return { ...column, head, cells, below, pad: isText ? padEnd : padStart, width: Math.max(cellWidth, widest(head)) };
}

/** The width of a column without its head. */
const widestCell = ({ cells, below }: PrintedColumn): number => widest([...cells.values(), ...(below?.values() ?? [])]);

const widest = (texts: readonly string[]): number => texts.reduce((max, text) => Math.max(max, displayWidth(text)), 0);

/** Pads the margins of texts such as "295 ±1", so that their values end below each other. */
function alignValues(texts: readonly string[]): readonly string[] {
  const margins = texts.map((text) => text.replace(/^\S*/u, ""));
  const width = widest(margins);
  return texts.map((text, i) => text + " ".repeat(width - displayWidth(margins[i])));
}

const EIGHTHS = ["", "▏", "▎", "▍", "▌", "▋", "▊", "▉"];

/** Bars start at zero, so there are none if a value is negative. */
function printBars(rows: readonly Row[], index: number): PrintedColumn[] {
  const values = rows.map(({ isRatio, cells: { [index]: cell } }) =>
    !isRatio && cell && typeof cell !== "string" ? cell.value : 0,
  );
  const largest = values.filter(Number.isFinite).reduce((a, b) => Math.max(a, b), 0);
  if (rows.length < 2 || largest === 0 || values.some((value) => !(value >= 0))) return [];
  const bar = (value: number) => {
    const eighths = Math.round(8 * BAR_WIDTH * Math.min(1, value / largest));
    return "█".repeat(Math.floor(eighths / 8)) + EIGHTHS[eighths % 8];
  };
  const cells = new Map(rows.map((row, i) => [row, bar(values[i])]));
  return [{ head: ["", ""], cells, pad: padEnd, width: BAR_WIDTH, isBars: true }];
}

const roomBeside = (columns: readonly PrintedColumn[], gap: string, width: number): number =>
  columns.reduce((rest, column) => rest - gap.length - column.width, width);

/** Gives a column's unit a third line of its own. */
function narrow(column: PrintedColumn): PrintedColumn {
  const cellWidth = widestCell(column);
  const [first, second] = headLines(printable(column.title ?? ""), "", cellWidth);
  const head = [...(second === "" ? ["", first] : [first, second]), printable(column.unit ?? "")];
  return { ...column, head, width: Math.max(cellWidth, widest(head)) };
}

/** Narrow gaps are better than a second block. */
function layOutBesideKeys(columns: readonly PrintedColumn[], labelWidth: number, width: number): Layout {
  const gap = [GAP, " "].find((separator) => roomBeside(columns, separator, width) >= labelWidth) ?? GAP;
  return { blocks: splitIntoBlocks(columns, gap, width - labelWidth), gap, labelWidth };
}

function wrapColumns(
  columns: readonly PrintedColumn[],
  longestLabel: number,
  labelWidths: readonly number[],
  width: number,
): Layout {
  const roomWith = (gap: string): number => roomBeside(columns, gap, width);
  const overlong = (gap: string): number => labelWidths.filter((labelWidth) => labelWidth > roomWith(gap)).length;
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
  if (at < 3 || displayWidth(title) <= cellWidth) return [title, unit];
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
