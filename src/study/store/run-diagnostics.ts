/** Stores each result's diagnostics. Many results have the same list, which is stored once, under its hash. */

import { BoundedCache } from "../../../models/base/bounded-cache.ts";
import type { Diagnostic } from "../../../models/base/diagnostics/diagnostic.ts";
import type { ResultKey } from "./alarm-outcomes.ts";
import { hashData } from "./canonical-json.ts";
import { addJsonChecksum, corruptStoreError, verifyJsonChecksum } from "./checksums.ts";
import type { StoreConnection } from "./store-connection.ts";

/** Saves a result's diagnostics. */
export function storeDiagnostics(
  store: StoreConnection,
  { code, seed, arm }: ResultKey,
  diagnostics: readonly Diagnostic[],
): void {
  if (diagnostics.length === 0) return;
  const key = hashData(diagnostics);
  store
    .statement("INSERT OR IGNORE INTO diagnostic_lists (key, list) VALUES (?, ?)")
    .run(key, addJsonChecksum(JSON.stringify({ diagnostics })));
  store
    .statement(
      "INSERT OR REPLACE INTO diagnostics (code, seed, arm, list) SELECT ?, ?, ?, id FROM diagnostic_lists WHERE key = ?",
    )
    .run(code, seed, arm, key);
}

/** Lists that a reader keeps parsed. Our choice. */
const CACHED_LISTS = 1024;

/** Returns a reader of a result's diagnostics; `undefined` for a store from before 0.7.0. */
export function createDiagnosticReader(
  store: StoreConnection,
): ((key: ResultKey) => readonly Diagnostic[]) | undefined {
  if (store.statement("SELECT 1 FROM sqlite_master WHERE type = 'table' AND name = 'diagnostics'").get() === undefined)
    return undefined;
  const findId = store.statement("SELECT list FROM diagnostics WHERE code = ? AND seed = ? AND arm = ?");
  const findList = store.statement("SELECT list FROM diagnostic_lists WHERE id = ?");
  const lists = new BoundedCache<readonly Diagnostic[]>(CACHED_LISTS);
  const parse = (id: number) => {
    const row = findList.get(id);
    if (row === undefined) throw corruptStoreError(store.path);
    return JSON.parse(verifyJsonChecksum(String(row.list), store.path)).diagnostics;
  };
  return ({ code, seed, arm }) => {
    const row = findId.get(code, seed, arm);
    return row === undefined ? [] : lists.get(String(row.list), () => parse(Number(row.list)));
  };
}
