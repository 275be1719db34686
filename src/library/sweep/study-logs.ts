import { basename, join } from "node:path";
import { SweepStore } from "../../experiment/sweep/store.ts";
import { RESULTS_FILE } from "../../experiment/sweep/store-file.ts";
import type { Study } from "../../experiment/sweep/study.ts";
import { InputFiles } from "./named-files.ts";
import { SCENARIO_FILE } from "./study-files.ts";

/** Extracts the possibly quoted scenario path from a study's command. */
const SCENARIO_ARGUMENT = /^npx resonance sweep (?:'((?:[^']|'\\'')*)'|(\S+))/;

/**
 * Finds a scenario path from which the study's input files, which are not copied into the results, resolve unchanged. Tries the original
 * path, the folder's parent, and the folder.
 */
export async function locateOriginalScenario(
  folder: string,
  { command }: Pick<Study, "command">,
): Promise<string | undefined> {
  const [, quoted, plain] = SCENARIO_ARGUMENT.exec(command) ?? [];
  const given = quoted?.replaceAll("'\\''", "'") ?? plain;
  const own = given === undefined ? [] : [given, join(folder, "..", basename(given))];
  const candidates = [...own, join(folder, SCENARIO_FILE)];
  const store = await SweepStore.open(join(folder, RESULTS_FILE), "read");
  try {
    return candidates.find((file) => new InputFiles(file).compareWith(store) === "same");
  } finally {
    store.close();
  }
}
