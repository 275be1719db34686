/** Writes and removes a command's files in a folder that may also hold the user's, such as `--out .`. The ledger decides which it may. */

import { accessSync, constants, cpSync, existsSync, lstatSync, realpathSync, rmSync, statSync } from "node:fs";
import { basename, dirname, extname, join, resolve } from "node:path";
import { shortList } from "../../../../models/data/table/name-text.ts";
import { type FolderFiles, isInputCopy } from "../../../run/store/result-folder.ts";
import { renamePath } from "../fs-helpers.ts";
import { systemReason } from "../system-reason.ts";
import { hashFile } from "../text-file.ts";
import { tryRead } from "../try-read.ts";
import { noteFile } from "../watched-files.ts";
import { type FileHashes, judgeFile, readLedger, type Writer, writeLedger } from "./ledger.ts";
import {
  copyIntoPlace,
  copyWithPermissions,
  makeSubfolder,
  moveIntoPlace,
  removeKeepingPermissions,
} from "./permissions.ts";
import { listFiles, openStaging, type Staging, stageFiles } from "./staging.ts";
import { deriveLedger } from "./unrecorded-files.ts";
import { FolderError } from "./write-errors.ts";

/** Receives the earlier outputs whose content was not recorded, since the user may have changed them. */
const EARLIER_FOLDER = "earlier-files";
/** Receives an output that cannot take its place. */
const UNPLACED_FOLDER = "new-files";

export interface OutputOptions {
  /** Default: `sweep`. */
  readonly writer?: Writer;
  /** An input file, which is left alone even if it has the path of an output. */
  readonly input?: string | undefined;
  /** Recognises an earlier output that the ledger lacks. By default, such a file is the user's. */
  readonly isEarlierOutput?: (file: string) => boolean;
  /** The path that is replaced after all others. */
  readonly last?: string;
  /** Whether removed files are to be written again, and then get their permissions back. */
  readonly isTemporary?: boolean;
  /** What the user can do about a file in the way, besides moving it. */
  readonly remedy?: string;
  readonly onNote?: ((sentence: string) => void) | undefined;
}

/**
 * The files of a command in a folder.
 * @param paths those to be written
 */
export function openLedger(folder: string, options: OutputOptions = {}, paths: readonly string[] = []): FileHashes {
  const { writer = "sweep", input, isEarlierOutput } = options;
  const recorded =
    readLedger(folder, writer) ??
    Object.fromEntries(Object.entries(deriveLedger(folder, writer)).filter(([path]) => !isInput(folder, path, input)));
  const isRecognised = (path: string): boolean =>
    lstatSync(join(folder, path), { throwIfNoEntry: false })?.isFile() === true &&
    isEarlierOutput?.(join(folder, path)) === true;
  const earlier = paths.filter((path) => !Object.hasOwn(recorded, path) && isRecognised(path));
  return { ...recorded, ...Object.fromEntries(earlier.map((path) => [path, []])) };
}

/**
 * Checks before the work that these files could be written. It changes nothing.
 * @throws {FolderError} if one of them is not the command's own; or the file system's error
 */
export function checkFiles(folder: string, paths: readonly string[], options: OutputOptions = {}): void {
  const { remedy = "name another folder with --out" } = options;
  requirePlainPath(folder);
  const targets = [...new Set(paths)].filter((path) => !isInput(folder, path, options.input));
  const parents = [...new Set(targets.map(dirname))];
  const notFolders = parents.filter((path) => isFolder(join(folder, path)) === false);
  if (notFolders.length > 0)
    throw new FolderError(`${join(folder, notFolders[0])} is a file, and not a folder. Move it away, or ${remedy}.`);
  const ledger = openLedger(folder, options, targets);
  const foreign = targets.filter((path) => judgeFile(folder, path, ledger) === "foreign");
  if (foreign.length > 0)
    throw new FolderError(
      `${describeObstacle(folder, foreign, ledger)} Move ${foreign.length === 1 ? "it" : "them"} away, or ${remedy}.`,
    );
  let existing = folder;
  while (!existsSync(existing) && existing !== dirname(existing)) existing = dirname(existing);
  accessSync(existing, constants.W_OK);
  checkSubfolders(folder, parents);
}

/** @throws {FolderError} if one of these subfolders exists, and is not writable */
export function checkSubfolders(folder: string, paths: readonly string[]): void {
  for (const subfolder of paths.map((path) => join(folder, path)).filter(isFolder)) {
    try {
      accessSync(subfolder, constants.W_OK | constants.X_OK);
    } catch (cause) {
      throw new FolderError(`${subfolder} could not be used: ${systemReason(cause)}.`, { cause });
    }
  }
}

/** After a link, `..` means one folder to the system and another to Node's path functions. */
function requirePlainPath(folder: string): void {
  const [above] = /^.*[\\/]\.\.(?=[\\/]|$)/.exec(folder) ?? [];
  if (above === undefined) return;
  const [real, assumed] = [above, resolve(above)].map((path) => tryRead(() => realpathSync.native(path)));
  if (real !== undefined && real !== assumed)
    throw new FolderError(
      `${folder} has ".." after a symbolic link. Write it as ${join(real, folder.slice(above.length))}.`,
    );
}

/** Names the files that are in the way, and why they are. */
function describeObstacle(folder: string, foreign: readonly string[], ledger: FileHashes): string {
  const list = (paths: readonly string[]): string =>
    shortList(paths.map((path) => (isFolder(join(folder, path)) ? "the folder " : "") + join(folder, path)));
  const { changed, other } = Object.groupBy(foreign, (path) => (Object.hasOwn(ledger, path) ? "changed" : "other"));
  const reasons = [
    ...(changed
      ? [
          `${list(changed)} ${changed.length === 1 ? "has" : "have"} changed since resonance wrote ${changed.length === 1 ? "it" : "them"}`,
        ]
      : []),
    ...(other ? [`this command did not write ${list(other)}`] : []),
  ];
  return `Nothing was replaced: ${reasons.join(", and ")}.`;
}

/**
 * Writes files, each atomically, and creates their folders.
 * @throws as {@link placeFiles}
 */
export function writeManaged(folder: string, files: FolderFiles, options: OutputOptions = {}): void {
  using staging = openStaging(folder);
  const outputs = Object.entries(files).filter(([path]) => !isInput(folder, path, options.input));
  stageFiles(staging, Object.fromEntries(outputs));
  placeFiles(staging, options);
}

/**
 * Moves the staged files into place, if all that they replace is the command's own at this moment.
 * @throws {FolderError} if not, or if a move fails; the message names the folder that then has the files
 */
export function placeFiles(staging: Staging, options: OutputOptions = {}): void {
  keepOnFailure(staging, () => replaceOwnFiles(staging, options));
}

function replaceOwnFiles(staging: Staging, options: OutputOptions): void {
  const { folder, temporary } = staging;
  const { writer = "sweep", last, onNote } = options;
  const paths = listFiles(temporary);
  const hashes = Object.fromEntries(paths.map((path) => [path, [hashFile(join(temporary, path))]]));
  const ledger = openLedger(folder, options, paths);
  const { foreign = [], unverified = [] } = Object.groupBy(paths, (path) => judgeFile(folder, path, ledger));
  if (foreign.length > 0) throw new FolderError(describeObstacle(folder, foreign, ledger));
  // A new subfolder inherits from the folder what a staged one does.
  const copied = new Set(paths.filter((path) => path.includes("/") && isFolder(join(folder, path.split("/")[0]))));
  for (const path of paths) makeSubfolder(folder, dirname(path));
  const isWorthKeeping = (path: string): boolean =>
    statSync(join(folder, path)).size > 0 && hashFile(join(folder, path)) !== hashes[path][0];
  keepEarlier(folder, unverified.filter(isWorthKeeping), onNote);
  // Both contents are accepted meanwhile, so that the ledger stays valid if the process dies.
  const earlier = (path: string): readonly string[] =>
    unverified.includes(path) ? [hashFile(join(folder, path))] : (ledger[path] ?? []);
  const both = paths.map((path) => [path, [...new Set([...earlier(path), ...hashes[path]])]]);
  writeLedger(folder, writer, { ...ledger, ...Object.fromEntries(both) });
  for (const path of paths.toSorted((a, b) => +(a === last) - +(b === last))) {
    (copied.has(path) ? copyIntoPlace : moveIntoPlace)(join(temporary, path), join(folder, path));
    noteFile(join(folder, path), "written");
  }
  // Another process may have added its files meanwhile.
  const present = Object.entries(readLedger(folder, writer) ?? {}).filter(([path]) => existsSync(join(folder, path)));
  writeLedger(folder, writer, { ...Object.fromEntries(present), ...hashes });
}

/**
 * Takes a step towards placing finished files. If that fails, their staging folder stays, under a visible name.
 * @throws {FolderError} that names it
 */
export function keepOnFailure({ folder, temporary }: Staging, step: () => void): void {
  try {
    step();
  } catch (cause) {
    const unplaced = listFiles(temporary);
    if (unplaced.length === 0) throw cause;
    const kept = unusedPath(join(folder, UNPLACED_FOLDER));
    renamePath(temporary, kept);
    const problem =
      cause instanceof FolderError
        ? cause.message
        : `The output could not be moved to ${folder}: ${systemReason(cause)}.`;
    const where = unplaced.length === 1 ? join(kept, unplaced[0]) : kept;
    throw new FolderError(`${problem} The new output is kept in ${where}.`, { cause });
  }
}

/** Copies earlier outputs whose content was not recorded, before they are replaced or removed. */
function keepEarlier(folder: string, paths: readonly string[], onNote: OutputOptions["onNote"]): void {
  if (paths.length === 0) return;
  const kept = join(folder, EARLIER_FOLDER);
  makeSubfolder(folder, EARLIER_FOLDER);
  for (const path of paths) {
    // The file may come from a private subfolder, or from another device.
    makeSubfolder(kept, dirname(path), folder);
    copyWithPermissions(join(folder, path), unusedPath(join(kept, path)));
  }
  onNote?.(
    `Moved to ${kept}, since no record shows whether you changed them: ${shortList(paths, 3)}. If you did not, you can delete that folder.`,
  );
}

/** Copies a file whose content is about to be discarded to {@link EARLIER_FOLDER} beside it, and returns the copy's path. */
export function keepCopy(file: string): string {
  const copy = unusedPath(join(dirname(file), EARLIER_FOLDER, basename(file)));
  cpSync(file, copy);
  return copy;
}

/** Copies a folder into the first unused numbered one below `archive`, and returns that. */
export function copyAside(folder: string, archive: string): string {
  let number = 1;
  while (existsSync(join(archive, String(number)))) number++;
  cpSync(folder, join(archive, String(number)), { recursive: true });
  return join(archive, String(number));
}

/** The path itself if nothing has it, or else with the first free number: `notes-2.txt`. */
export function unusedPath(path: string, isUsable = (_file: string): boolean => false): string {
  const extension = extname(path);
  const stem = path.slice(0, path.length - extension.length);
  let unused = path;
  for (let i = 2; lstatSync(unused, { throwIfNoEntry: false }) && !isUsable(unused); i++)
    unused = `${stem}-${i}${extension}`;
  return unused;
}

/** A file in the folder or in a subfolder. A ledger may be someone else's, so its other paths are not trusted. */
const INNER_FILE = /^(\w+\/)?[^/\\]+\.\w+$/;

/**
 * Removes files that the command wrote, except the input file. Those that the user changed stay, and are the user's from then on.
 * @param isSelected receives relative paths
 */
export function removeManaged(
  folder: string,
  isSelected: (path: string) => boolean,
  options: OutputOptions = {},
): { readonly removed: readonly string[]; readonly changed: readonly string[] } {
  const { writer = "sweep", input, onNote } = options;
  const ledger = openLedger(folder, options);
  const paths = Object.keys(ledger).filter(
    (path) => (INNER_FILE.test(path) || isInputCopy(path)) && isSelected(path) && !isInput(folder, path, input),
  );
  const {
    unchanged = [],
    unverified = [],
    foreign = [],
  } = Object.groupBy(paths, (path) => judgeFile(folder, path, ledger));
  keepEarlier(folder, unverified, onNote);
  for (const file of [...unchanged, ...unverified].map((path) => join(folder, path)))
    if (options.isTemporary) removeKeepingPermissions(file);
    else rmSync(file, { force: true });
  if (paths.length > 0)
    writeLedger(folder, writer, Object.fromEntries(Object.entries(ledger).filter(([path]) => !paths.includes(path))));
  return { removed: unchanged, changed: foreign };
}

/** `undefined` if nothing has this path. */
function isFolder(path: string): boolean | undefined {
  return statSync(path, { throwIfNoEntry: false })?.isDirectory();
}

function isInput(folder: string, path: string, input: string | undefined): boolean {
  const file = join(folder, path);
  return input !== undefined && existsSync(file) && existsSync(input) && realpathSync(file) === realpathSync(input);
}
