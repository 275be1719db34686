/** Parses a workbook (.xlsx) and converts one sheet to CSV. */

import { Parser } from "saxen";
import { MS_PER_DAY } from "../../../../models/base/units.ts";
import { wrapAsLogError } from "../../../input/log/log-error.ts";
import { findElements, localName, parseXml, type XmlElement } from "../xml.ts";
import { CsvWriter } from "./csv-writer.ts";
import { isoClock, isoDate, isoTime } from "./iso-time.ts";
import { type Part, selectPart } from "./select-part.ts";
import type { SizeLimit } from "./size-limit.ts";
import type { ZipEntry } from "./zip.ts";

/** V8's longest string: sheets and shared strings are parsed as one. */
const MAX_PART_BYTES = 2 ** 29 - 24;
/** Our choice for the parts that become trees: several times Excel's limit of 65,490 cell styles. */
const MAX_METADATA_ELEMENTS = 500_000;
/** Our choice: sheets nest about ten deep. */
const MAX_DEPTH = 100;
/** Columns A to XFD. */
const MAX_COLUMNS = 16_384;
/** Our choice: CSV is usually shorter than its XML, but empty cells and repeated shared strings can expand it without bound. */
const MAX_GROWTH = 20;
const ALWAYS_ALLOWED_BYTES = 50e6;

// Workbook metadata: sheets, styles and shared strings (ECMA-376, part 1, chapter 18).

type WorkbookParts = ReturnType<typeof workbookParts>;

/** IDs of built-in date and time formats: 18.8.30, plus the East Asian ones. */
const DATE_FORMATS: readonly (readonly [from: number, to: number])[] = [
  [14, 22],
  [27, 36],
  [45, 47],
  [50, 58],
];

/**
 * Parses the workbook metadata.
 * @param textOf returns a file of the workbook, or "" if missing
 */
function workbookParts(textOf: (path: string) => string, limit: SizeLimit) {
  const read = (path: string) => {
    const xml = textOf(path);
    const tags = /<[^/]/g;
    for (let count = 0; tags.test(xml); count++)
      if (count > MAX_METADATA_ELEMENTS) throw limit.error(`${path} has more than ${MAX_METADATA_ELEMENTS} elements`);
    const root = parseXml(xml);
    if (root === undefined && xml !== "") throw new Error(`${path} is not XML`);
    return root;
  };
  const book = read("xl/workbook.xml");
  const targets = new Map(
    findElements(read("xl/_rels/workbook.xml.rels"), "Relationship")
      .filter(({ attributes }) => attributes.Type?.endsWith("/worksheet"))
      .map(({ attributes }) => [attributes.Id ?? "", attributes.Target ?? ""]),
  );
  const sheets = findElements(book, "sheet").flatMap(({ attributes }) => {
    const [, id] = Object.entries(attributes).find(([name]) => name.endsWith(":id")) ?? [];
    const target = targets.get(id ?? "");
    if (target === undefined) return []; // a chart
    return [{ name: attributes.name ?? "", path: target.startsWith("/") ? target.slice(1) : `xl/${target}` }];
  });
  const [properties] = findElements(book, "workbookPr");
  return {
    sheets,
    sharedStrings: readSharedStrings(textOf("xl/sharedStrings.xml")),
    /** By style index. */
    isDateStyle: dateStyles(read("xl/styles.xml")),
    /** Whether days count from 1904, as in old Macintosh programs. */
    isFrom1904: /^(?:1|true)$/.test(properties?.attributes.date1904 ?? ""),
  };
}

type OpenTag = (element: string, attributes: () => { readonly [name: string]: unknown }) => void;

/**
 * Streams the elements of a sheet or of the shared strings. `close` gets the text of all values and runs in an element named `holder`,
 * without Japanese phonetic guides.
 * @throws Error for malformed XML
 */
function scanTexts(xml: string, holder: string, close: (text: string) => void, open?: OpenTag): void {
  let text = "";
  let isValue = false;
  let isGuide = false;
  let depth = 0;
  const parser = new Parser();
  parser.on("openTag", (name, attributes) => {
    if (++depth > MAX_DEPTH) throw new Error(`its XML is nested more than ${MAX_DEPTH} deep`);
    const element = localName(name);
    if (element === "v" || element === "t") isValue = !isGuide;
    else if (element === "rPh") isGuide = true;
    else if (element === holder) text = "";
    open?.(element, attributes);
  });
  parser.on("text", (value, decode) => {
    if (isValue) text += value.includes("&") ? decode(value) : value;
  });
  parser.on("cdata", (value) => {
    if (isValue) text += value;
  });
  parser.on("closeTag", (name) => {
    depth--;
    const element = localName(name);
    if (element === "v" || element === "t") isValue = false;
    else if (element === "rPh") isGuide = false;
    else if (element === holder) close(text);
  });
  parser.on("error", (error) => {
    throw error;
  });
  parser.parse(xml);
}

function readSharedStrings(xml: string): readonly string[] {
  const texts: string[] = [];
  if (xml !== "") scanTexts(xml, "si", (text) => texts.push(text.trim()));
  return texts;
}

function dateStyles(styles: XmlElement | undefined): readonly boolean[] {
  const customFormats = new Map(
    findElements(styles, "numFmt").map(({ attributes }) => [Number(attributes.numFmtId), attributes.formatCode ?? ""]),
  );
  const [cells] = findElements(styles, "cellXfs");
  return (cells?.children ?? []).map(({ attributes }) => {
    const format = Number(attributes.numFmtId);
    const code = customFormats.get(format);
    return code === undefined ? DATE_FORMATS.some(([from, to]) => from <= format && format <= to) : isDateCode(code);
  });
}

/** Whether a format such as `[$-407]dd.mm.yyyy "Uhr"` has date or time letters outside literals, colours and locales. */
function isDateCode(code: string): boolean {
  const letters = code.replace(/"[^"]*"|\\.|_./g, "").replace(/\[(?![hms]+\])[^\]]*\]/gi, "");
  return /[dmyhs]/i.test(letters);
}

/** A string for text and numbers; a number for dates, in ms since 1970 without a zone. */
type SheetCell = string | number;

/** 1970-01-01 as a spreadsheet serial day, counted from 1899-12-30 or from 1904-01-01. */
const EPOCH_DAY = 25_569;
const EPOCH_DAY_1904 = 24_107;
/** The day after 9999-12-31, the last date of spreadsheets. */
const END_DAY = 2_958_466;

/** A sheet's non-empty cells in the order of the file. Gaps take no memory. */
interface Sheet {
  readonly cells: SheetCell[];
  readonly columns: number[];
  /** The index of each non-empty row's first cell. */
  readonly rowStarts: number[];
  /** The number of each non-empty row. */
  readonly rowNumbers: number[];
  /** Ranges of merged cells that span several rows. */
  readonly merges: { readonly column: number; readonly firstRow: number; readonly lastRow: number }[];
  /** Columns in which a date has a time of day. */
  readonly timeColumns: Set<number>;
}

/**
 * @param grow is given the CSV characters that each cell adds
 * @throws Error for malformed XML or cells
 */
function parseSheet(xml: string, parts: WorkbookParts, grow: (characters: number) => void): Sheet {
  const sheet: Sheet = { cells: [], columns: [], rowStarts: [], rowNumbers: [], merges: [], timeColumns: new Set() };
  let cell = { column: 0, type: "", style: "" };
  let width = 0;
  let rowNumber = 0;
  const open: OpenTag = (element, attributes) => {
    if (element === "row") {
      width = 0;
      rowNumber = Number(attributes().r ?? rowNumber + 1);
    } else if (element === "mergeCell") {
      const [, letters = "", from, to] = /^([A-Z]+)(\d+):[A-Z]+(\d+)$/.exec(String(attributes().ref)) ?? [];
      const firstRow = Number(from);
      const lastRow = Number(to);
      if (lastRow > firstRow) sheet.merges.push({ column: columnIndex(letters), firstRow, lastRow });
    }
    if (element !== "c") return;
    const { r, t, s } = attributes();
    cell = { column: r === undefined ? width : columnIndex(String(r)), type: String(t ?? "n"), style: String(s ?? "") };
  };
  const close = (text: string): void => {
    if (text === "") return;
    const { column } = cell;
    if (!(column >= 0 && column < MAX_COLUMNS)) throw new Error("a cell lies outside the columns A to XFD");
    const value = parseCell(text, cell, parts);
    grow(Math.max(1, column + 1 - width) + (typeof value === "string" ? value.length : 0));
    if (typeof value === "number" && value % MS_PER_DAY !== 0) sheet.timeColumns.add(column);
    if (width === 0) {
      sheet.rowStarts.push(sheet.cells.length);
      sheet.rowNumbers.push(rowNumber);
    }
    width = Math.max(width, column + 1);
    sheet.cells.push(value);
    sheet.columns.push(column);
  };
  scanTexts(xml, "c", close, open);
  return sheet;
}

function parseCell(
  text: string,
  { type, style }: { readonly type: string; readonly style: string },
  { sharedStrings, isDateStyle, isFrom1904 }: WorkbookParts,
): SheetCell {
  if (type === "s") {
    const shared = sharedStrings[Number(text)];
    if (shared === undefined) throw new Error("a cell refers to a shared string that is missing");
    return shared;
  }
  if (type === "b") return text === "1" ? "true" : "false";
  if (type !== "n") return text;
  const number = Number(text);
  if (style === "" || !isDateStyle[Number(style)] || !(number >= 0 && number < END_DAY)) return String(number);
  // Times of day have no date, so they use the same epoch in both date systems.
  const epochDay = isFrom1904 && number >= 1 ? EPOCH_DAY_1904 : EPOCH_DAY;
  return Math.round((number - epochDay) * MS_PER_DAY);
}

/** "AB12" → 27. */
function columnIndex(cellRef: string): number {
  let column = 0;
  for (let at = 0; at < cellRef.length; at++) {
    const letter = cellRef.charCodeAt(at) - 64;
    if (letter < 1) break;
    column = column * 26 + letter;
  }
  return column - 1;
}

/** Spreadsheet epoch for times of day and elapsed times. */
const EPOCH_MS = Date.UTC(1899, 11, 30);
/** Earlier values are taken as times without a date. Our choice. */
const MIN_DATE_MS = Date.UTC(1903, 0, 1);

/**
 * Converts a sheet to chunks of CSV.
 * @throws LogError if the workbook is corrupt or the sheet is ambiguous
 */
export function workbookToCsv(
  entries: readonly ZipEntry[],
  { name, part, limit }: { readonly name: string; readonly part: string | undefined; readonly limit: SizeLimit },
): readonly Uint8Array<ArrayBuffer>[] {
  const csv = new CsvWriter(limit);
  try {
    const { content } = selectPart(readSheets(entries, part, limit.fresh()), { name, part, kind: "sheet" });
    for (const row of content) csv.row(row);
    csv.end();
  } catch (error) {
    const remedy = "Open it in a spreadsheet program, and save the sheet as CSV";
    throw wrapAsLogError(error, `${name} is an unreadable workbook`, remedy);
  }
  return csv.pieces;
}

/** Parses the sheet named `part`, or else all sheets. */
function readSheets(
  entries: readonly ZipEntry[],
  part: string | undefined,
  limit: SizeLimit,
): readonly Part<Iterable<string[]>>[] {
  // The names of parts are case-insensitive (ECMA-376, part 2).
  const unread = new Map(entries.map((entry) => [entry.path.toLowerCase(), entry]));
  let roomBytes = ALWAYS_ALLOWED_BYTES;
  const textOf = (path: string): string => {
    const { size = 0, extract } = unread.get(path.toLowerCase()) ?? {};
    unread.delete(path.toLowerCase()); // or many sheets could multiply one part
    if (size > MAX_PART_BYTES) throw limit.error(`${path} has more than ${Math.floor(MAX_PART_BYTES / 1e6)} MB`);
    roomBytes += MAX_GROWTH * size;
    return new TextDecoder().decode(extract?.());
  };
  const grow = (characters: number): void => {
    limit.add(characters);
    roomBytes -= characters;
    if (roomBytes < 0) throw limit.error(`its empty cells or repeated texts expand it over ${MAX_GROWTH} times`);
  };
  const parts = workbookParts(textOf, limit);
  const named = parts.sheets.filter(({ name }) => name === part);
  return (named.length > 0 ? named : parts.sheets).map(({ name, path }) => {
    const xml = textOf(path);
    if (xml === "") throw new Error(`${path} is missing`);
    const sheet = parseSheet(xml, parts, grow);
    const { cells, rowStarts } = sheet;
    const wideRows = rowStarts.filter(
      (start, index) => cells.slice(start, rowStarts[index + 1]).filter((cell) => cell !== "").length > 1,
    );
    return { name, content: sheetRows(sheet, grow), isTable: wideRows.length > 1 };
  });
}

/**
 * Yields the non-empty rows. A merged cell repeats in each of its rows, except in the header, where it may span a row of units.
 * @param grow is given the CSV characters that each repeat adds
 */
function* sheetRows(sheet: Sheet, grow: (characters: number) => void): Generator<string[]> {
  const { cells, columns, rowStarts, rowNumbers, merges, timeColumns } = sheet;
  const mergesByRow = Map.groupBy(merges, ({ firstRow }) => firstRow);
  const firstDataCell = cells.findIndex((cell) => /^-?\d/.test(String(cell)));
  const repeats = new Map<number, { readonly text: string; readonly lastRow: number }>();
  for (const [index, start] of rowStarts.entries()) {
    const end = rowStarts[index + 1] ?? cells.length;
    const row: string[] = [];
    const put = (column: number, text: string): void => {
      while (row.length < column) row.push("");
      row[column] = text;
    };
    for (let at = start; at < end; at++) {
      const cell = cells[at];
      put(columns[at], typeof cell === "string" ? cell : formatDate(cell, timeColumns.has(columns[at])));
    }
    const rowNumber = rowNumbers[index];
    for (const [column, { text, lastRow }] of repeats) {
      if (rowNumber > lastRow) repeats.delete(column);
      else if (!row[column]) {
        grow(Math.max(0, column + 1 - row.length) + text.length);
        put(column, text);
      }
    }
    for (const { column, lastRow } of mergesByRow.get(rowNumber) ?? [])
      if (end > firstDataCell && row[column]) repeats.set(column, { text: row[column], lastRow });
    mergesByRow.delete(rowNumber);
    yield row;
  }
}

/** Writes only the date if the column has no times; those may be in another column. */
function formatDate(ms: number, hasTimes: boolean): string {
  if (ms < MIN_DATE_MS) return isoClock(ms - EPOCH_MS);
  return hasTimes ? isoTime(ms) : isoDate(ms / MS_PER_DAY);
}
