/** A memoisation cache that is cleared when it reaches its capacity. */
export class BoundedCache<A> {
  readonly #entries = new Map<string, A>();
  readonly #capacity: number;

  constructor(capacity: number) {
    this.#capacity = capacity;
  }

  /** Returns the cached or newly computed value, which must not be mutated. */
  get(key: string, compute: () => A): A {
    let value = this.#entries.get(key);
    if (value === undefined) {
      value = compute();
      if (this.#entries.size === this.#capacity) this.#entries.clear();
      this.#entries.set(key, value);
    }
    return value;
  }
}
