/** What RPL takes of the air on slow radios. */
import type { SlowRadio } from "../medium.ts";
import { COMPRESSED_BYTES } from "../sixlowpan/iphc.ts";
import { informationOf } from "./messages.ts";
import { PROBE } from "./rpl.ts";

/** Returns the fraction of time that each node spends sending link probes, at the slowest data rate in use. */
export function probingShare({ headerBytes, airtimeUs }: SlowRadio): number {
  const frameBytes = headerBytes + COMPRESSED_BYTES.udp + informationOf(0).length;
  return (2 * airtimeUs(frameBytes)) / (PROBE.fromUs + PROBE.toUs);
}
