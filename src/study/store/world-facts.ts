/** Descriptive data per World (node count, assumptions). That of the first seed and arm is kept, so it does not depend on worker timing. */

import type { RunMetadata } from "../job.ts";
import { addJsonChecksum, verifyJsonChecksum } from "./checksums.ts";
import type { StoreConnection } from "./store-connection.ts";

/** The result from which the data comes. */
export interface WorldInfoSource {
  readonly seed: string;
  readonly arm: number;
}

/** Saves the data (JSON) for an arm's World, unless an earlier seed or arm has done so. */
export function saveWorldInfo(store: StoreConnection, json: string, { seed, arm }: WorldInfoSource): void {
  store
    .statement(`UPDATE worlds SET facts = :facts, facts_seed = :seed, facts_arm = :arm
      WHERE id = (SELECT world FROM arms WHERE id = :arm) AND (facts IS NULL
        OR (length(facts_seed), facts_seed, facts_arm) >= (length(:seed), :seed, :arm))`)
    .run({ facts: addJsonChecksum(json), seed, arm });
}

/** Returns the data of the first planned World that has any. */
export function readWorldInfo(store: StoreConnection): RunMetadata | undefined {
  const row = store
    .statement(`SELECT w.facts FROM cell_arms c CROSS JOIN arms a ON a.id = c.arm CROSS JOIN worlds w ON w.id = a.world
      WHERE w.facts IS NOT NULL ORDER BY c.cell, c.place LIMIT 1`)
    .get();
  return row && JSON.parse(verifyJsonChecksum(String(row.facts), store.path));
}

/** Returns the data of all planned Worlds that have a key, in their order. */
export function readWorldInfoWith(store: StoreConnection, key: string): readonly RunMetadata[] {
  return store
    .statement(`SELECT w.facts FROM cell_arms c CROSS JOIN arms a ON a.id = c.arm CROSS JOIN worlds w ON w.id = a.world
      WHERE instr(w.facts, ?) GROUP BY w.id ORDER BY min(c.cell)`)
    .all(`"${key}":`)
    .map(({ facts }) => JSON.parse(verifyJsonChecksum(String(facts), store.path)));
}
