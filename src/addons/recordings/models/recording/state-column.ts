/** Finds an unread column that tells equal texts apart, such as ON and OFF beside an alarm's text. */

/** A column of priorities or states has at most this many values. Our choice. */
const MAX_COLUMN_STATES = 12;

/** A column with few values, of which one text has several. */
export interface StateColumn {
  readonly column: string;
  /** The values other than "". */
  readonly values: readonly string[];
  /** The rows that differ in this column from the previous row with their node and text. */
  readonly changeCount: number;
}

/** Matches a number, with any unit after it. */
const QUANTITY = /^[+\u2212-]?\d+(?:[.,]\d+)?\D*$/;

/** Whether a column has only numbers, some with a decimal fraction. It is then a measured quantity, however few values it has. */
function holdsFractions(values: readonly string[]): boolean {
  return values.every((value) => QUANTITY.test(value)) && values.some((value) => /\d[.,]\d*[1-9]/.test(value));
}

interface Candidate {
  readonly column: string;
  readonly values: Set<string>;
  /** By node and text, the latest cell in lower case. */
  readonly lastCells: Map<string, string>;
  changeCount: number;
}

/** Follows some columns while a whole file is read. */
export class StateSearch {
  readonly #candidates: readonly Candidate[];

  constructor(columns: readonly string[]) {
    this.#candidates = columns.map((column) => ({ column, values: new Set(), lastCells: new Map(), changeCount: 0 }));
  }

  /**
   * @param message identifies the row's node and text
   * @param cells begins with the row's cells in the order of the columns
   */
  addRow(message: string, cells: readonly string[]): void {
    for (const [at, candidate] of this.#candidates.entries()) {
      const { values, lastCells } = candidate;
      if (values.size > MAX_COLUMN_STATES) continue;
      const cell = cells[at];
      if (cell !== "") values.add(cell);
      const state = cell.toLowerCase();
      if ((lastCells.get(message) ?? state) !== state) candidate.changeCount++;
      lastCells.set(message, state);
    }
  }

  /** The column that tells the most rows with equal texts apart, if any does. */
  bestColumn(): StateColumn | undefined {
    return this.#candidates
      .map(({ column, values, changeCount }) => ({ column, values: [...values], changeCount }))
      .filter(
        ({ values, changeCount }) => changeCount > 0 && values.length <= MAX_COLUMN_STATES && !holdsFractions(values),
      )
      .sort((a, b) => b.changeCount - a.changeCount)[0];
  }
}
