/** A memoisation cache that is cleared when it reaches its capacity. */
export class BoundedCache<A> {
  readonly #answers = new Map<string, A>();
  readonly #most: number;

  constructor(capacity: number) {
    this.#most = capacity;
  }

  /** Returns the cached or newly computed value, which must not be mutated. */
  get(key: string, compute: () => A): A {
    let value = this.#answers.get(key);
    if (value === undefined) {
      value = compute();
      if (this.#answers.size === this.#most) this.#answers.clear();
      this.#answers.set(key, value);
    }
    return value;
  }
}
