/** Merges the folders of a sweep's shards into one, as if the sweep had run there. */
import { existsSync, readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { type Gaps, gapsIn, PARTS } from "../../experiment/sweep/gaps.ts";
import { addResults, type Difference, planIn } from "../../experiment/sweep/merge.ts";
import { type Planned, plannedIn, STUDY } from "../../experiment/sweep/planned.ts";
import { type Counts, SweepStore, SweepStoreError } from "../../experiment/sweep/store.ts";
import { RESULTS_FILE } from "../../experiment/sweep/store-file.ts";
import { checkPlan } from "../../experiment/sweep/sums.ts";
import { aboutWriting, claim, writeOwn } from "../own-files.ts";
import { headerIn, noteHeader } from "./header.ts";
import { copyFiles, differingFiles } from "./named-files.ts";
import { resultsIn } from "./stored-study.ts";
import { SCENARIO_FILE, STUDY_FILES } from "./study-files.ts";

export interface Merged {
  /** Results that differ despite identical inputs, with the folder where each was found. */
  readonly differences: readonly (Difference & { readonly folder: string })[];
  readonly counts: Counts;
  readonly gaps: Gaps;
}

interface Part {
  readonly folder: string;
  readonly store: SweepStore;
  readonly planned: Planned;
}

/**
 * Atomically adds the results of `folders` to `out`, creating it if necessary.
 * @throws {SweepStoreError} if the folders hold different studies or come from different code
 */
export async function merge(out: string, folders: readonly string[]): Promise<Merged> {
  const parts: Part[] = [];
  try {
    for (const folder of new Set(folders.filter((folder) => resolve(folder) !== resolve(out)))) {
      parts.push(await partIn(folder));
    }
    const [first, ...others] = parts;
    if (first === undefined) throw new SweepStoreError("There is nothing to merge: name the folders of the shards.");
    for (const { store } of parts) checkPlan(store);
    for (const other of others) refuseUnlike(first, other);
    claim(out, STUDY_FILES);
    if (existsSync(join(out, RESULTS_FILE))) await checkTarget(out, first);
    return await mergeInto(out, first, parts);
  } catch (error) {
    throw aboutWriting(error, out);
  } finally {
    for (const { store } of parts) store.close();
  }
}

async function partIn(folder: string): Promise<Part> {
  const store = await resultsIn(folder);
  const planned = plannedIn(store);
  // Both are written before the first result.
  if (planned !== undefined && store.about(STUDY) !== undefined) return { folder, store, planned };
  store.close();
  throw new SweepStoreError(`${folder} holds no results yet: run the sweep of this shard again.`);
}

function refuseUnlike(one: Part, other: Part): void {
  const both = `${one.folder} and ${other.folder}`;
  const differing = differingFiles(one.store, other.store);
  if (differing.length > 0)
    throw new SweepStoreError(
      `${both} were simulated with different content of ${differing.join(", ")}. Give every machine the same file, run the same commands again for those that had another one, then merge them.`,
    );
  if (one.planned.fingerprint !== other.planned.fingerprint)
    throw new SweepStoreError(
      `${both} hold different studies: the scenario, its files or what is varied differ. Merge shards of one command only.`,
    );
  if (one.planned.code !== other.planned.code)
    throw new SweepStoreError(
      `${both} were simulated by different versions, whose results may differ. Run the older one's command again with the newer version, then merge them.`,
    );
}

/** Existing results must belong to the same study. */
async function checkTarget(out: string, first: Part): Promise<void> {
  const store = await SweepStore.open(join(out, RESULTS_FILE));
  try {
    const planned = plannedIn(store);
    if (planned !== undefined) refuseUnlike(first, { folder: out, store, planned });
  } finally {
    store.close();
  }
}

async function mergeInto(out: string, first: Part, parts: readonly Part[]): Promise<Merged> {
  const into = await SweepStore.open(join(out, RESULTS_FILE));
  try {
    const differences: Merged["differences"][number][] = [];
    into.transaction(() => {
      if (plannedIn(into) === undefined) {
        into.plan(planIn(first.store), first.planned);
        copyFiles(into, first.store);
      }
      const divisions = new Set(parts.flatMap(({ store }) => store.about(PARTS) ?? []));
      if (divisions.size === 1) into.note(PARTS, [...divisions][0]!);
      for (const { folder, store } of parts) {
        for (const one of addResults(into, store)) differences.push({ ...one, folder });
        noteLarger(into, store);
      }
    });
    if (!existsSync(join(out, SCENARIO_FILE)))
      writeOwn(out, { [SCENARIO_FILE]: readFileSync(join(first.folder, SCENARIO_FILE)) });
    const { seeds, dropped } = headerIn(into)!;
    const { code } = first.planned;
    return { differences, counts: into.counts(code, seeds), gaps: gapsIn(into, code, seeds, dropped) };
  } finally {
    into.close();
  }
}

/** If shards have different seed counts, the header with the most seeds wins. */
function noteLarger(into: SweepStore, from: SweepStore): void {
  const [old, other] = [into, from].map(headerIn);
  if (other !== undefined && other.seeds.length > (old?.seeds.length ?? 0)) noteHeader(into, other);
}
