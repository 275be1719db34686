/**
 * Merges sweep stores that share a plan. Merging is a union: commutative and idempotent.
 * The same settings, seed and code must give the same digest on every machine. If two differ, the existing result is marked as failed with
 * both digests, and the next sweep simulates it again.
 */

import { createAlarmOutcomeReader, storeAlarmOutcomes } from "./alarm-outcomes.ts";
import { isResultIntact, resultChecksum, verifyJsonChecksum } from "./checksums.ts";
import { DamagedResultsError } from "./damaged-results.ts";
import { decodeMetricValues } from "./read-study.ts";
import { type PlannedCell, PUT_RESULT, type SweepStore } from "./sweep-store.ts";
import { saveWorldInfo } from "./world-facts.ts";

/** Results with the same key but different digests. */
export interface DigestConflict {
  readonly protocol: string;
  readonly seed: string;
  readonly digests: readonly string[];
}

interface StoredResult {
  readonly digest: string | null;
  readonly failure: string | null;
}

/** Rows per query. */
const PAGE = 1000;
const DIGEST = /\b[0-9a-f]{16}\b/g;

/** Adds the results of one store to another and returns the conflicts. */
export function mergeResults(into: SweepStore, from: SweepStore): readonly DigestConflict[] {
  const differences: DigestConflict[] = [];
  into.transaction(() => {
    const arms = addArms(into, from);
    const numbersOf = createColumnMapper(into, from);
    const page =
      from.statement(`SELECT r.id, r.arm, k.code, k.version, s.seed, r.digest, r.failure, r.took_s, r.metrics, ${from.sum} sum, r.code code_id, r.seed seed_id
      FROM results r JOIN codes k ON k.id = r.code JOIN seeds s ON s.id = r.seed WHERE r.id > ? ORDER BY r.id LIMIT ${PAGE}`);
    const findExisting = into.statement(
      "SELECT id, digest, failure FROM results WHERE code = ? AND seed = ? AND arm = ?",
    );
    const put = into.statement(PUT_RESULT);
    const mark = into.statement("UPDATE results SET failure = ?, sum = NULL WHERE id = ?");
    const fatesOf = createAlarmOutcomeReader(from);
    const damaged: number[] = [];
    for (let last = 0; ; ) {
      const rows = page.all(last);
      for (const row of rows) {
        if (row.failure === null && !isResultIntact(row as unknown as Parameters<typeof isResultIntact>[0]))
          damaged.push(Number(row.id));
        const { id: arm, protocol } = arms.get(Number(row.arm))!;
        const seed = String(row.seed);
        const key = [
          into.ensureRow("codes", String(row.code), () => [String(row.version)]),
          into.ensureRow("seeds", seed),
          arm,
        ];
        const old = findExisting.get(...key) as (StoredResult & { readonly id: number }) | undefined;
        const digests = collectDigests(old, row as unknown as StoredResult);
        if (supersedes(row as unknown as StoredResult, old)) {
          const failure = row.failure as string | null;
          const metrics = row.metrics === null ? null : numbersOf(row.metrics as Uint8Array);
          const digest = row.digest as string | null;
          const sum =
            failure !== null || metrics === null ? null : resultChecksum({ arm, seed, digest: digest! }, metrics);
          put.run(...key, digest, failure, Number(row.took_s), metrics, sum);
          const fates = fatesOf?.({ code: Number(row.code_id), seed: Number(row.seed_id), arm: Number(row.arm) });
          if (fates !== undefined) storeAlarmOutcomes(into, { code: key[0]!, seed: key[1]!, arm }, fates);
        } else if (digests.length > 1) mark.run(differenceText(digests), old!.id);
        if (digests.length > 1) differences.push({ protocol, seed, digests });
      }
      if (rows.length < PAGE) break;
      last = Number(rows.at(-1)!.id);
    }
    if (damaged.length > 0) throw new DamagedResultsError(from, damaged);
  });
  return differences;
}

/** Whether a result replaces the existing one, which must be absent or a failure. */
function supersedes(result: StoredResult, old: StoredResult | undefined): boolean {
  if (old === undefined) return true;
  if (old.digest !== null) return false;
  return result.digest !== null || result.failure! < old.failure!;
}

/** All digests recorded for one key, sorted. */
function collectDigests(...results: readonly (StoredResult | undefined)[]): readonly string[] {
  const found = results.flatMap((one) => [
    ...(one?.digest ? [one.digest] : []),
    ...(one?.digest && one.failure ? (one.failure.match(DIGEST) ?? []) : []),
  ]);
  return [...new Set(found)].sort();
}

function differenceText(digests: readonly string[]): string {
  return `Machines disagree: the same settings, seed and code gave the digests ${digests.join(" and ")}.`;
}

/** Copies the arms; returns their target ids by source id. */
function addArms(into: SweepStore, from: SweepStore) {
  const arms = new Map<number, { readonly id: number; readonly protocol: string }>();
  const describe = into.statement("UPDATE arms SET notes = ?, reads_truth = ? WHERE id = ? AND notes IS NULL");
  const rows = from
    .statement(`SELECT a.*, w.key world_key, w.settings, w.facts, w.facts_seed, w.facts_arm = a.id is_source
      FROM arms a JOIN worlds w ON w.id = a.world ORDER BY a.id`)
    .iterate();
  for (const row of rows) {
    const world = into.ensureWorld({ key: String(row.world_key), settings: JSON.parse(String(row.settings)) });
    const [key, protocol, kind] = [row.key, row.protocol, row.kind].map(String) as [string, string, string];
    const id = into.ensureArm({ key, protocol, kind, entry: JSON.parse(String(row.entry)) }, world);
    arms.set(Number(row.id), { id, protocol });
    if (row.notes !== null) describe.run(row.notes as string, row.reads_truth as number, id);
    if (row.is_source === 1)
      saveWorldInfo(into, verifyJsonChecksum(String(row.facts), from.path), { seed: String(row.facts_seed), arm: id });
  }
  return arms;
}

/** Returns a function that reorders a result's numbers to the target store's columns. */
function createColumnMapper(into: SweepStore, from: SweepStore): (metrics: Uint8Array) => Uint8Array {
  const places = from.columnNames().map((name) => into.ensureColumn(name) - 1);
  if (places.every((place, at) => place === at)) return (metrics) => metrics;
  return (metrics) => {
    const numbers = decodeMetricValues(metrics);
    const moved = new Float64Array(Math.max(...places) + 1).fill(Number.NaN);
    numbers.forEach((value, at) => {
      moved[places[at]!] = value;
    });
    return new Uint8Array(moved.buffer);
  };
}

/** Reads a store's plan, cell by cell. */
export function* readPlan(store: SweepStore): Generator<PlannedCell> {
  const armsOf = store.statement(`SELECT m.protocol, a.key, a.kind, a.entry, w.key world, w.settings FROM cell_arms m
    JOIN arms a ON a.id = m.arm JOIN worlds w ON w.id = a.world WHERE m.cell = ? ORDER BY m.place`);
  for (const { id, parameters } of store.statement("SELECT id, parameters FROM cells ORDER BY id").iterate()) {
    const rows = armsOf.all(Number(id)).map((row) => ({ ...row }) as { readonly [name: string]: string });
    yield {
      index: Number(id),
      parameters: JSON.parse(String(parameters)),
      world: { key: rows[0]!.world!, settings: JSON.parse(rows[0]!.settings!) },
      arms: rows.map(({ key, protocol, kind, entry }) => ({
        key: key!,
        protocol: protocol!,
        kind: kind!,
        entry: JSON.parse(entry!),
      })),
    };
  }
}
