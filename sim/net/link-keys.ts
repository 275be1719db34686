/** RNG keys of a radio's links, derived from the keys of their endpoints. That is faster than a look-up among a million links. */

import {
  deriveKeyFrom,
  keyPrecedes,
  type RngKey,
  RngKeyArray,
  type RngPurpose,
  streamKey,
} from "../../models/base/random.ts";
import { threefryEach } from "../../models/base/threefry.ts";
import type { LinkRngKeys } from "../../models/link/loss-model.ts";

export class LinkKeys {
  private readonly nodeKeys: RngKeyArray;
  private readonly purpose: RngPurpose;
  /** The frame and state keys after the first of their two derivations, by the first node. */
  private firstKeys: { readonly frame: RngKeyArray; readonly state: RngKeyArray };
  /** Threefry words of the second derivations. */
  private readonly words = new Int32Array(8);
  private readonly link = { frame: { k0: 0, k1: 0 }, state: { k0: 0, k1: 0 } };

  /** @param purpose the RNG stream */
  constructor(seed: string, nodeKeys: RngKeyArray, purpose: RngPurpose = "link-loss") {
    this.nodeKeys = nodeKeys;
    this.purpose = purpose;
    this.firstKeys = this.deriveFirstKeys(seed);
  }

  /** Derives all keys from a new seed. */
  reseed(seed: string): void {
    this.firstKeys = this.deriveFirstKeys(seed);
  }

  /** A link's keys, valid until the next call: the frame key is per direction, the state key is the pair's {@link undirectedKey}. */
  of(from: number, to: number): LinkRngKeys {
    const { nodeKeys, firstKeys, words, link } = this;
    const first = keyPrecedes(nodeKeys.at(from), nodeKeys.at(to)) ? from : to;
    this.copyKey(firstKeys.frame, from, 0);
    this.copyKey(nodeKeys, to, 2);
    this.copyKey(firstKeys.state, first, 4);
    this.copyKey(nodeKeys, from + to - first, 6);
    threefryEach(words, 2);
    link.frame.k0 = words[0];
    link.frame.k1 = words[1];
    link.state.k0 = words[4];
    link.state.k1 = words[5];
    return link;
  }

  private copyKey(keys: RngKeyArray, node: number, at: number): void {
    this.words[at] = keys.words[node * 2];
    this.words[at + 1] = keys.words[node * 2 + 1];
  }

  private deriveFirstKeys(seed: string) {
    const { nodeKeys } = this;
    const derive = (key: RngKey) => new RngKeyArray(nodeKeys.length, (node) => deriveKeyFrom(key, nodeKeys.at(node)));
    const lossKey = streamKey(seed, this.purpose);
    return { frame: derive(lossKey), state: derive(deriveKeyFrom(lossKey, streamKey(seed, "link-latency"))) };
  }
}

/** Derives the key of an unordered pair. */
export function undirectedKey(key: RngKey, a: RngKey, b: RngKey): RngKey {
  return keyPrecedes(a, b) ? deriveKeyFrom(deriveKeyFrom(key, a), b) : deriveKeyFrom(deriveKeyFrom(key, b), a);
}
