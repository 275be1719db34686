/**
 * Output is prepared in a hidden staging folder inside its target folder, and then moved into place file by file. Only its owner can
 * enter a staging folder. The name identifies the process, so that a later command can remove that of a killed one.
 */
import { mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { hostname } from "node:os";
import { dirname, join } from "node:path";
import type { FolderFiles } from "../../../run/store/result-folder.ts";
import { makeFolder } from "../fs-helpers.ts";
import { tryRead } from "../try-read.ts";

/** Disposing it removes what has not been moved out. */
export interface Staging extends Disposable {
  /** The target folder, as the user named it. */
  readonly folder: string;
  /** Has the files under the paths that they will have in the target. */
  readonly temporary: string;
}

const STAGING_NAME = /^\.resonance-(?<host>.+)-(?<pid>\d+)-\w{6}$/;

/** Creates the folder if it is missing, and a staging folder in it. It removes those that killed commands left there. */
export function openStaging(folder: string): Staging {
  makeFolder(folder);
  for (const name of readdirSync(folder).filter(isAbandoned)) remove(join(folder, name));
  const temporary = mkdtempSync(join(folder, `.resonance-${hostname()}-${process.pid}-`));
  return { folder, temporary, [Symbol.dispose]: () => remove(temporary) };
}

/** A failure here must not mask the command's own error. */
function remove(temporary: string): void {
  tryRead(() => rmSync(temporary, { recursive: true, force: true }));
}

/** Whether a name is that of a staging folder whose process, on this host, has exited. */
function isAbandoned(name: string): boolean {
  const { host, pid } = STAGING_NAME.exec(name)?.groups ?? {};
  if (host !== hostname()) return false;
  try {
    process.kill(Number(pid), 0);
    return false;
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === "ESRCH";
  }
}

/** Adds files to a staging folder. */
export function stageFiles({ temporary }: Staging, files: FolderFiles): void {
  for (const [path, content] of Object.entries(files)) {
    makeFolder(dirname(join(temporary, path)));
    writeFileSync(join(temporary, path), content);
  }
}

/** The relative paths of all files below a folder, or below its subfolder `prefix`, which ends in a slash. Staging folders are left out. */
export function listFiles(folder: string, prefix = ""): readonly string[] {
  return readdirSync(join(folder, prefix), { withFileTypes: true }).flatMap((entry) => {
    if (!entry.isDirectory()) return prefix + entry.name;
    return STAGING_NAME.test(entry.name) ? [] : listFiles(folder, `${prefix}${entry.name}/`);
  });
}
