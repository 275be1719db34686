/** TCP send buffer and its segmentation. */

import { arenaBytes } from "../../base/arena.ts";
import { joinedBytes } from "../../base/bytes.ts";

/** Unsent writes in order; their bytes are immutable. */
export type Unsent = readonly Uint8Array[];

/** Segment payload limits, bytes. */
export interface SegmentSizes {
  /** The MSS. */
  readonly longest: number;
  /** The largest payload that needs no fragmentation. */
  readonly framed: number;
}

export function unsentBytes(unsent: Unsent): number {
  let bytes = 0;
  for (const write of unsent) bytes += write.length;
  return bytes;
}

/**
 * Returns the next segment's payload and the remaining buffer. Writes are coalesced up to one frame. Only a longer single write is
 * fragmented, since one lost fragment loses the segment. (Contiki-NG's MQTT client never coalesces messages.)
 */
export function nextData(unsent: Unsent, { longest, framed }: SegmentSizes): readonly [Uint8Array, Unsent] {
  const most = Math.min(longest, Math.max(unsent[0].length, framed));
  if (unsent.length === 1 && unsent[0].length <= most) return [unsent[0], []];
  const parts: Uint8Array[] = [];
  let bytes = 0;
  for (let i = 0; i < unsent.length && bytes < most; i++) {
    parts.push(unsent[i].subarray(0, most - bytes));
    bytes += parts[i].length;
  }
  const last = parts.length - 1;
  const others = unsent.slice(parts.length);
  const isCut = parts[last].length < unsent[last].length;
  const data = last === 0 ? parts[0] : joinedBytes(parts, arenaBytes);
  return [data, isCut ? [unsent[last].subarray(parts[last].length), ...others] : others];
}
