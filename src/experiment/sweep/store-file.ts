/** The SQLite file of a sweep's results: schema, opening and format detection. */
import { closeSync, openSync, readSync } from "node:fs";
import { STUDY_KEY } from "./planned.ts";
import { openDatabase } from "./sqlite.ts";
import { STORE_FORMAT } from "./store-schema.ts";
import { hasJsonChecksum } from "./sums.ts";

/** Relative to the sweep's folder. */
export const RESULTS_FILE = "results.sqlite";

/** SQLite's magic string and the offset of user_version ("Database File Format", 1.3). */
const MAGIC = "SQLite format 3\0";
const HEADER_BYTES = 100;
const USER_VERSION_AT = 60;

/** Checks the header for a sweep store, without loading SQLite. */
export function isStoreFile(path: string): boolean {
  const header = Buffer.alloc(HEADER_BYTES);
  try {
    const file = openSync(path, "r");
    try {
      readSync(file, header, 0, HEADER_BYTES, 0);
    } finally {
      closeSync(file);
    }
  } catch {
    return false;
  }
  const format = header.readUInt32BE(USER_VERSION_AT);
  return header.toString("latin1", 0, MAGIC.length) === MAGIC && format >= 1 && format <= STORE_FORMAT;
}

/** Whether the file was last written by an early version without checksums. */
export function isLegacyStore(path: string): boolean {
  if (!isStoreFile(path)) return false;
  const db = openDatabase(path);
  try {
    const study = db.prepare("SELECT value FROM about WHERE name = ?").get(STUDY_KEY);
    return study !== undefined && !hasJsonChecksum(String(study.value));
  } catch {
    return false; // corrupt: reported when it is opened
  } finally {
    db.close();
  }
}
