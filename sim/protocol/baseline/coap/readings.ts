/** Bounded queue of readings awaiting notification, plus the resource's latest value. */
import type { PlainData } from "../../../host.ts";

type ReadingQueueState = {
  readonly waiting: readonly Uint8Array[];
  readonly latest: Uint8Array | null;
};

export class ReadingQueue {
  readonly #limit: number;
  readonly #waiting: Uint8Array[];
  #latest: Uint8Array | undefined;

  constructor(limit: number, state?: PlainData) {
    const saved = state as ReadingQueueState | undefined;
    this.#limit = limit;
    this.#waiting = [...(saved?.waiting ?? [])];
    this.#latest = saved?.latest ?? undefined;
  }

  /** The newest reading, sent or not. */
  get latest(): Uint8Array | undefined {
    return this.#latest;
  }

  /** Whether any reading is unsent. */
  get isWaiting(): boolean {
    return this.#waiting.length > 0;
  }

  /** Appends a reading. Returns false if the oldest was dropped, since observers want the newest state. */
  add(reading: Uint8Array): boolean {
    this.#latest = reading;
    this.#waiting.push(reading);
    return this.#enforceLimit();
  }

  take(): Uint8Array | undefined {
    return this.#waiting.shift();
  }

  /** Requeues an undelivered reading; returns false if there is no room. */
  putBack(reading: Uint8Array): boolean {
    this.#waiting.unshift(reading);
    return this.#enforceLimit();
  }

  snapshot(): PlainData {
    return { waiting: [...this.#waiting], latest: this.#latest ?? null } satisfies ReadingQueueState;
  }

  #enforceLimit(): boolean {
    if (this.#waiting.length <= this.#limit) return true;
    this.#waiting.shift();
    return false;
  }
}
