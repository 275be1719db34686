/** Worker job of `resonance report`: renders the page for stored results. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { openResults, type StoredRun } from "../../run/store/open-results.ts";
import type { FolderFiles } from "../../run/store/result-folder.ts";
import type { OnStage } from "../command-result.ts";
import { renderPageFiles } from "./page-files.ts";

interface PageJob {
  readonly folder: string;
  /** Whether to write every chart as PNG too. */
  readonly withPng: boolean;
  /** Whether to embed the scenario's input files in the page. */
  readonly withLog: boolean;
}

/** Returns the files of the page. */
export async function runPageJob({ folder, withPng, withLog }: PageJob, onStage: OnStage): Promise<FolderFiles> {
  const stored = await openResults(folder);
  onStage({ name: "drawing" });
  const inputs = withLog ? readInputCopies(folder, stored) : {};
  return renderPageFiles({ ...stored, inputs }, { withPng, withLog });
}

/** The folder's copies of the scenario's input files. */
function readInputCopies(folder: string, { manifest }: StoredRun): FolderFiles {
  const copies = manifest.files.flatMap(({ copy }) => copy ?? []);
  return Object.fromEntries(copies.map((path) => [path, readFileSync(join(folder, path), "utf8")]));
}
