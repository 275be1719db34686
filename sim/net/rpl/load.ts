/** What RPL takes of the air on slow radios. */
import type { SlowRadio } from "../medium.ts";
import { COMPRESSED_BYTES } from "../sixlowpan/iphc.ts";
import { createDio } from "./messages.ts";
import { PROBE_TIMER } from "./rpl.ts";

/** Returns the fraction of time that each node spends sending link probes, at the slowest data rate in use. */
export function rplProbingDutyCycle({ headerBytes, airtimeUs }: SlowRadio): number {
  const frameBytes = headerBytes + COMPRESSED_BYTES.udp + createDio(0).length;
  return (2 * airtimeUs(frameBytes)) / (PROBE_TIMER.fromUs + PROBE_TIMER.toUs);
}
