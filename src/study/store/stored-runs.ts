/** Finds the stored runs that a sweep would reuse, compares them with their repetitions, and deletes those that are out of date. */
import type { JobArm, SimulationOutcome } from "../job.ts";
import { isResultIntact } from "./checksums.ts";
import { visitNumbers } from "./flat-metrics.ts";
import type { SweepStore } from "./sweep-store.ts";

/** An arm with the JSON of its scenario. */
export type StoredArm = JobArm & { readonly scenarioJson: string };

export interface StoredResult {
  readonly seed: string;
  readonly arm: number;
  readonly digest: string;
  readonly metrics: Uint8Array;
  readonly sum: number | null;
}

/** The results of one code that a store held at some moment. Later ones have higher ids. */
export class StoredRuns {
  readonly #code: string;
  readonly #lastId: number;

  constructor(store: SweepStore, code: string) {
    this.#code = code;
    this.#lastId = Number(store.statement("SELECT max(id) id FROM results").get()!.id);
  }

  /** The arms that have such results, in the order of their oldest. */
  listArms(store: SweepStore, { isPlanned = false } = {}): readonly StoredArm[] {
    return store
      .statement(`SELECT a.id, a.key, a.protocol, a.kind, a.entry, w.settings scenarioJson
        FROM results r JOIN codes c ON c.id = r.code JOIN arms a ON a.id = r.arm JOIN worlds w ON w.id = a.world
        WHERE c.code = ? AND r.id <= ? AND (? OR EXISTS (SELECT 1 FROM cell_arms m WHERE m.arm = a.id))
        GROUP BY a.id ORDER BY min(r.id)`)
      .all(this.#code, this.#lastId, Number(!isPlanned)) as unknown as StoredArm[];
  }

  /** An arm's oldest result that is neither a failure nor damaged. */
  findOldest(store: SweepStore, armKey: string): StoredResult | undefined {
    const rows = store
      .statement(`SELECT s.seed, r.arm, r.digest, r.metrics, r.sum
        FROM codes c CROSS JOIN seeds s CROSS JOIN arms a
          CROSS JOIN results r ON r.code = c.id AND r.seed = s.id AND r.arm = a.id
        WHERE c.code = ? AND r.id <= ? AND a.key = ? AND r.failure IS NULL ORDER BY r.id`)
      .all(this.#code, this.#lastId, armKey) as unknown as StoredResult[];
    return rows.find(isResultIntact);
  }

  /** Deletes the results of some arms, with all that was noted about them. Returns their number. */
  delete(store: SweepStore, arms: readonly StoredArm[]): number {
    let count = 0;
    store.transaction(() => {
      const remove = (table: string, arm: number) =>
        store
          .statement(`DELETE FROM ${table}
            WHERE code = (SELECT id FROM codes WHERE code = ?) AND seed IN (SELECT id FROM seeds) AND arm = ?`)
          .run(this.#code, arm);
      for (const { id } of arms) {
        count += Number(remove("results", id).changes);
        remove("fates", id);
        remove("diagnostics", id);
        store.statement("UPDATE arms SET notes = NULL WHERE id = ?").run(id);
      }
    });
    return count;
  }
}

/** The arms of a store's plan, in its order. */
export function listPlannedArms(store: SweepStore): readonly StoredArm[] {
  return store
    .statement(`SELECT a.id, a.key, a.protocol, a.kind, a.entry, w.settings scenarioJson
      FROM cell_arms m JOIN arms a ON a.id = m.arm JOIN worlds w ON w.id = a.world ORDER BY m.cell, m.place`)
    .all() as unknown as StoredArm[];
}

/** Whether a run has the stored digest and metrics. The digest alone would miss a change of energy or lifetime. */
export function isRepetition(
  store: SweepStore,
  stored: StoredResult,
  { digest, metrics }: Extract<SimulationOutcome, { readonly digest: string }>,
): boolean {
  const numbers = new Float64Array(stored.metrics.slice().buffer);
  const columns = new Map(store.columnNames().map((path, index) => [path, index]));
  let isSame = digest === stored.digest;
  visitNumbers(metrics, (path, value) => {
    isSame &&= Object.is(value, numbers[columns.get(path) ?? -1] ?? Number.NaN);
  });
  return isSame;
}
