/** Counts the values of some columns while a whole file is read, since a sample lacks the rare ones. */

/** Further values of a column are not counted. Our choice; bounds the memory. */
const MAX_VALUES = 100;

export class ValueCounts {
  readonly columns: readonly string[];
  readonly #counts: readonly Map<string, number>[];

  constructor(columns: readonly string[]) {
    this.columns = [...new Set(columns)];
    this.#counts = this.columns.map(() => new Map());
  }

  /** @param cells one row's cells, in the order of `columns` */
  addRow(cells: readonly string[]): void {
    for (const [at, counts] of this.#counts.entries()) {
      const cell = cells[at];
      const count = counts.get(cell) ?? 0;
      if (count > 0 || counts.size < MAX_VALUES) counts.set(cell, count + 1);
    }
  }

  /** A column's values other than "", rarest first; none if the column is not counted. */
  valuesOf(column: string): readonly string[] {
    const counts = this.#counts[this.columns.indexOf(column)] ?? [];
    return [...counts].sort((a, b) => a[1] - b[1]).flatMap(([value]) => value || []);
  }

  /** The number of rows with a value, which may be "". */
  countOf(column: string, value: string): number {
    return this.#counts[this.columns.indexOf(column)]?.get(value) ?? 0;
  }
}
