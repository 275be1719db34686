/**
 * Merges sweep stores that share a plan. Merging is a union: commutative and idempotent.
 * The same settings, seed and code must give the same digest on every machine. If two differ, the existing result is marked as failed with
 * both digests, and the next sweep simulates it again.
 */

import { createAlarmOutcomeReader, storeAlarmOutcomes } from "./alarm-outcomes.ts";
import { isResultIntact, resultChecksum, verifyJsonChecksum } from "./checksums.ts";
import { DamagedResultsError } from "./damaged-results.ts";
import { readPlanGrid } from "./plan-cells.ts";
import type { PlanIdentity } from "./plan-identity.ts";
import { decodeMetricValues } from "./read-study.ts";
import { createDiagnosticReader, storeDiagnostics } from "./run-diagnostics.ts";
import { type PlannedCell, PUT_RESULT, type SweepStore } from "./sweep-store.ts";
import { saveWorldInfo } from "./world-facts.ts";

/** Results with the same key but different digests. */
export interface DigestConflict {
  readonly protocol: string;
  readonly seed: string;
  readonly digests: readonly string[];
}

interface StoredResult {
  readonly id: number;
  readonly digest: string | null;
  readonly failure: string | null;
}

type SourceRow = StoredResult &
  Readonly<Record<"arm" | "code_id" | "seed_id" | "took_s", number> & Record<"code" | "version" | "seed", string>> & {
    readonly metrics: Uint8Array | null;
    readonly sum: number | null;
  };

/** Rows per query. */
const PAGE = 1000;
const DIGEST = /\b[0-9a-f]{16}\b/g;

/** Adds the results of one store to another and returns the conflicts. */
export function mergeResults(target: SweepStore, from: SweepStore): readonly DigestConflict[] {
  const conflicts: DigestConflict[] = [];
  target.transaction(() => {
    const arms = addArms(target, from);
    const numbersOf = createColumnMapper(target, from);
    const page =
      from.statement(`SELECT r.id, r.arm, k.code, k.version, s.seed, r.digest, r.failure, r.took_s, r.metrics, ${from.sum} sum, r.code code_id, r.seed seed_id
      FROM results r JOIN codes k ON k.id = r.code JOIN seeds s ON s.id = r.seed WHERE r.id > ? ORDER BY r.id LIMIT ${PAGE}`);
    const findExisting = target.statement(
      "SELECT id, digest, failure FROM results WHERE code = ? AND seed = ? AND arm = ?",
    );
    const put = target.statement(PUT_RESULT);
    const mark = target.statement("UPDATE results SET failure = ?, sum = NULL WHERE id = ?");
    const readOutcomes = createAlarmOutcomeReader(from);
    const readDiagnostics = createDiagnosticReader(from);
    const damaged: number[] = [];
    for (let last = 0; ;) {
      const rows = page.all(last) as unknown as readonly SourceRow[];
      for (const row of rows) {
        const { seed, digest, failure } = row;
        if (failure === null && !isResultIntact({ ...row, digest: digest!, metrics: row.metrics! }))
          damaged.push(row.id);
        const { id: arm, protocol } = arms.get(row.arm)!;
        const key = [target.ensureRow("codes", row.code, () => [row.version]), target.ensureRow("seeds", seed), arm];
        const existing = findExisting.get(...key) as StoredResult | undefined;
        const digests = collectDigests(existing, row);
        if (supersedes(row, existing)) {
          const metrics = row.metrics && numbersOf(row.metrics);
          const sum = failure === null ? metrics && resultChecksum({ arm, seed, digest: digest! }, metrics) : null;
          put.run(...key, digest, failure, row.took_s, metrics, sum);
          const sourceKey = { code: row.code_id, seed: row.seed_id, arm: row.arm };
          const targetKey = { code: key[0], seed: key[1], arm };
          const outcomes = readOutcomes?.(sourceKey);
          if (outcomes !== undefined) storeAlarmOutcomes(target, targetKey, outcomes);
          storeDiagnostics(target, targetKey, readDiagnostics?.(sourceKey) ?? []);
        } else if (digests.length > 1) mark.run(differenceText(digests), existing!.id);
        if (digests.length > 1) conflicts.push({ protocol, seed, digests });
      }
      if (rows.length < PAGE) break;
      last = Number(rows.at(-1)!.id);
    }
    if (damaged.length > 0) throw new DamagedResultsError(from, damaged);
  });
  return conflicts;
}

/** Whether a result replaces the existing one, which must be absent or a failure. */
function supersedes(result: StoredResult, existing: StoredResult | undefined): boolean {
  if (existing === undefined) return true;
  if (existing.digest !== null) return false;
  return result.digest !== null || result.failure! < existing.failure!;
}

/** All digests recorded for one key, sorted. */
function collectDigests(...results: readonly (StoredResult | undefined)[]): readonly string[] {
  const found = results.flatMap((result) => [
    ...(result?.digest ? [result.digest] : []),
    ...(result?.digest && result.failure ? (result.failure.match(DIGEST) ?? []) : []),
  ]);
  return [...new Set(found)].sort();
}

function differenceText(digests: readonly string[]): string {
  return `Results differ between machines: the same settings, seed and code gave the digests ${digests.join(" and ")}.`;
}

/** Copies the arms; returns their target ids by source id. */
function addArms(target: SweepStore, from: SweepStore) {
  const arms = new Map<number, { readonly id: number; readonly protocol: string }>();
  const describe = target.statement("UPDATE arms SET notes = ?, reads_truth = ? WHERE id = ? AND notes IS NULL");
  const rows = from
    .statement(`SELECT a.*, w.key world_key, w.settings, w.facts, w.facts_seed, w.facts_arm = a.id is_source
      FROM arms a JOIN worlds w ON w.id = a.world ORDER BY a.id`)
    .iterate();
  for (const row of rows) {
    const world = target.ensureWorld({ key: String(row.world_key), settings: JSON.parse(String(row.settings)) });
    const [key, protocol, kind] = [row.key, row.protocol, row.kind].map(String) as [string, string, string];
    const id = target.ensureArm({ key, protocol, kind, entry: JSON.parse(String(row.entry)) }, world);
    arms.set(Number(row.id), { id, protocol });
    if (row.notes !== null) describe.run(row.notes as string, row.reads_truth as number, id);
    if (row.is_source === 1)
      saveWorldInfo(target, verifyJsonChecksum(String(row.facts), from.path), {
        seed: String(row.facts_seed),
        arm: id,
      });
  }
  return arms;
}

/** Returns a function that reorders a result's numbers to the target store's columns. */
function createColumnMapper(target: SweepStore, from: SweepStore): (metrics: Uint8Array) => Uint8Array {
  const targetIndices = from.columnNames().map((name) => target.ensureColumn(name) - 1);
  if (targetIndices.every((place, at) => place === at)) return (metrics) => metrics;
  return (metrics) => {
    const numbers = decodeMetricValues(metrics);
    const reordered = new Float64Array(Math.max(...targetIndices) + 1).fill(Number.NaN);
    numbers.forEach((value, at) => {
      reordered[targetIndices[at]] = value;
    });
    return new Uint8Array(reordered.buffer);
  };
}

/** Replaces a store's plan with another store's. */
export function copyPlan(target: SweepStore, from: SweepStore, planned: PlanIdentity): void {
  target.plan(readPlan(from), planned, readPlanGrid(from));
}

function* readPlan(store: SweepStore): Generator<PlannedCell> {
  const armsOf = store.statement(`SELECT m.protocol, a.key, a.kind, a.entry, w.key world, w.settings FROM cell_arms m
    JOIN arms a ON a.id = m.arm JOIN worlds w ON w.id = a.world WHERE m.cell = ? ORDER BY m.place`);
  for (const { id, parameters } of store.statement("SELECT id, parameters FROM cells ORDER BY id").iterate()) {
    const rows = armsOf.all(Number(id)).map((row) => ({ ...row }) as { readonly [name: string]: string });
    yield {
      index: Number(id),
      parameters: JSON.parse(String(parameters)),
      world: { key: rows[0].world, settings: JSON.parse(rows[0].settings) },
      arms: rows.map(({ key, protocol, kind, entry }) => ({ key, protocol, kind, entry: JSON.parse(entry) })),
    };
  }
}
