/** An answer as text for a terminal. */
import { sequenceText } from "../sequence/text.ts";
import {
  displayWidth,
  padEnd,
  padStart,
  printable,
  proseLines,
  resolveTerminal,
  type Style,
  type TableOptions,
} from "../terminal-text.ts";
import { type Answer, type Row, type Section, type Table, titleLine } from "./answer.ts";
import { cellText } from "./cell-text.ts";

export interface TerminalOptions extends TableOptions {
  /** Whether details are printed, and all rows. */
  readonly isFull?: boolean;
}

/** Row limit of the short form: about one screen. Our choice. */
const ROWS_MAX = 48;
const LABEL_WIDTH_MIN = 20;

/** The answer, ending with a newline. Its warnings are included. */
export function answerText(answer: Answer, { isFull = false, ...options }: TerminalOptions = {}): string {
  const { width, style, prose } = resolveTerminal(options);
  const isShown = ({ isDetail }: { readonly isDetail?: true }) => isFull || isDetail !== true;
  const [main, ...others] = answer.tables.filter(isShown);
  const table = (one: Table) => tableLines(one, width, style, isFull);
  const paragraphs = [
    [...prose(titleLine(answer)).map(style.bold), ...(main === undefined ? [] : table(main))],
    [...prose(answer.headline.join(" ")).map(style.bold), ...prose(answer.method).map(style.dim)],
    ...others.map(table),
    ...answer.sections.filter(isShown).map((section) => sectionLines(section, width, style)),
    answer.warnings.flatMap((one) => prose(`Warning: ${one}`)),
  ].filter((paragraph) => paragraph.length > 0);
  const lines = [
    ...paragraphs.flatMap((paragraph, i) => (i === 0 ? paragraph : ["", ...paragraph])),
    ...answer.figures.map(({ title, path }) => printable(`${title}: ${path}`)),
    // Commands are not wrapped, so that they can be copied.
    ...answer.next.map(({ purpose, command }) => printable(`${purpose}: ${command}`)),
    ...prose(answer.validation ?? "").map(style.dim),
  ];
  return lines.map((line) => `${line}\n`).join("");
}

/** Lines are indented below a title. */
function sectionLines(section: Section, width: number, style: Style): readonly string[] {
  const { title, lines, isPreformatted, diagram } = section;
  const body = (diagram ? sequenceText(diagram) : lines).flatMap((line) =>
    isPreformatted ? line.replace(/\p{Cc}+/gu, " ") : proseLines(line, "  ", Math.min(width, 100) - 2),
  );
  return title === "" ? body : [style.bold(printable(title)), ...body.map((line) => `  ${line}`.trimEnd())];
}

/** A table's lines. Columns that do not fit the width continue in a block below. */
export function tableLines(table: Table, width: number, style: Style, isFull = true): readonly string[] {
  const { labelTitle = "" } = table;
  const groups = isFull ? table.groups : firstGroups(table.groups);
  const rows = groups.flatMap((group) => group.rows);
  const hiddenRows = table.groups.reduce((sum, group) => sum + group.rows.length, -rows.length);
  const columns = table.columns.map(({ title, unit, showsIntervals, hasPlainRatios, isText }, i) => {
    const intervals = ({ isRatio }: Row) => (showsIntervals && !(isRatio && hasPlainRatios) ? "short" : "none");
    const cells = new Map(rows.map((row) => [row, printable(cellText(row.cells[i] ?? null, intervals(row)))]));
    const cellWidth = [...cells.values()].reduce((max, cell) => Math.max(max, displayWidth(cell)), 0);
    const head = headLines(printable(title), printable(unit), cellWidth);
    return { head, cells, pad: isText ? padEnd : padStart, width: Math.max(cellWidth, ...head.map(displayWidth)) };
  });
  const longestLabel = rows.reduce(
    (max, { label }) => Math.max(max, displayWidth(printable(label))),
    displayWidth(labelTitle),
  );
  const roomWith = (gap: string): number => columns.reduce((rest, one) => rest - gap.length - one.width, width);
  const overlong = (gap: string): number => rows.filter(({ label }) => displayWidth(label) > roomWith(gap)).length;
  // Narrow gaps are better than a second line for most rows, or a second block.
  const isTight = (gap: string): boolean => roomWith(gap) < Math.min(LABEL_WIDTH_MIN, longestLabel);
  const savesLines = 2 * overlong("  ") > rows.length && 2 * overlong(" ") <= rows.length;
  const gap = savesLines || (isTight("  ") && !isTight(" ")) ? " " : "  ";
  const freeWidth = roomWith(gap);
  // A few long labels get lines of their own, rather than breaking the table in two.
  const labelWidth = Math.min(longestLabel, freeWidth >= LABEL_WIDTH_MIN ? freeWidth : Math.floor(0.4 * width));
  const blocks: (typeof columns)[] = [[]];
  let usedWidth = labelWidth;
  for (const [i, column] of columns.entries()) {
    const nextWidth = table.columns[i + 1]?.staysWithPrevious ? gap.length + columns[i + 1].width : 0;
    if (usedWidth > labelWidth && usedWidth + gap.length + column.width + nextWidth > width) {
      blocks.push([]);
      usedWidth = labelWidth;
    }
    blocks.at(-1)!.push(column);
    usedWidth += gap.length + column.width;
  }
  const body = blocks.flatMap((block, i) => {
    const line = (label: string, text: (column: (typeof columns)[number]) => string) =>
      (
        padEnd(printable(label), labelWidth) + block.map((one) => gap + one.pad(text(one), one.width)).join("")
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
          const isLong = displayWidth(printable(row.label)) > labelWidth;
          const numbers = line(isLong ? "" : row.label, ({ cells }) => cells.get(row)!);
          return isLong ? [...proseLines(row.label, "", width), numbers] : [numbers];
        }),
      ]),
    ];
  });
  return [
    ...proseLines(table.caption, "", width),
    ...body,
    ...(hiddenRows > 0 ? [`… and ${hiddenRows} more rows: --full prints all.`] : []),
    ...proseLines(table.notes.join(" "), "", width).map(style.dim),
  ];
}

/** Two header lines: title, then unit. If the title is wider than the cells, its last word moves down. */
function headLines(title: string, unit: string, cellWidth: number): readonly [string, string] {
  const at = title.lastIndexOf(" ");
  if (at < 0 || displayWidth(title) <= cellWidth) return [title, unit];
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
