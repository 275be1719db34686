/**
 * Checksums that detect silent corruption of a sweep store. CRC-32 is cheap and detects every burst error of up to 32 bits. Data from
 * versions without checksums is accepted unchecked.
 */
import { crc32 } from "node:zlib";
import { GRID_KEY } from "./plan-identity.ts";
import { type StoreConnection, SweepStoreError } from "./store-connection.ts";

/** Fields covered by a result's checksum, besides its numbers. */
export interface ChecksumFields {
  readonly arm: number;
  readonly seed: string;
  readonly digest: string;
}

export function resultChecksum({ arm, seed, digest }: ChecksumFields, metrics: Uint8Array): number {
  return crc32(metrics, crc32(`${arm} ${seed} ${digest}`));
}

/** Whether a row matches its checksum or has none. */
export function isResultIntact(
  row: ChecksumFields & { readonly metrics: Uint8Array; readonly sum: number | null },
): boolean {
  return row.sum === null || row.sum === resultChecksum(row, row.metrics);
}

const CHECKSUM_PREFIX = /^\{"sum":(\d+),/;

/** Adds a checksum member to the JSON of a non-empty object; other versions ignore it. */
export function addJsonChecksum(json: string): string {
  return `{"sum":${crc32(json)},${json.slice(1)}`;
}

/**
 * Verifies and strips the checksum.
 * @throws {SweepStoreError} on a mismatch
 */
export function verifyJsonChecksum(text: string, path: string): string {
  const match = CHECKSUM_PREFIX.exec(text);
  if (match === null) return text;
  const json = `{${text.slice(match[0].length)}`;
  if (crc32(json) !== Number(match[1])) throw corruptStoreError(path);
  return json;
}

/** Metadata key of the plan's checksum. */
const PLAN_SUM = "plan-sum";
/** Metadata key of the first column names' checksum: `count sum`. */
const COLUMNS_SUM = "columns-sum";

/** Queries for the text covered by the plan's checksum. */
const PLAN_TEXTS = [
  `SELECT value text FROM about WHERE name = '${GRID_KEY}'`,
  "SELECT id || ' ' || parameters text FROM cells ORDER BY id",
  "SELECT cell || ' ' || place || ' ' || arm || ' ' || protocol text FROM cell_arms ORDER BY cell, place",
  `SELECT id || ' ' || key || ' ' || world || ' ' || protocol || ' ' || kind || ' ' || entry text FROM arms
    WHERE id IN (SELECT arm FROM cell_arms) ORDER BY id`,
  `SELECT id || ' ' || key || ' ' || settings text FROM worlds
    WHERE id IN (SELECT world FROM arms WHERE id IN (SELECT arm FROM cell_arms)) ORDER BY id`,
];

function planChecksum(store: StoreConnection): string {
  let sum = 0;
  for (const sql of PLAN_TEXTS) {
    for (const { text } of store.statement(sql).iterate()) sum = crc32(String(text), sum);
  }
  return String(sum);
}

export function writePlanChecksum(store: StoreConnection): void {
  store.note(PLAN_SUM, planChecksum(store));
}

/** Whether the plan matches its checksum or has none. */
export function isPlanIntact(store: StoreConnection): boolean {
  const sum = store.getMeta(PLAN_SUM);
  return sum === undefined || sum === planChecksum(store);
}

/**
 * Verifies the plan's checksum.
 * @throws {SweepStoreError} on a mismatch
 */
export function checkPlan(store: StoreConnection): void {
  if (isPlanIntact(store)) return;
  throw new SweepStoreError(
    `${store.path} is damaged: the sweep's stored settings have changed since they were written. Run the same sweep again: it writes them again, and simulates only what is missing.`,
  );
}

const namesChecksum = (names: readonly string[]): number => crc32(names.join("\n"));

export function writeColumnsChecksum(store: StoreConnection, names: readonly string[]): void {
  store.note(COLUMNS_SUM, `${names.length} ${namesChecksum(names)}`);
}

/**
 * Verifies the column names' checksum.
 * @throws {SweepStoreError} on a mismatch
 */
export function checkColumns(store: StoreConnection, names: readonly string[]): void {
  const [count, sum] = (store.getMeta(COLUMNS_SUM) ?? "").split(" ").map(Number);
  if (sum !== undefined && sum !== namesChecksum(names.slice(0, count))) throw corruptStoreError(store.path);
}

/** Creates the error for an unrecoverably corrupt file. */
export function corruptStoreError(path: string): SweepStoreError {
  return new SweepStoreError(
    `${path} is damaged: its content is not what was written. Use a copy of it, or move it away and run the same sweep again, which simulates everything again.`,
  );
}

/** SQLITE_CORRUPT and SQLITE_NOTADB; extended codes add higher bits. */
const CORRUPT = [11, 26];

/** Replaces SQLite's corruption errors with a readable one; returns others unchanged. */
export function translateCorruptionError(error: unknown, path: string): unknown {
  const { code, errcode } = (error ?? {}) as { readonly code?: string; readonly errcode?: number };
  return code === "ERR_SQLITE_ERROR" && CORRUPT.includes((errcode ?? 0) & 0xff) ? corruptStoreError(path) : error;
}
