/** TCP send buffer and its segmentation. */

import { arenaBytes } from "../../../models/base/arena.ts";
import { concatBytes } from "../../../models/base/bytes.ts";

/** Unsent writes in order; their bytes are immutable. */
export type SendBuffer = readonly Uint8Array[];

/** Segment payload limits, bytes. */
export interface SegmentSizes {
  /** Maximum segment size. */
  readonly longest: number;
  /** The largest payload that needs no fragmentation. */
  readonly framed: number;
}

export function unsentBytes(unsent: SendBuffer): number {
  let bytes = 0;
  for (const write of unsent) bytes += write.length;
  return bytes;
}

/**
 * Returns the next segment's payload and the remaining buffer. Writes are coalesced up to one frame. Only a longer single write is
 * fragmented, since one lost fragment loses the segment. (Contiki-NG's MQTT client never coalesces messages.)
 */
export function takeSegmentPayload(
  unsent: SendBuffer,
  { longest: mss, framed: unfragmented }: SegmentSizes,
): readonly [Uint8Array, SendBuffer] {
  const limit = Math.min(mss, Math.max(unsent[0].length, unfragmented));
  if (unsent.length === 1 && unsent[0].length <= limit) return [unsent[0], []];
  const parts: Uint8Array[] = [];
  let bytes = 0;
  for (let i = 0; i < unsent.length && bytes < limit; i++) {
    parts.push(unsent[i].subarray(0, limit - bytes));
    bytes += parts[i].length;
  }
  const last = parts.length - 1;
  const others = unsent.slice(parts.length);
  const isCut = parts[last].length < unsent[last].length;
  const data = last === 0 ? parts[0] : concatBytes(parts, arenaBytes);
  return [data, isCut ? [unsent[last].subarray(parts[last].length), ...others] : others];
}
