/** A map of bounded size, which forgets its oldest entries. */

export class RecentMap<Value> {
  private newer = new Map<number, Value>();
  private older = new Map<number, Value>();
  private readonly capacity: number;

  /** @param capacity how many of the latest entries are always kept */
  constructor(capacity: number) {
    this.capacity = capacity;
  }

  get(key: number): Value | undefined {
    return this.newer.get(key) ?? this.older.get(key);
  }

  set(key: number, value: Value): void {
    if (this.newer.size >= this.capacity) [this.older, this.newer] = [this.newer, new Map()];
    this.newer.set(key, value);
  }
}
