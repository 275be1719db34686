/** Reads runs from a sweep's store in the form in which a page's store keeps them. */

import type { RunMetadata } from "../job.ts";
import { createAlarmOutcomeReader } from "./alarm-outcomes.ts";
import { isResultIntact, verifyJsonChecksum } from "./checksums.ts";
import { type ResultCache, resultKey } from "./memory-store.ts";
import { decodeMetricValues } from "./read-study.ts";
import { createDiagnosticReader } from "./run-diagnostics.ts";
import type { SweepStore } from "./sweep-store.ts";

type Row = Parameters<typeof isResultIntact>[0] & {
  readonly code: number;
  readonly seedId: number;
  readonly arm: number;
  readonly digest: string;
  readonly truth: number;
  readonly facts: string;
};

/** The completed runs of some arms. A failed or damaged run is left out, so that the page simulates it. */
export function exportRuns(
  store: SweepStore,
  code: string,
  keys: readonly string[],
  seeds: readonly string[],
): ResultCache {
  const columns = store.columnNames();
  const readDiagnostics = createDiagnosticReader(store);
  const readAlarms = createAlarmOutcomeReader(store);
  const select = store.statement(
    `SELECT r.code, r.seed seedId, r.arm, a.key, s.seed, r.digest, r.metrics, a.reads_truth truth, w.facts, ${store.sum} sum
     FROM codes k CROSS JOIN seeds s CROSS JOIN arms a CROSS JOIN results r JOIN worlds w ON w.id = a.world
     WHERE k.code = ? AND s.seed = ? AND a.key = ? AND r.code = k.id AND r.seed = s.id AND r.arm = a.id AND r.failure IS NULL`,
  );
  const runs: ResultCache = new Map();
  for (const key of keys)
    for (const seed of seeds) {
      const row = select.get(code, seed, key) as Row | undefined;
      if (row === undefined || !isResultIntact(row)) continue;
      const ids = { code: row.code, seed: row.seedId, arm: row.arm };
      const alarms = readAlarms?.(ids);
      runs.set(resultKey(key, seed), {
        arm: row.arm,
        seed,
        tookS: 0,
        digest: row.digest,
        // A store flattens metrics to these paths again.
        metrics: Object.fromEntries(Array.from(decodeMetricValues(row.metrics), (value, i) => [columns[i], value])),
        notes: [],
        readsTruth: row.truth === 1,
        diagnostics: readDiagnostics?.(ids) ?? [],
        ...(alarms && { alarms }),
        metadata: JSON.parse(verifyJsonChecksum(row.facts, store.path)) as RunMetadata,
      });
    }
  return runs;
}
