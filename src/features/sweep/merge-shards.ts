/** Merges the folders of a sweep's shards into one, as if the sweep had run there. */

import { existsSync, readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { writeManaged } from "../../platform/node/output/managed-files.ts";
import { toWriteError } from "../../platform/node/output/write-errors.ts";
import { loadStudyHeader, saveStudyHeader } from "../../platform/node/study-header.ts";
import { adoptInputs } from "../../platform/node/sweep-copies.ts";
import { copyFileHashes, differingFiles, loadInputVersions } from "../../platform/node/sweep-inputs.ts";
import { tryRead } from "../../platform/node/try-read.ts";
import { checkPlan } from "../../study/store/checksums.ts";
import { findResultGaps, type ResultGaps, SHARD_COUNT_KEY } from "../../study/store/completeness.ts";
import { copyPlan, type DigestConflict, mergeResults } from "../../study/store/merge-stores.ts";
import { type PlanIdentity, readPlanIdentity, STUDY_KEY } from "../../study/store/plan-identity.ts";
import { RESULTS_FILE } from "../../study/store/store-file.ts";
import { SCENARIO_FILE, SEARCH_FOLDER } from "../../study/store/study-files.ts";
import { type PlanProgress, type SweepStore, SweepStoreError } from "../../study/store/sweep-store.ts";
import { openResults } from "../stored-sweep/index.ts";
import { requireSameModules } from "./module-runs.ts";
import { checkStudyFolder, openStudyStore, removeOutdated } from "./study-folder.ts";

export interface MergeResult {
  /** Results that differ despite identical inputs, with the folder where each was found. */
  readonly differences: readonly (DigestConflict & { readonly folder: string })[];
  readonly counts: PlanProgress;
  readonly gaps: ResultGaps;
}

interface ShardFolder {
  readonly folder: string;
  readonly store: SweepStore;
  readonly planned: PlanIdentity;
}

/**
 * Atomically adds the results of `folders` to `out`, creating it if necessary.
 * @throws {SweepStoreError} if the folders hold different studies or come from different code
 */
export async function mergeShards(
  out: string,
  folders: readonly string[],
  onNote?: (sentence: string) => void,
): Promise<MergeResult> {
  const shards: ShardFolder[] = [];
  try {
    for (const folder of new Set(folders.filter((folder) => resolve(folder) !== resolve(out)))) {
      shards.push(await openShard(folder));
    }
    const [first, ...others] = shards;
    if (first === undefined) throw new SweepStoreError("There is nothing to merge: name the folders of the shards.");
    for (const { store } of shards) checkPlan(store);
    for (const other of others) requireSameStudy(first, other);
    requireSameModules(shards);
    checkStudyFolder(out);
    const target = await openStudyStore(out);
    try {
      const { done } = target.counts(first.planned.code, loadStudyHeader(target)?.seeds ?? []);
      const merged = mergeInto(out, target, shards);
      adoptInputs({ folder: out, store: target }, shards, onNote);
      if (merged.counts.done !== done) removeOutdated(out, ["figures"], { onNote });
      return merged;
    } finally {
      target.close();
    }
  } catch (error) {
    throw toWriteError(error, out);
  } finally {
    for (const { store } of shards) store.close();
  }
}

/** Merges folders that hold only a search. Returns the command of their study, or `undefined` for other folders. */
export async function mergeSearchShards(out: string, folders: readonly string[]) {
  const holds = (...path: string[]) => existsSync(join(...path, RESULTS_FILE));
  if (!folders.every((folder) => holds(folder, SEARCH_FOLDER)) || folders.every((folder) => holds(folder)))
    return undefined;
  const searches = folders.map((folder) => join(folder, SEARCH_FOLDER));
  const { differences } = await mergeShards(join(out, SEARCH_FOLDER), searches);
  using store = await openResults(join(out, SEARCH_FOLDER));
  return { differences, command: loadStudyHeader(store)!.command };
}

async function openShard(folder: string): Promise<ShardFolder> {
  const store = await openResults(folder);
  const planned = readPlanIdentity(store);
  // Both are written before the first result.
  if (planned !== undefined && store.getMeta(STUDY_KEY) !== undefined) return { folder, store, planned };
  store.close();
  throw new SweepStoreError(`${folder} holds no results yet: run the sweep of this shard again.`);
}

function requireSameStudy(folder: ShardFolder, other: ShardFolder): void {
  const both = `${folder.folder} and ${other.folder}`;
  if (folder.planned.code !== other.planned.code) {
    const [a, b] = [folder, other].map(({ store }) => loadStudyHeader(store)?.version ?? "unknown");
    throw new SweepStoreError(
      `${both} were simulated by different versions (${a === b ? `two builds of ${a}` : `${a} and ${b}`}), whose results may differ. Run the older one's command again with the newer version, then merge them.`,
    );
  }
  const differing = differingFiles(loadInputVersions(folder.store), loadInputVersions(other.store));
  if (differing.length > 0)
    throw new SweepStoreError(
      `${both} were simulated with different versions of ${differing.join(", ")}. Copy the same file to every machine, rerun the shards that used a different one, then merge them.`,
    );
  if (folder.planned.fingerprint !== other.planned.fingerprint)
    throw new SweepStoreError(
      `${both} hold different studies: ${describeDifferences(folder, other)}. Merge only shards of the same command: --shard divides a sweep, and --seeds gives it more seeds.`,
    );
}

/** Names what differs in the seeds, options and scenarios of two folders. */
function describeDifferences(...shards: readonly [ShardFolder, ShardFolder]): string {
  const [a, b] = shards.map(({ folder, store }) => {
    const { seeds = [], command = "" } = loadStudyHeader(store) ?? {};
    const options = command.split(/ (?=--)/).filter((option) => /^--(set|only|flip)\b/.test(option));
    const lines = tryRead(() => readFileSync(join(folder, SCENARIO_FILE), "utf8").split(/\r?\n/)) ?? [];
    return { folder, seed: seeds[0], options, lines };
  });
  const differences = a.seed === b.seed ? [] : [`their seeds start at ${a.seed} and at ${b.seed}`];
  for (const { folder, options } of [a, b]) {
    const own = options.filter((option) => !(a.options.includes(option) && b.options.includes(option)));
    if (own.length > 0) differences.push(`only ${folder} has ${own.join(" ")}`);
  }
  const line = [...a.lines, undefined].findIndex((text, i) => text !== b.lines[i]);
  if (line >= 0) {
    const texts = [a, b].map(({ lines }) => JSON.stringify(lines[line] ?? ""));
    differences.push(`line ${line + 1} of ${SCENARIO_FILE} is ${texts.join(" against ")}`);
  }
  return differences.join("; ") || "the order of their options or the paths of their files differ";
}

function mergeInto(out: string, target: SweepStore, shards: readonly ShardFolder[]): MergeResult {
  const [first] = shards;
  const planned = readPlanIdentity(target);
  if (planned !== undefined) requireSameStudy(first, { folder: out, store: target, planned });
  const differences: MergeResult["differences"][number][] = [];
  target.transaction(() => {
    if (readPlanIdentity(target) === undefined) {
      copyPlan(target, first.store, first.planned);
      copyFileHashes(target, first.store);
    }
    const shardCounts = new Set(shards.flatMap(({ store }) => store.getMeta(SHARD_COUNT_KEY) ?? []));
    if (shardCounts.size === 1) target.note(SHARD_COUNT_KEY, [...shardCounts][0]);
    for (const { folder, store } of shards) {
      for (const conflict of mergeResults(target, store)) differences.push({ ...conflict, folder });
      // If shards have different seed counts, the header with the most seeds wins.
      const [old, header] = [target, store].map(loadStudyHeader);
      if (header === undefined) continue;
      const moreSeeds = header.seeds.length - (old?.seeds.length ?? 0);
      if ((moreSeeds || (header.added?.seeds.length ?? 0) - (old?.added?.seeds.length ?? 0)) <= 0) continue;
      // The added cells belong to their header.
      if (header.added ?? old?.added) copyPlan(target, store, first.planned);
      saveStudyHeader(target, header);
    }
  });
  if (!existsSync(join(out, SCENARIO_FILE)))
    writeManaged(out, { [SCENARIO_FILE]: readFileSync(join(first.folder, SCENARIO_FILE)) });
  const header = loadStudyHeader(target)!;
  const { code } = first.planned;
  return { differences, counts: target.counts(code, header.seeds), gaps: findResultGaps(target, code, header) };
}
