/**
 * Next-hop routing of Meshtastic direct messages, learned from the relays of a message and its reply.
 * Source: meshtastic/firmware v2.7.26 (commit 54e0d8d), src/mesh/NextHopRouter.cpp and PacketHistory.cpp.
 */
import type { PlainData } from "../../../../../sim/host.ts";
import { encodePacket, type Packet, type PacketDraft } from "./packet.ts";

/** History of a direct packet that this node sent or received. */
interface PacketRecord {
  /** Whether this node was the designated next hop. */
  readonly isNextHop: boolean;
  /** Hop limit of the copy that this node sent; −1 if none. */
  readonly hopLimit: number;
  /** Nodes that relayed it after this one. */
  readonly relays: readonly number[];
}

interface NextHopsState {
  readonly routes: readonly (readonly [number, number])[];
  readonly known: readonly (readonly [string, PacketRecord])[];
}

const EMPTY_RECORD: PacketRecord = { isNextHop: false, hopLimit: -1, relays: [] };
/** Our choice: messages are answered or abandoned before this many others arrive. */
const HISTORY_MAX = 32;

/** A node's one-byte relay ID (`getLastByteOfNodeNum`). */
export function lastByte(nodeId: number): number {
  return nodeId & 255 || 255;
}

/** Number of times a packet has been relayed. */
export function hopsAway({ hopStart, hopLimit }: Pick<Packet, "hopStart" | "hopLimit">): number {
  return Math.max(0, hopStart - hopLimit);
}

export class NextHopTable {
  readonly #ownByte: number;
  /** Next hop by destination. */
  readonly #routes: Map<number, number>;
  /** By packet identity, oldest first. */
  readonly #history: Map<string, PacketRecord>;

  constructor(nodeId: number, state?: PlainData) {
    const saved = state as unknown as NextHopsState | undefined;
    this.#ownByte = lastByte(nodeId);
    this.#routes = new Map(saved?.routes);
    this.#history = new Map(saved?.known);
  }

  /** Whether the packet is flooded or names this node as next hop. */
  mayRelay({ nextHop }: Packet): boolean {
    return nextHop === 0 || nextHop === this.#ownByte;
  }

  wasNextHop(identity: string): boolean {
    return this.#history.get(identity)?.isNextHop === true;
  }

  /** The next hop to a destination; 0 to flood. */
  nextHopFor(nodeId: number): number {
    return this.#routes.get(nodeId) ?? 0;
  }

  forget(nodeId: number): void {
    this.#routes.delete(nodeId);
  }

  onReceived({ identity, nextHop, hopLimit, relay }: Packet): void {
    const record = this.#history.get(identity);
    if (record === undefined) this.#remember(identity, { ...EMPTY_RECORD, isNextHop: nextHop === this.#ownByte });
    else if (hopLimit === record.hopLimit || hopLimit === record.hopLimit - 1)
      this.#remember(identity, { ...record, relays: [...new Set([...record.relays, relay])] });
  }

  /** Encodes a direct packet with this node as relay, and records it. */
  encodeAndRecord(draft: PacketDraft, nextHop: number): Uint8Array {
    const identity = `${draft.from}/${draft.id}`;
    this.#remember(identity, { ...(this.#history.get(identity) ?? EMPTY_RECORD), hopLimit: draft.hopLimit });
    return encodePacket({ ...draft, nextHop, relay: this.#ownByte });
  }

  /** Adopts a reply's relay as next hop if it also relayed the request. */
  learn(reply: Packet): void {
    const record = this.#history.get(`${reply.to}/${reply.requestId}`);
    if (record === undefined || record.hopLimit < 0) return;
    const isDirect = hopsAway(reply) === 0 && record.relays.length === 0;
    if (isDirect || record.relays.includes(reply.relay)) this.#routes.set(reply.from, reply.relay);
  }

  snapshot(): PlainData {
    return { routes: [...this.#routes], known: [...this.#history] } as unknown as PlainData;
  }

  #remember(identity: string, record: PacketRecord): void {
    this.#history.set(identity, record);
    if (this.#history.size > HISTORY_MAX) this.#history.delete(this.#history.keys().next().value!);
  }
}
