/** Maps names to numeric IDs for use on the air. IDs are hashed from names, so they do not depend on boot order. */
import { deriveKey, streamKey, uniform } from "../../../models/base/random.ts";

/** Any fixed hash key works. */
const KEY = streamKey("mqtt-sn", "encoder");

export class NumericIds {
  readonly #highest: number;
  readonly #nameOf = new Map<number, string>();

  /** @param highest IDs run from 1 to this */
  constructor(highest: number) {
    this.#highest = highest;
  }

  /**
   * Returns a name's ID.
   * @param saved the previous ID, when restoring a snapshot
   */
  numberFor(name: string, saved?: number): number {
    let number = saved ?? 1 + Math.floor(uniform(deriveKey(KEY, name), 0) * this.#highest);
    // Resolve collisions by linear probing.
    while (saved === undefined && (this.#nameOf.get(number) ?? name) !== name) number = (number % this.#highest) + 1;
    this.#nameOf.set(number, name);
    return number;
  }

  nameOf(number: number): string | undefined {
    return this.#nameOf.get(number);
  }
}
