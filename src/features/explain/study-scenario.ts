/** Finds the scenario to explain in an `advise` or `sweep` folder, which stores no single run. */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { RESULTS_FILE } from "../../study/store/store-file.ts";
import { SCENARIO_FILE } from "../../study/store/study-files.ts";

/**
 * The path of the folder's scenario, or its first run if only the copies of its input files can serve; `undefined` for other paths.
 */
export async function findStudyScenario(
  folder: string,
): Promise<string | { readonly cell: string; readonly seed: string } | undefined> {
  const copy = join(folder, SCENARIO_FILE);
  if (!existsSync(join(folder, RESULTS_FILE)) || !existsSync(copy)) return undefined;
  const { loadCopies, loadStoredStudy, locateOriginalScenario } = await import("../stored-sweep/index.ts");
  const study = await loadStoredStudy(folder);
  // The folder's copy names logs relative to the original scenario.
  const original = await locateOriginalScenario(folder, study);
  const exists = original !== undefined && existsSync(original);
  if (exists && readFileSync(original, "utf8") === readFileSync(copy, "utf8")) return original;
  return (await loadCopies(folder)) ? { cell: "0", seed: study.seeds[0] } : copy;
}
