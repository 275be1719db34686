/**
 * MeshCore transmit queue. Each packet has a due time; among those due, the most urgent is sent first.
 * Source: meshcore-dev/MeshCore v1.17.1 (commit d929643), src/Dispatcher.cpp and src/helpers/StaticPoolPacketManager.cpp.
 */
import type { Host, PlainData } from "../../../host.ts";

/** Queue capacity of repeaters and sensors. */
const QUEUE_MAX = 32;
export const SEND_TIMER = 1;
/** On a busy channel, retry after one to three slots (src/Mesh.cpp, `getCADFailRetryDelay`). */
const BUSY_US = 120_000;
const BUSY_TIMES = 3;

type Scheduled = {
  readonly frame: Uint8Array;
  /** Lower is more urgent. */
  readonly priority: number;
  readonly dueUs: number;
  readonly isRelayed: boolean;
};

type QueueState = {
  readonly packets: readonly Scheduled[];
  readonly leaving: Scheduled | null;
};

export class SendQueue {
  readonly #host: Host;
  readonly #packets: Scheduled[];
  /** The packet handed to the radio, until sent. */
  #leaving: Scheduled | undefined;

  constructor(host: Host, state?: PlainData) {
    const saved = state as QueueState | undefined;
    this.#host = host;
    this.#packets = [...(saved?.packets ?? [])];
    this.#leaving = saved?.leaving ?? undefined;
  }

  /** Restarts after a boot; the packet in the radio is lost. */
  start(): void {
    this.#leaving = undefined;
    this.#wait();
  }

  /** Returns false if the queue is full. */
  add(frame: Uint8Array, priority: number, delayUs: number, isRelayed: boolean): boolean {
    if (this.#packets.length >= QUEUE_MAX) return false;
    this.#packets.push({ frame, priority, dueUs: this.#host.clockUs() + delayUs, isRelayed });
    this.#wait();
    return true;
  }

  onTimer(): void {
    if (this.#leaving !== undefined) return;
    const nowUs = this.#host.clockUs();
    let next: Scheduled | undefined;
    for (const one of this.#packets)
      if (one.dueUs <= nowUs && (next === undefined || one.priority < next.priority)) next = one;
    if (next === undefined) {
      this.#wait();
      return;
    }
    if (this.#host.isChannelBusy?.() === true) {
      this.#host.setTimer(SEND_TIMER, (1 + Math.floor(this.#host.random() * BUSY_TIMES)) * BUSY_US);
      return;
    }
    this.#packets.splice(this.#packets.indexOf(next), 1);
    this.#leaving = next;
    this.#host.broadcast(next.frame, 0);
  }

  /** Called when the radio is free; returns whether the packet sent was relayed. */
  onSent(): boolean {
    const isRelayed = this.#leaving?.isRelayed === true;
    this.#leaving = undefined;
    this.#wait();
    return isRelayed;
  }

  snapshot(): PlainData {
    return { packets: [...this.#packets], leaving: this.#leaving ?? null } satisfies QueueState;
  }

  #wait(): void {
    if (this.#leaving !== undefined || this.#packets.length === 0) return;
    let dueUs = Number.POSITIVE_INFINITY;
    for (const one of this.#packets) dueUs = Math.min(dueUs, one.dueUs);
    this.#host.setTimer(SEND_TIMER, Math.max(0, dueUs - this.#host.clockUs()));
  }
}
