/** Counts the values of a column over a whole file, since a sample lacks the rare ones. */

import { count } from "../../../../models/base/number-format.ts";
import { quoted, shortList } from "../../../../models/data/table/name-text.ts";

/** Further values of a column are not counted. Our choice; bounds the memory. */
const MAX_VALUES = 100;
/** A column of priorities or states has at most this many values. Our choice. */
export const MAX_STATES = 12;

export class ValueCounts {
  readonly #counts = new Map<string, number>();

  add(cell: string): void {
    const seen = this.#counts.get(cell) ?? 0;
    if (seen > 0 || this.#counts.size < MAX_VALUES) this.#counts.set(cell, seen + 1);
  }

  /** The values other than "", in the file's order. */
  get values(): readonly string[] {
    return [...this.#counts.keys()].filter((value) => value !== "");
  }

  /** The same, rarest first. */
  get rarestFirst(): readonly string[] {
    return this.values.toSorted((a, b) => this.countOf(a) - this.countOf(b));
  }

  /** The number of rows with a value, which may be "". */
  countOf(value: string): number {
    return this.#counts.get(value) ?? 0;
  }

  /** The first few values, and how many there are. */
  formatSamples(sampleCount: number): string {
    const { values } = this;
    if (this.#counts.size < MAX_VALUES) return shortList(values.map(quoted), sampleCount);
    return `${values.slice(0, sampleCount).map(quoted).join(", ")} and many more`;
  }

  /** The values with their numbers of rows. An alarm is usually rare, so the rarest come first. */
  formatCounts(): string {
    const withRows = (value: string) => `${value === "" ? "empty" : quoted(value)} (${count(this.countOf(value))})`;
    return shortList([...this.rarestFirst, ...(this.countOf("") > 0 ? [""] : [])].map(withRows), MAX_STATES + 1);
  }
}
