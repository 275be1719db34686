/** Determines which results of a study are missing, allowing for eliminated arms, and which shards they belong to. */

import { sumBy, sumOf } from "../../../models/base/sums.ts";
import { joinList } from "../../../models/base/text-format.ts";
import { type AddedPlan, planParts } from "./plan-parts.ts";
import type { StoreConnection } from "./store-connection.ts";
import type { SweepStore } from "./sweep-store.ts";

// Arms eliminated early get no further seeds. Results that workers had already computed beyond that are surplus and excluded from the
// study.

/** Number of seeds run, by arm id. */
export type EliminatedArms = { readonly [id: string]: number };

const SURPLUS_RESULTS_SQL = `FROM json_each(?) d JOIN arms a ON a.key = d.key JOIN json_each(?) p ON p.key >= d.value
  JOIN seeds s ON s.seed = p.value JOIN results r ON r.seed = s.id AND r.arm = a.id
  WHERE r.code = (SELECT id FROM codes WHERE code = ?)`;

/** Creates the table `temp.ahead` with the ids of the surplus results. */
export function createSurplusTable(
  store: StoreConnection,
  code: string,
  seeds: readonly string[],
  dropped: EliminatedArms,
): void {
  store.statement("DROP TABLE IF EXISTS temp.ahead").run();
  store.statement("CREATE TEMP TABLE ahead (id INTEGER PRIMARY KEY)").run();
  const all = JSON.stringify(seeds);
  const after = JSON.stringify(dropped);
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

/** Returns the shard (from 1) that simulates a scenario with a seed. */
export function shardFor(scenarioIndex: number, seedIndex: number, shardCount: number): number {
  return ((scenarioIndex + seedIndex) % shardCount) + 1;
}

/** Counts the missing results. The later seeds of eliminated arms are not missing. */
export function findResultGaps(
  store: SweepStore,
  code: string,
  plan: { readonly seeds: readonly string[]; readonly dropped?: EliminatedArms; readonly added?: AddedPlan },
): ResultGaps {
  const { seeds, dropped = {}, added } = plan;
  const parts = planParts(plan).map((part) => store.counts(code, part.seeds, part.cells));
  const ended = sumOf(parts.map(({ done, failed }) => done + failed));
  const skipped = sumBy(Object.values(dropped), (seedsRun) => Math.max(0, seeds.length - seedsRun));
  const total = sumOf(parts.map(({ arms, doneBySeed }) => arms * doneBySeed.length)) - skipped;
  const surplus = store.statement(`SELECT count(*) n ${SURPLUS_RESULTS_SQL}`);
  const missing = total - ended + Number(surplus.get(JSON.stringify(dropped), JSON.stringify(seeds), code)!.n);
  return { missing, all: total, shards: missing === 0 || added ? [] : shardsMissing(store, code, seeds) };
}

function shardsMissing(store: SweepStore, code: string, seeds: readonly string[]): readonly string[] {
  const shardCount = Number(store.getMeta(SHARD_COUNT_KEY) ?? 0);
  if (shardCount === 0) return [];
  const seedIndices = new Map(seeds.map((seed, place) => [seed, place]));
  const result = store.statement(`SELECT 1 FROM results r JOIN codes k ON k.id = r.code JOIN seeds s ON s.id = r.seed
    WHERE k.code = ? AND s.seed = ? AND r.arm = ?`);
  const shards = new Set<number>();
  for (const { seed, scenarioIndex, arms } of store.missing(code, seeds, 1)) {
    const shard = shardFor(scenarioIndex, seedIndices.get(seed)!, shardCount);
    if (shards.has(shard) || result.get(code, seed, arms[0].id) !== undefined) continue;
    shards.add(shard);
    if (shards.size === shardCount) break;
  }
  return [...shards].sort((a, b) => a - b).map((part) => `${part}/${shardCount}`);
}

/** Maximum number of shards named. */
const MAX_LISTED = 10;

/** "results of shards 2/3 and 3/3 are missing"; `undefined` if none are. */
export function describeGaps({ missing, all, shards }: ResultGaps): string | undefined {
  if (missing === 0) return undefined;
  if (shards.length === 0) return `${missing} of ${all} results are missing`;
  const named = shards.slice(0, MAX_LISTED);
  const left = shards.length - named.length;
  const list = left > 0 ? [...named, `${left} more`] : named;
  const words = joinList(list.map(String));
  return `results of shard${shards.length === 1 ? "" : "s"} ${words} are missing`;
}
