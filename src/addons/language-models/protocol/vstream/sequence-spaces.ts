/**
 * Sequence numbering in a stream, which the published documents leave open. The two top bits of frame_seq select one of four counters, so
 * heartbeats and parity leave no gaps in the data, and no number (hence no nonce) repeats in one direction. HEAD is 0, data frames start at
 * 1, and TAIL follows the last.
 */

/** Parity frames count from here. */
export const PARITY_BASE = 1n << 62n;
/** ACKs and NACKs count from here. */
export const FEEDBACK_BASE = 3n << 62n;

const SEQUENCE_SPACES = ["stream", "parity", "heartbeat", "feedback"] as const;

/** The counter that a sequence number belongs to. */
export function sequenceSpace(frameSeq: bigint): (typeof SEQUENCE_SPACES)[number] {
  return SEQUENCE_SPACES[Number(frameSeq >> 62n)];
}
