/** Random numbers for protocol code: an independent stream for each node. */
import { deriveKeyFrom, type Key, keyOf, uniform } from "../base/chance.ts";
import type { Keys } from "../base/keys.ts";

export class Draws {
  private readonly nodeKeys: Keys;
  private key: Key;
  /** Draws made per node; allocated on first use. */
  private counts = new Uint32Array(0);

  constructor(nodeKeys: Keys, seed: string) {
    this.nodeKeys = nodeKeys;
    this.key = keyOf(seed, "node");
  }

  /** The node's next draw in [0, 1). */
  next(node: number): number {
    if (this.counts.length === 0) this.counts = new Uint32Array(this.nodeKeys.length);
    return uniform(deriveKeyFrom(this.key, this.nodeKeys.at(node)), this.counts[node]++);
  }

  /** Switches to another seed for all later draws. */
  reseed(seed: string): void {
    this.key = keyOf(seed, "node");
  }
}
