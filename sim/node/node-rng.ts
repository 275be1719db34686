/** Random numbers for protocol code: an independent stream for each node. */

import { deriveKey, deriveKeyFrom, type RngKey, RngKeyArray, streamKey, uniform } from "../../models/base/random.ts";
import type { WorldSpec } from "../world-spec.ts";

export class NodeRng {
  private readonly nodeKeys: RngKeyArray;
  private seed: string;
  private key: RngKey;
  private ruleDraws: NodeRng | undefined;
  /** Draws made per node; allocated on first use. */
  private counts = new Uint32Array(0);

  constructor(nodeKeys: RngKeyArray, seed: string) {
    this.nodeKeys = nodeKeys;
    this.seed = seed;
    this.key = streamKey(seed, "node");
  }

  /** The node's next draw in [0, 1). */
  next(node: number): number {
    if (this.counts.length === 0) this.counts = new Uint32Array(this.nodeKeys.length);
    return uniform(deriveKeyFrom(this.key, this.nodeKeys.at(node)), this.counts[node]++);
  }

  /** The streams of users' rules, whose draws must not shift those of the protocol around them. */
  get forRules(): NodeRng {
    this.ruleDraws ??= new NodeRng(this.nodeKeys, `${this.seed}/rules`);
    return this.ruleDraws;
  }

  /** Switches to another seed for all later draws. */
  reseed(seed: string): void {
    this.seed = seed;
    this.ruleDraws?.reseed(`${seed}/rules`);
    this.key = streamKey(seed, "node");
  }
}

// Derives a key from each node's name, for RNG streams and digests.

export function deriveNodeKeys({ seed, nodes }: Pick<WorldSpec, "seed" | "nodes">): RngKeyArray {
  const key = streamKey(seed, "node");
  return new RngKeyArray(nodes.length, (node) => deriveKey(key, nodes[node].name));
}
