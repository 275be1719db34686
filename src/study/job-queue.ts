/** Hands out a study's missing simulations in seed order, and tracks which seeds are complete. */
import type { JobArm, JobContext, PrepareJob, RunJob, SimulationGroup } from "./job.ts";
import { shardFor } from "./store/completeness.ts";

/** Jobs per worker for the first seed, to keep all workers busy until it is complete. Our choice. */
const FIRST_SEED_JOBS = 2;
/** Seeds per worker that may start while an earlier one is incomplete. Our choice. */
const LOOKAHEAD_SEEDS = 4;

/** Up to this many arms of the first seed get a job each, since protocols differ tenfold in cost. Each job builds the site again. Our choice. */
const SINGLE_ARMS_MAX = 8;

/** A job before the runner adds the study's context. */
export type QueuedJob = Omit<RunJob, keyof JobContext> | Omit<PrepareJob, keyof JobContext>;

/** The unfinished work of one seed. */
interface Backlog {
  /** Jobs that have not started. */
  readonly waiting: QueuedJob[];
  /** Keys of the arms that are waiting or running. */
  readonly pending: Set<string>;
  /** Number of missing simulations that belong to other shards. */
  otherShards: number;
}

export interface JobQueueOptions {
  /** Number of simulations per seed, and of stored results for each seed. */
  readonly arms: number;
  readonly doneBySeed: readonly number[];
  readonly missing: (seed: string) => Iterable<SimulationGroup>;
  /** It is read for each job, since it may change. */
  readonly workers: number;
  /** Whether the first seed may be divided into prepare jobs. */
  readonly preparesArms?: boolean | undefined;
  /** Whether arms may be eliminated. */
  readonly eliminates: boolean;
  readonly shard: { readonly part: number; readonly of: number } | undefined;
}

export class JobQueue {
  /** Number of seeds that each eliminated arm got, by key. */
  dropped: ReadonlyMap<string, number> = new Map();
  /** Keys of the arms that may be eliminated soon, which are not simulated ahead. */
  atRisk: ReadonlySet<string> = new Set();
  readonly #seeds: readonly string[];
  /** The seed whose warnings and assumptions a file keeps; a store in memory keeps the first seed's. */
  readonly #lowestSeed: string;
  readonly #options: JobQueueOptions;
  /** By seed index. Each is read from the store when first needed, so results that other processes add until then count. */
  readonly #backlogs: (Backlog | undefined)[] = [];

  constructor(seeds: readonly string[], options: JobQueueOptions) {
    this.#seeds = seeds;
    this.#lowestSeed = seeds.reduce((a, b) => (b.length < a.length || (b.length === a.length && b < a) ? b : a));
    this.#options = options;
  }

  /** Numbers of all and of unfinished simulations, without those of eliminated arms. */
  count(): { readonly total: number; readonly left: number } {
    let total = 0;
    let left = 0;
    for (const seedIndex of this.#seeds.keys()) {
      const arms = this.#options.arms - this.#droppedAt(seedIndex).length;
      total += arms;
      left += this.#backlogs[seedIndex]
        ? this.#unfinished(seedIndex)
        : Math.max(0, arms - this.#options.doneBySeed[seedIndex]);
    }
    return { total, left };
  }

  /** Whether all simulations of a seed have ended, with a result or a failure. */
  isComplete(seedIndex: number): boolean {
    return seedIndex < this.#seeds.length && this.#unfinished(seedIndex) === 0;
  }

  /**
   * Takes the next job; `undefined` if there is none, or it depends on running jobs.
   * @param seedsDone number of completed seeds
   */
  take(seedsDone: number): QueuedJob | undefined {
    const { eliminates, workers } = this.#options;
    const lookahead = eliminates ? LOOKAHEAD_SEEDS * workers : Number.POSITIVE_INFINITY;
    for (let seedIndex = seedsDone; seedIndex < Math.min(this.#seeds.length, seedsDone + lookahead); seedIndex++) {
      const { waiting } = this.#backlog(seedIndex);
      for (const [i, job] of waiting.entries()) {
        let arms = job.arms.filter((arm) => this.#mayStart(arm, seedIndex, seedsDone));
        if (arms.length === 0) continue;
        // The chattiest, slowest protocols are usually listed first, so start from the end for early results.
        if (eliminates && seedIndex === 0)
          arms = arms.slice(-Math.ceil(this.#options.arms / workers / FIRST_SEED_JOBS));
        const rest = job.arms.filter((arm) => !arms.includes(arm));
        if (rest.length === 0) waiting.splice(i, 1);
        else waiting[i] = { ...job, arms: rest };
        return { ...job, arms };
      }
    }
    return undefined;
  }

  /** Records that these simulations have ended. */
  finish({ seed, arms }: SimulationGroup): void {
    const { pending } = this.#backlog(this.#seeds.indexOf(seed));
    for (const { key } of arms) pending.delete(key);
  }

  /** An arm runs ahead of the completed seeds only if it is unlikely to be eliminated before. */
  #mayStart({ key }: JobArm, seedIndex: number, seedsDone: number): boolean {
    if (!this.#options.eliminates) return true;
    if (seedIndex >= (this.dropped.get(key) ?? Number.POSITIVE_INFINITY)) return false;
    return seedIndex === seedsDone || !(this.#backlog(0).pending.has(key) || this.atRisk.has(key));
  }

  #droppedAt(seedIndex: number): readonly string[] {
    return [...this.dropped].flatMap(([key, seeds]) => (seeds <= seedIndex ? [key] : []));
  }

  #unfinished(seedIndex: number): number {
    const { pending, otherShards } = this.#backlog(seedIndex);
    return pending.size + otherShards - this.#droppedAt(seedIndex).filter((key) => pending.has(key)).length;
  }

  #backlog(seedIndex: number): Backlog {
    this.#backlogs[seedIndex] ??= this.#readBacklog(seedIndex);
    return this.#backlogs[seedIndex];
  }

  #readBacklog(seedIndex: number): Backlog {
    const { missing, shard = { part: 1, of: 1 } } = this.#options;
    const backlog: Backlog = { waiting: [], pending: new Set(), otherShards: 0 };
    if (this.#options.doneBySeed[seedIndex] === this.#options.arms) return backlog;
    for (const group of missing(this.#seeds[seedIndex])) {
      if (shardFor(group.scenarioIndex, seedIndex, shard.of) === shard.part) {
        backlog.waiting.push({ ...group, kind: "run" });
        for (const { key } of group.arms) backlog.pending.add(key);
      } else backlog.otherShards += group.arms.length;
    }
    return { ...backlog, waiting: this.#split(backlog.waiting, seedIndex) };
  }

  /** Splits a seed's jobs until it and the later seeds have enough for all workers, so that none idles while another finishes. */
  #split(jobs: QueuedJob[], seedIndex: number): QueuedJob[] {
    const { eliminates, shard, workers, preparesArms, arms, doneBySeed } = this.#options;
    if (eliminates || shard !== undefined) return jobs;
    let seedsLeft = 0;
    for (let i = seedIndex; i < this.#seeds.length && seedsLeft < workers; i++) if (doneBySeed[i] !== arms) seedsLeft++;
    const parts = Math.ceil(workers / seedsLeft / jobs.length);
    if (seedIndex > 0 && this.#seeds[seedIndex] !== this.#lowestSeed)
      return jobs.flatMap((job) => splitJob(job, parts));
    // This seed provides the warnings and assumptions, so its run jobs stay whole and only prepare jobs can divide them.
    if (!preparesArms || parts === 1) return jobs;
    return jobs.flatMap((job) => {
      const count = job.arms.length <= SINGLE_ARMS_MAX ? job.arms.length : parts;
      return count === 1 ? job : splitJob<QueuedJob>({ ...job, kind: "prepare", runArms: job.arms }, count);
    });
  }
}

/** Divides a job into at most this many. Arms are dealt out in turn, since neighbours tend to cost the same. */
export function splitJob<Job extends SimulationGroup>(job: Job, parts: number): Job[] {
  return Array.from({ length: Math.min(parts, job.arms.length) }, (_, part) => ({
    ...job,
    arms: job.arms.filter((_, i) => i % parts === part),
  }));
}
