/** TCP over 6LoWPAN frames: maximum segment size, and frames per write. */
import type { Security } from "../../../models/security/security-overhead.ts";
import { framePayloadBytes, grownQueueFrames } from "../fragment-count.ts";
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
 * @param mss the scenario's MSS
 */
export function computeSegmentSizes(
  medium: Pick<Medium, "payloadBytes" | "queueFrames" | "queuePackets">,
  mss = DEFAULT_MSS,
  security?: Security,
): SegmentSizes {
  const payloadBytes = framePayloadBytes(medium, security);
  if (payloadBytes === Number.POSITIVE_INFINITY) return { longest: mss, framed: payloadBytes };
  const [first, next] = dataPerFragment(payloadBytes);
  const unfragmented = payloadBytes - COMPRESSED_BYTES.tcpRelayed - HEADER_BYTES;
  const fragments = grownQueueFrames(medium, Number.POSITIVE_INFINITY) - 1;
  const queueLimit = fragments < 2 ? unfragmented : first + (fragments - 1) * next;
  return { longest: Math.min(mss, queueLimit), framed: unfragmented };
}

/** Segments and frames needed for one write. */
export interface TcpWriteCost {
  /** Each is acknowledged before the next is sent. */
  readonly segments: number;
  /** On a hop between two relays, where headers are longest. */
  readonly frames: number;
}

export function tcpWriteCost(bytes: number, { longest: mss, framed: unfragmented }: SegmentSizes): TcpWriteCost {
  const segments = Math.ceil(bytes / mss);
  const last = bytes - (segments - 1) * mss;
  const frames = (segments - 1) * framesPerSegment(mss, unfragmented) + framesPerSegment(last, unfragmented);
  return { segments, frames };
}

function framesPerSegment(bytes: number, unfragmented: number): number {
  if (bytes <= unfragmented) return 1;
  const [first, next] = dataPerFragment(unfragmented + COMPRESSED_BYTES.tcpRelayed + HEADER_BYTES);
  return 1 + Math.ceil((bytes - first) / next);
}
