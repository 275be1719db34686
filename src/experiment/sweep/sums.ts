/**
 * Sums over what a store holds, by which a damaged file shows: a disk or a copy that turns bits would otherwise change figures
 * without a word. CRC-32 finds every change of up to 32 neighbouring bits, and costs little beside reading. What versions without
 * sums have written has none, and is taken as it is.
 */
import { crc32 } from "node:zlib";
import type { Statements } from "./statements.ts";
import { SweepStoreError } from "./store-error.ts";

/** What a result's sum is over, beside its numbers. */
export interface SummedResult {
  readonly arm: number;
  readonly seed: string;
  readonly digest: string;
}

export function sumOfResult({ arm, seed, digest }: SummedResult, metrics: Uint8Array): number {
  return crc32(metrics, crc32(`${arm} ${seed} ${digest}`));
}

/** Whether a result's row is as it was written; also where nobody summed it. */
export function isWhole(row: SummedResult & { readonly metrics: Uint8Array; readonly sum: number | null }): boolean {
  return row.sum === null || row.sum === sumOfResult(row, row.metrics);
}

const SEAL = /^\{"sum":(\d+),/;

/** JSON of an object that has members, with a sum over its text as one more: other versions read past it. */
export function sealed(json: string): string {
  return `{"sum":${crc32(json)},${json.slice(1)}`;
}

export function isSealed(text: string): boolean {
  return SEAL.test(text);
}

/** Such JSON without its sum. @throws {SweepStoreError} where it is not as it was written */
export function unsealed(text: string, path: string): string {
  const seal = SEAL.exec(text);
  if (seal === null) return text;
  const json = `{${text.slice(seal[0].length)}`;
  if (crc32(json) !== Number(seal[1])) throw damaged(path);
  return json;
}

/** Under which name a store notes the sum over its plan. A trigger takes it away where a version without sums plans. */
const PLAN_SUM = "plan-sum";
/** The same over the names of the first columns: `count sum`. */
const COLUMNS_SUM = "columns-sum";

/** Everything that says which settings and seeds results belong to, as texts. */
const PLAN_TEXTS = [
  "SELECT id || ' ' || parameters text FROM cells ORDER BY id",
  "SELECT cell || ' ' || place || ' ' || arm || ' ' || protocol text FROM cell_arms ORDER BY cell, place",
  `SELECT id || ' ' || key || ' ' || world || ' ' || protocol || ' ' || kind || ' ' || entry text FROM arms
    WHERE id IN (SELECT arm FROM cell_arms) ORDER BY id`,
  `SELECT id || ' ' || key || ' ' || settings text FROM worlds
    WHERE id IN (SELECT world FROM arms WHERE id IN (SELECT arm FROM cell_arms)) ORDER BY id`,
];

function sumOfPlan(store: Statements): string {
  let sum = 0;
  for (const sql of PLAN_TEXTS) {
    for (const { text } of store.statement(sql).iterate()) sum = crc32(String(text), sum);
  }
  return String(sum);
}

export function sumPlan(store: Statements): void {
  store.note(PLAN_SUM, sumOfPlan(store));
}

/** Whether the plan is as it was written; also where nobody summed it. */
export function isPlanWhole(store: Statements): boolean {
  const sum = store.about(PLAN_SUM);
  return sum === undefined || sum === sumOfPlan(store);
}

/** @throws {SweepStoreError} where the plan is not as it was written */
export function checkPlan(store: Statements): void {
  if (isPlanWhole(store)) return;
  throw new SweepStoreError(
    `${store.path} is damaged: the sweep's stored settings have changed since they were written. Run the same sweep again: it writes them again, and simulates only what is missing.`,
  );
}

const sumOfNames = (names: readonly string[]): number => crc32(names.join("\n"));

export function sumColumns(store: Statements, names: readonly string[]): void {
  store.note(COLUMNS_SUM, `${names.length} ${sumOfNames(names)}`);
}

/** @throws {SweepStoreError} where the names of columns are not as they were written */
export function checkColumns(store: Statements, names: readonly string[]): void {
  const [count, sum] = (store.about(COLUMNS_SUM) ?? "").split(" ").map(Number);
  if (sum !== undefined && sum !== sumOfNames(names.slice(0, count))) throw damaged(store.path);
}

/** A file of which too little is left to go on with it. */
export function damaged(path: string): SweepStoreError {
  return new SweepStoreError(
    `${path} is damaged: its content is not what was written. Use a copy of it, or move it away and run the same sweep again, which simulates everything again.`,
  );
}

/** What SQLite says of a damaged file: SQLITE_CORRUPT and SQLITE_NOTADB, with what it may add in higher bits. */
const CORRUPT = [11, 26];

/** The error, in words for people where a damaged file is the cause. */
export function aboutDamage(error: unknown, path: string): unknown {
  const { code, errcode } = (error ?? {}) as { readonly code?: string; readonly errcode?: number };
  return code === "ERR_SQLITE_ERROR" && CORRUPT.includes((errcode ?? 0) & 0xff) ? damaged(path) : error;
}
