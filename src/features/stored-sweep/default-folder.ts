/** Chooses the folder of a command without `--out`, so that two files of one name never share it. */

import { basename, extname, join, resolve } from "node:path";
import { SweepStoreError } from "../../study/store/sweep-store.ts";
import { scenarioArgument, withStoredSweep } from "./stored-study.ts";

/**
 * `out/COMMAND-NAME`, or the first of `out/COMMAND-NAME-2` and so on that holds no results of another file.
 * @param sourceOf gives the path of the file whose results a folder holds, if it has any
 */
export async function defaultFolder(
  command: string,
  file: string,
  sourceOf: (folder: string) => Promise<string | undefined> = sweptScenario,
): Promise<string> {
  const first = join("out", `${command}-${basename(file, extname(file))}`);
  for (let number = 1; ; number++) {
    const folder = number === 1 ? first : `${first}-${number}`;
    const source = await sourceOf(folder);
    if (source === undefined || resolve(source) === resolve(file)) return folder;
  }
}

/** A sweep reports a damaged folder itself. */
async function sweptScenario(folder: string): Promise<string | undefined> {
  try {
    return await withStoredSweep(folder, (_, header) => scenarioArgument(header));
  } catch (error) {
    if (error instanceof SweepStoreError) return undefined;
    throw error;
  }
}
