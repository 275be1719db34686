/** Worker job of `resonance report`: renders the page for stored results. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { FolderFiles } from "../experiment/store/layout.ts";
import { openResults, type StoredRun } from "../experiment/store/open-results.ts";
import { StoreError } from "../experiment/store/store-error.ts";
import { pageFilesOf } from "../library/page-files.ts";
import type { PageJob, Tell } from "./port.ts";

/** Reports the page's files, or an error. */
export async function work({ folder, withPng, withLog }: PageJob, tell: Tell<FolderFiles>): Promise<void> {
  let stored: StoredRun;
  try {
    stored = await openResults(folder);
  } catch (error) {
    if (!(error instanceof StoreError)) throw error;
    return tell({ kind: "rejected", sentences: [error.message] });
  }
  tell({ kind: "progress", stage: { name: "drawing" } });
  const inputs = withLog ? copiesIn(folder, stored) : {};
  const files = await pageFilesOf({ ...stored, inputs }, { withPng, withLog });
  tell({ kind: "done", answer: files });
}

/** The folder's copies of the scenario's input files. */
function copiesIn(folder: string, { manifest }: StoredRun): FolderFiles {
  const copies = manifest.files.flatMap(({ copy }) => copy ?? []);
  return Object.fromEntries(copies.map((path) => [path, readFileSync(join(folder, path), "utf8")]));
}
