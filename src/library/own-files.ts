/**
 * Files of this program in a folder that may hold others, such as that of a scenario (`--out .`). A note in the folder tells them by
 * their content: what somebody else wrote, or changed, is never written over.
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
/** The first versions made no note. Their folders are known by results, of a sweep or of `advise`, and what they wrote by its name. */
const OLDER_RESULTS = [RESULTS_FILE, join("first-look", RESULTS_FILE)];
/** What sweeps and `advise` write. */
const ALL_FILES = [...STUDY_FILES, "first-look.yaml", "what-if.yaml", "advice.json"];

/** Path from the folder → hashes that its content may have. */
type Own = { readonly [path: string]: readonly string[] };

/**
 * Takes names in a folder for files of this program, before the work begins; the folder is made where there is none.
 * @param paths of all files that will be written, from the folder
 * @param input a file that is read: where it has one of the names, it stays as it is
 * @throws {SweepStoreError} where one of them is somebody else's file; nothing has been written then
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

/** Writes files, each whole: what was there stands until the new one does. The input stays as it is. @throws as {@link claim} */
export function writeOwn(folder: string, content: FolderFiles, input?: string): void {
  const files = Object.fromEntries(Object.entries(content).filter(([path]) => !isSame(join(folder, path), input)));
  claim(folder, Object.keys(files));
  const own = ownIn(folder)!;
  // Noted before they are written: whenever the process ends, what is there is known.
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

/** The note of a folder; `undefined` where it has none that can be read. */
function ownIn(folder: string): Own | undefined {
  const files = unlessFailing(() => JSON.parse(readFileSync(join(folder, NOTE_FILE), "utf8")).files as Own);
  return typeof files === "object" ? files : undefined;
}

/** What the first versions have written to a folder. */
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

/** Says so where the system refused to write; other errors are what they were. */
export function aboutWriting(cause: unknown, folder: string): unknown {
  const error = aboutDamage(cause, folder);
  const { syscall, code, message } = error as NodeJS.ErrnoException;
  if (syscall === undefined && code !== "ERR_SQLITE_ERROR") return error;
  const reason = syscall === undefined ? message : systemReason(error);
  return new SweepStoreError(
    `Results cannot be written to ${folder}: ${reason}. Finished results are kept; once this is fixed, the same command resumes.`,
  );
}
