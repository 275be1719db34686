/** Replaces the page and charts of a run's folder, for `resonance report`. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import {
  checkFiles,
  type OutputOptions,
  openLedger,
  removeManaged,
  writeManaged,
} from "../../platform/node/output/managed-files.ts";
import { type FolderFiles, isPageFile, MANIFEST_FILE, REPORT_FILE } from "../../run/store/result-folder.ts";

const OPTIONS = { writer: "run", remedy: "choose a new name for your version" } as const satisfies OutputOptions;

/**
 * Checks before the drawing that the page could be replaced.
 * @throws {FolderError} if the user has changed it or one of its charts
 */
export function checkRunPage(folder: string): void {
  // Opening the results explains what else a folder lacks.
  if (!existsSync(join(folder, MANIFEST_FILE))) return;
  checkFiles(folder, [REPORT_FILE, ...Object.keys(openLedger(folder, OPTIONS)).filter(isPageFile)], OPTIONS);
}

/**
 * Writes the files, and removes the charts that only an earlier page had.
 * @throws {FolderError}
 */
export function writeRunPage(folder: string, files: FolderFiles, onNote?: OutputOptions["onNote"]): void {
  writeManaged(folder, files, { ...OPTIONS, onNote });
  removeManaged(folder, (path) => isPageFile(path) && !(path in files), { ...OPTIONS, onNote });
}
