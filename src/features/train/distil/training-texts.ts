/** Reads the earlier texts of a site, and divides them into training and held-out texts. */
import { basename } from "node:path";
import type { Diagnostic } from "../../../../models/base/diagnostics/diagnostic.ts";
import { formatCountOf } from "../../../../models/base/number-format.ts";
import { SettingError } from "../../../../models/base/setting-error.ts";
import { maskDigits, TextTable } from "../../../../models/base/text-table.ts";
import { encodingWarnings } from "../../../../models/data/table/invalid-bytes.ts";
import { forEachRecord, type Separator, type TextChunks } from "../../../../models/data/table/records.ts";
import { hashText, hashWords } from "../../../../models/encoder/distilled/model-file.ts";
import type { DistilledSettings } from "../../../../models/encoder/distilled/settings.ts";
import { maskedTexts } from "../../../../models/encoder/text-masks.ts";
import { displayPath } from "../../../platform/node/display-path.ts";
import { readInputFile } from "../../../platform/node/scenario-file.ts";

/** Our limit: fewer texts would leave under five to judge the table. */
const MIN_TEXTS = 50;
/** Our limit, of which 2,000 are fitted: the time of the fit grows with the cube of their number. */
const MAX_TEXTS = 2222;
const HELD_OUT_ONE_IN = 10;

/** The formats that name their columns: tables and JSON objects. */
const HEADED_FORMATS: readonly Separator[] = [",", ";", "\t", "|", "{"];
/** The reader of log lines takes any other line as a text, so a file with such a name never reaches it. */
const TABLE_NAME = /\.(?:[ct]sv|(?:nd)?jsonl?|xlsx|parquet)\b/iu;
/** An export may describe itself in this many lines before its heading. Our choice. */
const MAX_PREAMBLE_LINES = 50;

/** Texts as the encoder reads them, each list in the order of their hashes. */
export interface TrainingTexts {
  readonly training: readonly string[];
  readonly heldOut: readonly string[];
  /** The number of distinct texts in the file, of which those are a sample if it is larger. */
  readonly distinct: number;
  readonly ofEncoding: readonly Diagnostic[];
}

/**
 * Reads a file of texts. The order of its rows and their repeats do not affect the result.
 * @param sensorColumn the column that holds the texts in the sensor's own log
 * @throws SettingError
 */
export function readTrainingTexts(path: string, sensorColumn: string, settings: DistilledSettings): TrainingTexts {
  const { written, ofEncoding } = readTexts(path, sensorColumn);
  const masked = new Set(maskedTexts(new TextTable(written), settings));
  const texts = distinctToTable(masked);
  if (texts.length < MIN_TEXTS)
    throw new SettingError({
      path: "texts",
      found: `${formatCountOf(texts.length, "distinct text")} in ${displayPath(path)}${masked.size < written.length ? " after masking" : ""}`,
      expected: `at least ${MIN_TEXTS}`,
      hint: "collect more texts, or use the encoder letter-grams, which needs none",
    });
  const sample = texts.slice(0, MAX_TEXTS);
  const heldOut = Math.floor(sample.length / HELD_OUT_ONE_IN);
  return { training: sample.slice(heldOut), heldOut: sample.slice(0, heldOut), distinct: texts.length, ofEncoding };
}

/** Whether enough of these texts remain distinct for a table, even if every word with a digit is masked. */
export function canTrainOn(texts: readonly string[]): boolean {
  return new Set(texts.map((text) => hashWords(maskDigits(text)))).size >= MIN_TEXTS;
}

/** Orders texts by their hashes, and keeps the first of those that the table reads alike. A held-out text is thus new to the table. */
function distinctToTable(texts: Iterable<string>): readonly string[] {
  const ordered = Array.from(texts, (text) => ({ text, hash: hashText(text) })).sort((a, b) => a.hash - b.hash);
  return Array.from(Map.groupBy(ordered, ({ text }) => hashWords(text)).values(), ([first]) => first.text);
}

function readTexts(
  path: string,
  sensorColumn: string,
): { written: readonly string[]; ofEncoding: readonly Diagnostic[] } {
  const name = displayPath(path);
  const refusal = (found: string, expected: string, hint?: string): SettingError =>
    new SettingError({ path: "texts", found: `${name}${found}`, expected, hint });
  const content = readInputFile(path);
  if ("reason" in content) throw refusal(` (${content.reason})`, "a file of the site's earlier texts");
  const { text } = content;
  if (typeof text === "string" && text.trim() === "") throw refusal(", which is empty", `at least ${MIN_TEXTS} texts`);
  const chunks = (): TextChunks => (typeof text === "string" ? [text] : text.pieces());
  const columns = [...new Set([sensorColumn, "text"])];
  try {
    for (const separator of TABLE_NAME.test(basename(path)) ? HEADED_FORMATS : [...HEADED_FORMATS, "<" as const]) {
      const written = readColumn(chunks(), separator, name, columns);
      if (written !== undefined) return { written, ofEncoding: encodingWarnings(text, name) };
    }
  } catch (error) {
    throw error instanceof SettingError ? new SettingError({ ...error, path: "texts" }) : error;
  }
  throw refusal(
    ", which has no column of texts",
    `a column ${columns.join(" or ")}`,
    "give the column that heading, or write one text on each line of a .txt file",
  );
}

/** The distinct texts under the first of these headings; `undefined` if the file has none of them in this format. */
function readColumn(
  chunks: TextChunks,
  separator: Separator,
  name: string,
  columns: readonly string[],
): readonly string[] | undefined {
  const texts = new Set<string>();
  let heading: { readonly index: number; readonly width: number } | undefined;
  try {
    forEachRecord(chunks, separator, name, (cells, line) => {
      if (heading === undefined) {
        const names = cells.map((cell) => cell.trim().toLowerCase());
        const index = columns.map((column) => names.indexOf(column.toLowerCase())).find((at) => at >= 0);
        if (index !== undefined) heading = { index, width: cells.length };
        return index !== undefined || line < MAX_PREAMBLE_LINES;
      }
      // People do not quote the commas in a last column.
      const own = cells.slice(heading.index, heading.index === heading.width - 1 ? undefined : heading.index + 1);
      const text = own.join(separator).trim().toWellFormed();
      if (text !== "") texts.add(text);
      return true;
    });
  } catch (error) {
    // Before its heading, a file may fail only because it has another format.
    if (heading !== undefined || !(error instanceof SettingError)) throw error;
  }
  return heading && [...texts];
}
