/** Default format of a table with no format settings: a header line, and each cell parsed independently. */
import { SettingError } from "../../../../../models/base/setting-error.ts";
import { forEachRecord, type TextChunks } from "../../../../../models/data/table/records.ts";
import { type ColumnNames, columnNames } from "./columns.ts";
import { SEPARATORS, type SeparatorName, type TableFormat } from "./format.ts";

/** Characters searched for the header. */
const PREFIX_LENGTH = 65_536;
const CANDIDATES: readonly SeparatorName[] = ["comma", "semicolon", "tab"];
/** Text has at most this share of control characters; random bytes have ten times as many. Our choice. */
const MAX_CONTROL_SHARE = 0.01;
/** A power cut or a reset leaves a run of NULs in a text, which counts once. */
// biome-ignore lint/suspicious/noControlCharactersInRegex: control characters are what is counted
const CONTROLS = /\0+|[\x01-\x08\x0e-\x1a\x1c-\x1f]/g;

/**
 * Returns the start of a file, for header detection.
 * @throws SettingError for an empty or binary file
 */
export function readTextPrefix(pieces: TextChunks, fileName: string): string {
  let prefix = "";
  for (const piece of pieces) {
    prefix += piece.slice(0, PREFIX_LENGTH - prefix.length);
    if (prefix.length >= PREFIX_LENGTH) break;
  }
  if (prefix.replace(/^\uFEFF/, "").trim() === "") throw fileError("an empty file", fileName);
  if (prefix.includes("\0") && prefix.match(CONTROLS)!.length > MAX_CONTROL_SHARE * prefix.length)
    throw fileError(
      "a file with NUL bytes, which is not UTF-8 text",
      fileName,
      "Save it as UTF-8 text, one sample per row.",
    );
  return prefix;
}

/** Uses the first non-empty line as header, with the separator that yields the most requested columns. */
export function defaultFormat(
  pieces: TextChunks,
  fileName: string,
  columns: Pick<ColumnNames, "timestamp" | "value">,
): TableFormat {
  const prefix = readTextPrefix(pieces, fileName);
  const candidates = CANDIDATES.map((separator) => ({ separator, ...firstRecord(prefix, separator) }));
  const required = [columns.timestamp, columns.value];
  const matchCount = ({ names }: { names: readonly string[] }) =>
    required.filter((name) => names.includes(name)).length;
  candidates.sort((a, b) => matchCount(b) - matchCount(a) || b.names.length - a.names.length);
  const { separator, line } = candidates[0];
  return {
    ...{ separator, names: line, data: line + 1, time: "any", order: "oldest-first" },
    ...{ decimal: separator === "comma" ? "point" : "comma", grouped: false },
    ...{
      fraction: undefined,
      zone: undefined,
      unit: undefined,
      gaps: undefined,
      states: undefined,
      metricColumn: undefined,
      metric: undefined,
      quality: undefined,
    },
  };
}

function firstRecord(prefix: string, separator: SeparatorName): { names: readonly string[]; line: number } {
  let first: { names: readonly string[]; line: number } = { names: [], line: 1 };
  try {
    forEachRecord([prefix], SEPARATORS[separator], "", (cells, line) => {
      first = { names: columnNames(cells), line };
      return false;
    });
  } catch {
    // Unparsable with this separator: no columns.
  }
  return first;
}

function fileError(found: string, fileName: string, hint?: string): SettingError {
  const expected = "a CSV file with a header line and at least two rows";
  return new SettingError({ path: "file", found: `${found} (${fileName})`, expected, hint });
}
