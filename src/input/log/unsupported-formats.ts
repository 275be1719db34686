/** A file format that is not tabular text, with advice for converting it. */
import { LogError } from "./log-error.ts";

interface UnsupportedFormat {
  readonly begins: string | RegExp;
  readonly what: string;
  readonly cure: string;
}

const AS_CSV = "Open it in the program that it comes from, and save or export it as CSV";

/** Magic bytes, from the formats' specifications. */
const UNSUPPORTED_FORMATS: readonly UnsupportedFormat[] = [
  { begins: "PK\u0003\u0004", what: "a spreadsheet or another packed file", cure: AS_CSV },
  { begins: "\u00d0\u00cf\u0011\u00e0", what: "an old spreadsheet (.xls)", cure: AS_CSV },
  { begins: "\u001f\u008b", what: "packed (gzip)", cure: "Unpack it first: gunzip FILE" },
  {
    begins: "SQLite format 3",
    what: "a database",
    cure: "Export the table as CSV: sqlite3 -header -csv FILE 'SELECT …'",
  },
  { begins: "PAR1", what: "a Parquet file", cure: AS_CSV },
  { begins: /^\s*(?:<!doctype|<html|<\?xml|<[a-z]\w*>)/i, what: "a page or an XML file", cure: AS_CSV },
];

/**
 * Checks a file's first bytes.
 * @throws LogError for a known non-tabular format
 */
export function rejectUnsupportedFormat(beginning: string, fileName: string): void {
  const found = UNSUPPORTED_FORMATS.find(({ begins }) =>
    typeof begins === "string" ? beginning.startsWith(begins) : begins.test(beginning),
  );
  if (found === undefined) return;
  throw new LogError({ path: "file", cause: `${fileName} is ${found.what}, not a table as text`, cure: found.cure });
}
