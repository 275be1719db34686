/** Builds the files of a run's result folder, for both the API and the command line. */
import { relative, sep } from "node:path";
import { resolveLinks } from "../../platform/node/fs-helpers.ts";
import { type FolderFiles, LOG_FILE } from "../../run/store/result-folder.ts";
import { type RunArtifacts, serializeRun } from "../../run/store/serialize-run.ts";
import { type PageOptions, renderPageFiles } from "./page-files.ts";

/**
 * All files of the result folder, including the page.
 * @param folder where they will be written
 */
export async function buildRunFiles(run: RunArtifacts, folder: string, options?: PageOptions): Promise<FolderFiles> {
  const portable = withRelativePaths(run, folder);
  const { atS, protocol, node, text } = run.tables.logs;
  const log = text.map((line, row) => `${atS[row].toFixed(6)} s  ${protocol[row]}  ${node[row]}: ${line}\n`).join("");
  return { ...serializeRun(portable), ...(log && { [LOG_FILE]: log }), ...(await renderPageFiles(portable, options)) };
}

/** Makes paths of inputs too large to copy relative to the folder, so that both can be moved or shared together. */
function withRelativePaths(run: RunArtifacts, folder: string): RunArtifacts {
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
