/**
 * Finds the second time of an alarm journal. In such a journal, an all-clear repeats its alarm's text and start, and has its own time in a
 * column that the alarm's row leaves empty.
 */
import type { Column } from "../table/columns.ts";

/** A column counts if this share of the rows form such pairs in it. Our choice: far more than chance gives, even among routine rows. */
const MIN_PAIRED_SHARE = 0.02;
/** A column is given up after this many filled cells without any time. Our choice. */
const MAX_MISSES = 200;

interface Candidate extends Column {
  misses: number;
  pairs: number;
  /** By row, the cell's time, if it is not before the row's. */
  readonly timesUs: Map<number, number>;
}

/** Searches a table of messages while its rows are read. */
export class EndTimeSearch {
  readonly #readTime: (cell: string) => number;
  readonly #candidates: readonly Candidate[];
  /** By text, the latest row that has it. */
  readonly #latest = new Map<string, { readonly row: number; readonly timeUs: number }>();

  /** @param readTime gives NaN for a cell that is no time */
  constructor(columns: readonly Column[], readTime: (cell: string) => number) {
    this.#readTime = readTime;
    this.#candidates = columns.map((column) => ({ ...column, misses: 0, pairs: 0, timesUs: new Map() }));
  }

  /** @param row the index of the row among those that are kept */
  addRow(row: number, timeUs: number, text: string, cells: readonly string[]): void {
    const open = this.#candidates.filter(({ misses, timesUs }) => misses < MAX_MISSES || timesUs.size > 0);
    if (open.length === 0) return;
    const twin = this.#latest.get(text);
    this.#latest.set(text, { row, timeUs });
    for (const candidate of open) {
      const cell = (cells[candidate.index] ?? "").trim();
      const endUs = cell === "" ? Number.NaN : this.#readTime(cell);
      if (endUs >= timeUs) candidate.timesUs.set(row, endUs);
      else if (cell !== "") candidate.misses++;
      if (twin?.timeUs === timeUs && candidate.timesUs.has(row) !== candidate.timesUs.has(twin.row)) candidate.pairs++;
    }
  }

  /** Gives each row the latest of its own times, in place, and returns the names of the columns that hold them. */
  apply(timesUs: Float64Array): readonly string[] {
    const found = this.#candidates.filter(({ pairs }) => pairs > 0 && pairs >= MIN_PAIRED_SHARE * timesUs.length);
    for (const candidate of found)
      for (const [row, endUs] of candidate.timesUs) timesUs[row] = Math.max(timesUs[row], endUs);
    return found.map(({ name }) => name);
  }
}
