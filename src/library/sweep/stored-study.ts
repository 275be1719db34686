/** Read-only access to a folder of sweep results. */
import { join } from "node:path";
import { findResultGaps, describeGaps } from "../../experiment/sweep/gaps.ts";
import { readStudy } from "../../experiment/sweep/read-study.ts";
import { SweepStore, SweepStoreError } from "../../experiment/sweep/store.ts";
import { RESULTS_FILE } from "../../experiment/sweep/store-file.ts";
import type { Study } from "../../experiment/sweep/study.ts";
import { translateCorruptionError, checkPlan } from "../../experiment/sweep/sums.ts";
import { loadStudyHeader, loadRunMetadata } from "./header.ts";

/**
 * Loads a study from its folder, without simulating.
 * @param extraMetrics metrics to read in addition to the standard ones
 * @throws {SweepStoreError} if it is missing or corrupt
 */
export async function loadStoredStudy(folder: string, extraMetrics: readonly string[] = []): Promise<Study> {
  const store = await SweepStore.open(join(folder, RESULTS_FILE), "read");
  try {
    const header = loadStudyHeader(store);
    if (header === undefined) throw new SweepStoreError(`The sweep in ${folder} has not started yet: start it again.`);
    checkPlan(store);
    const study = readStudy(store, { ...header, ...loadRunMetadata(store) }, extraMetrics);
    const missing = describeGaps(findResultGaps(store, study.code, study.seeds, header.dropped));
    return missing === undefined ? study : { ...study, missing };
  } catch (error) {
    throw translateCorruptionError(error, store.path);
  } finally {
    store.close();
  }
}

/**
 * Opens a folder's result store; the caller must close it.
 * @throws {SweepStoreError} if there is none
 */
export function openResults(folder: string): Promise<SweepStore> {
  return SweepStore.open(join(folder, RESULTS_FILE), "read");
}
