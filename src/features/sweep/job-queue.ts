/** Schedules a sweep's missing simulations, tracks completed seeds, and eliminates clearly beaten arms. */
import { ELIMINATION_MIN_SEEDS } from "../../run/statistics/paired-comparison.ts";
import { countSurplusResults, type EliminatedArms } from "../../study/store/completeness.ts";
import type { MissingJob, SweepStore } from "../../study/store/sweep-store.ts";
import type { Study } from "../../study/study.ts";
import type { SweepOptions } from "./sweep-options.ts";

/** Arms in a job share one world; more would make jobs too long. Our choice. */
const MAX_ARMS_PER_JOB = 16;
/** Jobs per worker for the first seed, to keep all workers busy until it is complete. Our choice. */
const FIRST_SEED_JOBS = 2;

/** Seeds per worker that may start while an earlier one is incomplete. Our choice. */
const LOOKAHEAD_SEEDS = 4;

export interface JobQueueOptions {
  readonly code: string;
  readonly seeds: readonly string[];
  readonly workers: number;
  /** Number of leading cells with the scenario's unchanged settings; `undefined` for all. */
  readonly ownCells: number | undefined;
}

export class SweepJobQueue {
  /** Simulations per seed. */
  readonly arms: number;
  private readonly store: SweepStore;
  private readonly options: JobQueueOptions;
  /** Ended simulations by seed index, including those that failed in this process. */
  private readonly ended: number[];
  private readonly failed: number[];
  /** Initial store version, to detect writes by other processes. */
  private readonly foreignVersion: number;
  /** Number of seeds each eliminated arm got, by arm id and by row id. */
  private dropped: ReadonlyMap<string, number> = new Map();
  private droppedArms: ReadonlyMap<number, number> = new Map();
  /** Arms that may be eliminated soon. */
  private atRisk: ReadonlySet<number> = new Set();
  /** Simulations handed out by {@link next} that have not ended. */
  private readonly running = new Set<string>();

  constructor(store: SweepStore, options: JobQueueOptions) {
    this.store = store;
    this.options = options;
    this.foreignVersion = store.dataVersion;
    const { arms, doneBySeed } = store.counts(options.code, options.seeds);
    this.arms = arms;
    this.ended = [...doneBySeed];
    this.failed = options.seeds.map(() => 0);
  }

  /** Total number of simulations. */
  get total(): number {
    return this.options.seeds.reduce((sum, _, seedIndex) => sum + this.armsAt(seedIndex), 0);
  }

  get done(): number {
    return this.ended.reduce((sum, count) => sum + count, 0);
  }

  /** Number of seeds each eliminated arm got, by id; `undefined` if none was eliminated. */
  get droppedAfter(): EliminatedArms | undefined {
    return this.dropped.size === 0 ? undefined : Object.fromEntries(this.dropped);
  }

  /** Records ended simulations: `added` are new to the store, `failed` have no result. */
  note(seed: string, arms: readonly number[], { added, failed }: { readonly added: number; readonly failed: number }) {
    const seedIndex = this.options.seeds.indexOf(seed);
    for (const arm of arms) this.running.delete(`${seedIndex} ${arm}`);
    this.failed[seedIndex] = this.failed[seedIndex]! + failed;
    if (this.dropped.size === 0) this.ended[seedIndex] = Math.min(this.arms, this.ended[seedIndex]! + added);
    else this.recount(seedIndex);
  }

  /** Whether all simulations of a seed have ended, in any process. */
  isComplete(seedIndex: number): boolean {
    if (seedIndex >= this.options.seeds.length) return false;
    if (this.ended[seedIndex]! < this.armsAt(seedIndex) && this.store.dataVersion !== this.foreignVersion)
      this.recount(seedIndex);
    return this.ended[seedIndex] === this.armsAt(seedIndex);
  }

  /**
   * Replaces the set of eliminated arms.
   * @param beaten number of seeds each got, by id
   * @param doubtful ids of arms close to elimination, which are not simulated ahead
   */
  drop(beaten: ReadonlyMap<string, number>, doubtful: ReadonlySet<string>): void {
    const selectArm = this.store.statement("SELECT id FROM arms WHERE key = ?");
    const rowId = (id: string) => Number(selectArm.get(id)!.id);
    this.atRisk = new Set([...doubtful].map(rowId));
    const isSame = beaten.size === this.dropped.size && [...beaten.keys()].every((id) => this.dropped.has(id));
    if (isSame) return;
    this.dropped = beaten;
    this.droppedArms = new Map([...beaten].map(([id, worlds]) => [rowId(id), worlds]));
    for (const seedIndex of this.options.seeds.keys()) this.recount(seedIndex);
  }

  /** All missing jobs, seed by seed. */
  all(): Generator<MissingJob> {
    const { code, seeds, ownCells } = this.options;
    return this.store.missing(code, seeds, MAX_ARMS_PER_JOB, ownCells);
  }

  /**
   * The next job, earliest seeds first; `undefined` if that depends on running jobs. Only arms unlikely to be eliminated run ahead.
   * @param complete number of completed seeds
   */
  next(complete: number): MissingJob | undefined {
    const { code, seeds, workers, ownCells } = this.options;
    for (
      let seedIndex = complete;
      seedIndex < Math.min(seeds.length, complete + LOOKAHEAD_SEEDS * workers);
      seedIndex++
    ) {
      for (const job of this.store.missing(code, [seeds[seedIndex]!], MAX_ARMS_PER_JOB, ownCells)) {
        const free = job.arms.filter(({ id }) => this.isSchedulable(id, seedIndex, complete));
        // The chattiest, slowest protocols are usually listed first, so start from the end for early results.
        const arms = seedIndex === 0 ? free.slice(-Math.ceil(this.arms / workers / FIRST_SEED_JOBS)) : free;
        if (arms.length === 0) continue;
        for (const { id } of arms) this.running.add(`${seedIndex} ${id}`);
        return { ...job, arms };
      }
    }
    return undefined;
  }

  get hasRunningJobs(): boolean {
    return this.running.size > 0;
  }

  private isSchedulable(arm: number, seedIndex: number, complete: number): boolean {
    if (this.running.has(`${seedIndex} ${arm}`) || seedIndex >= (this.droppedArms.get(arm) ?? Number.POSITIVE_INFINITY))
      return false;
    return seedIndex <= complete || !(this.running.has(`0 ${arm}`) || this.atRisk.has(arm));
  }

  private armsAt(seedIndex: number): number {
    let arms = this.arms;
    for (const worlds of this.dropped.values()) if (worlds <= seedIndex) arms--;
    return arms;
  }

  /** Recounts a seed's ended simulations, excluding arms eliminated earlier. */
  private recount(seedIndex: number): void {
    const { code, seeds } = this.options;
    const [done = 0] = this.store.counts(code, [seeds[seedIndex]!]).doneBySeed;
    const before = [...this.dropped].flatMap(([id, worlds]) => (worlds <= seedIndex ? [[id, 0]] : []));
    const further = countSurplusResults(this.store, code, [seeds[seedIndex]!], Object.fromEntries(before));
    this.ended[seedIndex] = Math.min(this.armsAt(seedIndex), done - further + this.failed[seedIndex]!);
  }
}

/** Stops simulating arms that are clearly beaten. */
export class EarlyElimination {
  private readonly beatenIn: NonNullable<SweepOptions["beatenIn"]>;
  private readonly queue: SweepJobQueue;
  /** Number of seeds each eliminated arm got, by id. */
  private dropped: ReadonlyMap<string, number> = new Map();
  /** Arms that were eliminated prematurely; they are never eliminated again. */
  private readonly reinstated = new Set<string>();

  constructor(beatenIn: NonNullable<SweepOptions["beatenIn"]>, wanted: SweepJobQueue) {
    this.beatenIn = beatenIn;
    this.queue = wanted;
  }

  /**
   * Reinstates arms that later seeds show were eliminated prematurely.
   * @returns the new number of completed seeds; `undefined` if no arm was reinstated
   */
  reinstate(study: Study): number | undefined {
    const beaten = this.beatenIn(study, ELIMINATION_MIN_SEEDS);
    const wrong = [...this.dropped].filter(([id, worlds]) => worlds < study.seeds.length && !beaten.has(id));
    if (wrong.length === 0) return undefined;
    for (const [id] of wrong) this.reinstated.add(id);
    this.drop(study);
    return Math.min(...wrong.map(([, worlds]) => worlds));
  }

  /** Eliminates the arms that are clearly beaten so far. */
  drop(study: Study): void {
    const ids = [...this.beatenIn(study, ELIMINATION_MIN_SEEDS)].filter((id) => !this.reinstated.has(id));
    this.dropped = new Map(ids.map((id) => [id, this.dropped.get(id) ?? study.seeds.length]));
    this.queue.drop(this.dropped, this.beatenIn(study, 1));
  }
}
