/** Streaming tokenizer that splits a table's text into lines and cells. */
import { SettingError } from "../../base/setting-error.ts";
import { coojaCells } from "./cooja-lines.ts";
import { forEachObject, type RecordHandler } from "./json-records.ts";
import { HEAD_LINES, LOG_COLUMNS, logLineReader, parseLogLine } from "./log-lines.ts";

/** Text in arbitrary chunks, since a file may exceed the longest string. */
export type TextChunks = Iterable<string>;

/** In characters. */
export const MAX_LINE_LENGTH = 1_000_000;
/** Length limit of a multi-line quoted cell; beyond it, the quote counts as unclosed. */
const MAX_QUOTED = 65_536;

/** Column separator: one character, or " " for any run of spaces and tabs. "{" means JSON objects, "<" log lines, and ">" those of Cooja. */
export type Separator = "," | ";" | "\t" | "|" | " " | "{" | "<" | ">";

/**
 * Calls `onRecord` with the cells and last line number of each non-empty record, until it returns false. Accepts all line endings and RFC
 * 4180 quoting; a quote inside an unquoted cell is literal.
 * @throws SettingError for an overlong line or an unclosed quote
 */
export function forEachRecord(
  pieces: TextChunks,
  separator: Separator,
  fileName: string,
  onRecord: RecordHandler,
): void {
  if (separator === "{") {
    forEachObject(pieces, fileName, onRecord);
    return;
  }
  let line = 0;
  if (separator === "<" || separator === ">") {
    const cellsOf = separator === ">" ? coojaCells : logLineReader(readTimedHead(pieces, fileName));
    const handleLogLine = (text: string) =>
      ++line > 0 && (text.trim() === "" || onRecord(cellsOf(text), line) !== false);
    if (onRecord([...LOG_COLUMNS], 0) !== false) forEachLine(pieces, fileName, handleLogLine);
    return;
  }
  let partialRecord: string | undefined;
  const handleLine = (text: string): boolean => {
    line++;
    if (partialRecord === undefined && text.trim() === "") return true;
    const record: string = partialRecord === undefined ? text : `${partialRecord}\n${text}`;
    const cells = splitCells(record, separator);
    if (cells === undefined && record.length > MAX_QUOTED) throw unclosedError(line, fileName);
    partialRecord = cells === undefined ? record : undefined;
    return cells === undefined || onRecord(unwrapLine(cells, separator), line) !== false;
  };
  if (forEachLine(pieces, fileName, handleLine) && partialRecord !== undefined) throw unclosedError(line, fileName);
}

function readTimedHead(pieces: TextChunks, fileName: string): readonly string[] {
  const head: string[] = [];
  forEachLine(pieces, fileName, (text) => parseLogLine(text) === undefined || head.push(text) < HEAD_LINES);
  return head;
}

/** Whether a row is a logger's own record, not a reading: WinCC writes $RT_OFF$, $RT_COUNT$ and others in place of a tag. */
export function isLoggerRecord(cells: readonly string[]): boolean {
  return cells[0]?.startsWith("$RT_") === true;
}

/** Some programs put quotes around whole lines. */
function unwrapLine(cells: string[], separator: Separator): string[] {
  const isWrapped = cells.length === 1 && separator !== " " && cells[0].includes(separator);
  return isWrapped ? (splitCells(cells[0], separator) ?? cells) : cells;
}

/** Splits a line into cells; `undefined` if a quote is still open at its end. */
export function splitCells(line: string, separator: Separator): string[] | undefined {
  if (separator === " ") return line.match(/"[^"]*"|\S+/g)?.map(unquote) ?? [];
  return line.includes('"') ? quotedCells(line, separator) : line.split(separator);
}

function unquote(cell: string): string {
  return cell.length > 1 && cell.startsWith('"') && cell.endsWith('"') ? cell.slice(1, -1) : cell;
}

function quotedCells(line: string, separator: string): string[] | undefined {
  const cells: string[] = [];
  for (let at = 0; ;) {
    let cell = "";
    let from = at;
    while (line[from] === " ") from++;
    if (line[from] === '"') {
      for (let isOpen = true; isOpen;) {
        const quote = line.indexOf('"', from + 1);
        if (quote < 0) return undefined;
        isOpen = line[quote + 1] === '"';
        cell += line.slice(from + 1, isOpen ? quote + 1 : quote);
        from = isOpen ? quote + 1 : quote;
      }
      from++;
    }
    const next = line.indexOf(separator, from);
    cells.push(cell + line.slice(from, next < 0 ? line.length : next));
    if (next < 0) return cells;
    at = next + 1;
  }
}

/**
 * Calls `onLine` with each line (CRLF, LF or CR endings, also mixed) until it returns false.
 * @returns whether all lines were processed
 */
function forEachLine(pieces: TextChunks, fileName: string, onLine: (line: string) => boolean): boolean {
  let rest = "";
  let newline = "";
  let isFirst = true;
  for (const piece of pieces) {
    const text = rest + (isFirst ? piece.replace(/^\uFEFF/, "") : piece);
    isFirst = false;
    if (newline === "") newline = text.includes("\n") ? "\n" : text.includes("\r") ? "\r" : "";
    let at = 0;
    for (let next = newline === "" ? -1 : text.indexOf(newline); next >= 0; next = text.indexOf(newline, at)) {
      if (next - at > MAX_LINE_LENGTH) throw tooLongError(fileName);
      const line = text.slice(at, next);
      at = next + 1;
      if (!(line.includes("\r") ? splitAtReturns(line).every(onLine) : onLine(line))) return false;
    }
    rest = text.slice(at);
    if (rest.length > MAX_LINE_LENGTH) throw tooLongError(fileName);
  }
  return rest === "" || splitAtReturns(rest).every(onLine);
}

function splitAtReturns(line: string): readonly string[] {
  return (line.endsWith("\r") ? line.slice(0, -1) : line).split("\r");
}

function unclosedError(line: number, fileName: string): SettingError {
  return new SettingError({
    path: "file",
    found: `${fileName} malformed (unclosed quote on line ${line})`,
    expected: "quoted cells with a closing quote",
    hint: "Remove the quote, or double it where it belongs to the text.",
  });
}

function tooLongError(fileName: string): SettingError {
  return new SettingError({
    path: "file",
    found: `a line of more than ${MAX_LINE_LENGTH} characters in ${fileName}`,
    expected: "a table with one row per line",
  });
}
