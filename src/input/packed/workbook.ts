/** Parses a workbook (.xlsx) and converts one sheet to CSV. */

import { unzipSync } from "fflate";
import { Parser } from "saxen";
import { MS_PER_DAY } from "../../../models/base/units.ts";
import { wrapAsLogError } from "../log/log-error.ts";
import { findElements, localName, parseXml, type XmlElement } from "../mesh/xml.ts";
import { CsvWriter } from "./csv-writer.ts";
import { isoClock, isoDate, isoTime } from "./iso-time.ts";
import { type Part, selectPart } from "./select-part.ts";
import type { SizeLimit } from "./size-limit.ts";

// Workbook metadata: sheets, styles and shared strings (ECMA-376, part 1, chapter 18).

/** A sheet's name and its path inside the workbook. */
export interface SheetEntry {
  readonly name: string;
  readonly path: string;
}

interface WorkbookParts {
  readonly sheets: readonly SheetEntry[];
  readonly sharedStrings: readonly string[];
  /** By style index. */
  readonly isDateStyle: readonly boolean[];
  /** Whether days count from 1904, as in old Macintosh programs. */
  readonly isFrom1904: boolean;
}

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
function workbookParts(textOf: (path: string) => string): WorkbookParts {
  const read = (path: string) => parseXml(textOf(path));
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
    sharedStrings: findElements(read("xl/sharedStrings.xml"), "si").map(sharedText),
    isDateStyle: dateStyles(read("xl/styles.xml")),
    isFrom1904: /^(?:1|true)$/.test(properties?.attributes.date1904 ?? ""),
  };
}

/** Joins all runs, omitting Japanese phonetic guides. */
function sharedText({ children }: XmlElement): string {
  return children
    .map((child) => (child.name === "t" ? child.text : child.name === "r" ? sharedText(child) : ""))
    .join("");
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

/**
 * Parses a sheet's non-empty rows; empty cells are "".
 * @throws Error for malformed XML
 */
function sheetRows(xml: string, parts: WorkbookParts): readonly (readonly SheetCell[])[] {
  const rows: SheetCell[][] = [];
  let row: SheetCell[] = [];
  let cell = { column: 0, type: "", style: "" };
  let text = "";
  let isValue = false;
  const parser = new Parser();
  parser.on("openTag", (name, attributes) => {
    const element = localName(name);
    if (element === "row") row = [];
    else if (element === "c") {
      const { r, t, s } = attributes();
      cell = {
        column: r === undefined ? row.length : columnIndex(String(r)),
        type: String(t ?? "n"),
        style: String(s ?? ""),
      };
      text = "";
    } else if (element === "v" || element === "t") isValue = true;
  });
  parser.on("text", (value, decode) => {
    if (isValue) text += value.includes("&") ? decode(value) : value;
  });
  parser.on("cdata", (value) => {
    if (isValue) text += value;
  });
  parser.on("closeTag", (name) => {
    const element = localName(name);
    if (element === "v" || element === "t") isValue = false;
    else if (element === "c" && text !== "") {
      while (row.length < cell.column) row.push("");
      row[cell.column] = parseCell(text, cell, parts);
    } else if (element === "row" && row.length > 0) rows.push(row);
  });
  parser.on("error", (error) => {
    throw error;
  });
  parser.parse(xml);
  return rows;
}

function parseCell(
  text: string,
  { type, style }: { readonly type: string; readonly style: string },
  { sharedStrings, isDateStyle, isFrom1904 }: WorkbookParts,
): SheetCell {
  if (type === "s") return sharedStrings[Number(text)] ?? "";
  if (type === "b") return text === "1" ? "true" : "false";
  if (type !== "n") return text;
  const number = Number(text);
  if (style === "" || !isDateStyle[Number(style)]) return String(number);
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

type Rows = readonly (readonly SheetCell[])[];

/**
 * Converts a sheet to chunks of CSV.
 * @throws LogError if the workbook is corrupt or the sheet is ambiguous
 */
export function workbookToCsv(
  bytes: Uint8Array,
  { name, part, limit }: { readonly name: string; readonly part: string | undefined; readonly limit: SizeLimit },
): readonly Uint8Array<ArrayBuffer>[] {
  const { content } = selectPart(readSheets(bytes, name), { name, part, kind: "sheet" });
  const writeDates: WriteDate[] = [];
  const writerOf = (column: number) => {
    writeDates[column] ??= dateWriter(content, column);
    return writeDates[column];
  };
  const csv = new CsvWriter(limit);
  for (const row of content) csv.row(row.map((cell, at) => (typeof cell === "string" ? cell : writerOf(at)(cell))));
  csv.end();
  return csv.pieces;
}

function readSheets(bytes: Uint8Array, name: string): readonly Part<Rows>[] {
  try {
    const files = unzipSync(bytes, { filter: (file) => /\.(?:xml|rels)$/.test(file.name) });
    const textOf = (path: string) => new TextDecoder().decode(files[path]);
    const parts = workbookParts(textOf);
    return parts.sheets.map(({ name: sheet, path }) => {
      const content = sheetRows(textOf(path), parts);
      const isTable = content.filter((row) => row.filter((cell) => cell !== "").length > 1).length > 1;
      return { name: sheet, content, isTable };
    });
  } catch (error) {
    const remedy = "Open it in a spreadsheet program, and save the sheet as CSV";
    throw wrapAsLogError(error, `${name} is an unreadable workbook`, remedy);
  }
}

type WriteDate = (ms: number) => string;

/** Writes dates only if the column has no times; those may be in another column. */
function dateWriter(rows: Rows, column: number): WriteDate {
  const isDay = rows.every((row) => typeof row[column] !== "number" || row[column] % MS_PER_DAY === 0);
  return (ms) => {
    if (ms < MIN_DATE_MS) return isoClock(ms - EPOCH_MS);
    return isDay ? isoDate(ms / MS_PER_DAY) : isoTime(ms);
  };
}
