/** Writes a run's results and captures into a folder. While the folder has files of two runs, a marker file keeps it from being opened. */
import { existsSync, rmdirSync, statSync } from "node:fs";
import { dirname, join } from "node:path";
import { isDesktopFile } from "../../../bundle/bundled.mjs";
import {
  CAPTURE_FOLDER,
  CHECKPOINT_FILE,
  type FolderFiles,
  INCOMPLETE_FILE,
  RUN_FILES,
  RUN_SUBFOLDERS,
  SWEEP_RESULTS_FILE,
} from "../../../run/store/result-folder.ts";
import { resolveLinks } from "../fs-helpers.ts";
import { systemReason } from "../system-reason.ts";
import { tryRead } from "../try-read.ts";
import {
  checkFiles,
  checkSubfolders,
  keepOnFailure,
  type OutputOptions,
  openLedger,
  placeFiles,
  removeManaged,
  writeManaged,
} from "./managed-files.ts";
import { listFiles, openStaging, type Staging, stageFiles } from "./staging.ts";
import { FolderError, isSystemError } from "./write-errors.ts";

const RUN = { writer: "run" } as const satisfies OutputOptions;
const INCOMPLETE_TEXT =
  "This folder is incomplete: a run was interrupted while it wrote its results, so the files may belong to two runs.\nRepeat that run to complete the folder.\n";

/**
 * Checks before the run that a folder can take its results, and stages them there.
 * @throws {FolderError} if it is not writable, or a file of the user's is in the way
 */
export function reserveFolder(folder: string): Staging {
  if (folder === "") throw new FolderError("The results folder name is empty.");
  return reserve(folder, () => checkRunFiles(folder));
}

/**
 * Replaces a folder's run by these files and the staged captures, if all that they replace is an unchanged result at this moment.
 * @throws {FolderError} whose message names the folder that has the new results, if they were written
 */
export function publishRun(staging: Staging, files: FolderFiles, onNote?: OutputOptions["onNote"]): void {
  const { folder, temporary } = staging;
  // The checkpoint may be what the run resumed from, so it stays for as long as the run may have to be repeated.
  const options = { ...RUN, last: CHECKPOINT_FILE, onNote };
  explainFailure(`Results could not be written to ${folder}`, () => {
    stageFiles(staging, files);
    const paths = new Set([...listFiles(temporary), INCOMPLETE_FILE]);
    const isOutdated = (path: string): boolean => !paths.has(path);
    keepOnFailure(staging, () => {
      checkRunFiles(folder);
      writeManaged(folder, { [INCOMPLETE_FILE]: INCOMPLETE_TEXT }, options);
      const { changed } = removeManaged(folder, (path) => isOutdated(path) && path !== CHECKPOINT_FILE, options);
      if (changed.length > 0) onNote?.(`Out of date, but kept in ${folder} with your changes: ${changed.join(", ")}.`);
    });
    placeFiles(staging, options);
    removeManaged(folder, (path) => path === INCOMPLETE_FILE, options);
    removeManaged(folder, (path) => isOutdated(path) && path === CHECKPOINT_FILE, options);
  });
}

/** Like {@link reserveFolder}, for the captures that a replay adds to a folder. */
export function reserveCaptures(folder: string): Staging {
  return reserve(folder, () => {
    checkFiles(folder, listSubfolder(folder, CAPTURE_FOLDER), RUN);
    checkSubfolders(folder, [CAPTURE_FOLDER]);
  });
}

/**
 * Replaces a folder's captures by the staged ones.
 * @throws {FolderError} whose message names the folder that has the new captures
 */
export function publishCaptures(staging: Staging, onNote?: OutputOptions["onNote"]): void {
  const options = { ...RUN, onNote };
  const paths = listFiles(staging.temporary);
  placeFiles(staging, options);
  removeManaged(staging.folder, (path) => path.startsWith(`${CAPTURE_FOLDER}/`) && !paths.includes(path), options);
}

/** A folder that this creates goes again if it receives nothing. */
function reserve(folder: string, check: () => void): Staging {
  return explainFailure(`${folder} could not be used`, () => {
    const isNew = !existsSync(folder);
    if (!isNew && !statSync(folder).isDirectory())
      throw new FolderError(`Results cannot go to ${folder}: it is a file.`);
    check();
    const staging = openStaging(folder);
    const dispose = (): void => {
      staging[Symbol.dispose]();
      if (isNew) tryRead(() => rmdirSync(resolveLinks(folder)));
    };
    return { ...staging, [Symbol.dispose]: dispose };
  });
}

/** Which files a run writes is known only afterwards, so all that it could write are checked. A sweep's folder can hold no run. */
function checkRunFiles(folder: string): void {
  const inner = RUN_SUBFOLDERS.flatMap((name) => listSubfolder(folder, name));
  checkFiles(folder, [...RUN_FILES, SWEEP_RESULTS_FILE, ...inner], RUN);
  checkSubfolders(folder, [...RUN_SUBFOLDERS, ...Object.keys(openLedger(folder, RUN)).map(dirname)]);
}

/** The paths of a subfolder's files, except those of Finder and Explorer. A file in the subfolder's place is listed itself. */
function listSubfolder(folder: string, name: string): readonly string[] {
  if (!statSync(join(folder, name), { throwIfNoEntry: false })?.isDirectory()) return [name];
  return listFiles(folder, `${name}/`).filter((path) => !isDesktopFile(path.split("/").at(-1)!));
}

function explainFailure<Result>(problem: string, act: () => Result): Result {
  try {
    return act();
  } catch (error) {
    throw isSystemError(error) ? new FolderError(`${problem}: ${systemReason(error)}.`) : error;
  }
}
