/** Events over a byte stream: a 4-byte big-endian length, then the bytes of one event. */
import { EVENT_BYTES_MAX, EventError } from "../../../../sim/protocol/framework/event-error.ts";

const LENGTH_BYTES = 4;

/**
 * Prefixes an event with its length.
 * @throws EventError `too-long`
 */
export function withLengthPrefix(event: Uint8Array): Uint8Array {
  if (event.length > EVENT_BYTES_MAX) throw tooLong(event.length);
  const bytes = new Uint8Array(LENGTH_BYTES + event.length);
  new DataView(bytes.buffer).setUint32(0, event.length);
  bytes.set(event, LENGTH_BYTES);
  return bytes;
}

/** Splits a byte stream into events, buffering at most one incomplete event. After an error the stream must be closed. */
export class StreamParser {
  #pending = new Uint8Array(0);
  #length = 0;

  /**
   * Consumes bytes and returns copies of the events that they complete.
   * @throws EventError `too-long`
   */
  push(bytes: Uint8Array): Uint8Array[] {
    this.#append(bytes);
    const view = new DataView(this.#pending.buffer, this.#pending.byteOffset, this.#length);
    const events: Uint8Array[] = [];
    let start = 0;
    while (this.#length - start >= LENGTH_BYTES) {
      const length = view.getUint32(start);
      if (length > EVENT_BYTES_MAX) throw tooLong(length);
      const end = start + LENGTH_BYTES + length;
      if (end > this.#length) break;
      events.push(this.#pending.slice(start + LENGTH_BYTES, end));
      start = end;
    }
    this.#pending.copyWithin(0, start, this.#length);
    this.#length -= start;
    return events;
  }

  /** Grows the buffer geometrically, so that small chunks cost amortised linear time. */
  #append(bytes: Uint8Array): void {
    const length = this.#length + bytes.length;
    if (length > this.#pending.length) {
      const grown = new Uint8Array(Math.max(length, 2 * this.#pending.length));
      grown.set(this.#pending.subarray(0, this.#length));
      this.#pending = grown;
    }
    this.#pending.set(bytes, this.#length);
    this.#length = length;
  }
}

function tooLong(length: number): EventError {
  return new EventError("too-long", `A length of ${length} bytes exceeds the limit of ${EVENT_BYTES_MAX}.`);
}
