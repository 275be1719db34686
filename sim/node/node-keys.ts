/** Derives a key from each node's name, for RNG streams and digests. */
import { deriveKey, streamKey } from "../base/chance.ts";
import { RngKeyArray } from "../base/keys.ts";
import type { WorldSpec } from "../world-spec.ts";

export function deriveNodeKeys({ seed, nodes }: Pick<WorldSpec, "seed" | "nodes">): RngKeyArray {
  const key = streamKey(seed, "node");
  return new RngKeyArray(nodes.length, (node) => deriveKey(key, nodes[node].name));
}
