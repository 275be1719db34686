/** Cleanup of staging folders left by killed runs. Interrupted runs clean up themselves. */
import { existsSync, readdirSync, readFileSync, renameSync, rmSync } from "node:fs";
import { hostname } from "node:os";
import { basename, dirname, join } from "node:path";
import { tryRead } from "./unless-failing.ts";

/** Name suffix of old results while they are being replaced. */
export const OLD_SUFFIX = "-old";
/** The file that identifies the process using a staging folder. */
export const OWNER_FILE = ".draft";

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
 * @param isOurs whether a folder holds only results
 * @returns names of the removed folders
 */
export function clearLeftovers(target: string, isOurs: (folder: string) => boolean): readonly string[] {
  const parent = dirname(target);
  if (!existsSync(parent)) return [];
  const start = `.${basename(target)}-`;
  const drafts = readdirSync(parent).filter((name) => name.startsWith(start));
  const cleared: string[] = [];
  for (const name of drafts.filter((name) => name.endsWith(OLD_SUFFIX))) {
    const older = join(parent, name);
    const draft = older.slice(0, -OLD_SUFFIX.length);
    if (!isDead(readOwner(draft) ?? readOwner(target)) || !isOurs(older)) continue;
    if (existsSync(target)) rmSync(older, { recursive: true, force: true });
    else renameSync(older, target);
    cleared.push(name);
  }
  for (const name of drafts.filter((name) => !name.endsWith(OLD_SUFFIX))) {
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
