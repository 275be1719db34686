/** Worker job of `resonance report`: renders the page for stored results. */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { openResults } from "../../run/store/open-results.ts";
import { type FolderFiles, isInputCopy } from "../../run/store/result-folder.ts";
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
  const copies = Object.keys(stored.manifest.contents).filter(
    (path) => isInputCopy(path) && existsSync(join(folder, path)),
  );
  const inputs = Object.fromEntries(copies.map((path) => [path, readFileSync(join(folder, path))]));
  return renderPageFiles({ ...stored, inputs }, { withPng, withLog });
}
