/** Temporary folders and folder replacement, safe against concurrent builds. */

import { chmodSync, existsSync, mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { dirname, join } from "node:path";
import { renamePath } from "../platform/node/fs-helpers.ts";

/** Attempts when other processes interfere. Our choice. */
const MAX_TRIES = 10;

/**
 * Creates a folder that is removed at exit.
 * @param prefix its path, to which random letters are appended
 */
export function temporaryFolder(prefix: string): string {
  mkdirSync(dirname(prefix), { recursive: true });
  const folder = mkdtempSync(prefix);
  process.on("exit", () => rmSync(folder, { recursive: true, force: true }));
  return folder;
}

/** Moves the folder `source` to `path`, displacing any folder there, even one created concurrently. */
export function replaceFolder(path: string, source: string): void {
  chmodSync(source, 0o755); // mkdtemp makes it owner-only
  const trash = temporaryFolder(`${path}-`);
  for (let triesLeft = MAX_TRIES; ; triesLeft--) {
    try {
      if (existsSync(path)) renamePath(path, join(trash, `${triesLeft}`));
      renamePath(source, path);
      return;
    } catch (error) {
      if (triesLeft === 1) throw error;
    }
  }
}
