/** A growable table of typed-array columns: a few dozen bytes per row and no objects. */

type Column = Float64Array | Float32Array | Int32Array | Uint8Array;

interface Columns {
  readonly atUs: Float64Array;
  readonly [name: string]: Column;
}

const INITIAL_CAPACITY = 1024;

/** Rows in time order. */
export class ColumnTable<Shape extends Columns> {
  columns: Shape;
  length = 0;

  /** @param empty an empty array for each column */
  constructor(empty: Shape) {
    this.columns = resized(empty, INITIAL_CAPACITY);
  }

  /**
   * Appends a row for the caller to fill.
   * @returns its index
   */
  add(): number {
    if (this.length === this.columns.atUs.length) this.columns = resized(this.columns, this.length * 2);
    return this.length++;
  }

  /** Number of rows before an instant, by binary search. */
  before(atUs: number): number {
    const times = this.columns.atUs;
    let low = 0;
    let high = this.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if (times[middle]! < atUs) low = middle + 1;
      else high = middle;
    }
    return low;
  }
}

function resized<Shape extends Columns>(columns: Shape, rows: number): Shape {
  const larger = Object.entries(columns).map(([name, column]) => {
    const made = new (column.constructor as new (length: number) => Column)(rows);
    made.set(column);
    return [name, made];
  });
  return Object.fromEntries(larger) as Shape;
}
