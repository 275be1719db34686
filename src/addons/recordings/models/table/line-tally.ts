/** Counts the lines of a file that have some problem, and keeps the first few ranges for messages. */
import { joinList } from "../../../../../models/base/text-format.ts";

const MAX_RANGES = 5;

export class LineTally {
  #count = 0;
  readonly #ranges: [first: number, last: number][] = [];
  #isTruncated = false;

  get count(): number {
    return this.#count;
  }

  add(line: number): void {
    this.#count++;
    // Several columns may report the same line.
    if (this.#ranges.some(([from, to]) => line >= from && line <= to)) return;
    const last = this.#ranges.at(-1);
    if (!this.#isTruncated && last !== undefined && line === last[1] + 1) last[1] = line;
    else if (this.#ranges.length < MAX_RANGES) this.#ranges.push([line, line]);
    else this.#isTruncated = true;
  }

  /** "line 7", "lines 7–9 and 12", "lines 3, 5, 8, 9, 20 and others". */
  toString(): string {
    const ranges = this.#ranges.map(([first, last]) => (first === last ? `${first}` : `${first}–${last}`));
    const plural = this.#count === 1 ? "line" : "lines";
    if (this.#isTruncated) return `${plural} ${ranges.join(", ")} and others`;
    return `${plural} ${joinList(ranges)}`;
  }
}
