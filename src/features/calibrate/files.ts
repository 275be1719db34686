/** Writes a calibration: the fragment, and beside it the link table and the plot. */
import { basename, dirname } from "node:path";
import { checkFiles, removeManaged, writeManaged } from "../../platform/node/output/managed-files.ts";
import { InputError } from "../../run/input-error.ts";
import { calibrationChart } from "./chart.ts";
import type { Calibration } from "./index.ts";

type OutputFiles = { readonly [file in "table" | "plot" | "fragment"]: string };

const OPTIONS = { writer: "calibrate", remedy: "change --out" };

/**
 * Names the files of a fragment.
 * @throws {InputError | FolderError} if it is not a YAML file, or one of them is the user's
 */
export function outputFiles(fragment: string): OutputFiles {
  const stem = fragment.replace(/\.ya?ml$/iu, "");
  if (stem === fragment) throw new InputError(`${fragment} is not a YAML file.`, "Use a name such as channel.yaml.");
  const files = { fragment, table: `${stem}-links.csv`, plot: `${stem}.svg` };
  checkFiles(
    dirname(fragment),
    Object.values(files).map((file) => basename(file)),
    OPTIONS,
  );
  return files;
}

/** Writes the files, the fragment last, and returns their paths. */
export async function writeCalibration(
  { fragment, linkTable, checks }: Calibration,
  files: OutputFiles,
): Promise<string[]> {
  const { renderSpec } = await import("../../../reports/render/svg.ts");
  const contents = new Map([[files.table, linkTable]]);
  if (checks.length > 0) contents.set(files.plot, await renderSpec(calibrationChart(checks)));
  contents.set(files.fragment, fragment);
  const folder = dirname(files.fragment);
  writeManaged(folder, Object.fromEntries(Array.from(contents, ([file, text]) => [basename(file), text])), OPTIONS);
  if (!contents.has(files.plot)) removeManaged(folder, (path) => path === basename(files.plot), OPTIONS);
  return [...contents.keys()];
}
