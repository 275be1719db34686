/** Writes a calibration: the fragment, and beside it the link table and the plot. */
import { existsSync, rmSync } from "node:fs";
import { writeAtomically } from "../../platform/node/atomic-file.ts";
import { InputError } from "../../run/input-error.ts";
import { calibrationChart } from "./chart.ts";
import type { Calibration } from "./index.ts";

type OutputFiles = { readonly [file in "table" | "plot" | "fragment"]: string };

/**
 * Names the files of a fragment.
 * @throws InputError if it is not a YAML file, or one of them exists, which could be a scenario or the measurements
 */
export function outputFiles(fragment: string): OutputFiles {
  const stem = fragment.replace(/\.ya?ml$/iu, "");
  if (stem === fragment) throw new InputError(`${fragment} is not a YAML file.`, "Use a name such as channel.yaml.");
  const files = { fragment, table: `${stem}-links.csv`, plot: `${stem}.svg` };
  const existing = Object.values(files).filter((file) => existsSync(file));
  if (existing.length === 0) return files;
  throw new InputError(`Already there, and not changed: ${existing.join(", ")}.`, "Remove them, or change --out.");
}

/** Writes all files or none, the fragment last, and returns their paths. */
export async function writeCalibration(
  { fragment, linkTable, checks }: Calibration,
  files: OutputFiles,
  signal: AbortSignal,
): Promise<string[]> {
  const { renderSpec } = await import("../../../reports/render/svg.ts");
  const contents = new Map([[files.table, linkTable]]);
  if (checks.length > 0) contents.set(files.plot, await renderSpec(calibrationChart(checks)));
  contents.set(files.fragment, fragment);
  try {
    for (const [file, content] of contents) await writeAtomically(file, [content], signal);
  } finally {
    if (!existsSync(files.fragment)) for (const file of contents.keys()) if (existsSync(file)) rmSync(file);
  }
  return [...contents.keys()];
}
