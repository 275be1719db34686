/** A packed array of RNG keys; separate objects would take five times the memory. */
import type { RngKey } from "./chance.ts";

export class RngKeyArray {
  readonly length: number;
  /** Key i is `words[2 i]` and `words[2 i + 1]`, signed. */
  readonly words: Int32Array;

  constructor(length: number, keyAt: (index: number) => RngKey) {
    this.length = length;
    this.words = new Int32Array(length * 2);
    for (let index = 0; index < length; index++) {
      const { k0, k1 } = keyAt(index);
      this.words[index * 2] = k0;
      this.words[index * 2 + 1] = k1;
    }
  }

  /** Returns a key as a new object. */
  at(index: number): RngKey {
    return { k0: this.words[index * 2], k1: this.words[index * 2 + 1] };
  }
}
