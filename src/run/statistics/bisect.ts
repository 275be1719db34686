/** Binary search for the first integer in (`low`, `high`] at which a monotone predicate holds. Neither end is tested. */
export function bisectFirst(low: number, high: number, holds: (at: number) => boolean): number {
  while (high - low > 1) {
    const middle = Math.floor((low + high) / 2);
    if (holds(middle)) high = middle;
    else low = middle;
  }
  return high;
}
