/** The time that a packet takes on an idle IEEE 802.15.4 channel. */
import * as phy from "./standard.ts";

/**
 * Counts every frame as a full one.
 * @param frameIntervalUs the time between a node's frames under a MAC that replaces CSMA-CA
 */
export function packetUs(bytes: number, meanBackoffUs: number, frameIntervalUs: number | undefined): number {
  const csmaUs = meanBackoffUs + phy.airtimeUs(phy.MAX_MPDU_BYTES) + phy.ACK_WAIT_US + phy.LONG_INTERFRAME_US;
  return Math.ceil(bytes / phy.MAX_PAYLOAD_BYTES) * (frameIntervalUs ?? csmaUs);
}
