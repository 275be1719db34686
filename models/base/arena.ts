/**
 * Bump allocator for short byte arrays (frames, segments), since a separate buffer costs several times as much as filling it. Space is
 * never reused; a buffer is garbage-collected once all its arrays are.
 */

const BUFFER_BYTES = 65_536;
/** Longer arrays get their own buffer. */
const SHARED_MAX_BYTES = 2048;

let buffer = new ArrayBuffer(0);
let used = 0;

/** Allocates a zeroed byte array. */
export function arenaBytes(length: number): Uint8Array<ArrayBuffer> {
  if (length > SHARED_MAX_BYTES) return new Uint8Array(length);
  if (used + length > buffer.byteLength) {
    buffer = new ArrayBuffer(BUFFER_BYTES);
    used = 0;
  }
  const bytes = new Uint8Array(buffer, used, length);
  used += length;
  return bytes;
}
