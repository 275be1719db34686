/**
 * Next-hop routing of Meshtastic direct messages, learned from the relays of a message and its reply.
 * Source: meshtastic/firmware v2.7.26 (commit 54e0d8d), src/mesh/NextHopRouter.cpp and PacketHistory.cpp.
 */
import type { PlainData } from "../../../host.ts";
import { encodePacket, type Packet, type PacketDraft } from "./packet.ts";

/** History of a direct packet that this node sent or received. */
interface PacketRecord {
  /** Whether this node was the designated next hop. */
  readonly isAsked: boolean;
  /** Hop limit of the copy that this node sent; −1 if none. */
  readonly hopLimit: number;
  /** Nodes that relayed it after this one. */
  readonly relays: readonly number[];
}

interface NextHopsState {
  readonly routes: readonly (readonly [number, number])[];
  readonly known: readonly (readonly [string, PacketRecord])[];
}

const EMPTY_RECORD: PacketRecord = { isAsked: false, hopLimit: -1, relays: [] };
/** Our choice: messages are answered or abandoned before this many others arrive. */
const HISTORY_MAX = 32;

/** A node's one-byte relay ID (`getLastByteOfNodeNum`). */
export function lastByte(number: number): number {
  return number & 255 || 255;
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

  constructor(number: number, state?: PlainData) {
    const saved = state as unknown as NextHopsState | undefined;
    this.#ownByte = lastByte(number);
    this.#routes = new Map(saved?.routes);
    this.#history = new Map(saved?.known);
  }

  /** Whether the packet is flooded or names this node as next hop. */
  mayRelay({ nextHop }: Packet): boolean {
    return nextHop === 0 || nextHop === this.#ownByte;
  }

  wasNextHop(identity: string): boolean {
    return this.#history.get(identity)?.isAsked === true;
  }

  /** The next hop to a destination; 0 to flood. */
  nextHopFor(number: number): number {
    return this.#routes.get(number) ?? 0;
  }

  forget(number: number): void {
    this.#routes.delete(number);
  }

  onReceived({ identity, nextHop, hopLimit, relay }: Packet): void {
    const known = this.#history.get(identity);
    if (known === undefined) this.#remember(identity, { ...EMPTY_RECORD, isAsked: nextHop === this.#ownByte });
    else if (hopLimit === known.hopLimit || hopLimit === known.hopLimit - 1)
      this.#remember(identity, { ...known, relays: [...new Set([...known.relays, relay])] });
  }

  /** Encodes a direct packet with this node as relay, and records it. */
  encodeAndRecord(draft: PacketDraft, nextHop: number): Uint8Array {
    const identity = `${draft.from}/${draft.id}`;
    this.#remember(identity, { ...(this.#history.get(identity) ?? EMPTY_RECORD), hopLimit: draft.hopLimit });
    return encodePacket({ ...draft, nextHop, relay: this.#ownByte });
  }

  /** Adopts a reply's relay as next hop if it also relayed the request. */
  learn(answer: Packet): void {
    const known = this.#history.get(`${answer.to}/${answer.requestId}`);
    if (known === undefined || known.hopLimit < 0) return;
    const isDirect = hopsAway(answer) === 0 && known.relays.length === 0;
    if (isDirect || known.relays.includes(answer.relay)) this.#routes.set(answer.from, answer.relay);
  }

  snapshot(): PlainData {
    return { routes: [...this.#routes], known: [...this.#history] } as unknown as PlainData;
  }

  #remember(identity: string, known: PacketRecord): void {
    this.#history.set(identity, known);
    if (this.#history.size > HISTORY_MAX) this.#history.delete(this.#history.keys().next().value!);
  }
}
