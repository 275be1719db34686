/** Hands out a study's missing simulations in seed order, and tracks which seeds are complete. */
import type { Job, JobArm } from "./job.ts";
import type { RunStudyOptions } from "./runner.ts";
import { shardFor } from "./store/completeness.ts";

/** Jobs per worker for the first seed, to keep all workers busy until it is complete. Our choice. */
const FIRST_SEED_JOBS = 2;
/** Seeds per worker that may start while an earlier one is incomplete. Our choice. */
const LOOKAHEAD_SEEDS = 4;

/** The unfinished work of one seed. */
interface Backlog {
  /** Jobs that have not started. */
  readonly waiting: Job[];
  /** Keys of the arms that are waiting or running. */
  readonly pending: Set<string>;
  /** Number of missing simulations that belong to other shards. */
  elsewhere: number;
}

export class JobQueue {
  /** Number of seeds that each eliminated arm got, by key. */
  dropped: ReadonlyMap<string, number> = new Map();
  /** Keys of the arms that may be eliminated soon, which are not simulated ahead. */
  atRisk: ReadonlySet<string> = new Set();
  readonly #seeds: readonly string[];
  readonly #options: RunStudyOptions;
  /** Simulations per seed. */
  readonly #arms: number;
  /** Results per seed at the start. */
  readonly #stored: readonly number[];
  /** By seed index. Each is read from the store when first needed, so results that other processes add until then count. */
  readonly #backlogs: (Backlog | undefined)[] = [];

  constructor(seeds: readonly string[], options: RunStudyOptions) {
    this.#seeds = seeds;
    this.#options = options;
    ({ arms: this.#arms, doneBySeed: this.#stored } = options.store.counts(seeds));
  }

  /** Numbers of all and of unfinished simulations, without those of eliminated arms. */
  count(): { readonly total: number; readonly left: number } {
    let [total, left] = [0, 0];
    for (const seedIndex of this.#seeds.keys()) {
      const arms = this.#arms - this.#droppedAt(seedIndex).length;
      total += arms;
      left += this.#backlogs[seedIndex] ? this.#unfinished(seedIndex) : Math.max(0, arms - this.#stored[seedIndex]!);
    }
    return { total, left };
  }

  /** Whether all simulations of a seed have ended, with a result or a failure. */
  isComplete(seedIndex: number): boolean {
    return seedIndex < this.#seeds.length && this.#unfinished(seedIndex) === 0;
  }

  /**
   * Takes the next job; `undefined` if there is none, or it depends on running jobs.
   * @param complete number of completed seeds
   */
  take(complete: number): Job | undefined {
    const { beatenIn, executor } = this.#options;
    const ahead = beatenIn ? LOOKAHEAD_SEEDS * executor.workers : Number.POSITIVE_INFINITY;
    for (let seedIndex = complete; seedIndex < Math.min(this.#seeds.length, complete + ahead); seedIndex++) {
      const { waiting } = this.#backlog(seedIndex);
      for (const [i, job] of waiting.entries()) {
        let arms = job.arms.filter((arm) => this.#mayStart(arm, seedIndex, complete));
        if (arms.length === 0) continue;
        // The chattiest, slowest protocols are usually listed first, so start from the end for early results.
        if (beatenIn && seedIndex === 0) arms = arms.slice(-Math.ceil(this.#arms / executor.workers / FIRST_SEED_JOBS));
        const rest = job.arms.filter((arm) => !arms.includes(arm));
        if (rest.length === 0) waiting.splice(i, 1);
        else waiting[i] = { ...job, arms: rest };
        return { ...job, arms };
      }
    }
    return undefined;
  }

  /** Records that a job has ended. */
  finish({ seed, arms }: Job): void {
    const { pending } = this.#backlog(this.#seeds.indexOf(seed));
    for (const { key } of arms) pending.delete(key);
  }

  /** An arm runs ahead of the completed seeds only if it is unlikely to be eliminated before. */
  #mayStart({ key }: JobArm, seedIndex: number, complete: number): boolean {
    if (this.#options.beatenIn === undefined) return true;
    if (seedIndex >= (this.dropped.get(key) ?? Number.POSITIVE_INFINITY)) return false;
    return seedIndex === complete || !(this.#backlog(0).pending.has(key) || this.atRisk.has(key));
  }

  #droppedAt(seedIndex: number): readonly string[] {
    return [...this.dropped].flatMap(([key, seeds]) => (seeds <= seedIndex ? [key] : []));
  }

  #unfinished(seedIndex: number): number {
    const { pending, elsewhere } = this.#backlog(seedIndex);
    return pending.size + elsewhere - this.#droppedAt(seedIndex).filter((key) => pending.has(key)).length;
  }

  #backlog(seedIndex: number): Backlog {
    this.#backlogs[seedIndex] ??= this.#readBacklog(seedIndex);
    return this.#backlogs[seedIndex];
  }

  #readBacklog(seedIndex: number): Backlog {
    const { store, shard = { part: 1, of: 1 } } = this.#options;
    const backlog: Backlog = { waiting: [], pending: new Set(), elsewhere: 0 };
    if (this.#stored[seedIndex] === this.#arms) return backlog;
    for (const job of store.missing(this.#seeds[seedIndex]!)) {
      if (shardFor(job.worldPlace, seedIndex, shard.of) === shard.part) {
        backlog.waiting.push(job);
        for (const { key } of job.arms) backlog.pending.add(key);
      } else backlog.elsewhere += job.arms.length;
    }
    return backlog;
  }
}
