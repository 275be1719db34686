/** Rejects files that are not tabular text, with advice for converting them. */
import { LogError } from "./log-error.ts";

const AS_CSV = "Open it in the program that created it, and save or export it as CSV";

/** Magic bytes, from the formats' specifications. */
const UNSUPPORTED_FORMATS = [
  { magic: "PK\u0003\u0004", what: "a spreadsheet or other compressed file", remedy: AS_CSV },
  { magic: "\u00d0\u00cf\u0011\u00e0", what: "an old spreadsheet (.xls)", remedy: AS_CSV },
  { magic: "\u001f\u008b", what: "packed (gzip)", remedy: "Unpack it first: gunzip FILE" },
  {
    magic: "SQLite format 3",
    what: "a database",
    remedy: "Export the table as CSV: sqlite3 -header -csv FILE 'SELECT …'",
  },
  { magic: "PAR1", what: "a Parquet file", remedy: AS_CSV },
  { magic: /^\s*(?:<!doctype|<html|<\?xml|<[a-z]\w*>)/i, what: "an HTML or XML file", remedy: AS_CSV },
];

/**
 * Checks a file's first bytes.
 * @throws LogError for a known non-tabular format
 */
export function rejectUnsupportedFormat(beginning: string, fileName: string): void {
  const format = UNSUPPORTED_FORMATS.find(({ magic }) =>
    typeof magic === "string" ? beginning.startsWith(magic) : magic.test(beginning),
  );
  if (format === undefined) return;
  throw new LogError({
    path: "file",
    cause: `${fileName} is ${format.what}, not a plain-text table`,
    cure: format.remedy,
  });
}
