/**
 * Fits a table of word pieces to a teacher's vectors. The rows start as the teacher's input table, a ridge regression corrects them, and
 * each is then rounded to trits and one weight. No step projects, so the sums stay in the teacher's space.
 */
import { MAX_ROW_WEIGHT, type PieceRow } from "../../../../models/encoder/distilled/piece-table.ts";
import { lettersOf, splitWords, UNKNOWN_PIECE, WordPieces } from "../../../../models/encoder/distilled/word-pieces.ts";
import type { InputTable } from "../../../../models/encoder/sentence/input-table.ts";
import { roundRow } from "../../../../models/encoder/sentence/ternary-weights.ts";
import { addMultiple, type SparseRow, solveRidge } from "./ridge.ts";

/** The penalty on corrections, for texts whose first sums have the length 1. Our choice. */
const RIDGE_PENALTY = 0.1;
/** Frequent pieces carry little meaning: the piece of this rank starts with half of a rare one's weight. Our choice. */
const HALF_WEIGHT_RANK = 100;
/** Single characters and the commonest word share this rank. Our choice. */
const FIRST_RANK = 2;

/** A text with the teacher's vector of it. */
export interface TeacherExample {
  readonly text: string;
  readonly vector: Float32Array;
}

/** Returns at most `maxPieces` rows, in the order of the teacher's vocabulary. */
export function fitTable(teacher: InputTable, examples: readonly TeacherExample[], maxPieces: number): PieceRow[] {
  const ids = choosePieces(teacher.pieces, examples, maxPieces);
  const pieces = ids.map((id) => teacher.pieces[id]);
  const rows = startingRows(teacher, ids);
  const vocabulary = new WordPieces(pieces);
  const equations = examples.map(({ text, vector }) => equationOf(countEach(vocabulary.split(text)), rows, vector));
  const corrections = solveRidge(
    equations.map(({ input }) => input),
    equations.map(({ residual }) => residual),
    RIDGE_PENALTY,
  );
  for (const [row, correction] of corrections) addMultiple(rows[row], 1, correction);
  return roundRows(pieces, rows);
}

/** The scripts of which BERT's vocabulary has letters. */
const SCRIPTS =
  "Latin Greek Cyrillic Armenian Hebrew Arabic Devanagari Bengali Tamil Sinhala Thai Tibetan Myanmar Georgian Hangul Hiragana Katakana Han"
    .split(" ")
    .map((name) => new RegExp(`\\p{sc=${name}}`, "u"));

/** The teacher's single letters of every script of which the texts have a letter beyond ASCII. */
function lettersOfScripts(pieces: readonly string[], examples: readonly TeacherExample[]): number[] {
  const written = examples
    .flatMap(({ text }) => splitWords(text))
    .join("")
    .replace(/\p{ASCII}/gu, "");
  const scripts = SCRIPTS.filter((script) => script.test(written));
  const isLetter = (id: number): boolean => scripts.some((script) => script.test(lettersOf(pieces[id]) ?? ""));
  return [...pieces.keys()].filter((id) => !hasSeveralLetters(pieces[id]) && isLetter(id));
}

/**
 * ASCII characters come first, so that any English word can be spelt. The site's pieces follow by frequency, then the other letters of its
 * scripts, and then the language's pieces.
 */
function choosePieces(pieces: readonly string[], examples: readonly TeacherExample[], maxPieces: number): number[] {
  const vocabulary = new WordPieces(pieces);
  const uses = countEach(examples.flatMap(({ text }) => vocabulary.split(text)));
  const ofSite = [...uses.keys()].sort((a, b) => uses.get(b)! - uses.get(a)! || a - b);
  const characters = [...pieces.keys()].filter((id) => /^(?:[!-@[-~]|##[a-z\d])$/u.test(pieces[id]));
  const ofLanguage = [...pieces.keys()].filter((id) => hasSeveralLetters(pieces[id]));
  const ranked = new Set([
    pieces.indexOf(UNKNOWN_PIECE),
    ...characters,
    ...ofSite,
    ...lettersOfScripts(pieces, examples),
    ...ofLanguage,
  ]);
  return [...ranked].slice(0, maxPieces).sort((a, b) => a - b);
}

function hasSeveralLetters(piece: string): boolean {
  return [...(lettersOf(piece) ?? "")].length > 1;
}

/** BERT's vocabulary lists single characters, and then the other pieces by falling frequency, so an id gives a rank. */
function startingRows({ pieces, dimensions, values }: InputTable, ids: readonly number[]): Float64Array[] {
  const rows = ids.map((id) => Float64Array.from(values.subarray(id * dimensions, (id + 1) * dimensions)));
  const mean = new Float64Array(dimensions);
  for (const row of rows) addMultiple(mean, 1 / rows.length, row);
  const commonestId = pieces.findIndex(hasSeveralLetters);
  return rows.map((row, at) => {
    addMultiple(row, -1, mean);
    const rank = FIRST_RANK + Math.max(0, ids[at] - commonestId);
    const scale = (inverseLength(row) * rank) / (rank + HALF_WEIGHT_RANK);
    return row.map((value) => scale * value);
  });
}

/** Only directions matter, so a text's counts are scaled until its sum has the length 1, as the teacher's vector is. */
function equationOf(
  counts: SparseRow,
  rows: readonly Float64Array[],
  target: Float32Array,
): { readonly input: SparseRow; readonly residual: Float64Array } {
  const sum = new Float64Array(target.length);
  for (const [row, count] of counts) addMultiple(sum, count, rows[row]);
  const sumScale = inverseLength(sum);
  const targetScale = inverseLength(target);
  return {
    input: new Map([...counts].map(([row, count]) => [row, sumScale * count])),
    residual: sum.map((value, i) => targetScale * target[i] - sumScale * value),
  };
}

function roundRows(pieces: readonly string[], rows: readonly Float64Array[]): PieceRow[] {
  const rounded = rows.map((row) => roundRow(row));
  const maxScale = rounded.reduce((largest, { scale }) => Math.max(largest, scale), Number.MIN_VALUE);
  return rounded.map(({ trits, scale }, at) => ({
    piece: pieces[at],
    // Rounding up keeps every piece in the sum.
    weight: Math.ceil(MAX_ROW_WEIGHT * (scale / maxScale)),
    trits,
  }));
}

function countEach(indices: readonly number[]): ReadonlyMap<number, number> {
  const counts = new Map<number, number>();
  for (const index of indices) counts.set(index, (counts.get(index) ?? 0) + 1);
  return counts;
}

/** A zero vector gets 0, so that it stays zero. */
function inverseLength(vector: Iterable<number>): number {
  let squares = 0;
  for (const value of vector) squares += value * value;
  return squares === 0 ? 0 : 1 / Math.sqrt(squares);
}
