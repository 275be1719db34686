/**
 * Tracks the files that this program writes to a shared folder (such as `--out .`). A ledger of content hashes ensures that files written
 * or changed by the user are never overwritten.
 */
import { existsSync, readFileSync, realpathSync } from "node:fs";
import { join } from "node:path";
import type { FolderFiles } from "../experiment/store/layout.ts";
import { sha256Of } from "../experiment/store/sha256.ts";
import { SweepStoreError } from "../experiment/sweep/store-error.ts";
import { isByFirstVersions, isStoreFile, RESULTS_FILE } from "../experiment/sweep/store-file.ts";
import { aboutDamage } from "../experiment/sweep/sums.ts";
import { makeFolder, replaceFile } from "./make-folder.ts";
import { STUDY_FILES } from "./sweep/study-files.ts";
import { systemReason } from "./system-reason.ts";
import { unlessFailing } from "./unless-failing.ts";

const NOTE_FILE = ".resonance.json";
const ABOUT = "Files here that resonance-sim wrote, with the SHA-256 of their content. It writes over no others.";
/** Early versions kept no ledger. Their folders are recognised by sweep or `advise` results, and their files by name. */
const OLDER_RESULTS = [RESULTS_FILE, join("first-look", RESULTS_FILE)];
/** Files written by sweeps and `advise`. */
const ALL_FILES = [...STUDY_FILES, "first-look.yaml", "what-if.yaml", "advice.json"];

/** Accepted content hashes by relative path. */
type Own = { readonly [path: string]: readonly string[] };

/**
 * Reserves file names in a folder before the work begins, creating the folder if needed.
 * @param paths relative paths of all files to be written
 * @param input an input file, which is left alone even if it has one of these paths
 * @throws {SweepStoreError} before writing anything, if one of them is the user's file
 */
export function claim(folder: string, paths: readonly string[], input?: string): void {
  const wanted = [...new Set(paths)].filter((path) => !isSame(join(folder, path), input));
  const own = ownIn(folder) ?? olderIn(folder, input);
  const differing = wanted.filter((path) => isForeign(folder, path, own));
  const foreign = differing.length > 0 && isByFirstVersions(join(folder, RESULTS_FILE)) ? [] : differing;
  if (foreign.length > 0) {
    const named = foreign.length > 3 ? [...foreign.slice(0, 3), `${foreign.length - 3} more`] : foreign;
    throw new SweepStoreError(
      `Nothing was written to ${folder}: resonance would replace ${named.join(", ")} there, which it did not write, or which was changed since. Name another folder with --out, or move ${foreign.length === 1 ? "this file" : "these files"} away.`,
    );
  }
  makeFolder(folder);
  note(folder, { ...own, ...hashesOf(folder, differing) });
}

/**
 * Writes each file atomically, skipping the input file.
 * @throws as {@link claim}
 */
export function writeOwn(folder: string, content: FolderFiles, input?: string): void {
  const files = Object.fromEntries(Object.entries(content).filter(([path]) => !isSame(join(folder, path), input)));
  claim(folder, Object.keys(files));
  const own = ownIn(folder)!;
  // Record the hashes first, so that the ledger stays valid if the process dies.
  const hashes = Object.entries(files).map(([path, content]) => {
    return [path, [...new Set([...(own[path] ?? []), sha256Of(content)])]] as const;
  });
  note(folder, { ...own, ...Object.fromEntries(hashes) });
  for (const [path, content] of Object.entries(files)) replaceFile(join(folder, path), content);
  note(folder, { ...own, ...Object.fromEntries(hashes.map(([path, known]) => [path, known.slice(-1)])) });
}

function isForeign(folder: string, path: string, own: Own): boolean {
  const file = join(folder, path);
  if (!existsSync(file)) return false;
  const known = own[path];
  return known === undefined || !known.includes(hashOf(file));
}

/** `undefined` if the folder has no readable ledger. */
function ownIn(folder: string): Own | undefined {
  const files = unlessFailing(() => JSON.parse(readFileSync(join(folder, NOTE_FILE), "utf8")).files as Own);
  return typeof files === "object" ? files : undefined;
}

/** Hashes of the files that early versions wrote to a folder. */
function olderIn(folder: string, input: string | undefined): Own {
  const isOlder = OLDER_RESULTS.some((path) => isStoreFile(join(folder, path)));
  return isOlder
    ? hashesOf(
        folder,
        ALL_FILES.filter((path) => !isSame(join(folder, path), input)),
      )
    : {};
}

function hashesOf(folder: string, paths: readonly string[]): Own {
  const there = paths.filter((path) => existsSync(join(folder, path)));
  return Object.fromEntries(there.map((path) => [path, [hashOf(join(folder, path))]]));
}

function note(folder: string, files: Own): void {
  const text = `${JSON.stringify({ about: ABOUT, files }, undefined, 2)}\n`;
  const file = join(folder, NOTE_FILE);
  if (!existsSync(file) || readFileSync(file, "utf8") !== text) replaceFile(file, text);
}

function hashOf(file: string): string {
  return sha256Of(readFileSync(file));
}

function isSame(one: string, other: string | undefined): boolean {
  return other !== undefined && existsSync(one) && existsSync(other) && realpathSync(one) === realpathSync(other);
}

/** Converts a file system or SQLite write error to a user-facing one. Other errors pass through. */
export function aboutWriting(cause: unknown, folder: string): unknown {
  const error = aboutDamage(cause, folder);
  const { syscall, code, message } = error as NodeJS.ErrnoException;
  if (syscall === undefined && code !== "ERR_SQLITE_ERROR") return error;
  const reason = syscall === undefined ? message : systemReason(error);
  return new SweepStoreError(
    `Results cannot be written to ${folder}: ${reason}. Finished results are kept; once this is fixed, the same command resumes.`,
  );
}
