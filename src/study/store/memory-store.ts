/** A study's store in memory, for pages. */

import { DiagnosticTally } from "../diagnostic-tally.ts";
import { withDiagnostics } from "../diagnostics.ts";
import {
  type GroupResult,
  MAX_ARMS_PER_JOB,
  type RunMetadata,
  type SimulationGroup,
  type SimulationOutcome,
} from "../job.ts";
import type { StudyStore } from "../runner.ts";
import { diagnosedFields, type Study } from "../study.ts";
import { buildArms, createMeasuresReader } from "./arms.ts";
import { visitNumbers } from "./flat-metrics.ts";
import { groupIntoJobs, type StoredArmRow } from "./missing-jobs.ts";
import { type CellArm, type ListedCell, listCellArms, type PlanGrid } from "./plan-cells.ts";
import type { StudyHeader } from "./read-study.ts";
import type { PlannedCell } from "./sweep-store.ts";

/** Outcomes by arm key and seed. Stores that share one simulate nothing twice. */
export type ResultCache = Map<string, SimulationOutcome & Pick<GroupResult, "metadata">>;

/** The key of an outcome in a {@link ResultCache}. */
export const resultKey = (armKey: string, seed: string): string => `${armKey} ${seed}`;

export class MemoryStore implements StudyStore {
  /** These results are not persisted, so they need no code hash. */
  readonly code = "";
  readonly #cache: ResultCache;
  /** By id. */
  readonly #arms: StoredArmRow[] = [];
  /** The first cell of each. */
  readonly #firstCells: number[] = [];
  /** JSON of each World's settings. */
  readonly #worlds: string[] = [];
  readonly #cells: ListedCell[] = [];
  readonly #cellArms: readonly CellArm[];
  readonly #firstSeed: string;

  constructor(
    plan: { readonly seeds: readonly string[]; readonly grid?: PlanGrid | undefined; cells(): Iterable<PlannedCell> },
    cache: ResultCache = new Map(),
  ) {
    this.#cache = cache;
    this.#firstSeed = plan.seeds[0];
    const ids = new Map<string, number>();
    for (const { index, parameters, world, arms } of plan.cells()) {
      if (!ids.has(world.key)) ids.set(world.key, this.#worlds.push(JSON.stringify(world.settings)) - 1);
      const worldId = ids.get(world.key)!;
      const listed = arms.map(({ key, protocol, kind, entry }) => {
        const id = ids.get(key) ?? this.#arms.length;
        ids.set(key, id);
        this.#arms[id] ??= { id, key, protocol, kind, entry: JSON.stringify(entry), world: worldId, own: 1 };
        this.#firstCells[id] ??= index;
        return { arm: id, protocol };
      });
      this.#cells.push({ index, parameters, arms: listed });
    }
    this.#cellArms = [...listCellArms(this.#cells, plan.grid)];
  }

  counts(seeds: readonly string[]): ReturnType<StudyStore["counts"]> {
    const doneBySeed = seeds.map((seed) => this.#arms.filter(({ id }) => this.#get(id, seed)).length);
    return { arms: this.#arms.length, doneBySeed };
  }

  missing(seed: string): readonly SimulationGroup[] {
    const rows = this.#arms.filter(({ id }) => !this.#get(id, seed)).sort((a, b) => a.world - b.world);
    return groupIntoJobs(rows, MAX_ARMS_PER_JOB).map((arms) => {
      const { world } = arms[0];
      return { seed, scenarioIndex: world, scenarioJson: this.#worlds[world], arms };
    });
  }

  save(results: readonly GroupResult[]): void {
    for (const { outcomes, ...metadata } of results)
      for (const outcome of outcomes)
        this.#cache.set(this.#key(outcome.arm, outcome.seed), { ...outcome, ...metadata });
  }

  metadata(): RunMetadata | undefined {
    return this.#arms.flatMap(({ id }) => this.#get(id, this.#firstSeed)?.metadata ?? [])[0];
  }

  /** The digests of the first cell and seed, by protocol. */
  digests(): { readonly [protocol: string]: string } {
    const entries = this.#cells[0].arms.flatMap(({ arm, protocol }) => {
      const result = this.#get(arm, this.#firstSeed);
      return result !== undefined && "digest" in result ? [[protocol, result.digest]] : [];
    });
    return Object.fromEntries(entries);
  }

  /** Pages run no sensitivity analysis and add no runs, so `flip` and `added` are never set. */
  read({ flip, added, dropped, ...header }: StudyHeader): Study {
    const failures: string[] = [];
    // Metrics pass through columns, as in a file, so that both stores give the same study.
    const columns = new Map<string, number>();
    const flatten = (metrics: object): readonly number[] => {
      const numbers: number[] = [];
      visitNumbers(metrics, (path, value) => {
        if (!columns.has(path)) columns.set(path, columns.size);
        numbers[columns.get(path)!] = value;
      });
      return numbers;
    };
    // By arm and seed: `undefined` if not simulated, `null` if the run failed.
    const results = this.#arms.map(({ id, protocol }) =>
      header.seeds.map((seed) => {
        const result = this.#get(id, seed);
        if (result === undefined || "digest" in result)
          return result && { ...result, numbers: flatten(result.metrics) };
        failures.push(`${protocol}, seed ${seed}: ${result.failure}`);
        return null;
      }),
    );
    const measuresOf = createMeasuresReader([...columns.keys()], header);
    const records = this.#arms.map((arm) => {
      const armResults = results[arm.id];
      return {
        ...arm,
        readsTruth: armResults.some((result) => result?.readsTruth),
        hasFailed: armResults.includes(null),
        worlds: armResults.map((result) =>
          result ? { ...measuresOf(result.numbers), ...diagnosedFields(result.diagnostics ?? []) } : undefined,
        ),
        fates: armResults.some((result) => result?.alarms) ? armResults.map((result) => result?.alarms) : undefined,
      };
    });
    const arms = buildArms(records, this.#cellArms, { ...header, ...(dropped && { dropped }) });
    const tally = new DiagnosticTally();
    for (const { id, key } of this.#arms)
      for (const [seedIndex, result] of results[id].slice(0, dropped?.[key]).entries())
        tally.add(
          key,
          seedIndex,
          { cell: this.#firstCells[id], seed: header.seeds[seedIndex] },
          result?.diagnostics ?? [],
        );
    return withDiagnostics({ ...header, arms, failures }, tally);
  }

  #get(arm: number, seed: string) {
    return this.#cache.get(this.#key(arm, seed));
  }

  #key(arm: number, seed: string): string {
    return resultKey(this.#arms[arm].key, seed);
  }
}
