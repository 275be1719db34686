/**
 * Bounded queue of frames waiting out a random jitter before forwarding, so that neighbours do not transmit at once. When it is full, the
 * earliest frame is sent early rather than dropped.
 */
import type { Host } from "../../host.ts";
import { TIMER } from "../framework/timers.ts";
import type { PendingForward } from "./relay.ts";

/** Our choice: the frames heard in one jitter period with about ten neighbours, plus margin. */
const PENDING_MAX = 16;

const NO_FRAME = new Uint8Array(0);

/** The relay that sends frames when they are due. */
export interface Forwarder<P extends PendingForward> {
  readonly host: Host;
  forward(entry: P, frame: Uint8Array): void;
}

/** Holds no reference to its node or to sent frames: an idle pooled queue would keep them, and the whole world, alive. */
export class ForwardQueue<P extends PendingForward> {
  /** Sorted by due time, stable. Entries beyond {@link size} are spent and kept for reuse, since an emptied array loses its capacity. */
  readonly #entries: P[];
  #size: number;

  /** @param pending a saved {@link pending} to restore */
  constructor(pending: readonly P[] = []) {
    this.#entries = pending.map(clone);
    this.#size = pending.length;
  }

  get size(): number {
    return this.#size;
  }

  at(index: number): P {
    return this.#entries[index];
  }

  /** Copies of the queued entries, earliest first. */
  get pending(): readonly P[] {
    return this.#entries.slice(0, this.#size).map(clone);
  }

  /** A spent entry that can be refilled and queued again, if any. */
  get spare(): P | undefined {
    return this.#entries[this.#size];
  }

  /** Arms the timer for the earliest entry. */
  start({ host }: Forwarder<P>): void {
    if (this.#size > 0)
      host.setTimer(TIMER.forward, Math.max(0, this.#entries[0].dueUs - host.clockUs()), "forwarding jitter");
  }

  enqueue(entry: P, forwarder: Forwarder<P>): void {
    const entries = this.#entries;
    const isFull = this.#size === PENDING_MAX;
    if (isFull) this.#forwardFirst(forwarder);
    let index = this.#size++;
    for (; index > 0 && entries[index - 1].dueUs > entry.dueUs; index--) entries[index] = entries[index - 1];
    entries[index] = entry;
    if (index === 0 || isFull) this.start(forwarder);
  }

  /** Forwards all due entries. */
  onTimer(forwarder: Forwarder<P>): void {
    // Always send the first, even if the clock reads slightly early.
    const nowUs = forwarder.host.clockUs();
    do this.#forwardFirst(forwarder);
    while (this.#size > 0 && this.#entries[0].dueUs <= nowUs);
    this.start(forwarder);
  }

  #forwardFirst(forwarder: Forwarder<P>): void {
    if (this.#size === 0) return;
    const entries = this.#entries;
    const first = entries[0];
    this.#size--;
    for (let index = 0; index < this.#size; index++) entries[index] = entries[index + 1];
    entries[this.#size] = first;
    const writable: { frame: Uint8Array } = first;
    const { frame } = writable;
    writable.frame = NO_FRAME;
    forwarder.forward(first, frame);
  }
}

function clone<P extends PendingForward>(entry: P): P {
  return { ...entry };
}
