/**
 * Meshtastic transmit queue. A packet can be cancelled during its random back-off, which is the basis of managed flooding. One back-off
 * runs for the head packet and restarts on every reception.
 * Source: meshtastic/firmware v2.7.26 (commit 54e0d8d), src/mesh/RadioLibInterface.cpp and MeshPacketQueue.cpp.
 */
import type { Host, PlainData } from "../../../../../sim/host.ts";
import { lateRelaySlots, originBackoffSlots, relayBackoffSlots } from "./contention-window.ts";
import type { Role } from "./roles.ts";

/** `MAX_TX_QUEUE` */
const QUEUE_MAX = 16;
/** mesh.proto, `MeshPacket.Priority`; relayed packets count as `DEFAULT`, unless they are texts. */
export const PRIORITY = { background: 10, default: 64, reliable: 70, high: 100, ack: 120 } as const;
export const TRANSMIT_TIMER = 1;

export interface QueuedPacket {
  readonly frame: Uint8Array;
  readonly identity: string;
  readonly priority: number;
  readonly hopLimit: number;
  /** SNR at reception; `undefined` for originated packets or without an SNR model. */
  readonly signalToNoiseDb: number | undefined;
  readonly isOwn: boolean;
  /** Earliest local send time of a postponed packet, µs; otherwise 0. */
  readonly lateUs: number;
}

interface QueueState {
  readonly packets: readonly QueuedPacket[];
  readonly dueUs: number | null;
  readonly inFlight: QueuedPacket | null;
  readonly token: number;
}

export class TransmitQueue {
  readonly #host: Host;
  readonly #slotUs: number;
  readonly #role: Role;
  readonly #packets: QueuedPacket[];
  /** End of the running back-off, if any. */
  #dueUs: number | undefined;
  /** The packet handed to the radio, until sent; it may still await a free channel. */
  #inFlight: QueuedPacket | undefined;
  #token: number;

  constructor(host: Host, slotUs: number, role: Role, state?: PlainData) {
    const saved = state as unknown as QueueState | undefined;
    this.#host = host;
    this.#slotUs = slotUs;
    this.#role = role;
    this.#packets = [...(saved?.packets ?? [])];
    this.#dueUs = saved?.dueUs ?? undefined;
    this.#inFlight = saved?.inFlight ?? undefined;
    this.#token = saved?.token ?? 0;
  }

  get isSending(): boolean {
    return this.#inFlight !== undefined;
  }

  /** Drops all unsent packets when the node sleeps. */
  clear(): void {
    this.#packets.length = 0;
    this.#dueUs = undefined;
    this.#host.cancelTimer(TRANSMIT_TIMER);
  }

  /** Restarts after a boot; the packet in the radio is lost. */
  start(): void {
    this.#inFlight = undefined;
    if (this.#dueUs !== undefined) this.#armTimer(Math.max(0, this.#dueUs - this.#host.clockUs()));
    else this.#startBackoff();
  }

  /** Returns false if the queue is full of higher-priority packets. */
  add(packet: QueuedPacket): boolean {
    if (this.#packets.length >= QUEUE_MAX && !this.#makeRoomFor(packet)) return false;
    let index = this.#packets.length;
    while (index > 0 && comesBefore(packet, this.#packets[index - 1])) index--;
    this.#packets.splice(index, 0, packet);
    if (this.#dueUs === undefined) this.#startBackoff();
    return true;
  }

  find(identity: string): QueuedPacket | undefined {
    return this.#packets.find((packet) => packet.identity === identity);
  }

  /** Returns whether the packet was queued. The running back-off carries over to the next one. */
  cancel(identity: string): boolean {
    const index = this.#packets.findIndex((packet) => packet.identity === identity);
    if (index >= 0) this.#packets.splice(index, 1);
    return index >= 0;
  }

  /** Moves a packet to the late window, once. */
  postpone(identity: string): void {
    const packet = this.find(identity);
    if (packet === undefined || packet.lateUs > 0) return;
    this.cancel(identity);
    const notBeforeUs = this.#host.clockUs() + lateRelaySlots(packet.signalToNoiseDb) * this.#slotUs;
    this.add({ ...packet, lateUs: notBeforeUs });
  }

  /** Restarts the back-off, so that nodes do not all transmit when a frame ends. */
  onFrameReceived(): void {
    const inFlight = this.#inFlight;
    if (inFlight !== undefined && this.#host.withdraw?.(this.#token) === true) this.#packets.unshift(inFlight);
    if (this.#packets.length > 0) this.#startBackoff();
  }

  /** The back-off has ended. */
  onTimer(): void {
    this.#dueUs = undefined;
    const head = this.#packets[0];
    if (head === undefined || this.#inFlight !== undefined) return;
    const remainingUs = head.lateUs - this.#host.clockUs();
    if (remainingUs > 0) this.#armTimer(remainingUs);
    else if (this.#host.isChannelBusy?.() === true) this.#startBackoff();
    else {
      this.#inFlight = this.#packets.shift();
      this.#host.broadcast(head.frame, ++this.#token);
    }
  }

  /** Called when the radio is free; returns the packet sent. */
  onSent(): QueuedPacket | undefined {
    const sent = this.#inFlight;
    this.#inFlight = undefined;
    this.#startBackoff();
    return sent;
  }

  /** Whether a frame that this node originated has yet to be sent. */
  get hasOwnFrame(): boolean {
    return this.#packets.some(({ isOwn }) => isOwn);
  }

  snapshot(): PlainData {
    const dueUs = this.#dueUs ?? null;
    const inFlight = this.#inFlight ?? null;
    const state: QueueState = { packets: [...this.#packets], dueUs, inFlight, token: this.#token };
    return state as unknown as PlainData;
  }

  #startBackoff(): void {
    const head = this.#packets[0];
    if (head === undefined || this.#inFlight !== undefined) return;
    const delayUs = this.#slotsFor(head) * this.#slotUs;
    if (head.lateUs === 0) {
      this.#armTimer(delayUs);
      return;
    }
    const nowUs = this.#host.clockUs();
    const latestUs = nowUs + 2 * lateRelaySlots(head.signalToNoiseDb) * this.#slotUs;
    const notBeforeUs = Math.min(Math.max(head.lateUs, nowUs) + delayUs, latestUs);
    this.#packets[0] = { ...head, lateUs: notBeforeUs };
    this.#armTimer(notBeforeUs - nowUs);
  }

  #slotsFor({ isOwn, signalToNoiseDb }: QueuedPacket): number {
    const draw = this.#host.random();
    if (isOwn) return originBackoffSlots(this.#host.channelUtilisation?.() ?? 0, draw);
    return relayBackoffSlots(signalToNoiseDb, this.#role.isEarly, draw);
  }

  #armTimer(delayUs: number): void {
    this.#dueUs = this.#host.clockUs() + delayUs;
    this.#host.setTimer(TRANSMIT_TIMER, delayUs, "Meshtastic contention window");
  }

  /** Evicts the last lower-priority packet, or an overdue postponed one. */
  #makeRoomFor({ priority, lateUs: notBeforeUs }: QueuedPacket): boolean {
    const index = this.#packets.findLastIndex((packet) => packet.lateUs === 0);
    const last = this.#packets[this.#packets.length - 1];
    if (index >= 0 && this.#packets[index].priority < priority) this.#packets.splice(index, 1);
    else if (last.lateUs > 0 && last.lateUs < this.#host.clockUs() && (notBeforeUs === 0 || last.lateUs > notBeforeUs))
      this.#packets.pop();
    else return false;
    return true;
  }
}

/** Queue order: postponed last, then by priority, then relayed before originated. */
function comesBefore(packet: QueuedPacket, other: QueuedPacket): boolean {
  if (packet.lateUs > 0 !== other.lateUs > 0) return other.lateUs > 0;
  if (packet.priority !== other.priority) return packet.priority > other.priority;
  return !packet.isOwn && other.isOwn;
}
