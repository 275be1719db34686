/** Finds an unread column that tells equal texts apart, such as ON and OFF beside an alarm's text. */

import { setAndReturn } from "../../../../../models/base/set-and-return.ts";

/** A column of priorities or states has at most this many values. Our choice. */
export const MAX_COLUMN_STATES = 12;

/** A column with few values, of which one text has several. */
export interface StateColumn {
  readonly column: string;
  /** The values other than "". Those that many texts begin with come first, since an alarm is raised before it is cleared. */
  readonly values: readonly string[];
  /** The rows that differ in this column from the previous row with their node and text. */
  readonly changeCount: number;
}

/** Matches a number, with any unit after it. */
const QUANTITY = /^[+\u2212-]?\d+(?:[.,]\d+)?\D*$/;

/** Whether a column has only numbers, some with a decimal fraction. It is then a measured quantity, however few values it has. */
export function holdsFractions({ values }: StateColumn): boolean {
  return values.every((value) => QUANTITY.test(value)) && values.some((value) => /\d[.,]\d*[1-9]/.test(value));
}

interface Candidate {
  readonly column: string;
  readonly values: Set<string>;
  /** By node and text, in the file's order. */
  readonly histories: Map<string, { readonly first: string; last: string; changeCount: number }>;
  changeCount: number;
}

/** Follows some columns while a whole file is read. */
export class StateSearch {
  readonly #candidates: readonly Candidate[];

  constructor(columns: readonly string[]) {
    this.#candidates = columns.map((column) => ({ column, values: new Set(), histories: new Map(), changeCount: 0 }));
  }

  /**
   * @param message identifies the row's node and text
   * @param cells begins with the row's cells in the order of the columns
   */
  addRow(message: string, cells: readonly string[]): void {
    for (const [at, candidate] of this.#candidates.entries()) {
      const { values, histories } = candidate;
      if (values.size > MAX_COLUMN_STATES) continue;
      const cell = cells[at];
      if (cell !== "") values.add(cell);
      const history =
        histories.get(message) ?? setAndReturn(histories, message, { first: cell, last: cell, changeCount: 0 });
      if (history.last.toLowerCase() === cell.toLowerCase()) continue;
      history.last = cell;
      history.changeCount++;
      candidate.changeCount++;
    }
  }

  /** The columns that tell equal texts apart, in their given order. */
  stateColumns(isNewestFirst: boolean): StateColumn[] {
    return this.#candidates
      .filter(({ values, changeCount }) => changeCount > 0 && values.size <= MAX_COLUMN_STATES)
      .map(({ column, values, histories, changeCount }) => {
        const byOldest = Map.groupBy(histories.values(), ({ first, last }) => (isNewestFirst ? last : first));
        const changesAfter = (value: string) =>
          byOldest.get(value)?.reduce((sum, text) => sum + text.changeCount, 0) ?? 0;
        // Acknowledgements may have texts of their own, so the oldest of the common beginnings is preferred to the commonest.
        const commonCount = Math.max(...[...values].map(changesAfter)) / 2;
        const weightOf = (value: string) => Math.min(changesAfter(value), commonCount);
        const oldestFirst = isNewestFirst ? [...values].reverse() : [...values];
        return { column, values: oldestFirst.sort((a, b) => weightOf(b) - weightOf(a)), changeCount };
      });
  }
}
