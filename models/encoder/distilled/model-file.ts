/** The model file of a distilled encoder (../README.md): writes it, and reads it without trusting it. */
import { avalanche } from "../../base/random.ts";
import {
  check,
  formatTrits,
  isText,
  list,
  MODEL_FORMATS,
  parseTrits,
  parseVersioned,
  record,
} from "../model-format.ts";
import { MINILM } from "../text-network.ts";
import { MAX_ROW_WEIGHT, type PieceRow } from "./piece-table.ts";
import { type FitSettings, MAX_PIECES } from "./settings.ts";
import { splitWords, UNKNOWN_PIECE } from "./word-pieces.ts";

const VERSION = 2;
/** A file of version 1 does not count its rows. MiniLM's vocabulary has over this many pieces that a table can take. */
const MINILM_PIECES_MIN = 27_000;

export interface DistilledModel {
  readonly settings: FitSettings;
  /** The teacher's commit on the hub, or the hash of its folder. */
  readonly teacherVersion: string;
  /** The {@link trainingHashes} of the texts that the table was fitted to. */
  readonly textHashes: readonly number[];
  readonly rows: readonly PieceRow[];
  /** Present for a file of version 1, in which an unknown character makes its whole word unknown. */
  readonly erasesWords?: true;
}

/** A hash of 52 bits. */
export function hashText(text: string): number {
  let high = 1;
  let low = 2;
  for (let i = 0; i < text.length; i++) {
    low = avalanche(low ^ text.charCodeAt(i));
    high = avalanche((high + low) | 0);
  }
  return (high >>> 12) * 0x1_0000_0000 + (low >>> 0);
}

/** Hashes a text as the table reads it, so that capitals, accents and spacing make no difference. */
export function hashWords(text: string): number {
  return hashText(splitWords(text).join(" "));
}

/** The ascending hashes by which a run recognises the training texts without having them. */
export function trainingHashes(texts: readonly string[]): readonly number[] {
  return texts.map(hashWords).sort((a, b) => a - b);
}

/** The text of a model file, with one line for each row. */
export function formatDistilledModel({ rows, ...header }: Omit<DistilledModel, "erasesWords">): string {
  const lines = Object.entries({
    format: MODEL_FORMATS.distilled,
    version: VERSION,
    ...header,
    rowCount: rows.length,
  }).map(([name, value]) => `  "${name}": ${JSON.stringify(value)},\n`);
  const stored = rows.map(({ piece, weight, trits }) => `    ${JSON.stringify([piece, weight, formatTrits(trits)])}`);
  return `{\n${lines.join("")}  "rows": [\n${stored.join(",\n")}\n  ]\n}\n`;
}

/**
 * Reads a model file. The rows of the result can encode any text.
 * @throws ModelFileError
 */
export function parseDistilledModel(text: string): DistilledModel {
  const file = parseVersioned(text, "distilled", VERSION);
  const settings = record(file.settings, "settings");
  list(Object.values(settings), "settings", (value) => value === null || typeof value !== "object");
  check(isText(file.teacherVersion), "teacherVersion");
  const rows = list<unknown[]>(file.rows, "rows", Array.isArray).map(readRow);
  const pieces = new Set(rows.map(({ piece }) => piece));
  check(pieces.size === rows.length && pieces.size <= MAX_PIECES && pieces.has(UNKNOWN_PIECE), "pieces");
  check(new Set(rows.map(({ trits }) => trits.length)).size === 1, "lengths of rows");
  const isFirstVersion = file.version === 1;
  const expectedRows = settings.teacher === MINILM.model ? Math.min(Number(settings.pieces), MINILM_PIECES_MIN) : 0;
  check(isFirstVersion ? rows.length >= expectedRows : rows.length === file.rowCount, "number of rows");
  return {
    ...(isFirstVersion && { erasesWords: true }),
    settings: settings as unknown as FitSettings,
    teacherVersion: file.teacherVersion,
    textHashes: list(file.textHashes, "textHashes", Number.isSafeInteger),
    rows,
  };
}

function readRow([piece, weight, trits]: readonly unknown[], index: number): PieceRow {
  const part = `row ${index + 1}`;
  check(isText(piece) && isText(trits) && trits !== "", part);
  check(typeof weight === "number" && Number.isInteger(weight) && weight >= 0 && weight <= MAX_ROW_WEIGHT, part);
  return { piece, weight, trits: parseTrits(trits, part) };
}
