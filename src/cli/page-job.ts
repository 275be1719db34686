/** Worker job of `resonance report`: renders the page for stored results. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { renderPageFiles } from "../features/run/page-files.ts";
import { openResults, type StoredRun } from "../run/store/open-results.ts";
import type { FolderFiles } from "../run/store/result-folder.ts";
import { StoreError } from "../run/store/store-error.ts";
import type { PageJob, PostMessage } from "./worker-messages.ts";

/** Reports the page's files, or an error. */
export async function runPageJob({ folder, withPng, withLog }: PageJob, tell: PostMessage<FolderFiles>): Promise<void> {
  let stored: StoredRun;
  try {
    stored = await openResults(folder);
  } catch (error) {
    if (!(error instanceof StoreError)) throw error;
    return tell({ kind: "rejected", sentences: [error.message] });
  }
  tell({ kind: "progress", stage: { name: "drawing" } });
  const inputs = withLog ? readInputCopies(folder, stored) : {};
  const files = await renderPageFiles({ ...stored, inputs }, { withPng, withLog });
  tell({ kind: "done", answer: files });
}

/** The folder's copies of the scenario's input files. */
function readInputCopies(folder: string, { manifest }: StoredRun): FolderFiles {
  const copies = manifest.files.flatMap(({ copy }) => copy ?? []);
  return Object.fromEntries(copies.map((path) => [path, readFileSync(join(folder, path), "utf8")]));
}
