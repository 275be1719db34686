/**
 * A module can read what no cache key covers, such as a data file by its path, or an environment variable. So before a sweep reuses
 * stored runs, it repeats one for each module, and discards that module's runs if the result differs.
 */
import { formatCountOf } from "../../../models/base/number-format.ts";
import { keepCopy } from "../../platform/node/output/managed-files.ts";
import type { JobBase, JobContext, SimulationOutcome } from "../../study/job.ts";
import { isRepetition, type StoredResult, StoredRuns } from "../../study/store/stored-runs.ts";
import { type SweepStore, SweepStoreError } from "../../study/store/sweep-store.ts";
import {
  HIDDEN_INPUTS,
  listModules,
  type ModuleRunOptions,
  type ModuleUse,
  simulateArm,
  toArmJob,
} from "./module-runs.ts";

export interface ModuleCheckOptions extends ModuleRunOptions {
  readonly onNote?: ((sentence: string) => void) | undefined;
}

/** Checks the runs that a store holds when this is created. No check is made twice, even if the store is opened again. */
export class ModuleCheck {
  readonly #runs: StoredRuns;
  /** The checks by what they cover. */
  readonly #checks = new Map<string, Promise<void>>();
  /** The modules whose stored runs were discarded. */
  readonly #stale = new Set<string>();
  #copy: string | undefined;

  constructor(store: SweepStore, code: string) {
    this.#runs = new StoredRuns(store, code);
  }

  /**
   * Checks each module of a store's plan with each of its settings, since those may select its data. The stored settings must be this
   * sweep's own.
   * @returns whether runs were discarded
   * @throws {SweepStoreError} if a run fails now; or the signal's reason
   */
  async checkPlan(store: SweepStore, context: JobContext, options: ModuleCheckOptions): Promise<boolean> {
    const staleBefore = this.#stale.size;
    const arms = this.#runs.listArms(store, { isPlanned: true });
    const checks = arms.map((arm) => this.#check(store, toArmJob(arm, context), "run", options));
    // The store must stay open until all have ended.
    await Promise.allSettled(checks);
    await Promise.all(checks);
    return this.#stale.size > staleBefore;
  }

  /**
   * Checks the modules of a search's candidate, if that has a stored run. Each module is checked once: every candidate has other
   * settings, and a sweep confirms the chosen ones.
   * @throws as {@link checkPlan}
   */
  checkCandidate(store: SweepStore, job: Omit<JobBase, "seed">, options: ModuleCheckOptions): Promise<void> {
    return this.#check(store, job, "trial", options);
  }

  async #check(
    store: SweepStore,
    job: Omit<JobBase, "seed">,
    kind: "run" | "trial",
    options: ModuleCheckOptions,
  ): Promise<void> {
    const keyOf = ({ name, settings }: ModuleUse): string => (kind === "run" ? `${name} ${settings}` : name);
    const modules = listModules({ ...job.arms[0], scenarioJson: job.scenarioJson });
    const unchecked = modules.filter((use) => !this.#checks.has(keyOf(use)));
    const stored = unchecked.length > 0 ? this.#runs.findOldest(store, job.arms[0].key) : undefined;
    if (stored !== undefined) {
      const names = [...new Set(unchecked.map(({ name }) => name))];
      const outcome = simulateArm({ ...job, seed: stored.seed, repeatsStoredRun: true }, kind, options);
      const check = outcome.then((repeated) => this.#discardIfStale(store, stored, repeated, names, options));
      for (const use of unchecked) this.#checks.set(keyOf(use), check);
    }
    await Promise.all(modules.map((use) => this.#checks.get(keyOf(use))));
  }

  #discardIfStale(
    store: SweepStore,
    stored: StoredResult,
    repeated: SimulationOutcome,
    modules: readonly string[],
    { onNote }: ModuleCheckOptions,
  ): void {
    if (modules.every((name) => this.#stale.has(name))) return;
    const subject = `A stored run with ${modules.length === 1 ? "the module" : "the modules"} ${modules.join(", ")} (seed ${stored.seed})`;
    // The cause may pass, so the stored runs stay.
    if ("failure" in repeated)
      throw new SweepStoreError(
        `${subject} fails when it is repeated, so the folder's runs were not reused: ${repeated.failure}`,
      );
    if (isRepetition(store, stored, repeated)) return;
    for (const name of modules) this.#stale.add(name);
    this.#copy ??= keepCopy(store.path);
    const arms = this.#runs
      .listArms(store)
      .filter((arm) => listModules(arm).some(({ name }) => modules.includes(name)));
    const count = this.#runs.delete(store, arms);
    onNote?.(
      `${subject} gives another result when it is repeated, probably because ${HIDDEN_INPUTS} has changed. The sweep has discarded ${formatCountOf(count, "such run")}, and starts them over. To get them back, copy ${this.#copy} over ${store.path}.`,
    );
  }
}
