/** Integer ranges, for lists of missing frames and chunks. */

/** Both bounds inclusive. */
export type Range = readonly [first: number, last: number];

/** Whether received JSON is a range of whole numbers from 0. */
export function isRange(range: unknown): range is Range {
  if (!Array.isArray(range) || range.length !== 2 || !range.every(Number.isSafeInteger)) return false;
  return range[0] >= 0 && range[1] >= range[0];
}

/**
 * The ranges of 0 … end − 1 not in `held`.
 * @param held distinct numbers in any order
 */
export function missingRanges(held: Iterable<number>, end: number): readonly Range[] {
  const ranges: Range[] = [];
  let next = 0;
  for (const number of [...held].sort((a, b) => a - b)) {
    if (number >= end) break;
    if (number > next) ranges.push([next, number - 1]);
    next = number + 1;
  }
  if (next < end) ranges.push([next, end - 1]);
  return ranges;
}
