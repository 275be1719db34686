/**
 * Packets are retransmitted until a neighbour is heard relaying them (implicit ACK): originated ones, and direct ones given to a next hop.
 */
import type { Host, PlainData } from "../../../host.ts";
import { retransmissionTimeoutUs } from "./contention.ts";

/** `NUM_RELIABLE_RETX` and `NUM_INTERMEDIATE_RETX`, less the first transmission. */
export const RETRANSMISSIONS = { own: 2, relayed: 1 } as const;
export const RETRANSMIT_TIMER = 3;

export interface OutgoingPacket {
  readonly frame: Uint8Array;
  readonly identity: string;
  readonly priority: number;
}

interface PendingRetransmission extends OutgoingPacket {
  dueUs: number;
  left: number;
}

export class Retransmissions {
  readonly #host: Host;
  readonly #slotUs: number;
  readonly #waiting: PendingRetransmission[];

  constructor(host: Host, slotUs: number, state?: PlainData) {
    this.#host = host;
    this.#slotUs = slotUs;
    this.#waiting = ((state ?? []) as unknown as readonly PendingRetransmission[]).map((one) => ({ ...one }));
  }

  start(): void {
    this.#armTimer();
  }

  add({ frame, identity, priority }: OutgoingPacket, left: number = RETRANSMISSIONS.own): void {
    this.cancel(identity);
    this.#waiting.push({ frame, identity, priority, left, dueUs: this.#nextUs(frame) });
    this.#armTimer();
  }

  /** Drops all pending retransmissions when the node sleeps. */
  clear(): void {
    this.#waiting.length = 0;
    this.#host.cancelTimer(RETRANSMIT_TIMER);
  }

  cancel(identity: string): void {
    const index = this.#waiting.findIndex((one) => one.identity === identity);
    if (index >= 0) this.#waiting.splice(index, 1);
  }

  /** Extends the timeouts, since no ACK could arrive while this frame was on the air. */
  extendByAirtime(frame: Uint8Array): void {
    if (this.#waiting.length === 0) return;
    const airtimeUs = this.#host.airtimeUs?.(frame.length) ?? 0;
    for (const one of this.#waiting) one.dueUs += airtimeUs;
  }

  /** Returns the packets to retransmit. */
  onTimer(): readonly (OutgoingPacket & { readonly left: number })[] {
    const nowUs = this.#host.clockUs();
    const due = this.#waiting.filter(({ dueUs }) => dueUs <= nowUs);
    for (const one of due) {
      one.left--;
      one.dueUs = this.#nextUs(one.frame);
      if (one.left === 0) this.cancel(one.identity);
    }
    this.#armTimer();
    return due;
  }

  snapshot(): PlainData {
    return this.#waiting.map((one) => ({ ...one })) as unknown as PlainData;
  }

  #nextUs(frame: Uint8Array): number {
    const host = this.#host;
    const use = host.channelUtilisation?.() ?? 0;
    return host.clockUs() + retransmissionTimeoutUs(host.airtimeUs?.(frame.length) ?? 0, this.#slotUs, use);
  }

  #armTimer(): void {
    if (this.#waiting.length === 0) return;
    const dueUs = Math.min(...this.#waiting.map((one) => one.dueUs));
    this.#host.setTimer(RETRANSMIT_TIMER, Math.max(0, dueUs - this.#host.clockUs()));
  }
}
