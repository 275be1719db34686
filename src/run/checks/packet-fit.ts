/** Predicts whether a protocol's typical message exceeds the link's MTU, or has more fragments than a transmit queue holds. */

import { aboutProtocol, type Diagnostic, diagnose } from "../../../models/base/diagnostics/diagnostic.ts";
import { DTLS } from "../../../models/security/security-overhead.ts";
import { countDatagramFrames, grownQueueFrames, QUEUED_PACKETS } from "../../../sim/net/fragment-count.ts";
import { DATAGRAM_BYTES_MAX, MTU_BYTES } from "../../../sim/net/sixlowpan/fragmentation.ts";
import { IPV6_HEADER_BYTES, UDP_HEADER_BYTES } from "../../../sim/net/sixlowpan/iphc.ts";
import { findRadio } from "../../../sim/radio/medium-factory.ts";
import type { Settings } from "../../scenario/resolved.ts";
import type { BuiltProtocol } from "../plan/built-protocol.ts";
import type { BuiltWorld } from "../plan/built-world.ts";
import { buildProtocolWorld } from "../plan/protocol-world.ts";

const HEADER_BYTES = IPV6_HEADER_BYTES + UDP_HEADER_BYTES;
/** `advisedMtuBytes` leaves this much room, since node names and metadata can make a message longer than the typical one. Our choice. */
const SPARE_BYTES = 64;

/** Warns where a link cannot carry a typical message. The values hold an MTU and a queue that would. */
export function oversizedMessageWarnings(
  built: BuiltWorld,
  { name, protocol }: BuiltProtocol,
  settings: Settings,
): readonly Diagnostic[] {
  const { messageBytes, drivesRadio, usesPhy } = protocol;
  if (messageBytes === undefined || drivesRadio || usesPhy) return [];
  const entry = settings.protocols[name];
  // The stated length of a sparse vector is only an upper bound.
  if ("vector" in entry && entry.vector === "sparse") return [];
  const { world, medium } = buildProtocolWorld(built, protocol);
  if (medium.carriesPackets === false) return [];
  const countFrames = (bytes: number) => countDatagramFrames(bytes - HEADER_BYTES, medium, world.security);
  const packetBytes = HEADER_BYTES + messageBytes + (world.security === "tls" ? DTLS.recordBytes : 0);
  const frames = countFrames(packetBytes);
  const limitBytes = Math.max(medium.ipMtuBytes ?? MTU_BYTES, medium.payloadBytes);
  const isTooLong = packetBytes > limitBytes;
  if (frames === 1 || (!isTooLong && frames <= grownQueueFrames(medium, frames))) return [];

  const largestBytes = findRadio(world.medium.kind)?.parameters.mtu === undefined ? limitBytes : DATAGRAM_BYTES_MAX;
  const needs = `a message of about ${messageBytes} B needs an MTU of ${packetBytes} B and a queue of ${frames} frames`;
  const warn = (path: string | null, advised: Diagnostic["values"] = {}) => {
    const text = `${needs}, but the link has ${limitBytes} B and ${medium.queueFrames} frames, and drops it${path ? ` (${path})` : ""}.`;
    const values = { packetBytes, frames, limitBytes, queueFrames: medium.queueFrames, ...advised };
    return aboutProtocol(name, [diagnose("oversized-messages", text, { path, values })]);
  };
  if (packetBytes > largestBytes) return warn(null);

  const advisedMtuBytes = Math.min(packetBytes + SPARE_BYTES, isTooLong ? largestBytes : limitBytes);
  const advisedQueueFrames = Math.max(medium.queueFrames, QUEUED_PACKETS * countFrames(advisedMtuBytes));
  return warn(isTooLong ? "radio.mtu" : "radio.queue", { ...(isTooLong && { advisedMtuBytes }), advisedQueueFrames });
}
