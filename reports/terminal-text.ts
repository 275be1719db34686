/** Terminal text: wrapping, padding, colour and tables. */

export interface Style {
  readonly bold: (text: string) => string;
  readonly dim: (text: string) => string;
}

export const PLAIN: Style = { bold: (text) => text, dim: (text) => text };
/** ECMA-48 select graphic rendition. */
export const COLOURED: Style = {
  bold: (text) => `\u001b[1m${text}\u001b[22m`,
  dim: (text) => `\u001b[2m${text}\u001b[22m`,
};

/** Terminal output options. */
export interface TableOptions {
  /** Terminal width in columns. Default: 100. Protocols that do not fit continue in another block below. */
  readonly width?: number;
  /** Whether to style titles and ratios with ANSI escape sequences. Default: false. */
  readonly colour?: boolean;
}

/** Also the maximum width of prose, for readability. */
const DEFAULT_WIDTH = 100;

/** Returns the width, style and prose wrapper for these options. */
export function resolveTerminal({ width = DEFAULT_WIDTH, colour = false }: TableOptions = {}) {
  const prose = (text: string) => proseLines(text, "", width);
  return { width, style: colour ? COLOURED : PLAIN, prose };
}

/** Sanitises and wraps text that may contain user input. */
export function proseLines(text: string, indent = "", width = DEFAULT_WIDTH): readonly string[] {
  return wrap(printable(text), Math.min(width, DEFAULT_WIDTH), indent);
}

/** Removes control characters, so that scenario text cannot inject terminal commands. */
export function printable(text: string): string {
  return text.replace(/\p{Cc}+/gu, " ").trim();
}

/** The main blocks that are Wide or Fullwidth in Unicode's East Asian Width (UAX #11), and emoji. A flag is two narrow code points. */
const WIDE =
  /[\u1100-\u115f\u2e80-\u303e\u3041-\ua4cf\ua960-\ua97f\uac00-\ud7a3\uf900-\ufaff\ufe10-\ufe19\ufe30-\ufe6f\uff01-\uff60\uffe0-\uffe6\u{20000}-\u{3fffd}]|(?!\p{RI})\p{Emoji_Presentation}/u;
/** Combining marks, format characters, and the vowels and finals of decomposed Hangul. */
const ZERO_WIDTH = /[\p{Mn}\p{Me}\p{Cf}\u1160-\u11ff]/u;

function columnsOf(character: string): number {
  if (character < "\u0300") return 1;
  return ZERO_WIDTH.test(character) ? 0 : WIDE.test(character) ? 2 : 1;
}

/** Returns the width in a terminal's columns. */
export function displayWidth(text: string): number {
  let width = 0;
  for (const character of text) width += columnsOf(character);
  return width;
}

/** Truncates a text to a width, with an ellipsis. */
export function truncate(text: string, width: number): string {
  if (displayWidth(text) <= width) return text;
  let kept = "";
  let used = 0;
  for (const character of text) {
    used += columnsOf(character);
    if (used >= width) break;
    kept += character;
  }
  return `${kept}…`;
}

export function padStart(text: string, width: number): string {
  return " ".repeat(Math.max(0, width - displayWidth(text))) + text;
}

export function padEnd(text: string, width: number): string {
  return text + " ".repeat(Math.max(0, width - displayWidth(text)));
}

const UNITS = "%|[mµ]?[JsAW]|min|h|d|days|years|B|[kM]B|[kM]?bit/s|dBm?|Hz|messages|times";
/** Matches the space between a number and its unit, where no line should break. */
export const BEFORE_UNIT = new RegExp(`(?<=\\d) (?=(?:${UNITS})(?![\\p{L}\\p{N}]))`, "gu");
const BREAKABLE_SPACE = new RegExp(`(?!${BEFORE_UNIT.source}) `, "u");

/** Word-wraps text to `width` columns, indenting continuation lines. Long words are not split. */
export function wrap(text: string, width: number, indent = ""): readonly string[] {
  const lines: string[] = [];
  let line = "";
  for (const word of text
    .replace(/\s+/g, " ")
    .split(BREAKABLE_SPACE)
    .filter((part) => part !== "")) {
    if (line !== "" && displayWidth(line) + 1 + displayWidth(word) > width) {
      lines.push(line);
      line = indent + word;
    } else line = line === "" ? word : line === indent ? indent + word : `${line} ${word}`;
  }
  return line === "" ? lines : [...lines, line];
}

/** Lays out a table with columns as wide as their widest cell, two spaces apart. */
export function alignedLines(
  rows: readonly (readonly string[])[],
  isRightAligned: (column: number) => boolean = () => false,
): readonly string[] {
  const widths = rows[0].map((_, column) => Math.max(...rows.map((row) => displayWidth(row[column]))));
  const padded = (cell: string, column: number) => (isRightAligned(column) ? padStart : padEnd)(cell, widths[column]);
  return rows.map((row) => row.map(padded).join("  ").trimEnd());
}

/** A column of a table, with the text of its cell for each row. */
export interface TextColumn<Row> {
  readonly title: string;
  /** Left-aligns the column. */
  readonly isText?: true;
  readonly cell: (row: Row) => string;
}
