/**
 * Arms eliminated early get no further seeds. Results that workers had already computed beyond that are surplus and excluded from the
 * study.
 */
import type { StoreConnection } from "./statements.ts";

/** Number of seeds run, by arm id. */
export type EliminatedArms = { readonly [id: string]: number };

const SURPLUS_RESULTS_SQL = `FROM json_each(?) d JOIN arms a ON a.key = d.key JOIN json_each(?) p ON p.key >= d.value
  JOIN seeds s ON s.seed = p.value JOIN results r ON r.seed = s.id AND r.arm = a.id
  WHERE r.code = (SELECT id FROM codes WHERE code = ?)`;

/**
 * Counts the results beyond each eliminated arm's last seed.
 * @param seeds the study's seeds, in order
 */
export function countSurplusResults(store: StoreConnection, code: string, seeds: readonly string[], dropped: EliminatedArms): number {
  const [all, after] = [JSON.stringify(seeds), JSON.stringify(dropped)];
  return Number(store.statement(`SELECT count(*) n ${SURPLUS_RESULTS_SQL}`).get(after, all, code)!.n);
}

/** Creates the table `temp.ahead` with the ids of the surplus results. */
export function createSurplusTable(store: StoreConnection, code: string, seeds: readonly string[], dropped: EliminatedArms): void {
  store.statement("DROP TABLE IF EXISTS temp.ahead").run();
  store.statement("CREATE TEMP TABLE ahead (id INTEGER PRIMARY KEY)").run();
  const [all, after] = [JSON.stringify(seeds), JSON.stringify(dropped)];
  store.statement(`INSERT INTO ahead SELECT r.id ${SURPLUS_RESULTS_SQL}`).run(after, all, code);
}
