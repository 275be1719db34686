/** Reports and deletes corrupt result rows. */
import { type StoreConnection, SweepStoreError } from "./store-connection.ts";

/** Maximum number of results named in the message. */
const MAX_LISTED = 3;

export class DamagedResultsError extends SweepStoreError {
  /** Row ids in the store. */
  readonly ids: readonly number[];

  constructor(store: StoreConnection, ids: readonly number[]) {
    const named = ids.slice(0, MAX_LISTED).map((id) => describeResult(store, id));
    const more = ids.length > MAX_LISTED ? ` and ${ids.length - MAX_LISTED} more` : "";
    const what = ids.length === 1 ? "a damaged result" : `${ids.length} damaged results`;
    super(
      `${store.path} holds ${what} (${named.join("; ")}${more}). Run the same sweep again: they are simulated again.`,
    );
    this.ids = ids;
  }
}

function describeResult(store: StoreConnection, id: number): string {
  const row = store
    .statement(`SELECT a.protocol, s.seed FROM results r LEFT JOIN arms a ON a.id = r.arm LEFT JOIN seeds s ON s.id = r.seed
      WHERE r.id = ?`)
    .get(id);
  return `${row?.protocol ?? "unknown protocol"}, seed ${row?.seed ?? "unknown"}`;
}

/** Deletes results, so that they are simulated again. */
export function deleteResults(store: StoreConnection, ids: readonly number[]): void {
  const remove = store.statement("DELETE FROM results WHERE id = ?");
  store.transaction(() => {
    for (const id of ids) remove.run(id);
  });
}
