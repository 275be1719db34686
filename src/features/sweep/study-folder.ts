/** Checks and opens a sweep's folder, and removes what it shows of earlier results. The results themselves stay, so their command restores it. */
import { join } from "node:path";
import {
  checkFiles,
  type OutputOptions,
  openLedger,
  removeManaged,
  writeManaged,
} from "../../platform/node/output/managed-files.ts";
import { addEmptyFile } from "../../platform/node/output/single-file.ts";
import { isSystemError, toWriteError } from "../../platform/node/output/write-errors.ts";
import { isPageFile, REPORT_FILE } from "../../run/store/result-folder.ts";
import { RESULTS_FILE } from "../../study/store/store-file.ts";
import { SCENARIO_FILE, STUDY_FILES, TUNED_FILE } from "../../study/store/study-files.ts";
import { SweepStore } from "../../study/store/sweep-store.ts";
import { EXAMPLE_FILE } from "./example-file.ts";

/** Tells by its path whether a file is an output of each kind. */
export const IS_OUTPUT = {
  page: (path: string): boolean => isPageFile(path) || path.startsWith("data/"),
  figures: (path: string): boolean => /^figures\/|^charts\/.*\.png$/.test(path),
  tuned: (path: string): boolean => path === TUNED_FILE,
  example: (path: string): boolean => path === EXAMPLE_FILE,
};

/** The recorded files that the next page would replace. */
function listPageFiles(folder: string): readonly string[] {
  return Object.keys(openLedger(folder)).filter((path) => IS_OUTPUT.page(path) && !IS_OUTPUT.figures(path));
}

/**
 * Checks before the work that a command could write a sweep's page into a folder. It changes nothing.
 * @param paths what the command writes besides
 * @param input the scenario's file, which stays
 * @throws {FolderError | SweepStoreError} if a file of the user is in the way, or the folder is not writable
 */
export function checkStudyFolder(folder: string, paths: readonly string[] = [], input?: string): void {
  try {
    checkFiles(folder, [...STUDY_FILES, ...listPageFiles(folder), ...paths], { input });
  } catch (error) {
    throw toWriteError(error, folder);
  }
}

/**
 * Opens or creates the store of a folder that is about to get a copy of the scenario.
 * @throws {FolderError | SweepStoreError}
 */
export function openStudyStore(folder: string, input?: string): Promise<SweepStore> {
  checkFiles(folder, [SCENARIO_FILE], { input });
  // With results but no ledger, the folder would look like an earlier release's.
  writeManaged(folder, {}, { input });
  const file = join(folder, RESULTS_FILE);
  // SQLite would create it without the group's permission to write, whatever the umask.
  addEmptyFile(file);
  return SweepStore.open(file);
}

/**
 * Checks before the drawing that the page could be replaced.
 * @throws {FolderError} if the user has changed it, or one of its charts or summaries
 */
export function checkStudyPage(folder: string): void {
  try {
    checkFiles(folder, [REPORT_FILE, ...listPageFiles(folder)], { remedy: "choose a new name for your version" });
  } catch (error) {
    // A read-only folder still has its conclusion printed, and then fails when the page is written.
    if (!isSystemError(error)) throw error;
  }
}

/** Removes the outputs of some kinds. It names those that the next page does not bring back, and those that the user changed, which stay. */
export function removeOutdated(
  folder: string,
  kinds: readonly (keyof typeof IS_OUTPUT)[],
  { input, onNote }: Pick<OutputOptions, "input" | "onNote"> = {},
): void {
  const { removed, changed } = removeManaged(folder, (path) => kinds.some((kind) => IS_OUTPUT[kind](path)), {
    input,
    onNote,
    isTemporary: true,
  });
  const named = removed.filter((path) => !IS_OUTPUT.page(path));
  if (named.length > 0) onNote?.(`Removed from ${folder} as out of date: ${named.join(", ")}.`);
  if (changed.length > 0) onNote?.(`Out of date, but kept in ${folder} with your changes: ${changed.join(", ")}.`);
}
