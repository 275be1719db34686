/** Reads from a run's folder what the upgrade of its scenario needs. */

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { MANIFEST_FILE, RESULT_FILE } from "../../run/store/result-folder.ts";
import type { StoredOrigin } from "../../run/store/upgrade-scenario.ts";
import { VERSION } from "../../run/version.ts";
import { tryRead } from "./try-read.ts";

/** @param version default: that of the folder's manifest */
export function readRunOrigin(folder: string, version?: string): StoredOrigin {
  const readJson = (name: string) => tryRead(() => JSON.parse(readFileSync(join(folder, name), "utf8")));
  return {
    version: version ?? String(readJson(MANIFEST_FILE)?.version ?? VERSION),
    readDiagnostics: () => readJson(RESULT_FILE)?.diagnostics ?? [],
  };
}
