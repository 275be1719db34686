/** Keys of nodes for random draws, one list for each purpose. */
import { deriveKeyFrom, keyOf, type Purpose } from "../base/chance.ts";
import { Keys } from "../base/keys.ts";
import type { CarrierParts } from "./medium.ts";

/** Derives each node's key for an RNG stream. */
export function keysOf({ nodeKeys }: Pick<CarrierParts, "nodeKeys">, seed: string, purpose: Purpose): Keys {
  const key = keyOf(seed, purpose);
  return new Keys(nodeKeys.length, (node) => deriveKeyFrom(key, nodeKeys.at(node)));
}
