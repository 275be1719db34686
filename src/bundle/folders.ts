/** Temporary folders and folder replacement, safe against concurrent builds. */
import { chmodSync, existsSync, mkdirSync, mkdtempSync, renameSync, rmSync } from "node:fs";
import { dirname, join } from "node:path";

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

/** Moves `made` to `path`, displacing any folder there, even one created concurrently. */
export function replaceFolder(path: string, made: string): void {
  chmodSync(made, 0o755); // mkdtemp makes it owner-only
  const aside = temporaryFolder(`${path}-`);
  for (let left = MAX_TRIES; ; left--) {
    try {
      if (existsSync(path)) renameSync(path, join(aside, `${left}`));
      renameSync(made, path);
      return;
    } catch (error) {
      if (left === 1) throw error;
    }
  }
}
