/** A set of whole numbers as a sparse bitmap: consecutive members take about a byte each, where a `Set` takes tens and holds at most 2^24. */

const WORD_BITS = 32;

export class IndexSet {
  readonly #words = new Map<number, number>();

  has(index: number): boolean {
    return ((this.#words.get(Math.floor(index / WORD_BITS)) ?? 0) & (1 << index)) !== 0;
  }

  /** Adds a number; returns whether it is new. */
  add(index: number): boolean {
    const at = Math.floor(index / WORD_BITS);
    const word = this.#words.get(at) ?? 0;
    // A shift counts modulo 32.
    this.#words.set(at, word | (1 << index));
    return (word & (1 << index)) === 0;
  }
}
