/** Query interface of a sweep store. */
import type { StatementSync } from "node:sqlite";

export interface StoreConnection {
  readonly path: string;
  /** Returns a cached prepared statement. */
  statement(sql: string): StatementSync;
  /** Reads a metadata value. */
  getMeta(name: string): string | undefined;
  note(name: string, value: string): void;
  /** Runs atomically; a nested call joins the outer transaction. */
  transaction(act: () => void): void;
}

/** Thrown when a sweep store is unreadable or belongs to another sweep. */
export class SweepStoreError extends Error {
  override readonly name = "SweepStoreError";
}
