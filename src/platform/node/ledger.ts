/** The ledger of a folder: the content hashes of the files that this program wrote there. */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { restoreContent } from "../../run/store/line-ends.ts";
import { sha256Hex } from "../../run/store/sha256.ts";
import { replaceFile } from "./fs-helpers.ts";
import { tryRead } from "./try-read.ts";

export const LEDGER_FILE = ".resonance.json";
const ABOUT = "Files written here by resonance-sim, with their SHA-256 hashes. It never overwrites other files.";

/** Accepted content hashes by relative path. */
export type FileHashes = { readonly [path: string]: readonly string[] };

/** Whether a file exists that the user wrote or changed. */
export function isForeign(folder: string, path: string, ledger: FileHashes): boolean {
  const file = join(folder, path);
  if (!existsSync(file)) return false;
  const accepted = ledger[path];
  return accepted === undefined || restoreContent(readFileSync(file), accepted) === undefined;
}

/** `undefined` if the folder has no readable ledger. */
export function readLedger(folder: string): FileHashes | undefined {
  const files = tryRead(() => JSON.parse(readFileSync(join(folder, LEDGER_FILE), "utf8")).files as FileHashes);
  return typeof files === "object" ? files : undefined;
}

/** Replaces the ledger, unless it has this content. */
export function writeLedger(folder: string, files: FileHashes): void {
  const text = `${JSON.stringify({ about: ABOUT, files }, undefined, 2)}\n`;
  const file = join(folder, LEDGER_FILE);
  if (!existsSync(file) || readFileSync(file, "utf8") !== text) replaceFile(file, text);
}

/** The SHA-256 of a file's content. */
export function hashOf(file: string): string {
  return sha256Hex(readFileSync(file));
}

/** The ledger and those of its files that the user has not changed; empty without a ledger. */
export function listLedgerFiles(folder: string): readonly string[] {
  const ledger = readLedger(folder);
  return ledger ? [LEDGER_FILE, ...Object.keys(ledger).filter((path) => !isForeign(folder, path, ledger))] : [];
}
