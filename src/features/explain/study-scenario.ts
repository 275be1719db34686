/** Finds the scenario to explain in an `advise` or `sweep` folder, which stores no single run. */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { RESULTS_FILE } from "../../study/store/store-file.ts";
import { SCENARIO_FILE } from "../../study/store/study-files.ts";

/** The path of the folder's scenario; `undefined` for other paths. */
export async function findStudyScenario(folder: string): Promise<string | undefined> {
  const copy = join(folder, SCENARIO_FILE);
  if (!existsSync(join(folder, RESULTS_FILE)) || !existsSync(copy)) return undefined;
  const { loadStoredStudy, locateOriginalScenario } = await import("../stored-sweep/index.ts");
  // The folder's copy names logs relative to the original scenario.
  const original = await locateOriginalScenario(folder, await loadStoredStudy(folder));
  const exists = original !== undefined && existsSync(original);
  return exists && readFileSync(original, "utf8") === readFileSync(copy, "utf8") ? original : copy;
}
