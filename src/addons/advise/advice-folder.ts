/** The folder of `resonance advise` without `--out`. */

import { readdirSync, readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { parse } from "yaml";
import { defaultFolder } from "../../features/stored-sweep/default-folder.ts";
import { tryRead } from "../../platform/node/try-read.ts";

/** `out/advise-NAME`, unless that holds the advice on another file of this name. */
export function defaultAdviceFolder(file: string): Promise<string> {
  return defaultFolder("advise", file, async (folder) => advisedFile(folder));
}

/** The log or mesh file that a folder's scenarios read. Which of them exist depends on the question, and on how far it got. */
function advisedFile(folder: string): string | undefined {
  const scenarios = (tryRead(() => readdirSync(folder)) ?? []).filter((name) => name.endsWith(".yaml"));
  for (const name of scenarios) {
    const settings = tryRead(() => parse(readFileSync(join(folder, name), "utf8")));
    const path: unknown = settings?.sensor?.file ?? settings?.topology?.path ?? settings?.nodes?.placement?.path;
    if (typeof path === "string") return resolve(folder, path);
  }
  return undefined;
}
