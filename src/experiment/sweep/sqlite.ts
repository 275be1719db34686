/** Opens a database with node:sqlite, suppressing the warning that Node 22 prints. */
import type { DatabaseSync } from "node:sqlite";

export function openDatabase(path: string): DatabaseSync {
  const { emitWarning } = process;
  process.emitWarning = () => {};
  try {
    const sqlite = process.getBuiltinModule("node:sqlite");
    return new sqlite.DatabaseSync(path);
  } finally {
    process.emitWarning = emitWarning;
  }
}
