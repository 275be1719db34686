/** First stage of a node's receive path: decodes frames and drops duplicates. */
import { hashName } from "../../../models/base/name-index.ts";
import type { Address, Host } from "../../host.ts";
import { type Message, type MessageCodec, messageIdentity, type OverhearingHooks, type SeenMessages } from "./relay.ts";
import { SeenCache, type SeenCacheSettings } from "./seen-cache.ts";

/** Extends SeenCache instead of holding one, which saves an object on each of up to a million nodes. */
export class DuplicateFilter<M extends Message> extends SeenCache implements SeenMessages {
  private readonly host: Host;
  private readonly codec: MessageCodec<M>;
  private readonly overhears: OverhearingHooks<M> | undefined;
  /** Hash of the host's name, cached for memory locality. */
  private readonly nameHash: number;

  /**
   * @param overhears notified of duplicates and control frames
   * @param seen saved {@link identities} to restore
   */
  constructor(
    host: Host,
    codec: MessageCodec<M>,
    cacheSettings: SeenCacheSettings,
    overhears?: OverhearingHooks<M>,
    seen?: readonly string[],
  ) {
    super(cacheSettings, seen);
    this.host = host;
    this.nameHash = hashName(host.name);
    this.codec = codec;
    this.overhears = overhears;
  }

  /**
   * Returns the frame's message if it is new. Malformed frames and duplicates, including the node's own messages, are counted and give
   * `undefined`. Call {@link markSeen} to accept the message.
   */
  receive(frame: Uint8Array, from: Address): M | undefined {
    if (this.overhears?.handleControl(frame, from, this) === true) return undefined;
    const message = this.codec.decode(frame);
    if (message === undefined) {
      this.host.note("malformed");
      return undefined;
    }
    if (this.has(message.identity)) this.muteDuplicates(message.identity);
    else if (!this.isOwnName(message.nodeId)) return message;
    this.host.note("duplicate");
    this.overhears?.onDuplicate(message, from);
    return undefined;
  }

  /** Marks a message as seen. */
  markSeen(message: M): void {
    this.add(message.identity);
    this.muteDuplicates(message.identity);
    this.overhears?.onFirstCopy(message);
  }

  /**
   * Without an overhearing relay, further copies of the latest message have no effect, not even on LRU order, so the host may skip them.
   */
  private muteDuplicates(identity: string): void {
    if (this.overhears === undefined) this.host.ignoreCopiesOf?.(identity);
  }

  knows(nodeId: string, timestampMs: number): boolean {
    return this.isOwnName(nodeId) || this.has(messageIdentity(nodeId, timestampMs));
  }

  private isOwnName(name: string): boolean {
    return this.shared.identities.nameHash(name) === this.nameHash && name === this.host.name;
  }
}
