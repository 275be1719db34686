/** TCP over 6LoWPAN frames: maximum segment size, and frames per write. */
import type { Security } from "../../../models/security/security-overhead.ts";
import { framePayloadBytes } from "../fragment-count.ts";
import type { Medium } from "../medium.ts";
import { FRAG1_BYTES, FRAGN_BYTES, floorToOffsetUnit } from "../sixlowpan/fragmentation.ts";
import { COMPRESSED_BYTES } from "../sixlowpan/iphc.ts";
import { DEFAULT_MSS } from "./connection.ts";
import { HEADER_BYTES } from "./segment.ts";
import type { SegmentSizes } from "./send-buffer.ts";

/** Segment data in the first fragment and in each later one. */
function dataPerFragment(payloadBytes: number): readonly [first: number, next: number] {
  const first = floorToOffsetUnit(payloadBytes - FRAG1_BYTES - COMPRESSED_BYTES.tcpRelayed) - HEADER_BYTES;
  return [first, floorToOffsetUnit(payloadBytes - FRAGN_BYTES)];
}

/**
 * Returns the segment sizes for a medium. As in Contiki-NG (sicslowpan.c), a packet is sent only if all its fragments fit in the radio's
 * queue with one slot to spare, so the MSS is capped accordingly.
 * @param longest the scenario's MSS
 */
export function computeSegmentSizes(
  medium: Pick<Medium, "payloadBytes" | "queueFrames">,
  longest = DEFAULT_MSS,
  security?: Security,
): SegmentSizes {
  const payloadBytes = framePayloadBytes(medium, security);
  if (payloadBytes === Number.POSITIVE_INFINITY) return { longest, framed: payloadBytes };
  const [first, next] = dataPerFragment(payloadBytes);
  const framed = payloadBytes - COMPRESSED_BYTES.tcpRelayed - HEADER_BYTES;
  const fragments = medium.queueFrames - 1;
  const queued = fragments < 2 ? framed : first + (fragments - 1) * next;
  return { longest: Math.min(longest, queued), framed };
}

/** Segments and frames needed for one write. */
export interface TcpWriteCost {
  /** Each is acknowledged before the next is sent. */
  readonly segments: number;
  /** On a hop between two relays, where headers are longest. */
  readonly frames: number;
}

export function tcpWriteCost(bytes: number, { longest, framed }: SegmentSizes): TcpWriteCost {
  const segments = Math.ceil(bytes / longest);
  const last = bytes - (segments - 1) * longest;
  return { segments, frames: (segments - 1) * framesPerSegment(longest, framed) + framesPerSegment(last, framed) };
}

function framesPerSegment(bytes: number, framed: number): number {
  if (bytes <= framed) return 1;
  const [first, next] = dataPerFragment(framed + COMPRESSED_BYTES.tcpRelayed + HEADER_BYTES);
  return 1 + Math.ceil((bytes - first) / next);
}
