/** SQLite store for a sweep's plan and results. */
import { existsSync } from "node:fs";
import type { DatabaseSync, StatementSync } from "node:sqlite";
import { sumBy, sumOf } from "../../../models/base/sums.ts";
import type { SimulationGroup, SimulationOutcome } from "../job.ts";
import type { Parameters } from "../study.ts";
import { storeAlarmOutcomes } from "./alarm-outcomes.ts";
import type { ArmSettings, KeyedSettings, WorldSettings } from "./cache-keys.ts";
import {
  checkColumns,
  resultChecksum,
  translateCorruptionError,
  writeColumnsChecksum,
  writePlanChecksum,
} from "./checksums.ts";
import { visitNumbers } from "./flat-metrics.ts";
import { missingJobs } from "./missing-jobs.ts";
import { countPlanCells, type PlanGrid } from "./plan-cells.ts";
import { formatPlanIdentity, GRID_KEY, PLAN_KEY, type PlanIdentity } from "./plan-identity.ts";
import { ALL_CELLS, ARMS_IN_RANGE, type CellRange } from "./plan-parts.ts";
import { storeDiagnostics } from "./run-diagnostics.ts";
import { type StoreConnection, SweepStoreError } from "./store-connection.ts";
import { openDatabase, SCHEMA, STORE_FORMAT, SUM_COLUMN } from "./store-file.ts";
import { saveWorldInfo } from "./world-facts.ts";

/** `begin` creates the file if needed; `read` requires it and never writes. */
type StoreAccess = "begin" | "read";

/**
 * Opens a sweep's database.
 * @throws SweepStoreError if the file is missing, not a store, or of a newer format
 */
function openSweepDatabase(path: string, access: StoreAccess): DatabaseSync {
  if (access === "read" && !existsSync(path))
    throw new SweepStoreError(`There is no ${path}: name a folder that \`resonance sweep\` has written.`);
  const db = openDatabase(path);
  try {
    db.exec("PRAGMA busy_timeout = 10000; PRAGMA synchronous = NORMAL;");
    const format = Number(db.prepare("PRAGMA user_version").get()!.user_version);
    const isEmpty = db.prepare("SELECT 1 FROM sqlite_master LIMIT 1").get() === undefined;
    if (isEmpty && access === "read")
      throw new SweepStoreError(`${path} holds no results yet: run \`resonance sweep\` again.`);
    if (format > STORE_FORMAT)
      throw new SweepStoreError(`${path} holds format ${format}; this version reads up to format ${STORE_FORMAT}.`);
    if (
      !isEmpty &&
      (format < 1 || db.prepare("SELECT 1 FROM sqlite_master WHERE name = 'cell_arms'").get() === undefined)
    )
      throw new SweepStoreError(`${path} is not a sweep's database. Move it away, or name another folder.`);
    if (access === "begin") {
      db.exec(`PRAGMA journal_mode = DELETE; BEGIN IMMEDIATE; ${SCHEMA}`);
      if (!hasChecksums(db)) db.exec(SUM_COLUMN);
      if (format < STORE_FORMAT) db.exec(`PRAGMA user_version = ${STORE_FORMAT}`);
      db.exec("COMMIT");
    }
  } catch (error) {
    db.close();
    const translated = translateCorruptionError(error, path);
    if (translated instanceof SweepStoreError) throw translated;
    throw new SweepStoreError(`${path} cannot be used for results: ${(error as Error).message}.`);
  }
  return db;
}

/** Whether the results table has a checksum column; older versions wrote none. */
function hasChecksums(db: DatabaseSync): boolean {
  return db.prepare("SELECT 1 FROM pragma_table_info('results') WHERE name = 'sum'").get() !== undefined;
}

/** One parameter combination with its cache keys. */
export interface PlannedCell extends KeyedSettings {
  readonly index: number;
  readonly parameters: Parameters;
}

export interface PlanProgress {
  readonly cells: number;
  readonly arms: number;
  /** Successful simulations among the requested seeds. */
  readonly done: number;
  readonly failed: number;
  /** Successful simulations per seed. */
  readonly doneBySeed: readonly number[];
}

export { SweepStoreError } from "./store-connection.ts";

export class SweepStore implements StoreConnection {
  readonly path: string;
  /** SQL expression for the checksum of result `r`; older files opened read-only have none. */
  readonly sum: "r.sum" | "NULL";
  private readonly db: DatabaseSync;
  private readonly columns = new Map<string, number>();
  private readonly ids = new Map<string, number>();
  private readonly statements = new Map<string, StatementSync>();
  private isInTransaction = false;
  /** Whether the columns were read within this transaction, in which no other process can add any. */
  private areColumnsCurrent = false;

  private constructor(path: string, db: DatabaseSync) {
    this.path = path;
    this.db = db;
    this.sum = hasChecksums(db) ? "r.sum" : "NULL";
  }

  /**
   * Opens a store; `begin` creates or resumes one.
   * @throws SweepStoreError
   */
  static async open(path: string, access: StoreAccess = "begin"): Promise<SweepStore> {
    return new SweepStore(path, openSweepDatabase(path, access));
  }

  close(): void {
    this.db.close();
  }

  [Symbol.dispose](): void {
    this.close();
  }

  /** Reads a metadata value. */
  getMeta(name: string): string | undefined {
    const row = this.statement("SELECT value FROM about WHERE name = ?").get(name);
    return row === undefined ? undefined : String(row.value);
  }

  note(name: string, value: string): void {
    this.statement("INSERT INTO about VALUES (?, ?) ON CONFLICT DO UPDATE SET value = excluded.value").run(name, value);
  }

  /**
   * Replaces the plan atomically and keeps the results.
   * @param planned identity of the plan, stored with it
   * @param grid what the other cells follow from, if only some are given
   */
  plan(cells: Iterable<PlannedCell>, planned: PlanIdentity, grid?: PlanGrid): void {
    this.transaction(() => {
      if (grid === undefined) this.statement("DELETE FROM about WHERE name = ?").run(GRID_KEY);
      else this.note(GRID_KEY, JSON.stringify(grid));
      this.note(PLAN_KEY, formatPlanIdentity(planned));
      this.replaceCells(0, cells);
    });
  }

  /** Atomically replaces the plan's cells from this one on. */
  replaceCells(from: number, cells: Iterable<PlannedCell>): void {
    this.transaction(() => {
      this.statement("DELETE FROM cell_arms WHERE cell >= ?").run(from);
      this.statement("DELETE FROM cells WHERE id >= ?").run(from);
      const insertCell = this.statement("INSERT INTO cells VALUES (?, ?)");
      const insertArm = this.statement("INSERT INTO cell_arms VALUES (?, ?, ?, ?)");
      for (const { index, parameters, world, arms } of cells) {
        insertCell.run(index, JSON.stringify(parameters));
        const worldId = this.ensureWorld(world);
        for (const [place, arm] of arms.entries())
          insertArm.run(index, place, arm.protocol, this.ensureArm(arm, worldId));
      }
      writePlanChecksum(this);
    });
  }

  /** Simulations that have no result yet: {@link missingJobs}. */
  missing(
    code: string,
    seeds: readonly string[],
    armsMax: number,
    baselineCells?: number,
    range?: CellRange,
  ): Generator<SimulationGroup> {
    return missingJobs(this, code, seeds, armsMax, baselineCells, range);
  }

  /**
   * Atomically saves the outcomes of simulations in one World.
   * @param worldInfo descriptive data about the World
   */
  saveResults(code: string, version: string, outcomes: readonly SimulationOutcome[], worldInfo?: object): void {
    this.transaction(() => {
      const codeId = this.ensureRow("codes", code, () => [version]);
      this.statement("UPDATE codes SET version = ? WHERE id = ?").run(version, codeId);
      const put = this.statement(`${PUT_RESULT} WHERE results.failure IS NOT NULL`);
      const describe = this.statement("UPDATE arms SET notes = ?, reads_truth = ? WHERE id = ? AND notes IS NULL");
      for (const outcome of outcomes) {
        const seedId = this.ensureRow("seeds", outcome.seed);
        if ("failure" in outcome) {
          put.run(codeId, seedId, outcome.arm, null, outcome.failure, outcome.tookS, null, null);
        } else {
          const metrics = this.encodeMetrics(outcome.metrics);
          const sum = resultChecksum(outcome, metrics);
          const { changes } = put.run(codeId, seedId, outcome.arm, outcome.digest, null, outcome.tookS, metrics, sum);
          const key = { code: codeId, seed: seedId, arm: outcome.arm };
          if (outcome.alarms !== undefined && changes > 0) storeAlarmOutcomes(this, key, outcome.alarms);
          if (outcome.diagnostics !== undefined && changes > 0) storeDiagnostics(this, key, outcome.diagnostics);
          describe.run(JSON.stringify(outcome.notes), outcome.readsTruth ? 1 : 0, outcome.arm);
        }
      }
      const [first] = outcomes;
      if (worldInfo !== undefined && first !== undefined) saveWorldInfo(this, JSON.stringify(worldInfo), first);
    });
  }

  /** Counts the plan's finished simulations, by seed. */
  counts(code: string, seeds: readonly string[], range: CellRange = ALL_CELLS): PlanProgress {
    const cells = countPlanCells(this);
    const arms = Number(this.statement(`SELECT count(DISTINCT arm) n FROM ${ARMS_IN_RANGE}`).get(...range)!.n);
    // Look up by text without creating ids, since the file may be read-only.
    const count = this.statement(`SELECT count(*) n, count(failure) failed FROM results
      WHERE code = (SELECT id FROM codes WHERE code = ?) AND seed = (SELECT id FROM seeds WHERE seed = ?)
        AND EXISTS (SELECT 1 FROM cell_arms m WHERE m.arm = results.arm AND m.cell >= ? AND m.cell < ?)`);
    const bySeed = seeds.map((seed) => count.get(code, seed, ...range)!);
    const failed = sumBy(bySeed, (row) => Number(row.failed));
    const doneBySeed = bySeed.map((row) => Number(row.n) - Number(row.failed));
    const done = sumOf(doneBySeed);
    return { cells, arms, done, failed, doneBySeed };
  }

  /** Metric paths, in column order. */
  columnNames(): readonly string[] {
    this.readColumns();
    return [...this.columns.keys()];
  }

  statement(sql: string): StatementSync {
    let statement = this.statements.get(sql);
    if (statement === undefined) {
      statement = this.db.prepare(sql);
      this.statements.set(sql, statement);
    }
    return statement;
  }

  transaction(work: () => void): void {
    if (this.isInTransaction) {
      work();
      return;
    }
    this.db.exec("BEGIN IMMEDIATE");
    this.isInTransaction = true;
    try {
      work();
      this.db.exec("COMMIT");
    } catch (error) {
      if (this.db.isTransaction) this.db.exec("ROLLBACK"); // a full disk has already ended it
      this.ids.clear();
      this.columns.clear();
      throw error;
    } finally {
      this.isInTransaction = false;
      this.areColumnsCurrent = false;
    }
  }

  /** Returns a World's row id, inserting it if needed. */
  ensureWorld({ key, settings }: WorldSettings): number {
    return this.ensureRow("worlds", key, () => [JSON.stringify(settings), null, null, null]);
  }

  /** Returns an arm's row id, inserting it if needed. */
  ensureArm({ key, protocol, kind, entry }: ArmSettings, world: number): number {
    return this.ensureRow("arms", key, () => [world, protocol, kind, JSON.stringify(entry), null, null]);
  }

  /** Returns the row id for a key, inserting a row if needed. */
  ensureRow(table: keyof typeof KEYS, key: string, rest: () => readonly (string | number | null)[] = () => []): number {
    const cachedId = this.ids.get(`${table} ${key}`);
    if (cachedId !== undefined) return cachedId;
    const column = KEYS[table];
    const row = this.statement(`SELECT id FROM ${table} WHERE ${column} = ?`).get(key);
    let id = Number(row?.id);
    if (row === undefined) {
      const values = [key, ...rest()];
      const placeholders = values.map(() => "?").join(", ");
      id = Number(this.statement(`INSERT INTO ${table} VALUES (NULL, ${placeholders})`).run(...values).lastInsertRowid);
    }
    if (this.ids.size > ID_CACHE_MAX) this.ids.clear();
    this.ids.set(`${table} ${key}`, id);
    return id;
  }

  /** Reloaded each time, since other processes may add columns. */
  private readColumns(): void {
    this.columns.clear();
    for (const { id, name } of this.statement("SELECT id, name FROM columns ORDER BY id").all()) {
      this.columns.set(String(name), Number(id));
    }
    checkColumns(this, [...this.columns.keys()]);
    this.areColumnsCurrent = this.isInTransaction;
  }

  /** Encodes metrics as float64 values in column order. */
  private encodeMetrics(metrics: object): Uint8Array {
    const values: number[] = [];
    visitNumbers(metrics, (path, value) => {
      const index = this.ensureColumn(path) - 1;
      while (values.length < index) values.push(Number.NaN);
      values[index] = value;
    });
    return new Uint8Array(new Float64Array(values).buffer);
  }

  /** Returns a column's id (from 1), inserting it if needed. */
  ensureColumn(name: string): number {
    const cachedId = this.columns.get(name);
    if (cachedId !== undefined) return cachedId;
    if (!this.areColumnsCurrent) this.readColumns();
    if (this.columns.has(name)) return this.columns.get(name)!;
    const id = Number(this.statement("INSERT INTO columns VALUES (NULL, ?)").run(name).lastInsertRowid);
    this.columns.set(name, id);
    writeColumnsChecksum(this, [...this.columns.keys()]);
    return id;
  }
}

/** Inserts or updates a result. */
export const PUT_RESULT = `INSERT INTO results (code, seed, arm, digest, failure, took_s, metrics, sum)
  VALUES (?, ?, ?, ?, ?, ?, ?, ?) ON CONFLICT DO UPDATE SET digest = excluded.digest, failure = excluded.failure,
  took_s = excluded.took_s, metrics = excluded.metrics, sum = excluded.sum`;

/** Key column of each table. */
const KEYS = { worlds: "key", arms: "key", seeds: "seed", codes: "code" };
/** Bounds memory for large plans. */
const ID_CACHE_MAX = 10_000;
