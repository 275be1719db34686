/** Cache of build products for a clone that runs from source. */

import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { threadId } from "node:worker_threads";
import { renamePath } from "../platform/node/fs-helpers.ts";

const FOLDER = resolve(import.meta.dirname, "../../node_modules/.cache/resonance-sim");

/** Reads an entry; `undefined` if it is missing or was built from other sources. */
export function readCache<Made>(name: string, sources: string): Made | undefined {
  try {
    const entry = JSON.parse(readFileSync(join(FOLDER, name), "utf8"));
    return entry.sources === sources ? entry.made : undefined;
  } catch {
    return undefined;
  }
}

/**
 * Writes an entry.
 * @param made JSON-serialisable data
 */
export function writeCache(name: string, sources: string, made: unknown): void {
  try {
    mkdirSync(FOLDER, { recursive: true });
    const draft = join(FOLDER, `${name}-${process.pid}-${threadId}`);
    writeFileSync(draft, JSON.stringify({ sources, made }));
    renamePath(draft, join(FOLDER, name)); // atomic, for concurrent readers
  } catch {
    // Without a writable cache, it is rebuilt each time.
  }
}
