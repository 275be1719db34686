/** Finds the scenario to explain in an `advise` or `sweep` folder, which stores no single run. */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { VERSION } from "../../run/version.ts";
import { RESULTS_FILE } from "../../study/store/store-file.ts";
import { SCENARIO_FILE } from "../../study/store/study-files.ts";

/**
 * The path of the folder's scenario; `undefined` for other paths. Gives the sweep's first run instead if only the copies of its input
 * files can serve, or if another version wrote it, whose scenario relies on that version's defaults.
 */
export async function findStudyScenario(
  folder: string,
): Promise<string | { readonly cell: string; readonly seed: string } | undefined> {
  const copy = join(folder, SCENARIO_FILE);
  if (!existsSync(join(folder, RESULTS_FILE)) || !existsSync(copy)) return undefined;
  const { loadCopies, loadStoredStudy, locateOriginalScenario } = await import("../stored-sweep/index.ts");
  const study = await loadStoredStudy(folder);
  const firstRun = { cell: "0", seed: study.seeds[0] };
  if (study.version !== VERSION) return firstRun;
  // The folder's copy names logs relative to the original scenario.
  const original = await locateOriginalScenario(folder, study);
  const exists = original !== undefined && existsSync(original);
  if (exists && readFileSync(original, "utf8") === readFileSync(copy, "utf8")) return original;
  return (await loadCopies(folder)) ? firstRun : copy;
}
