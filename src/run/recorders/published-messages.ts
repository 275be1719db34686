/** One node's published readings, found by their timestamps. */
import { NumberColumn } from "../base/number-column.ts";

export class PublishedMessages {
  /** These columns are in the order of publication. */
  readonly stampMs = new NumberColumn();
  readonly takenUs = new NumberColumn();
  readonly atUs = new NumberColumn();
  /** Whether the node omits timestamps, so that receivers cannot order its messages. */
  isUntimed = false;
  /** Where each stretch of ascending timestamps begins. A clock that is set back starts another. */
  readonly #starts = [0];

  add(stampMs: number, takenUs: number, atUs: number): void {
    const { length } = this.stampMs;
    if (length > 0 && stampMs < this.stampMs.at(length - 1)) this.#starts.push(length);
    this.stampMs.push(stampMs);
    this.takenUs.push(takenUs);
    this.atUs.push(atUs);
  }

  /** The index of a message with this timestamp, from the latest stretch that has one; −1 if absent. */
  indexOf(stampMs: number): number {
    let last = this.stampMs.length - 1;
    if (this.stampMs.at(last) === stampMs) return last;
    for (let stretch = this.#starts.length - 1; stretch >= 0; last = this.#starts[stretch--] - 1) {
      for (let low = this.#starts[stretch], high = last; low <= high;) {
        const middle = (low + high) >>> 1;
        const middleMs = this.stampMs.at(middle);
        if (middleMs === stampMs) return middle;
        if (middleMs < stampMs) low = middle + 1;
        else high = middle - 1;
      }
    }
    return -1;
  }
}
