/** Number of link-layer frames needed for a datagram. */
import { LINK_SECURITY_BYTES, type Security } from "../../models/security/security-overhead.ts";
import type { Medium } from "./medium.ts";
import { FRAG1_BYTES, FRAGN_BYTES, floorToOffsetUnit } from "./sixlowpan/fragmentation.ts";
import { COMPRESSED_BYTES } from "./sixlowpan/iphc.ts";

type Frames = Pick<Medium, "payloadBytes">;

/** The longest packets that a transmit queue should hold, since a relay queues others' beside its own. Our choice. */
export const QUEUED_PACKETS = 4;

/** The length of a queue once its node has sent a packet of this many frames. */
export function grownQueueFrames(
  { queueFrames, queuePackets = 0 }: Pick<Medium, "queueFrames" | "queuePackets">,
  frames: number,
): number {
  return queuePackets === 0 ? queueFrames : Math.max(queueFrames, queuePackets * frames);
}

/** Returns a frame's network-layer payload after link-security overhead. */
export function framePayloadBytes({ payloadBytes }: Frames, security: Security | undefined): number {
  return security === "link" ? payloadBytes - LINK_SECURITY_BYTES : payloadBytes;
}

/** Counts a datagram's frames on a hop between two relays, where headers are longest. Returns `Infinity` if not even a fragment fits. */
export function countDatagramFrames(bytes: number, medium: Frames, security?: Security): number {
  const payloadBytes = framePayloadBytes(medium, security);
  const header = COMPRESSED_BYTES.udpRelayed;
  if (header + bytes <= payloadBytes) return 1;
  if (payloadBytes < FRAG1_BYTES + header) return Number.POSITIVE_INFINITY;
  const first = floorToOffsetUnit(payloadBytes - FRAG1_BYTES - header);
  return 1 + Math.ceil((bytes - first) / floorToOffsetUnit(payloadBytes - FRAGN_BYTES));
}
