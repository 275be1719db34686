/** Sums and means. All add from left to right, which fixes their rounding. */

/** The sum of some numbers; 0 if there are none. */
export function sumOf(values: Iterable<number>): number {
  return sumBy(values, (value) => value);
}

/** The sum of a quantity over some items; 0 if there are none. */
export function sumBy<Item>(items: Iterable<Item>, quantity: (item: Item) => number): number {
  let sum = 0;
  for (const item of items) sum += quantity(item);
  return sum;
}

/** The arithmetic mean; NaN if there are no values. */
export function meanOf(values: readonly number[]): number {
  return sumOf(values) / values.length;
}
