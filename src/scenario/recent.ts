
/** A memoisation cache that is cleared when it reaches its capacity. */
export class Recent<A> {
  readonly #answers = new Map<string, A>();
  readonly #most: number;

  constructor(most: number) {
    this.#most = most;
  }

  /** Returns the cached or newly computed value, which must not be mutated. */
  get(question: string, answer: () => A): A {
    let known = this.#answers.get(question);
    if (known === undefined) {
      known = answer();
      if (this.#answers.size === this.#most) this.#answers.clear();
      this.#answers.set(question, known);
    }
    return known;
  }
}
