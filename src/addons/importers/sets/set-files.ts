/** Lists the files of a set of recordings: in folders, by patterns, and in zip archives. */

import { existsSync, globSync, readdirSync, realpathSync, statSync } from "node:fs";
import { basename, dirname, join, relative, sep } from "node:path";
import { isDesktopFile } from "../../../bundle/bundled.mjs";
import { LogError } from "../../../input/log/log-error.ts";
import { BINARY_RECORDING } from "../../../input/log/unsupported-formats.ts";
import { fileBytesAt } from "../../../platform/node/text-file.ts";
import { MAX_BYTES, SizeLimit } from "../packed/size-limit.ts";
import { HIDDEN, listZip } from "../packed/zip.ts";
import { isEdgeImpulse, isLabelsFile } from "./edge-impulse.ts";

export interface SetFile {
  /** Its path within the set, with "/". An archive counts as a folder. */
  readonly name: string;
  readonly size: number;
  /** `undefined` in an archive. */
  readonly disk?: { readonly path: string; readonly changedMs: number };
  /** Returns its content, or the first bytes of it. */
  read(maxBytes?: number): Buffer<ArrayBuffer>;
}

/** Enough to recognise a file's format. */
export const HEAD_BYTES = 4096;
/** Our choice: so many are listed within seconds. */
const MAX_FILES = 100_000;
/** Allows an archive per trial in an archive of the set. */
const MAX_ZIP_DEPTH = 2;
export const ZIP = /\.zip$/i;
export const READABLE = /\.(?:(?:csv|tsv|txt|dat|log)(?:\.gz)?|wav|zip|xlsx|parquet|json)$/i;
const DOCUMENT = /^(?:readme|licen[cs]e|requirements)\b/i;
/** Mark our own result folders, which may lie among the recordings. */
const RESULT_MARKS = ["resolved.yaml", "results.sqlite"];

/** Whether a path is a pattern. A file that exists under that name takes precedence. */
export function isPattern(path: string): boolean {
  return !existsSync(path) && /[*?[{]/.test(relative(existingAncestor(path), path));
}

function existingAncestor(path: string): string {
  return existsSync(path) || dirname(path) === path ? path : existingAncestor(dirname(path));
}

/**
 * Lists the files on disk that may hold recordings, named from the folder that the sources have in common.
 * @param sources absolute paths of files and folders, or patterns
 * @throws LogError for a pattern without a match, or too many files or bytes
 */
export function listDiskFiles(sources: readonly string[]): readonly SetFile[] {
  const root = commonFolder(sources);
  const files: SetFile[] = [];
  const seen = new Set<string>();
  let bytes = 0;
  const visit = (path: string, isNamed = false): void => {
    const stats = statSync(path);
    // Links may form a cycle, and sources may overlap.
    const identity = stats.isDirectory() ? realpathSync(path) : path;
    if (seen.has(identity)) return;
    if (seen.add(identity).size > MAX_FILES) throw tooLargeError(root, `${MAX_FILES} files`);
    if (stats.isDirectory()) {
      const names = readdirSync(path)
        .filter((name) => !isDesktopFile(name))
        .sort();
      if (!isNamed && RESULT_MARKS.some((mark) => names.includes(mark))) return;
      for (const name of names) if (!/^(?:\.|__MACOSX$|node_modules$)/.test(name)) visit(join(path, name));
      return;
    }
    const { size, ctimeMs: changedMs } = stats;
    const read = (maxBytes = size) => fileBytesAt(path, 0, Math.min(size, maxBytes));
    const file = { name: relative(root, path).replaceAll(sep, "/"), size, disk: { path, changedMs }, read };
    if (!stats.isFile() || !(isNamed || mayHoldRecordings(file))) return;
    bytes += size;
    if (bytes > MAX_BYTES) throw tooLargeError(root, `${MAX_BYTES / 1e9} GB`);
    files.push(file);
  };
  for (const source of sources) for (const path of isPattern(source) ? matches(source) : [source]) visit(path, true);
  return files;
}

function matches(pattern: string): readonly string[] {
  const cwd = existingAncestor(pattern);
  const names = globSync(relative(cwd, pattern), { cwd }).sort();
  if (names.length > 0) return names.map((name) => join(cwd, name));
  throw new LogError({ path: "file", cause: `No file matches ${pattern}`, cure: "Correct the pattern" });
}

function commonFolder(sources: readonly string[]): string {
  const folders = sources.map(existingAncestor).map((path) => (statSync(path).isDirectory() ? path : dirname(path)));
  let common = folders[0];
  while (folders.some((folder) => relative(common, folder).split(sep)[0] === "..")) common = dirname(common);
  return common;
}

/** Other JSON, such as a trained model beside the recordings, is no part of the set. */
function mayHoldRecordings({ name, read }: SetFile): boolean {
  if (DOCUMENT.test(basename(name))) return false;
  if (/\.json$/i.test(name)) return isEdgeImpulse(read(HEAD_BYTES));
  return READABLE.test(name) || BINARY_RECORDING.test(name) || isLabelsFile(name);
}

/**
 * Replaces archives by their files, and sorts all by name. A set's only archive gives the names of the folder that was packed.
 * @throws LogError if an archive is corrupt or too large
 */
export function expandArchives(diskFiles: readonly SetFile[]): readonly SetFile[] {
  const limit = new SizeLimit("The set of recordings");
  const expand = (file: SetFile, depth: number): readonly SetFile[] => {
    if (!ZIP.test(file.name) || depth === MAX_ZIP_DEPTH) return [file];
    const entries = listZip(file.read(), file.name, limit).filter(({ path }) => !HIDDEN.test(path));
    if (entries.length > MAX_FILES) throw tooLargeError(file.name, `${MAX_FILES} files`);
    return entries.flatMap(({ path, size, extract }) => {
      const read = (maxBytes?: number) => Buffer.from(extract().buffer).subarray(0, maxBytes);
      const member = { name: `${file.name}/${path.replaceAll("\\", "/")}`, size, read };
      return mayHoldRecordings(member) ? expand(member, depth + 1) : [];
    });
  };
  let files = diskFiles.flatMap((file) => expand(file, 0));
  while (diskFiles.length === 1) {
    const top = files[0]?.name.match(/^[^/]*\//)?.[0];
    if (top === undefined || !files.every(({ name }) => name.startsWith(top))) break;
    files = files.map((file) => ({ ...file, name: file.name.slice(top.length) }));
  }
  // macOS decomposes accented letters in file names.
  return files.map((file) => ({ ...file, name: file.name.normalize() })).sort((a, b) => (a.name < b.name ? -1 : 1));
}

function tooLargeError(name: string, limit: string): LogError {
  const cure = "Select some of the recordings with a subfolder, a pattern or a list";
  return new LogError({ path: "file", cause: `${name} holds more than ${limit}`, cure });
}
