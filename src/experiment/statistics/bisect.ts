/** Binary search for the first integer in (`low`, `high`] at which a monotone predicate holds. Neither end is tested. */
export function firstWhere(few: number, enough: number, holds: (at: number) => boolean): number {
  while (enough - few > 1) {
    const middle = Math.floor((few + enough) / 2);
    if (holds(middle)) enough = middle;
    else few = middle;
  }
  return enough;
}
