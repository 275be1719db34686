/** Maps names to numeric IDs for use on the air. IDs are hashed from names, so they do not depend on boot order. */
import { deriveKey, streamKey, uniform } from "../../../models/base/random.ts";
import { ProtocolSettingError } from "../framework/protocol-model.ts";

/** Any fixed hash key works. */
const KEY = streamKey("mqtt-sn", "encoder");

export class NumericIds {
  readonly #maxId: number;
  readonly #names = new Map<number, string>();

  /**
   * @param maxId IDs run from 1 to this
   * @param names how many will need one, where that could exceed it
   * @throws ProtocolSettingError if it does
   */
  constructor(maxId: number, names = 0) {
    if (names > maxId)
      throw new ProtocolSettingError(
        `the nodes need ${names} numeric IDs, but this protocol has only ${maxId}`,
        [],
        "lower nodes.count, or use another protocol",
      );
    this.#maxId = maxId;
  }

  /**
   * Returns a name's ID.
   * @param saved the previous ID, when restoring a snapshot
   */
  idFor(name: string, saved?: number): number {
    let id = saved ?? 1 + Math.floor(uniform(deriveKey(KEY, name), 0) * this.#maxId);
    // Resolve collisions by linear probing.
    while (saved === undefined && (this.#names.get(id) ?? name) !== name) id = (id % this.#maxId) + 1;
    this.#names.set(id, name);
    return id;
  }

  nameOf(id: number): string | undefined {
    return this.#names.get(id);
  }
}
