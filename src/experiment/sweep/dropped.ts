/**
 * Arms eliminated early get no further seeds. Results that workers had already computed beyond that are surplus and excluded from the
 * study.
 */
import type { Statements } from "./statements.ts";

/** Number of seeds run, by arm id. */
export type Dropped = { readonly [id: string]: number };

const RESULTS = `FROM json_each(?) d JOIN arms a ON a.key = d.key JOIN json_each(?) p ON p.key >= d.value
  JOIN seeds s ON s.seed = p.value JOIN results r ON r.seed = s.id AND r.arm = a.id
  WHERE r.code = (SELECT id FROM codes WHERE code = ?)`;

/**
 * Counts the results beyond each eliminated arm's last seed.
 * @param seeds the study's seeds, in order
 */
export function resultsAhead(store: Statements, code: string, seeds: readonly string[], dropped: Dropped): number {
  const [all, after] = [JSON.stringify(seeds), JSON.stringify(dropped)];
  return Number(store.statement(`SELECT count(*) n ${RESULTS}`).get(after, all, code)!.n);
}

/** Creates the table `temp.ahead` with the ids of the surplus results. */
export function listResultsAhead(store: Statements, code: string, seeds: readonly string[], dropped: Dropped): void {
  store.statement("DROP TABLE IF EXISTS temp.ahead").run();
  store.statement("CREATE TEMP TABLE ahead (id INTEGER PRIMARY KEY)").run();
  const [all, after] = [JSON.stringify(seeds), JSON.stringify(dropped)];
  store.statement(`INSERT INTO ahead SELECT r.id ${RESULTS}`).run(after, all, code);
}
