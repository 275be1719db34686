/** Lists the simulations of a plan that have no result yet. */

import type { JobArm, SimulationGroup } from "../job.ts";
import { ALL_CELLS, type CellRange } from "./plan-parts.ts";
import type { StoreConnection } from "./store-connection.ts";

export type StoredArmRow = JobArm & {
  readonly world: number;
  /** 1 for the scenario's own settings, 0 for one-at-a-time variations; their warnings are kept apart. */
  readonly own: number;
};

/** Groups arms into jobs of at most `armsMax` with the same World and `own` flag. */
export function groupIntoJobs(rows: readonly StoredArmRow[], armsMax: number): readonly (readonly StoredArmRow[])[] {
  const jobs: StoredArmRow[][] = [];
  for (const row of rows) {
    const job = jobs.at(-1);
    const [first] = job ?? [];
    const isOther = first?.world !== row.world || first.own !== row.own;
    if (job === undefined || isOther || job.length === armsMax) jobs.push([row]);
    else job.push(row);
  }
  return jobs;
}

/** Rows per query. */
const PAGE = 500;

/**
 * Yields the missing jobs in seed order, including failed ones.
 * @param ownCells number of leading cells with the scenario's own settings
 */
export function* missingJobs(
  store: StoreConnection,
  code: string,
  seeds: readonly string[],
  armsMax: number,
  ownCells = Number.MAX_SAFE_INTEGER,
  cells: CellRange = ALL_CELLS,
): Generator<SimulationGroup> {
  // Paged instead of one long cursor, since results are written meanwhile.
  const page = store.statement(`
    SELECT id, key, world, protocol, kind, entry,
      EXISTS (SELECT 1 FROM cell_arms m WHERE m.arm = arms.id AND m.cell < ?) own FROM arms
    WHERE (world, id) > (?, ?) AND EXISTS (SELECT 1 FROM cell_arms m WHERE m.arm = arms.id AND m.cell >= ? AND m.cell < ?)
      AND NOT EXISTS (SELECT 1 FROM results r WHERE r.code = (SELECT id FROM codes WHERE code = ?)
        AND r.seed = (SELECT id FROM seeds WHERE seed = ?) AND r.arm = arms.id AND r.failure IS NULL)
    ORDER BY world, id LIMIT ${PAGE}`);
  const indexByWorld = worldIndices(store);
  for (const seed of seeds) {
    const pageAfter = ({ world, id }: Pick<StoredArmRow, "world" | "id">): readonly StoredArmRow[] =>
      page.all(ownCells, world, id, ...cells, code, seed) as unknown as StoredArmRow[];
    let rows = pageAfter({ world: -1, id: -1 });
    while (rows.length > 0) {
      for (const arms of groupIntoJobs(rows, armsMax)) {
        const { world } = arms[0];
        yield { seed, scenarioIndex: indexByWorld.get(world)!, scenarioJson: worldText(store, world), arms };
      }
      rows = rows.length < PAGE ? [] : pageAfter(rows.at(-1)!);
    }
  }
}

function worldIndices(store: StoreConnection): ReadonlyMap<number, number> {
  const rows = store
    .statement(`SELECT a.world, min(c.cell) first FROM cell_arms c JOIN arms a ON a.id = c.arm
      GROUP BY a.world ORDER BY first, a.world`)
    .all();
  return new Map(rows.map(({ world }, place) => [Number(world), place]));
}

function worldText(store: StoreConnection, id: number): string {
  return String(store.statement("SELECT settings FROM worlds WHERE id = ?").get(id)!.settings);
}
