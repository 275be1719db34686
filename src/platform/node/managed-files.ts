/**
 * Tracks the files that this program writes to a shared folder (such as `--out .`). A ledger of content hashes ensures that files written
 * or changed by the user are never overwritten.
 */

import { existsSync, realpathSync, rmSync } from "node:fs";
import { join } from "node:path";
import { type FolderFiles, isInputCopy } from "../../run/store/result-folder.ts";
import { sha256Hex } from "../../run/store/sha256.ts";
import { translateCorruptionError } from "../../study/store/checksums.ts";
import { SweepStoreError } from "../../study/store/store-connection.ts";
import { isLegacyStore, isStoreFile, RESULTS_FILE } from "../../study/store/store-file.ts";
import { STUDY_FILES } from "../../study/store/study-files.ts";
import { makeFolder, replaceFile } from "./fs-helpers.ts";
import { type FileHashes, hashOf, isForeign, LEDGER_FILE, readLedger, writeLedger } from "./ledger.ts";
import { systemReason } from "./system-reason.ts";

/** Early versions kept no ledger. Their folders are recognised by sweep or `advise` results, and their files by name. */
const LEGACY_RESULTS = [RESULTS_FILE, join("first-look", RESULTS_FILE)];
/** Files written by sweeps and `advise`. */
const ALL_FILES = [...STUDY_FILES, "first-look.yaml", "what-if.yaml", "advice.json"];

/**
 * Reserves file names in a folder before the work begins, creating the folder if needed.
 * @param paths relative paths of all files to be written
 * @param input an input file, which is left alone even if it has one of these paths
 * @throws {SweepStoreError} before writing anything, if one of them is the user's file
 */
export function claimFiles(folder: string, paths: readonly string[], input?: string): void {
  const targets = [...new Set(paths)].filter((path) => !isSameFile(join(folder, path), input));
  const ledger = readLedger(folder) ?? legacyLedger(folder, input);
  const differing = targets.filter((path) => isForeign(folder, path, ledger));
  const foreign = differing.length > 0 && isLegacyStore(join(folder, RESULTS_FILE)) ? [] : differing;
  if (foreign.length > 0 && readLedger(folder) === undefined && existsSync(join(folder, LEDGER_FILE)))
    throw new SweepStoreError(
      `Nothing was written to ${folder}: ${LEDGER_FILE}, which lists the files that resonance may replace there, is damaged. Restore it, or name another folder with --out.`,
    );
  if (foreign.length > 0) {
    const listed = foreign.length > 3 ? [...foreign.slice(0, 3), `${foreign.length - 3} more`] : foreign;
    throw new SweepStoreError(
      `Nothing was written to ${folder}: resonance would replace ${listed.join(", ")} there, which it did not write, or which was changed since. Name another folder with --out, or move ${foreign.length === 1 ? "this file" : "these files"} away.`,
    );
  }
  makeFolder(folder);
  writeLedger(folder, { ...ledger, ...hashesOf(folder, differing) });
}

/**
 * Writes each file atomically, skipping the input file.
 * @throws as {@link claimFiles}
 */
export function writeManaged(folder: string, content: FolderFiles, input?: string): void {
  const files = Object.fromEntries(Object.entries(content).filter(([path]) => !isSameFile(join(folder, path), input)));
  claimFiles(folder, Object.keys(files));
  const ledger = readLedger(folder)!;
  // Record the hashes first, so that the ledger stays valid if the process dies.
  const hashes = Object.entries(files).map(([path, content]) => {
    return [path, [...new Set([...(ledger[path] ?? []), sha256Hex(content)])]] as const;
  });
  writeLedger(folder, { ...ledger, ...Object.fromEntries(hashes) });
  for (const [path, content] of Object.entries(files)) replaceFile(join(folder, path), content);
  writeLedger(folder, {
    ...ledger,
    ...Object.fromEntries(hashes.map(([path, accepted]) => [path, accepted.slice(-1)])),
  });
}

/** A file in the folder or in a subfolder. A ledger may be someone else's, so its other paths are not trusted. */
const INNER_FILE = /^(\w+\/)?[^/\\]+\.\w+$/;

/**
 * Removes files that this program wrote, except the input file. Those that the user changed stay, and are the user's from then on.
 * @param isSelected receives relative paths
 */
export function removeManaged(
  folder: string,
  isSelected: (path: string) => boolean,
  input?: string,
): { readonly removed: readonly string[]; readonly changed: readonly string[] } {
  const ledger = readLedger(folder) ?? {};
  const paths = Object.keys(ledger).filter(
    (path) =>
      (INNER_FILE.test(path) || isInputCopy(path)) && isSelected(path) && !isSameFile(join(folder, path), input),
  );
  const { removed = [], changed = [] } = Object.groupBy(
    paths.filter((path) => existsSync(join(folder, path))),
    (path) => (isForeign(folder, path, ledger) ? "changed" : "removed"),
  );
  for (const path of removed) rmSync(join(folder, path), { force: true });
  if (paths.length > 0)
    writeLedger(folder, Object.fromEntries(Object.entries(ledger).filter(([path]) => !paths.includes(path))));
  return { removed, changed };
}

/** Hashes of the files that early versions wrote to a folder. */
function legacyLedger(folder: string, input: string | undefined): FileHashes {
  const isLegacy = LEGACY_RESULTS.some((path) => isStoreFile(join(folder, path)));
  return isLegacy
    ? hashesOf(
        folder,
        ALL_FILES.filter((path) => !isSameFile(join(folder, path), input)),
      )
    : {};
}

function hashesOf(folder: string, paths: readonly string[]): FileHashes {
  const existing = paths.filter((path) => existsSync(join(folder, path)));
  return Object.fromEntries(existing.map((path) => [path, [hashOf(join(folder, path))]]));
}

function isSameFile(path: string, other: string | undefined): boolean {
  return other !== undefined && existsSync(path) && existsSync(other) && realpathSync(path) === realpathSync(other);
}

/** Converts a file system or SQLite write error to a user-facing one. Other errors pass through. */
export function toWriteError(cause: unknown, folder: string): unknown {
  const error = translateCorruptionError(cause, folder);
  const { syscall, code, message } = error as NodeJS.ErrnoException;
  if (syscall === undefined && code !== "ERR_SQLITE_ERROR") return error;
  const reason = syscall === undefined ? message : systemReason(error);
  return new SweepStoreError(
    `Results cannot be written to ${folder}: ${reason}. Finished results are kept; once this is fixed, the same command resumes.`,
  );
}
