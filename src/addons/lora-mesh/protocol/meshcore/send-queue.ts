/**
 * MeshCore transmit queue. Each packet has a due time; among those due, the most urgent is sent first.
 * Source: meshcore-dev/MeshCore v1.17.1 (commit d929643), src/Dispatcher.cpp and src/helpers/StaticPoolPacketManager.cpp.
 */
import type { Host, PlainData } from "../../../../../sim/host.ts";
import { armForEarliest } from "../../../../../sim/protocol/framework/timers.ts";
import type { MeshCorePacket } from "./packet.ts";

/** Queue capacity of repeaters and sensors. */
const QUEUE_MAX = 32;
export const SEND_TIMER = 1;
/** On a busy channel, retry after one to three slots (src/Mesh.cpp, `getCADFailRetryDelay`). */
const CAD_RETRY_SLOT_US = 120_000;
const CAD_RETRY_SLOTS_MAX = 3;

type QueuedPacket = {
  readonly frame: Uint8Array;
  /** Lower is more urgent. */
  readonly priority: number;
  readonly dueUs: number;
  readonly isRelayed: boolean;
};

type QueueState = {
  readonly packets: readonly QueuedPacket[];
  readonly inFlight: QueuedPacket | null;
};

export class SendQueue {
  readonly #host: Host;
  readonly #packets: QueuedPacket[];
  /** The packet handed to the radio, until sent. */
  #inFlight: QueuedPacket | undefined;

  constructor(host: Host, state?: PlainData) {
    const saved = state as QueueState | undefined;
    this.#host = host;
    this.#packets = [...(saved?.packets ?? [])];
    this.#inFlight = saved?.inFlight ?? undefined;
  }

  /** Restarts after a boot; the packet in the radio is lost. */
  start(): void {
    this.#inFlight = undefined;
    this.#armTimer();
  }

  /** Returns false if the queue is full. */
  add(frame: Uint8Array, priority: number, delayUs: number, isRelayed: boolean): boolean {
    if (this.#packets.length >= QUEUE_MAX) return false;
    this.#packets.push({ frame, priority, dueUs: this.#host.clockUs() + delayUs, isRelayed });
    this.#armTimer();
    return true;
  }

  onTimer(): void {
    if (this.#inFlight !== undefined) return;
    const nowUs = this.#host.clockUs();
    let next: QueuedPacket | undefined;
    for (const packet of this.#packets)
      if (packet.dueUs <= nowUs && (next === undefined || packet.priority < next.priority)) next = packet;
    if (next === undefined) this.#armTimer();
    else if (this.#host.isChannelBusy?.() === true) {
      const slots = 1 + Math.floor(this.#host.random() * CAD_RETRY_SLOTS_MAX);
      this.#host.setTimer(SEND_TIMER, slots * CAD_RETRY_SLOT_US, "MeshCore CAD retry");
    } else {
      this.#packets.splice(this.#packets.indexOf(next), 1);
      this.#inFlight = next;
      this.#host.broadcast(next.frame, 0);
    }
  }

  /** Called when the radio is free; returns whether the packet sent was relayed. */
  onSent(): boolean {
    const isRelayed = this.#inFlight?.isRelayed === true;
    this.#inFlight = undefined;
    this.#armTimer();
    return isRelayed;
  }

  /** Whether a frame that this node originated has yet to be sent. */
  get hasOwnFrame(): boolean {
    return this.#packets.some(({ isRelayed }) => !isRelayed);
  }

  snapshot(): PlainData {
    return { packets: [...this.#packets], inFlight: this.#inFlight ?? null } satisfies QueueState;
  }

  #armTimer(): void {
    if (this.#inFlight === undefined) armForEarliest(this.#host, SEND_TIMER, this.#packets, "MeshCore send delay");
  }
}

/** Lower is more urgent. A relayed flood's priority is its hop count (src/Mesh.cpp, `sendFlood` and `sendDirect`). */
export const PRIORITY = { direct: 0, flood: 1, path: 2, advert: 3 } as const;

export interface OutgoingPacket {
  readonly content: Pick<MeshCorePacket, "type" | "payload">;
  /** Repeaters to route through; empty for zero-hop; omitted to flood. */
  readonly path?: readonly number[] | undefined;
  readonly priority: number;
  readonly delayUs?: number;
}

/** Sends a locally originated packet; returns its identity and length. */
export type SendPacket = (outgoing: OutgoingPacket) => { readonly identity: string; readonly bytes: number };
