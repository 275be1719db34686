/** V-Frame stream IDs, by which a node dispatches frames to its layers. */

import { encodeFrame } from "./v-frames/encode.ts";
import { HEADER_OFFSET, MODALITY, VERSION } from "./v-frames/frame-format.ts";
import type { Message } from "./v-frames/message.ts";

export const STREAM = {
  /** Phase beacons and, in an envelope, gateway alignment control. */
  control: 0,
  /** Inside an envelope: a sensor's anchors, numbered by chunk. */
  anchors: 1,
  /** In an envelope: a sensor's probes, numbered consecutively. */
  probes: 2,
  events: 3,
  /** Common-space anchors and requests for them, by broadcast or unicast. */
  broadcastAnchors: 4,
  unicastAnchors: 5,
  /** Advertisements of common spaces, where no gateway defines one. */
  spaces: 6,
} as const;

/** Encodes a message of mixed modality as one frame of a stream. */
export function encodeOnStream(message: Message, streamId: number, sequence: number, spaceHash32: number): Uint8Array {
  return encodeFrame({ ...message, streamId, frameSeq: BigInt(sequence), spaceHash32, modality: MODALITY.mixed });
}

/** A V-Frame's stream ID, without validation; −1 for other bytes. No protobuf message starts with the version byte. */
export function peekStreamId(frame: Uint8Array): number {
  if (frame[0] !== VERSION) return -1;
  const at = HEADER_OFFSET.streamId;
  return (frame[at] | (frame[at + 1] << 8) | (frame[at + 2] << 16) | (frame[at + 3] << 24)) >>> 0;
}

/** Whether a stream belongs to the anchor exchange between neighbours. */
export function isAnchorExchange(stream: number): boolean {
  return stream === STREAM.broadcastAnchors || stream === STREAM.unicastAnchors || stream === STREAM.spaces;
}
