/** Determines which results of a study are missing, allowing for eliminated arms, and which shards they belong to. */
import type { StoreConnection } from "./store-connection.ts";
import type { SweepStore } from "./sweep-store.ts";

// Arms eliminated early get no further seeds. Results that workers had already computed beyond that are surplus and excluded from the
// study.

/** Number of seeds run, by arm id. */
export type EliminatedArms = { readonly [id: string]: number };

const SURPLUS_RESULTS_SQL = `FROM json_each(?) d JOIN arms a ON a.key = d.key JOIN json_each(?) p ON p.key >= d.value
  JOIN seeds s ON s.seed = p.value JOIN results r ON r.seed = s.id AND r.arm = a.id
  WHERE r.code = (SELECT id FROM codes WHERE code = ?)`;

/**
 * Counts the results beyond each eliminated arm's last seed.
 * @param seeds the study's seeds, in order
 */
function countSurplusResults(
  store: StoreConnection,
  code: string,
  seeds: readonly string[],
  dropped: EliminatedArms,
): number {
  const [all, after] = [JSON.stringify(seeds), JSON.stringify(dropped)];
  return Number(store.statement(`SELECT count(*) n ${SURPLUS_RESULTS_SQL}`).get(after, all, code)!.n);
}

/** Creates the table `temp.ahead` with the ids of the surplus results. */
export function createSurplusTable(
  store: StoreConnection,
  code: string,
  seeds: readonly string[],
  dropped: EliminatedArms,
): void {
  store.statement("DROP TABLE IF EXISTS temp.ahead").run();
  store.statement("CREATE TEMP TABLE ahead (id INTEGER PRIMARY KEY)").run();
  const [all, after] = [JSON.stringify(seeds), JSON.stringify(dropped)];
  store.statement(`INSERT INTO ahead SELECT r.id ${SURPLUS_RESULTS_SQL}`).run(after, all, code);
}

/** Metadata key for the study's number of shards. */
export const SHARD_COUNT_KEY = "parts";

/** Results not yet attempted; failed ones do not count. */
export interface ResultGaps {
  readonly missing: number;
  readonly all: number;
  /** "2/3"; empty if the study is not sharded. */
  readonly shards: readonly string[];
}

/** Returns the shard (from 1) that simulates a World configuration with a seed. */
export function shardFor(worldPlace: number, seedPlace: number, parts: number): number {
  return ((worldPlace + seedPlace) % parts) + 1;
}

/**
 * Counts the missing results.
 * @param dropped eliminated arms, whose later seeds are not missing
 */
export function findResultGaps(
  store: SweepStore,
  code: string,
  seeds: readonly string[],
  dropped: EliminatedArms = {},
): ResultGaps {
  const { arms, done, failed } = store.counts(code, seeds);
  const unwanted = Object.values(dropped).reduce((sum, worlds) => sum + Math.max(0, seeds.length - worlds), 0);
  const all = arms * seeds.length - unwanted;
  const missing = all - done - failed + countSurplusResults(store, code, seeds, dropped);
  return { missing, all, shards: missing === 0 ? [] : shardsMissing(store, code, seeds) };
}

function shardsMissing(store: SweepStore, code: string, seeds: readonly string[]): readonly string[] {
  const parts = Number(store.getMeta(SHARD_COUNT_KEY) ?? 0);
  if (parts === 0) return [];
  const places = new Map(seeds.map((seed, place) => [seed, place]));
  const result = store.statement(`SELECT 1 FROM results r JOIN codes k ON k.id = r.code JOIN seeds s ON s.id = r.seed
    WHERE k.code = ? AND s.seed = ? AND r.arm = ?`);
  const found = new Set<number>();
  for (const { seed, worldPlace, arms } of store.missing(code, seeds, 1)) {
    const part = shardFor(worldPlace, places.get(seed)!, parts);
    if (found.has(part) || result.get(code, seed, arms[0]!.id) !== undefined) continue;
    found.add(part);
    if (found.size === parts) break;
  }
  return [...found].sort((a, b) => a - b).map((part) => `${part}/${parts}`);
}

/** Maximum number of shards named. */
const NAMED_MAX = 10;

/** "results of shards 2/3 and 3/3 are missing"; `undefined` if none are. */
export function describeGaps({ missing, all, shards }: ResultGaps): string | undefined {
  if (missing === 0) return undefined;
  if (shards.length === 0) return `${missing} of ${all} results are missing`;
  const named = shards.slice(0, NAMED_MAX);
  const left = shards.length - named.length;
  const list = left > 0 ? [...named, `${left} more`] : named;
  const words = list.length === 1 ? list[0] : `${list.slice(0, -1).join(", ")} and ${list.at(-1)}`;
  return `results of shard${shards.length === 1 ? "" : "s"} ${words} are missing`;
}
