/** What a folder of results has come to, for those who only read. */
import { join } from "node:path";
import { gapsIn, gapWords } from "../../experiment/sweep/gaps.ts";
import { readStudy } from "../../experiment/sweep/read-study.ts";
import { SweepStore, SweepStoreError } from "../../experiment/sweep/store.ts";
import { RESULTS_FILE } from "../../experiment/sweep/store-file.ts";
import type { Study } from "../../experiment/sweep/study.ts";
import { aboutDamage, checkPlan } from "../../experiment/sweep/sums.ts";
import { headerIn, worldIn } from "./header.ts";

/**
 * The study whose results a folder holds, without simulating anything.
 * @param more names of metrics to read beside those that every study holds
 * @throws {SweepStoreError} where there is none, or it is damaged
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

/** The results in a folder; whoever asks for them closes them. @throws {SweepStoreError} where there are none */
export function resultsIn(folder: string): Promise<SweepStore> {
  return SweepStore.open(join(folder, RESULTS_FILE), "read");
}
