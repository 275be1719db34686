/** A node's sending cells under Orchestra's root rule: one to each root whose beacons it receives (Contiki-NG, tsch-roots.c). */

import { type Cell, countCells } from "./schedule.ts";
import { SLOT_US } from "./slot-clock.ts";

/** ROOT_ALIVE_TIME_SECONDS: a cell lasts for 2 h after the root's latest beacon. */
const ALIVE_SLOTS = 7_200_000_000 / SLOT_US;

export class RootCells {
  private readonly byRoot = new Map<number, { readonly cell: Cell; readonly untilAsn: number }>();
  /** The first slot that {@link takeUnused} has yet to count. */
  private uncountedAsn = 0;

  get isEmpty(): boolean {
    return this.byRoot.size === 0;
  }

  cellTo(root: number): Cell | undefined {
    return this.byRoot.get(root)?.cell;
  }

  /** Adds or renews a cell at a root's beacon. */
  learn(root: number, cell: Cell, asn: number): void {
    if (this.isEmpty) this.countFrom(asn);
    this.byRoot.set(root, { cell, untilAsn: asn + ALIVE_SLOTS });
  }

  /** Leaves earlier slots uncounted, such as those of a scan. */
  countFrom(asn: number): void {
    this.uncountedAsn = asn;
  }

  /** Call in each slot that is an event. Counts the cells since the previous one, which were thus unused, and drops the expired ones. */
  takeUnused(asn: number): number {
    let count = 0;
    for (const [root, { cell, untilAsn }] of this.byRoot) {
      // The cells to all roots share one slot.
      count = countCells(cell, this.uncountedAsn, asn);
      if (untilAsn <= asn) this.byRoot.delete(root);
    }
    this.countFrom(asn + 1);
    return count;
  }
}
