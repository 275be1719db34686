/** Writes a run's result folder atomically. */

import {
  chmodSync,
  existsSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { hostname } from "node:os";
import { basename, dirname, join } from "node:path";
import { CHART_IDS } from "../../../reports/charts/chart.ts";
import { isDesktopFile } from "../../bundle/bundled.mjs";
import { readManifest } from "../../run/store/open-results.ts";
import {
  CAPTURE_FOLDER,
  CAPTURE_INDEX_FILE,
  CHARTS_FOLDER,
  DISSECTOR_FILE,
  type FolderFiles,
  INPUTS_FOLDER,
  LOG_FILE,
  MANIFEST_FILE,
  OPTIONAL_FILES,
  REPORT_FILE,
  REQUIRED_FILES,
  TRACE_FOLDER,
} from "../../run/store/result-folder.ts";
import { makeFolder, renamePath, resolveLinks } from "./fs-helpers.ts";
import { listLedgerFiles } from "./ledger.ts";
import { systemReason } from "./system-reason.ts";
import { tryRead } from "./try-read.ts";

/** A chart's path, relative to the result folder. */
export function chartFile(id: string, kind: "svg" | "png"): string {
  return `${CHARTS_FOLDER}/${id}.${kind}`;
}

/** All possible chart paths. */
const CHART_FILES: readonly string[] = CHART_IDS.flatMap((id) => [chartFile(id, "svg"), chartFile(id, "png")]);

// Cleanup of staging folders left by killed runs. Interrupted runs clean up themselves.

/** Name suffix of old results while they are being replaced. */
const OLD_SUFFIX = "-old";
/** The file that identifies the process using a staging folder. */
const OWNER_FILE = ".draft";

interface Owner {
  readonly host: string;
  readonly pid: number;
}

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
    if (!isDead(readOwner(staging) ?? readOwner(target)) || findObstacle(backup) !== undefined) continue;
    if (existsSync(target)) rmSync(backup, { recursive: true, force: true });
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

/** Whether the owner is a process on this host that has exited. */
function isDead(owner: Owner | undefined): boolean {
  if (owner === undefined || owner.host !== hostname() || !Number.isInteger(owner.pid) || owner.pid <= 0) return false;
  try {
    process.kill(owner.pid, 0);
    return false;
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === "ESRCH";
  }
}

/** The result folder is unusable. The message is a full sentence. */
export class FolderError extends Error {
  override readonly name = "FolderError";
}

/** A temporary folder next to the target. */
export interface StagingFolder {
  readonly target: string;
  readonly temporary: string;
  /** Names of the leftover folders of killed runs that were removed. */
  readonly cleared: readonly string[];
}

/**
 * Reserves a result folder before the run, and removes leftovers of killed runs.
 * @throws {FolderError} if it is not writable or holds anything but results
 */
export function reserveFolder(folder: string): StagingFolder {
  if (folder === "") throw new FolderError("The results folder name is empty.");
  return createStaging(folder, (target) => {
    if (isRunFolder(target)) clearLeftovers(join(target, CAPTURE_FOLDER));
    return findObstacle(target);
  });
}

/** Like {@link reserveFolder}, for a folder that may hold nothing but older captures. */
export function reserveCaptureFolder(folder: string): StagingFolder {
  return createStaging(folder, (target) => findObstacle(target, captureFiles));
}

/**
 * Writes the files and moves the folder into place, replacing older results. If only the move fails, the staging folder is kept.
 * @throws {FolderError}
 */
export function publishFolder({ target, temporary }: StagingFolder, files: FolderFiles): void {
  const backup = `${temporary}${OLD_SUFFIX}`;
  try {
    write(temporary, files);
    chmodSync(temporary, 0o777 & ~process.umask()); // Temporary folders are private; results get normal permissions.
  } catch (error) {
    throw new FolderError(`Results could not be written to ${target}: ${systemReason(error)}.`);
  }
  try {
    if (existsSync(target)) renamePath(target, backup);
    renamePath(temporary, target);
  } catch (error) {
    rmSync(join(temporary, OWNER_FILE), { force: true }); // No cleanup removes an unmarked folder.
    if (!existsSync(target)) tryRead(() => renamePath(backup, target));
    const reason = systemReason(error, "a file there");
    throw new FolderError(`Results could not be moved to ${target}: ${reason}. They are kept in ${temporary}.`);
  }
  try {
    rmSync(backup, { recursive: true, force: true });
    rmSync(join(target, OWNER_FILE), { force: true }); // Removed last, since it identifies the owner of leftovers.
  } catch {
    // The new results are in place, even if the old ones cannot be removed.
  }
}

/**
 * Replaces only the page and charts of a result folder, each file atomically.
 * @param files the new files; older charts not among them are deleted
 * @throws {FolderError}
 */
export function replacePage(folder: string, files: FolderFiles): void {
  const staging = createStaging(folder);
  try {
    write(staging.temporary, files);
    makeFolder(join(staging.target, CHARTS_FOLDER));
    for (const path of Object.keys(files)) renamePath(join(staging.temporary, path), join(staging.target, path));
    for (const path of CHART_FILES.filter((path) => !Object.hasOwn(files, path))) {
      rmSync(join(staging.target, path), { force: true });
    }
  } catch (error) {
    throw new FolderError(`The page could not be written to ${folder}: ${systemReason(error)}.`);
  } finally {
    discardStaging(staging);
  }
}

/** Removes a staging folder, unless {@link publishFolder} kept finished results in it. */
export function discardStaging({ temporary }: StagingFolder): void {
  if (existsSync(join(temporary, OWNER_FILE))) rmSync(temporary, { recursive: true, force: true });
}

/**
 * Removes leftovers and creates a staging folder.
 * @param check returns the reason why the target is unusable, if any
 */
function createStaging(folder: string, check?: (target: string) => string | undefined): StagingFolder {
  try {
    const target = resolveLinks(folder);
    const cleared = clearLeftovers(target);
    const obstacle = check?.(target);
    if (obstacle !== undefined) throw new FolderError(`Results cannot go to ${folder}: ${obstacle}.`);
    makeFolder(dirname(target));
    const temporary = mkdtempSync(join(dirname(target), `.${basename(target)}-`));
    writeFileSync(join(temporary, OWNER_FILE), ownerMark());
    return { target, temporary, cleared };
  } catch (error) {
    if (error instanceof FolderError) throw error;
    throw new FolderError(`Results cannot go to ${folder}: ${systemReason(error)}.`);
  }
}

function write(folder: string, files: FolderFiles): void {
  for (const [path, content] of Object.entries(files)) {
    const file = join(folder, path);
    makeFolder(dirname(file));
    writeFileSync(file, content);
  }
}

/** The reason why the target must not be overwritten, if any. */
function findObstacle(target: string, managedFiles = runFiles): string | undefined {
  const stats = statSync(target, { throwIfNoEntry: false });
  if (stats === undefined) return undefined;
  if (!stats.isDirectory()) return "it is a file";
  const managed = new Set([OWNER_FILE, ...managedFiles(target)]);
  const foreign = listFiles(target).filter((path) => !managed.has(path));
  if (foreign.length > 0) {
    return `it holds other files (${foreign.slice(0, 3).join(", ")}); name another folder, or move them away`;
  }
  return undefined;
}

/** The files that a run may have written, and its exported figures. Without a manifest, a scenario.yaml or report.html belongs to the user. */
function runFiles(target: string): readonly string[] {
  const written = [...REQUIRED_FILES, ...OPTIONAL_FILES, MANIFEST_FILE, REPORT_FILE, LOG_FILE, ...CHART_FILES];
  const captures = captureFiles(join(target, CAPTURE_FOLDER)).map((name) => `${CAPTURE_FOLDER}/${name}`);
  return isRunFolder(target) ? [...written, ...manifestFiles(target), ...captures, ...listLedgerFiles(target)] : [];
}

/** The files of a capture folder, according to its index. */
function captureFiles(folder: string): readonly string[] {
  const listed = tryRead(() => Object.keys(JSON.parse(readFileSync(join(folder, CAPTURE_INDEX_FILE), "utf8"))));
  return listed === undefined ? [] : [...listed, CAPTURE_INDEX_FILE, DISSECTOR_FILE];
}

/** Whether a folder has a run manifest of any version. */
function isRunFolder(target: string): boolean {
  return tryRead(() => JSON.parse(readFileSync(join(target, MANIFEST_FILE), "utf8")).kind) === "run";
}

/** Input copies and traces listed in the manifest. Other files belong to the user. */
function manifestFiles(target: string): readonly string[] {
  if (![INPUTS_FOLDER, TRACE_FOLDER].some((folder) => existsSync(join(target, folder)))) return [];
  return tryRead(() => Object.keys(readManifest(target).contents)) ?? [];
}

/** Relative paths of all files and empty folders below a folder, except the files of Finder and Explorer. */
function listFiles(folder: string): readonly string[] {
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    if (!entry.isDirectory()) return isDesktopFile(entry.name) ? [] : [entry.name];
    const inner = listFiles(join(folder, entry.name));
    return inner.length === 0 ? [`${entry.name}/`] : inner.map((path) => `${entry.name}/${path}`);
  });
}
