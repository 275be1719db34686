import { existsSync } from "node:fs";
import type { DatabaseSync } from "node:sqlite";
import { openDatabase } from "./sqlite.ts";
import { SweepStoreError } from "./store-error.ts";
import { SCHEMA, STORE_FORMAT, SUM_COLUMN, SUM_TRIGGERS } from "./store-schema.ts";

/** `begin` creates the file if needed; `read` requires it and never writes. */
export type StoreAccess = "begin" | "read";

/**
 * Opens a sweep's database.
 * @throws SweepStoreError if the file is missing, not a store, or of a newer format
 */
export async function openSweepDatabase(path: string, access: StoreAccess): Promise<DatabaseSync> {
  if (access === "read" && !existsSync(path))
    throw new SweepStoreError(`There is no ${path}: name a folder that \`resonance sweep\` has written.`);
  const db = openDatabase(path);
  try {
    db.exec("PRAGMA busy_timeout = 10000; PRAGMA synchronous = NORMAL;");
    const { user_version: format } = db.prepare("PRAGMA user_version").get() as { user_version: number };
    const isEmpty = db.prepare("SELECT 1 FROM sqlite_master LIMIT 1").get() === undefined;
    if (isEmpty && access === "read")
      throw new SweepStoreError(`${path} holds no results yet: run \`resonance sweep\` again.`);
    if (!isEmpty && (format < 1 || format > STORE_FORMAT))
      throw new SweepStoreError(`${path} holds format ${format}; this version reads format ${STORE_FORMAT}.`);
    if (access === "begin") {
      db.exec(`PRAGMA journal_mode = DELETE; BEGIN IMMEDIATE; ${SCHEMA}`);
      if (!hasChecksums(db)) db.exec(SUM_COLUMN);
      db.exec(`${SUM_TRIGGERS} PRAGMA user_version = ${STORE_FORMAT}; COMMIT;`);
    }
  } catch (error) {
    db.close();
    if (error instanceof SweepStoreError) throw error;
    throw new SweepStoreError(`${path} cannot be used for results: ${(error as Error).message}.`);
  }
  return db;
}

/** Whether the results table has a checksum column; older versions wrote none. */
export function hasChecksums(db: DatabaseSync): boolean {
  return db.prepare("SELECT 1 FROM pragma_table_info('results') WHERE name = 'sum'").get() !== undefined;
}
