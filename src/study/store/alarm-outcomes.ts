/**
 * Stores the outcome of each logged alarm with a result. Alarms are shared by many results and stored once; each result stores only its
 * delays.
 */
import { crc32 } from "node:zlib";
import type { AlarmOutcome } from "../../run/result/result.ts";
import { corruptStoreError } from "./checksums.ts";
import type { StoreConnection } from "./store-connection.ts";

/** Row ids that identify a result. */
export interface ResultKey {
  readonly code: number;
  readonly seed: number;
  readonly arm: number;
}

/** Alarm id, delay and stale time; NaN stands for `null`. */
const VALUES_PER_ALARM = 3;

export function storeAlarmOutcomes(
  store: StoreConnection,
  { code, seed, arm }: ResultKey,
  outcomes: readonly AlarmOutcome[],
): void {
  const numbers = new Float64Array(VALUES_PER_ALARM * outcomes.length);
  for (const [i, outcome] of outcomes.entries()) {
    numbers.set(
      [findOrInsertAlarm(store, outcome), outcome.delayS ?? Number.NaN, outcome.staleS ?? Number.NaN],
      VALUES_PER_ALARM * i,
    );
  }
  const bytes = new Uint8Array(numbers.buffer);
  store
    .statement("INSERT OR REPLACE INTO fates (code, seed, arm, fates, sum) VALUES (?, ?, ?, ?, ?)")
    .run(code, seed, arm, bytes, crc32(bytes));
}

function findOrInsertAlarm(store: StoreConnection, { node, source, startMs, lastsS }: AlarmOutcome): number {
  const key = [node, source, startMs, lastsS];
  const find = store.statement("SELECT id FROM alarms WHERE node = ? AND source = ? AND start_ms = ? AND lasts_s = ?");
  const existing = find.get(...key);
  if (existing !== undefined) return Number(existing.id);
  const put = store.statement("INSERT INTO alarms (node, source, start_ms, lasts_s) VALUES (?, ?, ?, ?)");
  return Number(put.run(...key).lastInsertRowid);
}

/** Returns a reader of a result's alarm outcomes; `undefined` if the store has none (sweeps without a log). */
export function createAlarmOutcomeReader(
  store: StoreConnection,
): ((key: ResultKey) => readonly AlarmOutcome[] | undefined) | undefined {
  const hasTable = store.statement("SELECT 1 FROM sqlite_master WHERE type = 'table' AND name = 'fates'").get();
  if (hasTable === undefined || store.statement("SELECT 1 FROM fates LIMIT 1").get() === undefined) return undefined;
  const alarms = new Map(
    store
      .statement("SELECT id, node, source, start_ms, lasts_s FROM alarms")
      .all()
      .map(({ id, node, source, start_ms, lasts_s }) => [
        Number(id),
        { node: String(node), source: String(source), startMs: Number(start_ms), lastsS: Number(lasts_s) },
      ]),
  );
  const find = store.statement("SELECT fates, sum FROM fates WHERE code = ? AND seed = ? AND arm = ?");
  return ({ code, seed, arm }) => {
    const row = find.get(code, seed, arm);
    if (row === undefined) return undefined;
    const bytes = row.fates as Uint8Array;
    if (crc32(bytes) !== row.sum) throw corruptStoreError(store.path);
    const numbers = new Float64Array(bytes.slice().buffer);
    return Array.from({ length: numbers.length / VALUES_PER_ALARM }, (_, i): AlarmOutcome => {
      const [alarm, delayS, staleS] = numbers.subarray(VALUES_PER_ALARM * i);
      return { ...alarms.get(alarm)!, delayS: numberOrNull(delayS), staleS: numberOrNull(staleS) };
    });
  };
}

function numberOrNull(value: number): number | null {
  return Number.isNaN(value) ? null : value;
}
