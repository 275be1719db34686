/** What the commands that repeat the runs of a stored sweep are made of. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { openDatabase } from "../../experiment/sweep/sqlite.ts";
import { RESULTS_FILE } from "../../experiment/sweep/store-file.ts";
import type { RunCommands } from "../../features/plot/runs.ts";
import { shellQuote } from "../command.ts";

/** Cell numbers come from the store: excluded combinations get none, so the axes do not determine them. */
export function runCommandsIn(folder: string): RunCommands {
  const path = join(folder, RESULTS_FILE);
  if (!existsSync(path)) return { folder, quoted: shellQuote, cells: new Map() };
  const db = openDatabase(path);
  try {
    db.exec("PRAGMA busy_timeout = 10000");
    const rows = db.prepare(
      "SELECT a.key, min(c.cell) cell FROM cell_arms c JOIN arms a ON a.id = c.arm GROUP BY a.id",
    );
    return { folder, quoted: shellQuote, cells: new Map(rows.all().map(({ key, cell }) => [String(key), Number(cell)])) };
  } finally {
    db.close();
  }
}
