/** Renders a run's page and charts, and builds and writes its result folder. */

import { relative, sep } from "node:path";
import { resolveLinks } from "../../platform/node/fs-helpers.ts";
import { discardStaging, publishFolder, reserveFolder } from "../../platform/node/result-folder.ts";
import type { FolderFiles } from "../../run/store/result-folder.ts";
import { serializeRun } from "../../run/store/serialize-run.ts";
import { chartsOf, type PageOptions, renderPageFiles, renderRunPage } from "./page-files.ts";
import type { Run } from "./run.ts";
import type { PageSource } from "./run-record.ts";

/** A rendered chart. */
export interface DrawnChart {
  /** Unique among the charts of a run: "trade-off", "energy" … */
  readonly id: string;
  readonly title: string;
  /** Plain-text summary, with the main finding in numbers. */
  readonly description: string;
  /** On a light background, with the title. */
  readonly svg: string;
}

/**
 * Renders a run's report as one self-contained HTML file.
 * @param run a fresh run, or one read from a result folder
 */
export async function renderPage(run: PageSource): Promise<string> {
  return renderRunPage(run, await chartsOf(run));
}

/** Renders a run's charts, omitting empty ones. */
export async function renderCharts(run: PageSource): Promise<readonly DrawnChart[]> {
  const charts = await chartsOf(run);
  return charts.map(({ chart: { id, title, description }, svg }) => ({ id, title, description, svg }));
}

/**
 * Writes a run to a folder atomically, as `resonance run --out` does, replacing older results.
 * @throws {FolderError} if it is not writable or holds anything but results
 */
export async function writeResults(folder: string, run: Run): Promise<void> {
  const draft = reserveFolder(folder);
  try {
    publishFolder(draft, await buildRunFiles(run, folder));
  } finally {
    discardStaging(draft);
  }
}

/**
 * All files of the result folder, including the page.
 * @param folder where they will be written
 */
export async function buildRunFiles(run: Run, folder: string, options?: PageOptions): Promise<FolderFiles> {
  const portable = withRelativePaths(run, folder);
  return { ...serializeRun(portable), ...(await renderPageFiles(portable, options)) };
}

/** Makes paths of inputs too large to copy relative to the folder, so that both can be moved or shared together. */
function withRelativePaths(run: Run, folder: string): Run {
  const uncopied = run.manifest.files.filter(({ copy }) => copy === null).map(({ path }) => path);
  if (uncopied.length === 0) return run;
  const names = new Map(uncopied.map((path) => [path, relative(resolveLinks(folder), path).split(sep).join("/")]));
  // Windows backslashes are doubled in JSON and in quoted YAML.
  const replacePaths = (text: string) =>
    [...names]
      .sort(([a], [b]) => b.length - a.length)
      .reduce(
        (all, [path, name]) => all.replaceAll(JSON.stringify(path).slice(1, -1), name).replaceAll(path, name),
        text,
      );
  const { manifest, resolvedText, checkpointText } = run;
  return {
    ...run,
    resolvedText: replacePaths(resolvedText),
    checkpointText: checkpointText && replacePaths(checkpointText),
    manifest: {
      ...manifest,
      files: manifest.files.map((file) => ({ ...file, path: names.get(file.path) ?? file.path })),
    },
  };
}
