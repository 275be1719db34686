/** Outcomes of a frame at a receiver. The digest hashes their indices, so only append. */
export const FRAME_OUTCOMES = [
  "received",
  "link-loss", // the link lost it, by its loss model or an injected fault
  "receiver-down", // the receiver has not booted or is dead
  "sender-died", // the sender died during the frame
  "queue-full", // the sender's queue was full
  "below-sensitivity", // the signal was too weak for the frame or, on Wi-Fi, for joining the access point
  "collision", // lost to interference; it would have arrived otherwise
  "half-duplex", // the receiver was transmitting or in turnaround
  "not-listening", // the receiver did not listen for it: it slept, or was tuned to another channel or spreading factor
  "receiver-busy", // the receiver was locked on another frame
  "channel-access-failure", // too many busy CCAs; counted at the sender
  "no-acknowledgement", // retries exhausted; counted at the sender
  "duty-cycle", // the band's duty-cycle limit was reached; counted at the sender
  "switch-full", // the switch's buffer overflowed
  "not-synchronised", // the sender had not joined its TSCH network, or left it
  "cell-full", // the sender's queue was full of frames that earlier TSCH cells had not cleared
  "no-parent", // the sender was a leaf that had detached from its parent
  "gateway-busy", // a LoRaWAN gateway was transmitting as each of the device's receive windows opened; counted at the sender
  "child-lost", // a parent held the frame for a leaf that stopped polling, or changed its parent
  "poll-dropped", // a leaf's poll, or its parent's answer, found the transmit queue full; the frame waits for the next poll
  "downlink-too-long", // a LoRaWAN downlink was too long for the data rates of the device's receive windows; counted at the sender
] as const;

export type FrameOutcome = (typeof FRAME_OUTCOMES)[number];

/** Returns an outcome's index in {@link FRAME_OUTCOMES}. */
export function frameOutcomeIndex(outcome: FrameOutcome): number {
  return FRAME_OUTCOMES.indexOf(outcome);
}

/** The outcome of which this one is a special case, or else itself. Digests hash that, so a finer cause does not change them. */
export function generalOutcome(outcome: FrameOutcome): FrameOutcome {
  if (outcome === "not-synchronised" || outcome === "no-parent") return "channel-access-failure";
  if (outcome === "gateway-busy") return "duty-cycle";
  if (outcome === "child-lost") return "no-acknowledgement";
  return outcome === "cell-full" ? "queue-full" : outcome;
}

export const RECEIVED: number = frameOutcomeIndex("received");
