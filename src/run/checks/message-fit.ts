/** Checks before the run whether a protocol's messages fit a slow radio, and how often they can be sent. */

import { type Diagnostic, diagnose } from "../../../models/base/diagnostics/diagnostic.ts";
import { formatInUnit } from "../../../models/base/durations.ts";
import type { Protocol } from "../../../sim/host.ts";
import { SetupError } from "../base/setup-error.ts";
import type { BuiltWorld } from "../plan/built-world.ts";
import type { ProtocolWorld } from "../plan/protocol-world.ts";

/** Longer than any frame of a slow radio. */
const FRAGMENTED_BYTES = 256;

/** Frames and airtime of a typical message. */
export interface MessageAirtime {
  readonly frames: number;
  readonly airtimeUs: number;
  /** Permitted duty cycle. */
  readonly share: number;
}

/** A message's cost on a slow radio; `undefined` for a fast radio or an unknown message size. */
export function messageAirtime(
  { protocol, medium }: ProtocolWorld,
  { context }: Pick<BuiltWorld, "context">,
  direction: "uplink" | "downlink" = "uplink",
): MessageAirtime | undefined {
  const { messageBytes, drivesRadio } = protocol;
  const { payloadBytes } = medium;
  const slow = medium.slow && { ...medium.slow, ...(direction === "downlink" && medium.slow.downlink) };
  if (slow === undefined || messageBytes === undefined) return undefined;
  const frames = drivesRadio ? 1 : (context.datagramFrames?.(messageBytes) ?? 1);
  const headerBytes = drivesRadio ? 0 : slow.headerBytes;
  const lastBytes = Math.max(0, messageBytes - (frames - 1) * payloadBytes);
  const airtimeUs = (frames - 1) * slow.airtimeUs(headerBytes + payloadBytes) + slow.airtimeUs(headerBytes + lastBytes);
  return { frames, airtimeUs, share: slow.share };
}

/**
 * Notes and warnings on message airtime.
 * @throws SetupError if frames are too short even for a fragment
 */
export function messageAirtimeNotes(
  name: string,
  own: ProtocolWorld,
  { context }: Pick<BuiltWorld, "context">,
): { readonly notes: readonly string[]; readonly diagnostics: readonly Diagnostic[] } {
  const { messageBytes, drivesRadio } = own.protocol;
  const { slow, payloadBytes } = own.medium;
  if (slow !== undefined && !drivesRadio && context.datagramFrames?.(FRAGMENTED_BYTES) === Number.POSITIVE_INFINITY)
    throw new SetupError(
      ["protocols", name],
      `datagrams on a radio whose frames carry ${payloadBytes} bytes, too few even for a fragment`,
      "a protocol that sends its own frames, such as lorawan or mqtt",
      context.remedies.fasterPreset === undefined
        ? "Or place nodes closer to gateways"
        : `Or set radio.preset: ${context.remedies.fasterPreset}`,
    );
  const airtime = messageAirtime(own, { context });
  if (airtime === undefined) return { notes: [], diagnostics: [] };
  const { frames } = airtime;
  const time = (us: number) => formatInUnit(us, 2, ["min", "s"], 2);
  const note = ({ airtimeUs, share }: MessageAirtime, where: string, sender: string) => {
    const limit = share < 1 ? `, so that ${sender} may send one every ${time(airtimeUs / share)} on average` : "";
    return `A message of ${messageBytes} bytes has an airtime of about ${time(airtimeUs)} ${where}${limit}.`;
  };
  const notes = [note(airtime, slow!.downlink ? "as an uplink" : "per hop", "a node")];
  if (slow!.downlink && context.addressed?.receivers.size)
    notes.push(note(messageAirtime(own, { context }, "downlink")!, "as a downlink in RX2", "a gateway"));
  if (frames === 1) return { notes, diagnostics: [] };
  const text = `a message needs ${frames} frames on this radio, and is lost if any of them is.`;
  return { notes, diagnostics: [diagnose("fragmented-messages", text, { values: { frames } })] };
}

/**
 * Checks that messages fit a radio that carries only short ones.
 * @throws SetupError if they are too long or need IP packets
 */
export function checkMessagesFit(
  name: string,
  protocol: Protocol,
  { world, medium }: BuiltWorld,
  allowsOversized: boolean,
): void {
  const { carriesPackets, payloadBytes } = medium;
  if (carriesPackets !== false) return;
  const { usesDatagrams, streamPort, drivesRadio, messageBytes, messageBytesOf } = protocol;
  const path = ["protocols", name];
  const expected = `messages of at most ${payloadBytes} bytes, the payload of one advertisement on this radio`;
  const hasWindows = world.nodes.some(({ sensor }) => sensor?.signal !== undefined);
  const suitable = hasWindows ? "use label-on-change" : "use send-all, deadband, prediction or bluetooth-mesh";
  if (usesDatagrams === true || streamPort !== undefined) throw new SetupError(path, "IP packets", expected, suitable);
  // A protocol that drives the radio handles this itself.
  if (drivesRadio === true && messageBytes !== undefined) return;
  if (drivesRadio === true) throw new SetupError(path, "LoRa frames", expected, suitable);
  const { security = "none", routing } = world;
  // Both need IP packets or longer frames.
  const reason = "an advertisement on this radio only has room for the message";
  if (security !== "none") throw new SetupError(["security"], security, "none", reason);
  if (routing === "rpl") throw new SetupError(["routing"], routing, "repaired or known", reason);
  const longest = world.nodes.reduce((max, node) => Math.max(max, messageBytesOf?.(node.name) ?? 0), messageBytes ?? 0);
  if (longest <= payloadBytes || allowsOversized) return;
  const trafficBytes = world.nodes.reduce((max, { sensor }) => Math.max(max, sensor?.traffic?.sizeBytes ?? 0), 0);
  const fittingBytes = trafficBytes - (longest - payloadBytes);
  const remedy = hasWindows
    ? "send less (labels, features or a few trits, without batches), or give nodes shorter names"
    : world.nodes.some(({ sensor }) => sensor?.traffic)
      ? fittingBytes > 0
        ? `the protocol adds ${longest - trafficBytes} bytes, including the node's name: reduce traffic.size to ${fittingBytes} B`
        : "reduce traffic.size, and give nodes shorter names"
      : messageBytesOf === undefined
        ? "use send-all, deadband or bluetooth-mesh, which send single values; a vector may fit with fewer encoder.dimensions"
        : "give nodes shorter names, and send each reading separately (batch: off)";
  throw new SetupError(path, `messages of ${longest} bytes`, expected, remedy);
}
