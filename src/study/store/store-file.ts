/** The SQLite file of a sweep's results: schema, opening and format detection. */

import { closeSync, openSync, readSync } from "node:fs";
import type { DatabaseSync } from "node:sqlite";
import { SWEEP_RESULTS_FILE } from "../../run/store/result-folder.ts";

/** Loads node:sqlite only for commands that open a database. */
export function openDatabase(path: string): DatabaseSync {
  const sqlite = process.getBuiltinModule("node:sqlite");
  return new sqlite.DatabaseSync(path);
}

// Schema. SQLite holds a million results in one portable file, is readable from any language, and keeps committed data if the process is
// killed.
// `cells` and `cell_arms` hold the current plan; `worlds`, `arms` and `results` outlive it, so nothing is simulated twice.

/** Incremented on incompatible changes. Format 2 has the tables of format 1, but its plan may have a grid and leave cells out. */
export const STORE_FORMAT = 2;

export const SCHEMA = `
CREATE TABLE IF NOT EXISTS about (name TEXT PRIMARY KEY, value TEXT NOT NULL) WITHOUT ROWID;
CREATE TABLE IF NOT EXISTS columns (id INTEGER PRIMARY KEY, name TEXT NOT NULL UNIQUE);
CREATE TABLE IF NOT EXISTS codes (id INTEGER PRIMARY KEY, code TEXT NOT NULL UNIQUE, version TEXT NOT NULL);
CREATE TABLE IF NOT EXISTS seeds (id INTEGER PRIMARY KEY, seed TEXT NOT NULL UNIQUE);
CREATE TABLE IF NOT EXISTS worlds (
  id INTEGER PRIMARY KEY,
  key TEXT NOT NULL UNIQUE,
  settings TEXT NOT NULL,
  facts TEXT,
  facts_seed TEXT,
  facts_arm INTEGER
);
CREATE TABLE IF NOT EXISTS arms (
  id INTEGER PRIMARY KEY,
  key TEXT NOT NULL UNIQUE,
  world INTEGER NOT NULL REFERENCES worlds,
  protocol TEXT NOT NULL,
  kind TEXT NOT NULL,
  entry TEXT NOT NULL,
  notes TEXT,
  reads_truth INTEGER
);
CREATE TABLE IF NOT EXISTS cells (id INTEGER PRIMARY KEY, parameters TEXT NOT NULL);
CREATE TABLE IF NOT EXISTS cell_arms (
  cell INTEGER NOT NULL REFERENCES cells,
  place INTEGER NOT NULL,
  protocol TEXT NOT NULL,
  arm INTEGER NOT NULL REFERENCES arms,
  PRIMARY KEY (cell, place)
) WITHOUT ROWID;
CREATE INDEX IF NOT EXISTS cell_arms_by_arm ON cell_arms (arm);
CREATE TABLE IF NOT EXISTS results (
  id INTEGER PRIMARY KEY,
  code INTEGER NOT NULL REFERENCES codes,
  seed INTEGER NOT NULL REFERENCES seeds,
  arm INTEGER NOT NULL REFERENCES arms,
  digest TEXT,
  failure TEXT,
  took_s REAL NOT NULL,
  metrics BLOB
);
CREATE UNIQUE INDEX IF NOT EXISTS results_by_key ON results (code, seed, arm);
CREATE TABLE IF NOT EXISTS alarms (
  id INTEGER PRIMARY KEY,
  node TEXT NOT NULL,
  source TEXT NOT NULL,
  start_ms REAL NOT NULL,
  lasts_s REAL NOT NULL,
  UNIQUE (node, source, start_ms, lasts_s)
);
CREATE TABLE IF NOT EXISTS fates (
  code INTEGER NOT NULL REFERENCES codes,
  seed INTEGER NOT NULL REFERENCES seeds,
  arm INTEGER NOT NULL REFERENCES arms,
  fates BLOB NOT NULL,
  sum INTEGER NOT NULL,
  PRIMARY KEY (code, seed, arm)
);
CREATE TABLE IF NOT EXISTS diagnostic_lists (id INTEGER PRIMARY KEY, key TEXT NOT NULL UNIQUE, list TEXT NOT NULL);
CREATE TABLE IF NOT EXISTS diagnostics (
  code INTEGER NOT NULL REFERENCES codes,
  seed INTEGER NOT NULL REFERENCES seeds,
  arm INTEGER NOT NULL REFERENCES arms,
  list INTEGER NOT NULL REFERENCES diagnostic_lists,
  PRIMARY KEY (code, seed, arm)
) WITHOUT ROWID;
`;

/** Migration for early versions, which had no checksums. */
export const SUM_COLUMN = "ALTER TABLE results ADD COLUMN sum INTEGER";

/** Relative to the sweep's folder. */
export const RESULTS_FILE = SWEEP_RESULTS_FILE;

/** SQLite's magic string and the offset of user_version ("Database File Format", 1.3). */
const MAGIC = "SQLite format 3\0";
const HEADER_BYTES = 100;
const USER_VERSION_OFFSET = 60;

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
  const format = header.readUInt32BE(USER_VERSION_OFFSET);
  return header.toString("latin1", 0, MAGIC.length) === MAGIC && format >= 1 && format <= STORE_FORMAT;
}
