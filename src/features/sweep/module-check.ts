/**
 * A module can read what no cache key covers, such as a data file by its path, or an environment variable. So before a sweep reuses
 * stored runs, it repeats one for each module, and discards that module's runs if the result differs.
 */
import { formatCountOf } from "../../../models/base/number-format.ts";
import { findCustomKindUses } from "../../scenario/custom-modules.ts";
import type { JobBase, JobContext, SimulationOutcome } from "../../study/job.ts";
import type { Executor } from "../../study/runner.ts";
import { isRepetition, type StoredArm, type StoredResult, StoredRuns } from "../../study/store/stored-runs.ts";
import { type SweepStore, SweepStoreError } from "../../study/store/sweep-store.ts";

export interface ModuleCheckOptions {
  readonly executor: Executor;
  readonly signal?: AbortSignal | undefined;
  readonly onNote?: ((sentence: string) => void) | undefined;
}

/** Checks the runs that a store holds when this is created. Each module is checked once, even if the store is opened again. */
export class ModuleCheck {
  readonly #runs: StoredRuns;
  /** By the name of the module's kind. Each tells whether runs were discarded. */
  readonly #checks = new Map<string, Promise<boolean>>();

  constructor(store: SweepStore, code: string) {
    this.#runs = new StoredRuns(store, code);
  }

  /**
   * Checks the modules of a store's plan, whose stored settings must be this sweep's own.
   * @returns whether runs were discarded
   */
  async checkPlan(store: SweepStore, context: JobContext, options: ModuleCheckOptions): Promise<boolean> {
    let hasDiscarded = false;
    for (const { scenarioJson, ...arm } of this.#runs.listArms(store, { isPlanned: true })) {
      const job = { ...context, scenarioJson, scenarioIndex: 0, arms: [arm] };
      if (await this.checkArm(store, job, "run", options)) hasDiscarded = true;
    }
    return hasDiscarded;
  }

  /**
   * Checks the modules of a job's one arm, if that has a stored run.
   * @param kind of the jobs that the store's results came from
   * @returns whether runs were discarded
   * @throws {SweepStoreError} if the run fails now; or the signal's reason
   */
  async checkArm(
    store: SweepStore,
    job: Omit<JobBase, "seed">,
    kind: "run" | "trial",
    options: ModuleCheckOptions,
  ): Promise<boolean> {
    const modules = listModules({ ...job.arms[0], scenarioJson: job.scenarioJson });
    const unchecked = modules.filter((name) => !this.#checks.has(name));
    const stored = unchecked.length > 0 ? this.#runs.findOldest(store, job.arms[0].key) : undefined;
    if (stored !== undefined) {
      const outcome = simulate({ ...job, seed: stored.seed }, kind, options);
      const check = outcome.then((repeated) => this.#discardIfStale(store, stored, repeated, unchecked, options));
      for (const name of unchecked) this.#checks.set(name, check);
    }
    const discards = await Promise.all(modules.map((name) => this.#checks.get(name)));
    return stored !== undefined && discards.includes(true);
  }

  #discardIfStale(
    store: SweepStore,
    stored: StoredResult,
    repeated: SimulationOutcome,
    modules: readonly string[],
    { onNote }: ModuleCheckOptions,
  ): boolean {
    const subject = `A stored run with ${modules.length === 1 ? "the module" : "the modules"} ${modules.join(", ")} (seed ${stored.seed})`;
    // The cause may pass, so the stored runs stay.
    if ("failure" in repeated)
      throw new SweepStoreError(
        `${subject} fails when it is repeated, so the folder's runs were not reused: ${repeated.failure}`,
      );
    if (isRepetition(store, stored, repeated)) return false;
    const stale = this.#runs.listArms(store).filter((arm) => listModules(arm).some((name) => modules.includes(name)));
    const count = this.#runs.delete(store, stale);
    onNote?.(
      `${subject} gives another result when it is repeated. A data file or other input that a module reads has changed, or the module is not deterministic. The sweep starts over for such runs, and has discarded ${formatCountOf(count, "stored run")}.`,
    );
    return true;
  }
}

/** The names of an arm's modules. It loads none. */
function listModules({ scenarioJson, protocol, entry }: StoredArm): readonly string[] {
  const settings = { ...JSON.parse(scenarioJson), protocols: { [protocol]: JSON.parse(entry) } };
  return [...new Set(findCustomKindUses(settings).map(({ name }) => name))];
}

async function simulate(
  job: JobBase,
  kind: "run" | "trial",
  { executor, signal = new AbortController().signal }: ModuleCheckOptions,
): Promise<SimulationOutcome> {
  const outcome =
    kind === "run"
      ? (await executor.run({ ...job, kind }, signal))?.[0].outcomes[0]
      : (await executor.run({ ...job, kind, eventLimit: undefined }, signal))?.outcome;
  signal.throwIfAborted();
  return outcome!;
}
