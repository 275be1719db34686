/** Single runs that show whether a sweep's modules still behave alike, at another time or on another shard. */
import { shortList } from "../../../models/data/table/name-text.ts";
import { findCustomKindUses } from "../../scenario/custom-modules.ts";
import { valueAt } from "../../scenario/shape.ts";
import type { JobBase, JobContext, SimulationOutcome } from "../../study/job.ts";
import type { Executor } from "../../study/runner.ts";
import { hashData } from "../../study/store/canonical-json.ts";
import { visitNumbers } from "../../study/store/flat-metrics.ts";
import { listPlannedArms, type StoredArm } from "../../study/store/stored-runs.ts";
import { type SweepStore, SweepStoreError } from "../../study/store/sweep-store.ts";

export interface ModuleRunOptions {
  readonly executor: Executor;
  readonly signal?: AbortSignal | undefined;
}

export interface ModuleUse {
  readonly name: string;
  /** The JSON of its settings. */
  readonly settings: string;
}

/** What no cache key covers. */
export const HIDDEN_INPUTS = "a data file or an environment variable that a module reads";

/** The modules of an arm. It loads none. */
export function listModules({ scenarioJson, protocol, entry }: StoredArm): readonly ModuleUse[] {
  const all = { ...JSON.parse(scenarioJson), protocols: { [protocol]: JSON.parse(entry) } };
  return findCustomKindUses(all).map(({ name, path }) => ({ name, settings: JSON.stringify(valueAt(all, path)) }));
}

export function toArmJob({ scenarioJson, ...arm }: StoredArm, context: JobContext): Omit<JobBase, "seed"> {
  return { ...context, scenarioJson, scenarioIndex: 0, arms: [arm] };
}

/**
 * Simulates a job's one arm.
 * @throws the signal's reason
 */
export async function simulateArm(
  job: JobBase,
  kind: "run" | "trial",
  { executor, signal = new AbortController().signal }: ModuleRunOptions,
): Promise<SimulationOutcome> {
  const outcome =
    kind === "run"
      ? (await executor.run({ ...job, kind }, signal))?.[0].outcomes[0]
      : (await executor.run({ ...job, kind, eventLimit: undefined }, signal))?.outcome;
  signal.throwIfAborted();
  return outcome!;
}

/** In a store's metadata: by module, the hash of a run that all shards make. `merge` compares them, since it runs no module. */
const COMMON_RUNS_KEY = "module-runs";
/** Metrics can differ between processors in their last bits. Our choice. */
const COMPARED_DIGITS = 9;

/** Simulates each module's first arm on a seed, and notes the result in a shard's store. */
export async function noteCommonRuns(
  store: SweepStore,
  context: JobContext,
  seed: string,
  options: ModuleRunOptions,
): Promise<void> {
  const hashes = new Map<string, string>();
  for (const arm of listPlannedArms(store)) {
    const names = listModules(arm).flatMap(({ name }) => (hashes.has(name) ? [] : name));
    if (names.length === 0) continue;
    const hash = hashOutcome(await simulateArm({ ...toArmJob(arm, context), seed }, "run", options));
    for (const name of names) hashes.set(name, hash);
  }
  store.note(
    COMMON_RUNS_KEY,
    JSON.stringify(Object.fromEntries(Array.from(hashes, ([name, hash]) => [`${name} (seed ${seed})`, hash]))),
  );
}

function hashOutcome(outcome: SimulationOutcome): string {
  if ("failure" in outcome) return "failed";
  const figures: string[] = [];
  visitNumbers(outcome.metrics, (path, value) => figures.push(`${path} ${value.toPrecision(COMPARED_DIGITS)}`));
  return hashData([outcome.digest, figures]);
}

/** @throws {SweepStoreError} if the same run of a module gave two shards different results */
export function requireSameModules(shards: readonly { readonly folder: string; readonly store: SweepStore }[]): void {
  const runs = shards.flatMap(({ folder, store }) =>
    Object.entries(JSON.parse(store.getMeta(COMMON_RUNS_KEY) ?? "{}")).map(([run, hash]) => ({ run, hash, folder })),
  );
  for (const [run, [first, ...others]] of Map.groupBy(runs, ({ run }) => run)) {
    const differing = others.filter(({ hash }) => hash !== first.hash).map(({ folder }) => folder);
    if (differing.length > 0)
      throw new SweepStoreError(
        `Nothing was merged: the same run with the module ${run} gave another result in ${shortList(differing)} than in ${first.folder}, probably because ${HIDDEN_INPUTS} differed. Give all shards the same data, and run them again.`,
      );
  }
}
