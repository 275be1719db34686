/** Temporary files and folders name their process, so that a later command can remove those of a killed one. */
import { readdirSync, rmSync } from "node:fs";
import { hostname } from "node:os";
import { join } from "node:path";
import { threadId } from "node:worker_threads";
import { makeFolder } from "../fs-helpers.ts";
import { tryRead } from "../try-read.ts";

export interface Owner {
  readonly host: string;
  readonly pid: number;
}

/** Whether the owner is a process on this host that has exited. */
export function isDead(owner: Owner | undefined): boolean {
  if (owner === undefined || owner.host !== hostname() || !Number.isInteger(owner.pid) || owner.pid <= 0) return false;
  try {
    process.kill(owner.pid, 0);
    return false;
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === "ESRCH";
  }
}

const DRAFT_FILE = /^\.resonance-(?<host>.+)-(?<pid>\d+)-\d+-\d+\.part$/;
let draftCount = 0;

/** A name for a temporary file, which no other process or thread uses. */
export function draftFile(folder: string): string {
  return join(folder, `.resonance-${hostname()}-${process.pid}-${threadId}-${draftCount++}.part`);
}

/** Creates a folder, and removes the temporary files that killed commands left in it. */
export function prepareDrafts(folder: string): void {
  makeFolder(folder);
  for (const name of readdirSync(folder)) {
    const { host, pid } = DRAFT_FILE.exec(name)?.groups ?? {};
    if (isDead({ host, pid: Number(pid) })) tryRead(() => rmSync(join(folder, name)));
  }
}
