/**
 * Meshtastic transmit queue. A packet can be cancelled during its random back-off, which is the basis of managed flooding. One back-off
 * runs for the head packet and restarts on every reception.
 * Source: meshtastic/firmware v2.7.26 (commit 54e0d8d), src/mesh/RadioLibInterface.cpp and MeshPacketQueue.cpp.
 */
import type { Host, PlainData } from "../../../host.ts";
import { lateSlots, ownSlots, relaySlots } from "./contention.ts";
import type { Role } from "./roles.ts";

/** `MAX_TX_QUEUE` */
const QUEUE_MAX = 16;
/** mesh.proto, `MeshPacket.Priority`; relayed packets count as `DEFAULT`, unless they are texts. */
export const PRIORITY = { background: 10, default: 64, reliable: 70, high: 100, ack: 120 } as const;
export const TRANSMIT_TIMER = 1;

export interface WaitingPacket {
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
  readonly packets: readonly WaitingPacket[];
  readonly dueUs: number | null;
  readonly leaving: WaitingPacket | null;
  readonly token: number;
}

export class TransmitQueue {
  readonly #host: Host;
  readonly #slotUs: number;
  readonly #role: Role;
  readonly #packets: WaitingPacket[];
  /** End of the running back-off, if any. */
  #dueUs: number | undefined;
  /** The packet handed to the radio, until sent; it may still await a free channel. */
  #leaving: WaitingPacket | undefined;
  #token: number;

  constructor(host: Host, slotUs: number, role: Role, state?: PlainData) {
    const saved = state as unknown as QueueState | undefined;
    this.#host = host;
    this.#slotUs = slotUs;
    this.#role = role;
    this.#packets = [...(saved?.packets ?? [])];
    this.#dueUs = saved?.dueUs ?? undefined;
    this.#leaving = saved?.leaving ?? undefined;
    this.#token = saved?.token ?? 0;
  }

  get isSending(): boolean {
    return this.#leaving !== undefined;
  }

  /** Drops all unsent packets when the node sleeps. */
  clear(): void {
    this.#packets.length = 0;
    this.#dueUs = undefined;
    this.#host.cancelTimer(TRANSMIT_TIMER);
  }

  /** Restarts after a boot; the packet in the radio is lost. */
  start(): void {
    this.#leaving = undefined;
    if (this.#dueUs !== undefined) this.#wait(Math.max(0, this.#dueUs - this.#host.clockUs()));
    else this.#waitForFront();
  }

  /** Returns false if the queue is full of higher-priority packets. */
  add(packet: WaitingPacket): boolean {
    if (this.#packets.length >= QUEUE_MAX && !this.#makeRoomFor(packet)) return false;
    let place = this.#packets.length;
    while (place > 0 && comesBefore(packet, this.#packets[place - 1])) place--;
    this.#packets.splice(place, 0, packet);
    if (this.#dueUs === undefined) this.#waitForFront();
    return true;
  }

  find(identity: string): WaitingPacket | undefined {
    return this.#packets.find((packet) => packet.identity === identity);
  }

  /** Returns whether the packet was queued. The running back-off carries over to the next one. */
  cancel(identity: string): boolean {
    const place = this.#packets.findIndex((packet) => packet.identity === identity);
    if (place >= 0) this.#packets.splice(place, 1);
    return place >= 0;
  }

  /** Moves a packet to the late window, once. */
  postpone(identity: string): void {
    const packet = this.find(identity);
    if (packet === undefined || packet.lateUs > 0) return;
    this.cancel(identity);
    const lateUs = this.#host.clockUs() + lateSlots(packet.signalToNoiseDb) * this.#slotUs;
    this.add({ ...packet, lateUs });
  }

  /** Restarts the back-off, so that nodes do not all transmit when a frame ends. */
  heard(): void {
    const leaving = this.#leaving;
    if (leaving !== undefined && this.#host.withdraw?.(this.#token) === true) this.#packets.unshift(leaving);
    if (this.#packets.length > 0) this.#waitForFront();
  }

  /** The back-off has ended. */
  onTimer(): void {
    this.#dueUs = undefined;
    const front = this.#packets[0];
    if (front === undefined || this.#leaving !== undefined) return;
    const remainingUs = front.lateUs - this.#host.clockUs();
    if (remainingUs > 0) {
      this.#wait(remainingUs);
      return;
    }
    if (this.#host.isChannelBusy?.() === true) {
      this.#waitForFront();
      return;
    }
    this.#packets.shift();
    this.#leaving = front;
    this.#host.broadcast(front.frame, ++this.#token);
  }

  /** Called when the radio is free; returns the packet sent. */
  onSent(): WaitingPacket | undefined {
    const left = this.#leaving;
    this.#leaving = undefined;
    this.#waitForFront();
    return left;
  }

  snapshot(): PlainData {
    const state: QueueState = {
      packets: [...this.#packets],
      dueUs: this.#dueUs ?? null,
      leaving: this.#leaving ?? null,
      token: this.#token,
    };
    return state as unknown as PlainData;
  }

  #waitForFront(): void {
    const front = this.#packets[0];
    if (front === undefined || this.#leaving !== undefined) return;
    const delayUs = this.#slotsFor(front) * this.#slotUs;
    if (front.lateUs === 0) {
      this.#wait(delayUs);
      return;
    }
    const nowUs = this.#host.clockUs();
    const latestUs = nowUs + 2 * lateSlots(front.signalToNoiseDb) * this.#slotUs;
    const lateUs = Math.min(Math.max(front.lateUs, nowUs) + delayUs, latestUs);
    this.#packets[0] = { ...front, lateUs };
    this.#wait(lateUs - nowUs);
  }

  #slotsFor({ isOwn, signalToNoiseDb }: WaitingPacket): number {
    const draw = this.#host.random();
    if (isOwn) return ownSlots(this.#host.channelUtilisation?.() ?? 0, draw);
    return relaySlots(signalToNoiseDb, this.#role.isEarly, draw);
  }

  #wait(delayUs: number): void {
    this.#dueUs = this.#host.clockUs() + delayUs;
    this.#host.setTimer(TRANSMIT_TIMER, delayUs);
  }

  /** Evicts the last lower-priority packet, or an overdue postponed one. */
  #makeRoomFor({ priority, lateUs }: WaitingPacket): boolean {
    const place = this.#packets.findLastIndex((packet) => packet.lateUs === 0);
    const last = this.#packets[this.#packets.length - 1];
    if (place >= 0 && this.#packets[place].priority < priority) this.#packets.splice(place, 1);
    else if (last.lateUs > 0 && last.lateUs < this.#host.clockUs() && (lateUs === 0 || last.lateUs > lateUs))
      this.#packets.pop();
    else return false;
    return true;
  }
}

/** Queue order: postponed last, then by priority, then relayed before originated. */
function comesBefore(one: WaitingPacket, other: WaitingPacket): boolean {
  if (one.lateUs > 0 !== other.lateUs > 0) return other.lateUs > 0;
  if (one.priority !== other.priority) return one.priority > other.priority;
  return !one.isOwn && other.isOwn;
}
