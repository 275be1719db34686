/** The library's `writeResults`. */

import { publishRun, reserveFolder } from "../../platform/node/output/run-folder.ts";
import type { Run } from "./run.ts";
import { buildRunFiles } from "./run-files.ts";

/**
 * Writes a run into a folder, as `resonance run --out` does, replacing older results.
 * @throws {FolderError} if it is not writable, or a file of the user's is in the way
 */
export async function writeResults(folder: string, run: Run): Promise<void> {
  using staging = reserveFolder(folder);
  publishRun(staging, await buildRunFiles(run, folder));
}
