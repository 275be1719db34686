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
