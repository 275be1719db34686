/** The stream identifiers of the stack's V-Frames, by which a node hands each frame to the part that it is for. */
import { AT, VERSION } from "./vframe/layout.ts";

export const STREAM = {
  /** Phase beacons, and inside an envelope the control of an alignment with the gateway. */
  control: 0,
  /** Inside an envelope: a sensor's anchors, numbered by chunk. */
  anchors: 1,
  /** Inside an envelope: a sensor's probes, numbered on from one to the next. */
  probes: 2,
  events: 3,
  /** The common space's anchors, for all in range or for one neighbour, and requests for them. */
  broadcastAnchors: 4,
  unicastAnchors: 5,
} as const;

/** The stream of a V-Frame, without checking the frame; −1 for other bytes. No protobuf message begins with the version. */
export function streamOf(frame: Uint8Array): number {
  if (frame[0] !== VERSION) return -1;
  const at = AT.streamId;
  return (frame[at] | (frame[at + 1] << 8) | (frame[at + 2] << 16) | (frame[at + 3] << 24)) >>> 0;
}

/** Whether a stream is one of those on which neighbours exchange the common space's anchors. */
export function isAnchorExchange(stream: number): boolean {
  return stream === STREAM.broadcastAnchors || stream === STREAM.unicastAnchors;
}
