/** Received power by node pair, for the random access that interference calculation needs. */

import type { RadioRows } from "../../net/air/radio-rows.ts";
import { findLinkInRange, findLink } from "../../net/air/rows.ts";

/** Above this, a table of all pairs would exceed 64 MB, so the rows are searched instead. Our choice. */
const TABULATED_NODES = 4096;

export class LinkPowers {
  private readonly rows: RadioRows;
  private readonly table: Float32Array | undefined;

  constructor(rows: RadioRows) {
    this.rows = rows;
    if (rows.nodes > TABULATED_NODES) return;
    const { nodes, start, receiver, power } = rows;
    const table = new Float32Array(nodes * nodes);
    for (let node = 0; node < nodes; node++)
      for (let link = start[node]; link < start[node + 1]; link++) table[node * nodes + receiver[link]] = power[link];
    this.table = table;
  }

  /** Linear power units; 0 if there is no link. */
  at(transmitter: number, receiver: number): number {
    const { table, rows } = this;
    if (table !== undefined) return table[transmitter * rows.nodes + receiver];
    const { start, split, power } = rows;
    const link = findLink(rows, transmitter, receiver);
    const other = link < 0 ? findLinkInRange(rows, receiver, split[transmitter], start[transmitter + 1]) : link;
    return other < 0 ? 0 : power[other];
  }

  /** Accumulates a transmitter's weighted power at the receivers of the first `count` links: the sum, or the maximum if `isLargest`. */
  addTo(
    sums: Float64Array,
    transmitter: number,
    weight: number,
    isLargest: boolean,
    links: Int32Array,
    count: number,
  ): void {
    const { table, rows } = this;
    const { receiver } = rows;
    if (table === undefined || isLargest) {
      for (let i = 0; i < count; i++) {
        const units = weight * this.at(transmitter, receiver[links[i]]);
        sums[i] = isLargest ? Math.max(sums[i], units) : sums[i] + units;
      }
      return;
    }
    const row = transmitter * rows.nodes;
    for (let i = 0; i < count; i++) sums[i] += weight * table[row + receiver[links[i]]];
  }
}
