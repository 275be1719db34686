/**
 * Packets are retransmitted until a neighbour is heard relaying them (implicit ACK): originated ones, and direct ones given to a next hop.
 */
import type { Host, PlainData } from "../../../host.ts";
import { repetitionUs } from "./contention.ts";

/** `NUM_RELIABLE_RETX` and `NUM_INTERMEDIATE_RETX`, less the first transmission. */
export const REPEATS = { own: 2, relayed: 1 } as const;
export const REPEAT_TIMER = 3;

export interface OwnPacket {
  readonly frame: Uint8Array;
  readonly identity: string;
  readonly priority: number;
}

interface Repeated extends OwnPacket {
  dueUs: number;
  left: number;
}

export class OwnRepeats {
  readonly #host: Host;
  readonly #slotUs: number;
  readonly #waiting: Repeated[];

  constructor(host: Host, slotUs: number, state?: PlainData) {
    this.#host = host;
    this.#slotUs = slotUs;
    this.#waiting = ((state ?? []) as unknown as readonly Repeated[]).map((one) => ({ ...one }));
  }

  start(): void {
    this.#wait();
  }

  add({ frame, identity, priority }: OwnPacket, left: number = REPEATS.own): void {
    this.settle(identity);
    this.#waiting.push({ frame, identity, priority, left, dueUs: this.#nextUs(frame) });
    this.#wait();
  }

  /** Drops all pending retransmissions when the node sleeps. */
  clear(): void {
    this.#waiting.length = 0;
    this.#host.cancelTimer(REPEAT_TIMER);
  }

  settle(identity: string): void {
    const place = this.#waiting.findIndex((one) => one.identity === identity);
    if (place >= 0) this.#waiting.splice(place, 1);
  }

  /** Extends the timeouts, since no ACK could arrive while this frame was on the air. */
  wasBusyFor(frame: Uint8Array): void {
    if (this.#waiting.length === 0) return;
    const airtimeUs = this.#host.airtimeUs?.(frame.length) ?? 0;
    for (const one of this.#waiting) one.dueUs += airtimeUs;
  }

  /** Returns the packets to retransmit. */
  onTimer(): readonly (OwnPacket & { readonly left: number })[] {
    const nowUs = this.#host.clockUs();
    const due = this.#waiting.filter(({ dueUs }) => dueUs <= nowUs);
    for (const one of due) {
      one.left--;
      one.dueUs = this.#nextUs(one.frame);
      if (one.left === 0) this.settle(one.identity);
    }
    this.#wait();
    return due;
  }

  snapshot(): PlainData {
    return this.#waiting.map((one) => ({ ...one })) as unknown as PlainData;
  }

  #nextUs(frame: Uint8Array): number {
    const host = this.#host;
    const use = host.channelUtilisation?.() ?? 0;
    return host.clockUs() + repetitionUs(host.airtimeUs?.(frame.length) ?? 0, this.#slotUs, use);
  }

  #wait(): void {
    if (this.#waiting.length === 0) return;
    const dueUs = Math.min(...this.#waiting.map((one) => one.dueUs));
    this.#host.setTimer(REPEAT_TIMER, Math.max(0, dueUs - this.#host.clockUs()));
  }
}
