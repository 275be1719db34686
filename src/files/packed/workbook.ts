/** Parses a workbook (.xlsx) and converts one sheet to CSV. */
import { unzipSync } from "fflate";
import { wrapAsLogError } from "../log/log-error.ts";
import { CsvWriter } from "./csv.ts";
import { DAY_MS, isoClock, isoDate, isoTime } from "./iso-time.ts";
import type { SizeLimit } from "./limit.ts";
import { type Part, selectPart } from "./part.ts";
import { type SheetCell, sheetRows } from "./sheet-rows.ts";
import { workbookParts } from "./workbook-parts.ts";

/** Spreadsheet epoch for times of day and elapsed times. */
const ZERO_MS = Date.UTC(1899, 11, 30);
/** Earlier values are taken as times without a date. Our choice. */
const FIRST_MS = Date.UTC(1903, 0, 1);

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
    const cure = "Open it in a spreadsheet program, and save the sheet as CSV";
    throw wrapAsLogError(error, `${name} is a workbook that cannot be read`, cure);
  }
}

type WriteDate = (ms: number) => string;

/** Writes dates only if the column has no times; those may be in another column. */
function dateWriter(rows: Rows, column: number): WriteDate {
  const isDay = rows.every((row) => typeof row[column] !== "number" || row[column] % DAY_MS === 0);
  return (ms) => {
    if (ms < FIRST_MS) return isoClock(ms - ZERO_MS);
    return isDay ? isoDate(ms / DAY_MS) : isoTime(ms);
  };
}
