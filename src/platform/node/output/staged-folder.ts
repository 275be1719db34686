/** Writes a folder that belongs to one command as a whole, such as a run's results. It appears complete or not at all. */

import {
  chmodSync,
  existsSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmdirSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { hostname } from "node:os";
import { basename, dirname, join } from "node:path";
import { isDesktopFile } from "../../../bundle/bundled.mjs";
import { CAPTURE_FOLDER, type FolderFiles } from "../../../run/store/result-folder.ts";
import { makeFolder, renamePath, resolveLinks } from "../fs-helpers.ts";
import { systemReason } from "../system-reason.ts";
import { tryRead } from "../try-read.ts";
import { isDead, type Owner } from "./drafts.ts";
import { hashOf, judgeFile, LEDGER_FILE, type Writer, writeLedger } from "./ledger.ts";
import {
  checkFiles,
  describeObstacle,
  EARLIER_FOLDER,
  keepEarlier,
  keptError,
  type OutputOptions,
  openLedger,
  placeFiles,
  removeManaged,
  unusedPath,
} from "./managed-files.ts";
import { FolderError } from "./write-errors.ts";

// Cleanup of staging folders left by killed runs. Interrupted runs clean up themselves.

/** Name suffix of old results while they are being replaced. */
const OLD_SUFFIX = "-old";
/** The file that identifies the process using a staging folder. */
const OWNER_FILE = ".draft";

/** The content of {@link OWNER_FILE} for this process. */
export function ownerMark(): string {
  return JSON.stringify({ host: hostname(), pid: process.pid } satisfies Owner);
}

/**
 * Removes staging folders of dead processes, and restores old results that were about to be replaced. Keeps folders that are unmarked or
 * belong to another host or a live process.
 * @returns names of the removed folders
 */
function clearLeftovers(target: string): readonly string[] {
  const parent = dirname(target);
  if (!existsSync(parent)) return [];
  const prefix = `.${basename(target)}-`;
  const stagingNames = readdirSync(parent).filter((name) => name.startsWith(prefix));
  const cleared: string[] = [];
  for (const name of stagingNames.filter((name) => name.endsWith(OLD_SUFFIX))) {
    const backup = join(parent, name);
    const staging = backup.slice(0, -OLD_SUFFIX.length);
    if (!isDead(readOwner(staging) ?? readOwner(target))) continue;
    if (existsSync(target)) retireFolder(backup, target);
    else renamePath(backup, target);
    cleared.push(name);
  }
  for (const name of stagingNames.filter((name) => !name.endsWith(OLD_SUFFIX))) {
    if (!isDead(readOwner(join(parent, name)))) continue;
    rmSync(join(parent, name), { recursive: true, force: true });
    cleared.push(name);
  }
  return cleared;
}

function readOwner(folder: string): Owner | undefined {
  return tryRead(() => JSON.parse(readFileSync(join(folder, OWNER_FILE), "utf8")) as Owner);
}

/** A temporary folder next to the target. */
export interface StagingFolder {
  /** The target as the user named it. */
  readonly folder: string;
  readonly target: string;
  readonly temporary: string;
  /** Names of the leftover folders of killed runs that were removed. */
  readonly cleared: readonly string[];
}

const RUN = { writer: "run" } as const satisfies OutputOptions;

/**
 * Reserves a result folder before the run, and removes leftovers of killed runs.
 * @throws {FolderError} if it is not writable or holds anything but unchanged results
 */
export function reserveFolder(folder: string): StagingFolder {
  if (folder === "") throw new FolderError("The results folder name is empty.");
  return createStaging(folder, (target) => {
    if (statSync(target, { throwIfNoEntry: false })?.isDirectory()) clearLeftovers(join(target, CAPTURE_FOLDER));
    requireReplaceable(folder, " A run needs a folder of its own: move such files out of it, or name another folder.");
  });
}

/**
 * Writes the files and moves the folder into place, if all that it replaces is an unchanged result at this moment.
 * @throws {FolderError} whose message names the folder that has the new results, if they were written
 */
export function publishFolder(staging: StagingFolder, files: FolderFiles, onNote?: OutputOptions["onNote"]): void {
  const { folder, target, temporary } = staging;
  const backup = `${temporary}${OLD_SUFFIX}`;
  fillStaging(staging, files, RUN.writer);
  try {
    requireReplaceable(folder);
    if (existsSync(target)) renamePath(target, backup);
    renamePath(temporary, target);
  } catch (error) {
    if (!existsSync(target)) tryRead(() => renamePath(backup, target));
    throw keptError(error, folder, keepStaging(staging));
  }
  try {
    if (existsSync(backup)) retireFolder(backup, folder, onNote);
    rmSync(join(target, OWNER_FILE), { force: true }); // Removed last, since it identifies the owner of leftovers.
  } catch {
    // The new results are in place, even if the old ones cannot be removed.
  }
}

/**
 * Creates a folder that is the user's from the start, so no ledger records it.
 * @throws {FolderError} if the name is taken
 */
export function createFolder(folder: string, files: FolderFiles): void {
  const requireAbsent = (target: string): void => {
    if (existsSync(target)) throw new FolderError(`${folder} already exists and was not changed. Choose another name.`);
  };
  const staging = createStaging(folder, requireAbsent);
  try {
    fillStaging(staging, files);
    requireAbsent(staging.target);
    renamePath(staging.temporary, staging.target);
    rmSync(join(staging.target, OWNER_FILE));
  } finally {
    discardStaging(staging);
  }
}

/** Like {@link reserveFolder}, for the captures that a replay adds to a folder. */
export function reserveCaptures(folder: string): StagingFolder {
  return createStaging(join(folder, CAPTURE_FOLDER), (target) => {
    const names = existsSync(target) ? listFiles(target) : [];
    checkFiles(folder, names.map(capturePath), RUN);
  });
}

/**
 * Replaces a folder's captures by those in the staging folder.
 * @throws {FolderError} whose message names the folder that has the new captures
 */
export function publishCaptures({ folder, temporary }: StagingFolder, onNote?: OutputOptions["onNote"]): void {
  const drafts = Object.fromEntries(listFiles(temporary).map((name) => [capturePath(name), join(temporary, name)]));
  const options = { ...RUN, onNote };
  placeFiles(dirname(folder), drafts, options);
  removeManaged(dirname(folder), (path) => path.startsWith(capturePath("")) && !(path in drafts), options);
}

const capturePath = (name: string): string => `${CAPTURE_FOLDER}/${name}`;

/** Removes a staging folder, unless finished results were kept in it. */
export function discardStaging({ temporary }: StagingFolder): void {
  if (existsSync(join(temporary, OWNER_FILE))) rmSync(temporary, { recursive: true, force: true });
}

/**
 * Removes leftovers and creates a staging folder.
 * @param check throws if the target is unusable
 */
function createStaging(folder: string, check: (target: string) => void): StagingFolder {
  try {
    const target = resolveLinks(folder);
    const cleared = clearLeftovers(target);
    check(target);
    makeFolder(dirname(target));
    const temporary = mkdtempSync(join(dirname(target), `.${basename(target)}-`));
    writeFileSync(join(temporary, OWNER_FILE), ownerMark());
    return { folder, target, temporary, cleared };
  } catch (error) {
    if (error instanceof FolderError) throw error;
    throw new FolderError(`${folder} could not be used: ${systemReason(error)}.`);
  }
}

/** Adds files to a staging folder. With a writer, its ledger records them and those that are there already. */
function fillStaging({ folder, temporary }: StagingFolder, files: FolderFiles, writer?: Writer): void {
  try {
    for (const [path, content] of Object.entries(files)) {
      makeFolder(dirname(join(temporary, path)));
      writeFileSync(join(temporary, path), content);
    }
    const hashes = listFiles(temporary).map((path) => [path, [hashOf(join(temporary, path))]]);
    if (writer !== undefined) writeLedger(temporary, writer, Object.fromEntries(hashes));
    chmodSync(temporary, 0o777 & ~process.umask()); // Temporary folders are private; results get normal permissions.
  } catch (error) {
    throw new FolderError(`Results could not be written to ${folder}: ${systemReason(error)}.`);
  }
}

/** Gives finished results that cannot take their place a visible name if it can, and returns their folder. */
function keepStaging({ target, temporary }: StagingFolder): string {
  rmSync(join(temporary, OWNER_FILE), { force: true }); // No cleanup removes an unmarked folder.
  const kept = unusedPath(`${target}-new`);
  tryRead(() => renamePath(temporary, kept));
  return existsSync(temporary) ? temporary : kept;
}

/** @throws {FolderError} unless each file in the folder is an unchanged result */
function requireReplaceable(folder: string, remedy = ""): void {
  const stats = statSync(folder, { throwIfNoEntry: false });
  if (stats === undefined) return;
  if (!stats.isDirectory()) throw new FolderError(`Results cannot go to ${folder}: it is a file.`);
  const ledger = openLedger(folder, RUN);
  const foreign = listFiles(folder).filter(
    (path) => !isKeptEarlier(path) && judgeFile(folder, path, ledger) === "foreign",
  );
  if (foreign.length > 0) throw new FolderError(describeObstacle(folder, foreign, ledger) + remedy);
}

const isKeptEarlier = (path: string): boolean => path.startsWith(`${EARLIER_FOLDER}/`);

/** Empties and removes replaced results, file by file, so that one that has appeared meanwhile is kept. */
function retireFolder(old: string, target: string, onNote?: OutputOptions["onNote"]): void {
  const ledger = openLedger(old, RUN);
  if (existsSync(join(old, EARLIER_FOLDER)))
    renamePath(join(old, EARLIER_FOLDER), unusedPath(join(target, EARLIER_FOLDER)));
  const isRenewed = (path: string): boolean =>
    existsSync(join(target, path)) && hashOf(join(target, path)) === hashOf(join(old, path));
  for (const path of listFiles(old))
    if (judgeFile(old, path, ledger) === "unchanged" || isRenewed(path)) rmSync(join(old, path));
  keepEarlier(target, listFiles(old), onNote, old);
  removeEmptyFolder(old);
}

function removeEmptyFolder(folder: string): void {
  for (const entry of readdirSync(folder, { withFileTypes: true })) {
    if (entry.isDirectory()) removeEmptyFolder(join(folder, entry.name));
    else if ([OWNER_FILE, LEDGER_FILE].includes(entry.name) || isDesktopFile(entry.name))
      rmSync(join(folder, entry.name));
  }
  rmdirSync(folder);
}

/** Relative paths of all files below a folder, except its ledger, its owner mark and the files of Finder and Explorer. */
function listFiles(folder: string, prefix = ""): readonly string[] {
  return readdirSync(join(folder, prefix), { withFileTypes: true }).flatMap((entry) => {
    const path = prefix + entry.name;
    if (entry.isDirectory()) return listFiles(folder, `${path}/`);
    return path === LEDGER_FILE || path === OWNER_FILE || isDesktopFile(entry.name) ? [] : [path];
  });
}
