/** Read-only access to a folder of sweep results. */
import { join } from "node:path";
import { gapsIn, gapWords } from "../../experiment/sweep/gaps.ts";
import { readStudy } from "../../experiment/sweep/read-study.ts";
import { SweepStore, SweepStoreError } from "../../experiment/sweep/store.ts";
import { RESULTS_FILE } from "../../experiment/sweep/store-file.ts";
import type { Study } from "../../experiment/sweep/study.ts";
import { aboutDamage, checkPlan } from "../../experiment/sweep/sums.ts";
import { headerIn, worldIn } from "./header.ts";

/**
 * Loads a study from its folder, without simulating.
 * @param extraMetrics metrics to read in addition to the standard ones
 * @throws {SweepStoreError} if it is missing or corrupt
 */
export async function storedStudy(folder: string, more: readonly string[] = []): Promise<Study> {
  const store = await SweepStore.open(join(folder, RESULTS_FILE), "read");
  try {
    const header = headerIn(store);
    if (header === undefined) throw new SweepStoreError(`The sweep in ${folder} has not started yet: start it again.`);
    checkPlan(store);
    const study = readStudy(store, { ...header, ...worldIn(store) }, more);
    const missing = gapWords(gapsIn(store, study.code, study.seeds, header.dropped));
    return missing === undefined ? study : { ...study, missing };
  } catch (error) {
    throw aboutDamage(error, store.path);
  } finally {
    store.close();
  }
}

/**
 * Opens a folder's result store; the caller must close it.
 * @throws {SweepStoreError} if there is none
 */
export function resultsIn(folder: string): Promise<SweepStore> {
  return SweepStore.open(join(folder, RESULTS_FILE), "read");
}
