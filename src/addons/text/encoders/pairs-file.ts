/** Reads a table of scored text pairs, such as the STS Benchmark. */

import { diagnosticLines } from "../../../../models/base/diagnostics/diagnostic.ts";
import { count } from "../../../../models/base/number-format.ts";
import { encodingWarnings } from "../../../../models/data/table/invalid-bytes.ts";
import { baseName } from "../../../../models/data/table/name-text.ts";
import { isGap, parseDecimal } from "../../../../models/data/table/number.ts";
import { forEachRecord, type Separator, splitCells } from "../../../../models/data/table/records.ts";
import { LogError, quotedCells } from "../../../input/log/log-error.ts";
import { rejectUnsupportedFormat } from "../../../input/log/unsupported-formats.ts";
import { openLog } from "../../../platform/node/open-log.ts";
import { SEPARATORS } from "../../recordings/models/api.ts";
import { hasDifferentMeaning, hasSameMeaning, SCORE_MAX, type TextPair } from "./text-pair.ts";

/** Accepted column names, in lower case. */
const COLUMN_NAMES = {
  first: ["sentence1", "sentence_1", "text1", "first", "sentence_a"],
  second: ["sentence2", "sentence_2", "text2", "second", "sentence_b"],
  score: ["score", "similarity", "similarity_score", "label", "relatedness_score"],
} as const;
type Role = keyof typeof COLUMN_NAMES;

/** A sentence encoder takes half an hour for this many. */
const MAX_PAIRS = 100_000;
/** Minimum of both similar and dissimilar pairs for meaningful rates. Our choice. */
const MIN_PAIRS_PER_CLASS = 10;
const HEAD_CHARS = 65_536;

/** Lines searched for the header, which may follow a title or a separator declaration. */
const HEAD_LINES = 20;

export interface PairsFile {
  readonly pairs: readonly TextPair[];
  /** Lines skipped for lack of a score. */
  readonly unscored: number;
  readonly warnings: readonly string[];
}

/**
 * Reads a table with the columns `sentence1`, `sentence2` and `score` (0 to 5, or 0 to 1 if no score is larger).
 * @throws SettingError if the file is unreadable or invalid
 */
export function readPairs(path: string): PairsFile {
  const fileName = baseName(path);
  const text = openLog(path, "a table of pairs");
  const head = text.slice(0, HEAD_CHARS).replace(/^\uFEFF/, "");
  rejectUnsupportedFormat(head, fileName);
  const { separator, indices, headLine } = findColumns(head, fileName);
  const pairs: TextPair[] = [];
  let unscored = 0;
  forEachRecord(text.pieces(), separator, fileName, (raw, line) => {
    const cells = raw.map((cell) => cell.trim());
    if (line <= headLine || cells.every((cell) => cell === "")) return true;
    const pair = parsePair(cells, indices, `line ${line} of ${fileName}`);
    if (pair === undefined) unscored++;
    else pairs.push(pair);
    if (pairs.length > MAX_PAIRS)
      throw pairsError(
        `${fileName} has more than ${count(MAX_PAIRS)} pairs`,
        "Use a subset: a few thousand pairs are enough",
      );
    return true;
  });
  const scaled = pairs.every(({ score }) => score <= 1) ? pairs.map(toStsScale) : pairs;
  requireBothClasses(scaled, fileName);
  return { pairs: scaled, unscored, warnings: diagnosticLines(encodingWarnings(text, fileName)) };
}

interface Columns {
  readonly separator: Separator;
  readonly indices: { readonly [role in Role]: number };
  readonly headLine: number;
}

function pairsError(cause: string, cure: string): LogError {
  return new LogError({ path: "file", cause, cure });
}

/** Finds the header line, its separator and the column indices. */
function findColumns(head: string, fileName: string): Columns {
  const lines = head.split(/\r?\n|\r/, HEAD_LINES);
  for (const [at, line] of lines.entries())
    for (const separator of [SEPARATORS.tab, SEPARATORS.comma, SEPARATORS.semicolon, SEPARATORS.bar]) {
      const names = (splitCells(line, separator) ?? []).map((name) => name.trim().toLowerCase());
      const indexOfRole = (role: Role) =>
        names.findIndex((name) => (COLUMN_NAMES[role] as readonly string[]).includes(name));
      const indices = { first: indexOfRole("first"), second: indexOfRole("second"), score: indexOfRole("score") };
      if (Object.values(indices).every((index) => index >= 0)) return { separator, indices, headLine: at + 1 };
    }
  throw pairsError(
    head.trim() === ""
      ? `${fileName} is empty`
      : `${fileName} has no header that names the pair columns (${quotedCells([lines[0]])})`,
    "Start with a header line: sentence1, sentence2 and score, separated by tabs, commas or semicolons",
  );
}

/** @returns `undefined` if the pair has no score */
function parsePair(cells: readonly string[], indices: Columns["indices"], where: string): TextPair | undefined {
  const raw = cells[indices.score] ?? "";
  const first = cells[indices.first];
  const second = cells[indices.second];
  if (!first || !second) throw pairsError(`A text is missing on ${where}`, "Give two texts and a score per line");
  if (isGap(raw)) return undefined;
  const score = parseDecimal(raw, true);
  if (!(score >= 0 && score <= SCORE_MAX))
    throw pairsError(
      `The score on ${where} is ${quotedCells([raw])}`,
      `Give scores from 0 (nothing in common) to ${SCORE_MAX} (the same meaning)`,
    );
  return { first, second, score };
}

/** Rescales data sets with scores from 0 to 1 or binary labels. */
function toStsScale(pair: TextPair): TextPair {
  return { ...pair, score: pair.score * SCORE_MAX };
}

function requireBothClasses(pairs: readonly TextPair[], fileName: string): void {
  const same = pairs.filter(hasSameMeaning).length;
  const different = pairs.filter(hasDifferentMeaning).length;
  if (Math.min(same, different) >= MIN_PAIRS_PER_CLASS) return;
  throw pairsError(
    `${fileName} has ${same} pairs with the same meaning (score 4 or more) and ${different} with different ones (2 or less)`,
    `Give at least ${MIN_PAIRS_PER_CLASS} of each kind`,
  );
}
