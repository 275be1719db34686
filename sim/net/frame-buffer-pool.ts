/**
 * Pool of frame buffers, so that in steady state a frame allocates neither its bytes nor its cached decoding.
 * A frame passed to a callback is valid only during the call; copy it to keep it. The link layer owns it until the last reception and then
 * releases it. Buffers that are never released (full queue, dead node) are garbage-collected.
 */

import { arenaBytes } from "../../models/base/arena.ts";
import { NO_BYTES } from "../../models/base/bytes.ts";

export class FrameBufferPool {
  private readonly freeByLength = new Map<number, Uint8Array[]>();
  private lastAcquired = NO_BYTES;
  /** Caches the last free list used, since frames in a flood have similar lengths. */
  private cachedList: Uint8Array[] = [];
  private cachedLength = -1;

  /** Returns an uninitialised buffer. Its frame must be sent before the next call. */
  give(bytes: number): Uint8Array {
    this.lastAcquired = this.freeList(bytes).pop() ?? arenaBytes(bytes);
    return this.lastAcquired;
  }

  /** Whether a frame is the buffer last acquired and must therefore be released. True only once. */
  isGiven(frame: Uint8Array): boolean {
    const isPooled = frame === this.lastAcquired;
    this.lastAcquired = NO_BYTES;
    return isPooled;
  }

  /**
   * Returns a buffer to the pool.
   * @param bytes its length, if the caller can avoid reading it from the frame
   */
  takeBack(frame: Uint8Array, bytes = frame.length): void {
    this.freeList(bytes).push(frame);
  }

  private freeList(bytes: number): Uint8Array[] {
    if (this.cachedLength !== bytes) {
      this.cachedList = this.freeByLength.get(bytes) ?? this.freeByLength.getOrInsert(bytes, []);
      this.cachedLength = bytes;
    }
    return this.cachedList;
  }
}
