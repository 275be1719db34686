/** Derives a key from each node's name, for RNG streams and digests. */
import { deriveKey, keyOf } from "../base/chance.ts";
import { Keys } from "../base/keys.ts";
import type { WorldSpec } from "../world-spec.ts";

export function nodeKeysOf({ seed, nodes }: Pick<WorldSpec, "seed" | "nodes">): Keys {
  const key = keyOf(seed, "node");
  return new Keys(nodes.length, (node) => deriveKey(key, nodes[node].name));
}
