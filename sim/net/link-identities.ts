/** RNG keys of a radio's links, derived lazily from the keys of their endpoints. */
import type { LinkIdentity } from "../../models/link/link.ts";
import { deriveKeyFrom, type Key, keyOf, type Purpose, precedes } from "../base/chance.ts";
import type { Keys } from "../base/keys.ts";

export class LinkIdentities {
  private readonly nodeKeys: Keys;
  private readonly purpose: Purpose;
  private lossKey: Key;
  private stateKey: Key;
  private readonly links = new Map<number, LinkIdentity>();

  /** @param purpose the RNG stream */
  constructor(seed: string, nodeKeys: Keys, purpose: Purpose = "link-loss") {
    this.nodeKeys = nodeKeys;
    this.purpose = purpose;
    this.lossKey = keyOf(seed, purpose);
    this.stateKey = deriveKeyFrom(this.lossKey, keyOf(seed, "link-latency"));
  }

  /** Derives all keys from a new seed. */
  reseed(seed: string): void {
    this.lossKey = keyOf(seed, this.purpose);
    this.stateKey = deriveKeyFrom(this.lossKey, keyOf(seed, "link-latency"));
    this.links.clear();
  }

  /** A link's keys: the frame key is per direction, the state key shared by both. */
  of(from: number, to: number): LinkIdentity {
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
export function undirectedKey(key: Key, a: Key, b: Key): Key {
  return precedes(a, b) ? deriveKeyFrom(deriveKeyFrom(key, a), b) : deriveKeyFrom(deriveKeyFrom(key, b), a);
}
