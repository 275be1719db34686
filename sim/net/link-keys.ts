/** RNG keys of a radio's links, derived lazily from the keys of their endpoints. */

import type { RngKeyArray } from "../../models/base/random.ts";
import { deriveKeyFrom, keyPrecedes, type RngKey, type RngPurpose, streamKey } from "../../models/base/random.ts";
import type { LinkRngKeys } from "../../models/link/loss-model.ts";

export class LinkKeyCache {
  private readonly nodeKeys: RngKeyArray;
  private readonly purpose: RngPurpose;
  private lossKey: RngKey;
  private stateKey: RngKey;
  private readonly links = new Map<number, LinkRngKeys>();

  /** @param purpose the RNG stream */
  constructor(seed: string, nodeKeys: RngKeyArray, purpose: RngPurpose = "link-loss") {
    this.nodeKeys = nodeKeys;
    this.purpose = purpose;
    this.lossKey = streamKey(seed, purpose);
    this.stateKey = deriveKeyFrom(this.lossKey, streamKey(seed, "link-latency"));
  }

  /** Derives all keys from a new seed. */
  reseed(seed: string): void {
    this.lossKey = streamKey(seed, this.purpose);
    this.stateKey = deriveKeyFrom(this.lossKey, streamKey(seed, "link-latency"));
    this.links.clear();
  }

  /** A link's keys: the frame key is per direction, the state key shared by both. */
  of(from: number, to: number): LinkRngKeys {
    const index = from * this.nodeKeys.length + to;
    let link = this.links.get(index);
    if (link === undefined) {
      const a = this.nodeKeys.at(from);
      const b = this.nodeKeys.at(to);
      link = {
        frame: deriveKeyFrom(deriveKeyFrom(this.lossKey, a), b),
        state: undirectedKey(this.stateKey, a, b),
      };
      this.links.set(index, link);
    }
    return link;
  }
}

/** Derives the key of an unordered pair. */
export function undirectedKey(key: RngKey, a: RngKey, b: RngKey): RngKey {
  return keyPrecedes(a, b) ? deriveKeyFrom(deriveKeyFrom(key, a), b) : deriveKeyFrom(deriveKeyFrom(key, b), a);
}
