/**
 * Keeps the last tables of received powers. Building one takes most of a large network's set-up, and most settings do not change it, so the
 * cells of a sweep, their check and the example run share it.
 */

import { sumBy } from "../../../models/base/sums.ts";
import type { RadioRows } from "../../../sim/net/air/power-rows.ts";
import { buildRowsFromPositions, type PositionedField } from "../../../sim/net/air/rows-from-positions.ts";

/** Own choice: each protocol of a sweep's job may have its own transmit power. */
const MAX_TABLES = 16;
/** Own choice: 60 MB, or two tables of all pairs of 2,000 nodes. */
const MAX_LINKS = 10_000_000;

/** A cache that drops its least recently used tables. */
export class RecentRows {
  /** In order of use. */
  readonly #tables = new Map<string, RadioRows>();
  readonly #maxLinks: number;

  /** @param maxLinks links to keep besides those of the table built last */
  constructor(maxLinks: number = MAX_LINKS) {
    this.#maxLinks = maxLinks;
  }

  /**
   * Like {@link buildRowsFromPositions}, but the arrays are shared and must not be changed.
   * @param pathLossInputs all that determines the field's `pathLoss`, as plain data and maps
   */
  get(field: PositionedField, pathLossInputs: unknown): RadioRows {
    // Fades are drawn during the run; only their margin decides which links are listed.
    const { fading } = field;
    const key = JSON.stringify({ ...field, pathLoss: pathLossInputs, fading: fading?.marginDb }, encodeValue);
    let rows = this.#tables.get(key);
    if (rows === undefined) {
      // First, so that a huge table can be freed while the next is built.
      this.#makeRoom();
      rows = { ...buildRowsFromPositions(field), fading: undefined };
    }
    this.#tables.delete(key);
    this.#tables.set(key, rows);
    return { ...rows, fading };
  }

  #makeRoom(): void {
    let links = sumBy(this.#tables.values(), ({ power }) => power.length);
    for (const [key, { power }] of this.#tables) {
      if (links <= this.#maxLinks && this.#tables.size < MAX_TABLES) return;
      this.#tables.delete(key);
      links -= power.length;
    }
  }
}

/** Keeps what JSON would lose: maps, NaN and the infinities. */
function encodeValue(_key: string, value: unknown): unknown {
  if (value instanceof Map) return [...value];
  return typeof value === "number" && !Number.isFinite(value) ? String(value) : value;
}
