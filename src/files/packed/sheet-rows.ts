import { Parser } from "saxen";
import { localName } from "../mesh/xml.ts";
import { DAY_MS } from "./iso-time.ts";
import type { WorkbookParts } from "./workbook-parts.ts";

/** A string for text and numbers; a number for dates, in ms since 1970 without a zone. */
export type SheetCell = string | number;

/** 1970-01-01 as a spreadsheet serial day, counted from 1899-12-30 or from 1904-01-01. */
const EPOCH_DAY = 25_569;
const EPOCH_DAY_1904 = 24_107;

/**
 * Parses a sheet's non-empty rows; empty cells are "".
 * @throws Error for malformed XML
 */
export function sheetRows(xml: string, parts: WorkbookParts): readonly (readonly SheetCell[])[] {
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
  { sharedTexts, isDateStyle, isFrom1904 }: WorkbookParts,
): SheetCell {
  if (type === "s") return sharedTexts[Number(text)] ?? "";
  if (type === "b") return text === "1" ? "true" : "false";
  if (type !== "n") return text;
  const number = Number(text);
  if (style === "" || !isDateStyle[Number(style)]) return String(number);
  // Times of day have no date, so they use the same epoch in both date systems.
  const epochDay = isFrom1904 && number >= 1 ? EPOCH_DAY_1904 : EPOCH_DAY;
  return Math.round((number - epochDay) * DAY_MS);
}

/** "AB12" → 27. */
function columnIndex(place: string): number {
  let column = 0;
  for (let at = 0; at < place.length; at++) {
    const letter = place.charCodeAt(at) - 64;
    if (letter < 1) break;
    column = column * 26 + letter;
  }
  return column - 1;
}
