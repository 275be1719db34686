/** The library's `writeResults`. */

import { discardStaging, publishFolder, reserveFolder } from "../../platform/node/output/staged-folder.ts";
import type { Run } from "./run.ts";
import { buildRunFiles } from "./run-files.ts";

/**
 * Writes a run to a folder atomically, as `resonance run --out` does, replacing older results.
 * @throws {FolderError} if it is not writable or holds anything but unchanged results
 */
export async function writeResults(folder: string, run: Run): Promise<void> {
  const draft = reserveFolder(folder);
  try {
    publishFolder(draft, await buildRunFiles(run, folder));
  } finally {
    discardStaging(draft);
  }
}
