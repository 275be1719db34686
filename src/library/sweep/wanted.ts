/** Schedules a sweep's missing simulations, tracks completed seeds, and eliminates clearly beaten arms. */
import { FAR_WORLDS } from "../../experiment/statistics/far-more.ts";
import { type Dropped, resultsAhead } from "../../experiment/sweep/dropped.ts";
import type { MissingJob, SweepStore } from "../../experiment/sweep/store.ts";
import type { Study } from "../../experiment/sweep/study.ts";
import type { SweepOptions } from "./outcome.ts";

/** Arms in a job share one world; more would make jobs too long. Our choice. */
const ARMS_MAX = 16;
/** Jobs per worker for the first seed, to keep all workers busy until it is complete. Our choice. */
const FIRST_JOBS = 2;

/** Seeds per worker that may start while an earlier one is incomplete. Our choice. */
const AHEAD = 4;

export interface WantedOptions {
  readonly code: string;
  readonly seeds: readonly string[];
  readonly workers: number;
  /** Number of leading cells with the scenario's unchanged settings; `undefined` for all. */
  readonly ownCells: number | undefined;
}

export class Wanted {
  /** Simulations per seed. */
  readonly arms: number;
  private readonly store: SweepStore;
  private readonly options: WantedOptions;
  /** Ended simulations by seed index, including those that failed in this process. */
  private readonly ended: number[];
  private readonly failed: number[];
  /** Initial store version, to detect writes by other processes. */
  private readonly foreignVersion: number;
  /** Number of seeds each eliminated arm got, by arm id and by row id. */
  private dropped: ReadonlyMap<string, number> = new Map();
  private droppedArms: ReadonlyMap<number, number> = new Map();
  /** Arms that may be eliminated soon. */
  private doubtful: ReadonlySet<number> = new Set();
  /** Simulations handed out by {@link next} that have not ended. */
  private readonly given = new Set<string>();

  constructor(store: SweepStore, options: WantedOptions) {
    this.store = store;
    this.options = options;
    this.foreignVersion = store.foreignVersion;
    const { arms, doneBySeed } = store.counts(options.code, options.seeds);
    this.arms = arms;
    this.ended = [...doneBySeed];
    this.failed = options.seeds.map(() => 0);
  }

  /** Total number of simulations. */
  get total(): number {
    return this.options.seeds.reduce((sum, _, place) => sum + this.armsAt(place), 0);
  }

  get done(): number {
    return this.ended.reduce((sum, count) => sum + count, 0);
  }

  /** Number of seeds each eliminated arm got, by id; `undefined` if none was eliminated. */
  get droppedAfter(): Dropped | undefined {
    return this.dropped.size === 0 ? undefined : Object.fromEntries(this.dropped);
  }

  /** Records ended simulations: `added` are new to the store, `failed` have no result. */
  note(seed: string, arms: readonly number[], { added, failed }: { readonly added: number; readonly failed: number }) {
    const place = this.options.seeds.indexOf(seed);
    for (const arm of arms) this.given.delete(`${place} ${arm}`);
    this.failed[place] = this.failed[place]! + failed;
    if (this.dropped.size === 0) this.ended[place] = Math.min(this.arms, this.ended[place]! + added);
    else this.count(place);
  }

  /** Whether all simulations of a seed have ended, in any process. */
  isComplete(place: number): boolean {
    if (place >= this.options.seeds.length) return false;
    if (this.ended[place]! < this.armsAt(place) && this.store.foreignVersion !== this.foreignVersion) this.count(place);
    return this.ended[place] === this.armsAt(place);
  }

  /**
   * Replaces the set of eliminated arms.
   * @param beaten number of seeds each got, by id
   * @param doubtful ids of arms close to elimination, which are not simulated ahead
   */
  drop(beaten: ReadonlyMap<string, number>, doubtful: ReadonlySet<string>): void {
    const armOf = this.store.statement("SELECT id FROM arms WHERE key = ?");
    const numberOf = (id: string) => Number(armOf.get(id)!.id);
    this.doubtful = new Set([...doubtful].map(numberOf));
    const isSame = beaten.size === this.dropped.size && [...beaten.keys()].every((id) => this.dropped.has(id));
    if (isSame) return;
    this.dropped = beaten;
    this.droppedArms = new Map([...beaten].map(([id, worlds]) => [numberOf(id), worlds]));
    for (const place of this.options.seeds.keys()) this.count(place);
  }

  /** All missing jobs, seed by seed. */
  all(): Generator<MissingJob> {
    const { code, seeds, ownCells } = this.options;
    return this.store.missing(code, seeds, ARMS_MAX, ownCells);
  }

  /**
   * The next job, earliest seeds first; `undefined` if that depends on running jobs. Only arms unlikely to be eliminated run ahead.
   * @param complete number of completed seeds
   */
  next(complete: number): MissingJob | undefined {
    const { code, seeds, workers, ownCells } = this.options;
    for (let place = complete; place < Math.min(seeds.length, complete + AHEAD * workers); place++) {
      for (const job of this.store.missing(code, [seeds[place]!], ARMS_MAX, ownCells)) {
        const free = job.arms.filter(({ id }) => this.isFree(id, place, complete));
        // The chattiest, slowest protocols are usually listed first, so start from the end for early results.
        const arms = place === 0 ? free.slice(-Math.ceil(this.arms / workers / FIRST_JOBS)) : free;
        if (arms.length === 0) continue;
        for (const { id } of arms) this.given.add(`${place} ${id}`);
        return { ...job, arms };
      }
    }
    return undefined;
  }

  get isAtWork(): boolean {
    return this.given.size > 0;
  }

  private isFree(arm: number, place: number, complete: number): boolean {
    if (this.given.has(`${place} ${arm}`) || place >= (this.droppedArms.get(arm) ?? Number.POSITIVE_INFINITY))
      return false;
    return place <= complete || !(this.given.has(`0 ${arm}`) || this.doubtful.has(arm));
  }

  private armsAt(place: number): number {
    let arms = this.arms;
    for (const worlds of this.dropped.values()) if (worlds <= place) arms--;
    return arms;
  }

  /** Recounts a seed's ended simulations, excluding arms eliminated earlier. */
  private count(place: number): void {
    const { code, seeds } = this.options;
    const [done = 0] = this.store.counts(code, [seeds[place]!]).doneBySeed;
    const before = [...this.dropped].flatMap(([id, worlds]) => (worlds <= place ? [[id, 0]] : []));
    const further = resultsAhead(this.store, code, [seeds[place]!], Object.fromEntries(before));
    this.ended[place] = Math.min(this.armsAt(place), done - further + this.failed[place]!);
  }
}

/** Stops simulating arms that are clearly beaten. */
export class Dropping {
  private readonly beatenIn: NonNullable<SweepOptions["beatenIn"]>;
  private readonly wanted: Wanted;
  /** Number of seeds each eliminated arm got, by id. */
  private dropped: ReadonlyMap<string, number> = new Map();
  /** Arms that were eliminated prematurely; they are never eliminated again. */
  private readonly recalled = new Set<string>();

  constructor(beatenIn: NonNullable<SweepOptions["beatenIn"]>, wanted: Wanted) {
    this.beatenIn = beatenIn;
    this.wanted = wanted;
  }

  /**
   * Reinstates arms that later seeds show were eliminated prematurely.
   * @returns the new number of completed seeds; `undefined` if no arm was reinstated
   */
  recall(study: Study): number | undefined {
    const beaten = this.beatenIn(study, FAR_WORLDS);
    const wrong = [...this.dropped].filter(([id, worlds]) => worlds < study.seeds.length && !beaten.has(id));
    if (wrong.length === 0) return undefined;
    for (const [id] of wrong) this.recalled.add(id);
    this.drop(study);
    return Math.min(...wrong.map(([, worlds]) => worlds));
  }

  /** Eliminates the arms that are clearly beaten so far. */
  drop(study: Study): void {
    const ids = [...this.beatenIn(study, FAR_WORLDS)].filter((id) => !this.recalled.has(id));
    this.dropped = new Map(ids.map((id) => [id, this.dropped.get(id) ?? study.seeds.length]));
    this.wanted.drop(this.dropped, this.beatenIn(study, 1));
  }
}
