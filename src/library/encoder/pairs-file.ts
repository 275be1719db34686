/** Reads a table of scored text pairs, such as the STS Benchmark. */

import { count } from "../../../reports/number.ts";
import { isDifferent, isSame, type Pair, SCORE_MAX } from "../../experiment/meaning/pair.ts";
import { refuseForeign } from "../../files/log/foreign.ts";
import { LogError, quotedCells } from "../../files/log/log-error.ts";
import { baseName } from "../../files/recording/windows-file.ts";
import { SEPARATORS } from "../../files/table/format.ts";
import { isGap, parseDecimal } from "../../files/table/number.ts";
import { cellsOf, forEachRecord, type Separator } from "../../files/table/records.ts";
import { openLog } from "../open-log.ts";

/** Accepted column names, in lower case. */
const NAMES = {
  first: ["sentence1", "sentence_1", "text1", "first", "sentence_a"],
  second: ["sentence2", "sentence_2", "text2", "second", "sentence_b"],
  score: ["score", "similarity", "similarity_score", "label", "relatedness_score"],
} as const;
type Role = keyof typeof NAMES;

/** A sentence encoder takes half an hour for this many. */
const MOST_PAIRS = 100_000;
/** Minimum of both similar and dissimilar pairs for meaningful rates. Our choice. */
const LEAST_OF_A_KIND = 10;
const HEAD = 65_536;

/** Lines searched for the header, which may follow a title or a separator declaration. */
const HEAD_LINES = 20;

export interface PairsFile {
  readonly pairs: readonly Pair[];
  /** Lines skipped for lack of a score. */
  readonly unscored: number;
}

/**
 * Reads a table with the columns `sentence1`, `sentence2` and `score` (0 to 5, or 0 to 1 if no score is larger).
 * @throws SettingError if the file is unreadable or invalid
 */
export function readPairs(path: string): PairsFile {
  const fileName = baseName(path);
  const text = openLog(path, "a table of pairs");
  const head = text.slice(0, HEAD).replace(/^\uFEFF/, "");
  refuseForeign(head, fileName);
  const { separator, places, headLine } = columnsOf(head, fileName);
  const pairs: Pair[] = [];
  let unscored = 0;
  forEachRecord(text.pieces(), separator, fileName, (written, line) => {
    const cells = written.map((cell) => cell.trim());
    if (line <= headLine || cells.every((cell) => cell === "")) return true;
    const pair = pairOf(cells, places, `line ${line} of ${fileName}`);
    if (pair === undefined) unscored++;
    else pairs.push(pair);
    if (pairs.length > MOST_PAIRS) throw tooMany(fileName);
    return true;
  });
  const scaled = pairs.every(({ score }) => score <= 1) ? pairs.map(toScale) : pairs;
  requireKinds(scaled, fileName);
  return { pairs: scaled, unscored };
}

interface Columns {
  readonly separator: Separator;
  readonly places: { readonly [role in Role]: number };
  readonly headLine: number;
}

/** Finds the header line, its separator and the column indices. */
function columnsOf(head: string, fileName: string): Columns {
  const lines = head.split(/\r?\n|\r/, HEAD_LINES);
  for (const [at, line] of lines.entries())
    for (const separator of [SEPARATORS.tab, SEPARATORS.comma, SEPARATORS.semicolon, SEPARATORS.bar]) {
      const names = (cellsOf(line, separator) ?? []).map((name) => name.trim().toLowerCase());
      const placeOf = (role: Role) => names.findIndex((name) => (NAMES[role] as readonly string[]).includes(name));
      const places = { first: placeOf("first"), second: placeOf("second"), score: placeOf("score") };
      if (Object.values(places).every((place) => place >= 0)) return { separator, places, headLine: at + 1 };
    }
  throw new LogError({
    path: "file",
    cause:
      head.trim() === ""
        ? `${fileName} is empty`
        : `${fileName} does not name the columns of pairs (${quotedCells([lines[0]!])})`,
    cure: "Begin with a line of names: sentence1, sentence2 and score, separated by tabs, commas or semicolons",
  });
}

/** @returns `undefined` if the pair has no score */
function pairOf(cells: readonly string[], places: Columns["places"], where: string): Pair | undefined {
  const written = cells[places.score] ?? "";
  const [first, second] = [cells[places.first], cells[places.second]];
  if (!first || !second)
    throw new LogError({
      path: "file",
      cause: `A text is missing on ${where}`,
      cure: "Give two texts and a score a line",
    });
  if (isGap(written)) return undefined;
  const score = parseDecimal(written, true);
  if (!(score >= 0 && score <= SCORE_MAX))
    throw new LogError({
      path: "file",
      cause: `The score on ${where} is ${quotedCells([written])}`,
      cure: `Give scores from 0 (nothing in common) to ${SCORE_MAX} (the same meaning)`,
    });
  return { first, second, score };
}

/** Rescales data sets with scores from 0 to 1 or binary labels. */
function toScale(pair: Pair): Pair {
  return { ...pair, score: pair.score * SCORE_MAX };
}

function tooMany(fileName: string): LogError {
  return new LogError({
    path: "file",
    cause: `${fileName} has more than ${count(MOST_PAIRS)} pairs`,
    cure: "Keep a part of it: some thousand pairs tell as much",
  });
}

function requireKinds(pairs: readonly Pair[], fileName: string): void {
  const [same, different] = [pairs.filter(isSame).length, pairs.filter(isDifferent).length];
  if (Math.min(same, different) >= LEAST_OF_A_KIND) return;
  throw new LogError({
    path: "file",
    cause: `${fileName} has ${same} pairs with the same meaning (score 4 or more) and ${different} with different ones (2 or less)`,
    cure: `Give at least ${LEAST_OF_A_KIND} of either kind`,
  });
}
