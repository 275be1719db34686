/** Loads the packed browser scripts that pages embed. */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { BUNDLE, digestOfSources, isToRun } from "../../../bundle/bundled.mjs";
import { readCache, writeCache } from "../../../bundle/cache.ts";
import type { PageParts } from "./make-page-parts.ts";

/** Stored next to the programs of a bundle. */
const PARTS_FILE = "page-parts.json";

let loaded: Promise<PageParts | string> | undefined;

/**
 * The page scripts: from the bundle if it is current, else rebuilt, which takes a few seconds.
 * @returns an explanation instead if they cannot be built, e.g. without the bundler
 */
export function pageParts(): Promise<PageParts | string> {
  loaded ??= loadOrBuild();
  return loaded;
}

async function loadOrBuild(): Promise<PageParts | string> {
  const folders = [import.meta.dirname, ...(isToRun(BUNDLE) ? [BUNDLE] : [])];
  const builtFile = folders.map((folder) => join(folder, PARTS_FILE)).find(existsSync);
  if (builtFile !== undefined) return JSON.parse(readFileSync(builtFile, "utf8")) as PageParts;
  const sources = digestOfSources();
  const cached = readCache<PageParts>(PARTS_FILE, sources);
  if (cached !== undefined) return cached;
  try {
    const { makePageParts } = await import("./make-page-parts.ts");
    const parts = await makePageParts();
    writeCache(PARTS_FILE, sources, parts);
    return parts;
  } catch (error) {
    // A page without the simulator is better than none.
    const { code, message } = error as NodeJS.ErrnoException;
    const reason = code === "ERR_MODULE_NOT_FOUND" ? "npm ci installs what packs it" : message.split("\n")[0];
    return `This page was written without the simulator: ${reason}.`;
  }
}

/** Builds the page scripts for a bundle, by file name. */
export async function pagePartFiles(): Promise<{ readonly [name: string]: string }> {
  const { makePageParts } = await import("./make-page-parts.ts");
  return { [PARTS_FILE]: JSON.stringify(await makePageParts()) };
}
