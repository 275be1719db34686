/**
 * The ledger of a folder has the content hashes of the files that each command wrote there. It decides the one rule of this program's
 * output: a file is replaced or removed only if its content is what the same command wrote.
 */
import { lstatSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { restoreContent } from "../../../run/store/line-ends.ts";
import { renamePath } from "../fs-helpers.ts";
import { hashFile } from "../text-file.ts";
import { tryRead } from "../try-read.ts";
import { adoptPermissions } from "./permissions.ts";
import { openStaging, stageFiles } from "./staging.ts";

export const LEDGER_FILE = ".resonance.json";
const ABOUT = "Files written here by resonance-sim, with their SHA-256 hashes. It never overwrites other files.";

/** The command whose output a file is. All commands that add to a run's or a sweep's folder write as `run` or `sweep`. */
export type Writer = "run" | "sweep" | (string & {});

/** Accepted content hashes by relative path. A file has none if it is known as an earlier output, but its content was not recorded. */
export type FileHashes = { readonly [path: string]: readonly string[] };

/** An `unverified` file is an earlier output that the user may have changed. A `foreign` one is the user's, or another command's. */
export type FileState = "absent" | "unchanged" | "unverified" | "foreign";

/** No editor converts the line ends of a larger file, which might not fit in a string. Our choice. */
const MAX_EDITED_BYTES = 2 ** 28;

/** Compares a file's present content with the record. */
export function judgeFile(folder: string, path: string, ledger: FileHashes): FileState {
  const file = join(folder, path);
  if (path === LEDGER_FILE) return "foreign";
  const stats = lstatSync(file, { throwIfNoEntry: false });
  if (stats === undefined) return "absent";
  // No command writes a link, so one is the user's, whatever it points to.
  if (!stats.isFile() || !Object.hasOwn(ledger, path)) return "foreign";
  const accepted = ledger[path];
  if (accepted.length === 0) return "unverified";
  if (accepted.includes(hashFile(file))) return "unchanged";
  return stats.size < MAX_EDITED_BYTES && restoreContent(readFileSync(file), accepted) ? "unchanged" : "foreign";
}

/** Stored folders have a sweep's files under this key. */
const keyOf = (writer: Writer): string => (writer === "sweep" ? "files" : writer);

/** A command's part of the ledger; `undefined` if it has none. */
export function readLedger(folder: string, writer: Writer): FileHashes | undefined {
  return readParts(folder)[keyOf(writer)];
}

/** Replaces a command's part of the ledger, unless it has this content. */
export function writeLedger(folder: string, writer: Writer, files: FileHashes): void {
  const parts = readParts(folder);
  if (JSON.stringify(parts[keyOf(writer)]) === JSON.stringify(files)) return;
  const ledger = { about: ABOUT, ...parts, [keyOf(writer)]: files };
  try {
    using staging = openStaging(folder);
    stageFiles(staging, { [LEDGER_FILE]: `${JSON.stringify(ledger, undefined, 2)}\n` });
    const [staged, file] = [staging.temporary, folder].map((parent) => join(parent, LEDGER_FILE));
    // Not `moveIntoPlace`, since others must be able to read the ledger at every moment.
    const earlier = statSync(file, { throwIfNoEntry: false });
    if (earlier?.isFile()) adoptPermissions(staged, earlier);
    renamePath(staged, file);
  } catch (error) {
    // In a shared folder such as /tmp, the ledger can be another user's. The files then stay unrecorded, which is safe.
    if ((error as NodeJS.ErrnoException).code !== "EPERM") throw error;
  }
}

/** A damaged ledger, as after a merge conflict, counts as missing. That is safe, since it then permits nothing. */
function readParts(folder: string): { readonly [key: string]: FileHashes | undefined } {
  const { about, ...parts } = tryRead(() => JSON.parse(readFileSync(join(folder, LEDGER_FILE), "utf8"))) ?? {};
  const isPart = (part: unknown): boolean => part instanceof Object && Object.values(part).every(Array.isArray);
  return typeof about === "string" && Object.values(parts).every(isPart) ? parts : {};
}
