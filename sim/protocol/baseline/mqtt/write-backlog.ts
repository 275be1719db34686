/** Buffering for short socket writes. */

import { copyBytes } from "../../../../models/base/byte-tags.ts";
import { concatBytes, NO_BYTES } from "../../../../models/base/bytes.ts";

/** Returns the number of bytes accepted. */
export type SocketWrite = (bytes: Uint8Array) => number;

/** Bytes waiting for room in a socket's send buffer, in order. */
export class WriteBacklog {
  #bytes: Uint8Array;

  constructor(bytes: Uint8Array = NO_BYTES) {
    this.#bytes = bytes;
  }

  get bytes(): Uint8Array {
    return this.#bytes;
  }

  get isEmpty(): boolean {
    return this.#bytes.length === 0;
  }

  /** Writes what the socket accepts and queues the rest. */
  send(bytes: Uint8Array, write: SocketWrite): void {
    this.#bytes = this.isEmpty ? unwritten(bytes, write(bytes)) : concatBytes([this.#bytes, bytes]);
  }

  /** Writes queued bytes when the socket has room. */
  drain(write: SocketWrite): void {
    if (!this.isEmpty) this.#bytes = unwritten(this.#bytes, write(this.#bytes));
  }

  clear(): void {
    this.#bytes = NO_BYTES;
  }
}

function unwritten(bytes: Uint8Array, accepted: number): Uint8Array {
  return accepted >= bytes.length ? NO_BYTES : copyBytes(bytes.subarray(accepted));
}
