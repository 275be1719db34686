/** Keys of nodes for random draws, one list for each purpose. */
import { deriveKeyFrom, RngKeyArray, type RngPurpose, streamKey } from "../../models/base/random.ts";
import type { LinkLayerParts } from "./medium.ts";

/** Derives each node's key for an RNG stream. */
export function deriveNodeKeys(
  { nodeKeys }: Pick<LinkLayerParts, "nodeKeys">,
  seed: string,
  purpose: RngPurpose,
): RngKeyArray {
  const key = streamKey(seed, purpose);
  return new RngKeyArray(nodeKeys.length, (node) => deriveKeyFrom(key, nodeKeys.at(node)));
}
