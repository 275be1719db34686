/** Whether a slow radio carries a protocol's messages, and how often: said before the run. */

import { S_PER_MIN, US_PER_S } from "../../../sim/base/units.ts";
import type { Protocol } from "../../../sim/host.ts";
import { mediumOf } from "../../../sim/radio/media.ts";
import { worldFor } from "../../../sim/world-for.ts";
import type { WorldSpec } from "../../../sim/world-spec.ts";
import { SetupError } from "./setup-error.ts";
import type { BuiltWorld } from "./world.ts";

/** Longer than any frame of a slow radio, bytes. */
const IN_PARTS_BYTES = 256;

/** What a usual message takes of a slow radio. */
export interface Carried {
  readonly frames: number;
  readonly airtimeUs: number;
  /** The share of time in which one node may send. */
  readonly share: number;
}

/** `undefined` where the radio is fast, or nothing is known of the protocol's messages. */
export function carriedBy(
  protocol: Protocol,
  { world, context }: Pick<BuiltWorld, "world" | "context">,
): Carried | undefined {
  const { messageBytes, drivesRadio } = protocol;
  const { slow, payloadBytes } = mediumOf(worldFor(world, protocol).medium);
  if (slow === undefined || messageBytes === undefined) return undefined;
  const frames = drivesRadio ? 1 : (context.datagramFrames?.(messageBytes) ?? 1);
  const headerBytes = drivesRadio ? 0 : slow.headerBytes;
  const lastBytes = Math.max(0, messageBytes - (frames - 1) * payloadBytes);
  const airtimeUs = (frames - 1) * slow.airtimeUs(headerBytes + payloadBytes) + slow.airtimeUs(headerBytes + lastBytes);
  return { frames, airtimeUs, share: slow.share };
}

/** Sentences for the reader of a result. @throws SetupError where frames are too short even for a part of a message */
export function aboutMessages(
  name: string,
  protocol: Protocol,
  { world, context }: Pick<BuiltWorld, "world" | "context">,
): { readonly notes: readonly string[]; readonly warnings: readonly string[] } {
  const { messageBytes, drivesRadio } = protocol;
  const { slow, payloadBytes } = mediumOf(worldFor(world, protocol).medium);
  if (slow !== undefined && !drivesRadio && context.datagramFrames?.(IN_PARTS_BYTES) === Number.POSITIVE_INFINITY)
    throw new SetupError(
      ["protocols", name],
      `datagrams on a radio whose frames carry ${payloadBytes} bytes, too few even for a part of one`,
      "a protocol that sends frames of its own, such as lorawan or mqtt",
      "Or use a faster radio.preset, or place nodes closer to gateways",
    );
  const carried = carriedBy(protocol, { world, context });
  if (carried === undefined) return { notes: [], warnings: [] };
  const { frames, airtimeUs, share } = carried;
  const limit = share < 1 ? `, so that a node may send one every ${timeText(airtimeUs / share)} on average` : "";
  const notes = [`A message of ${messageBytes} bytes is on the air for about ${timeText(airtimeUs)} per hop${limit}.`];
  if (frames === 1) return { notes, warnings: [] };
  return {
    notes,
    warnings: [
      `${name}: a message takes ${frames} frames of this radio, and is lost with any of them: use a faster radio.preset, or shorter messages.`,
    ],
  };
}

function timeText(us: number): string {
  const seconds = us / US_PER_S;
  return seconds < 2 * S_PER_MIN
    ? `${Number(seconds.toPrecision(2))} s`
    : `${Number((seconds / S_PER_MIN).toPrecision(2))} min`;
}

/**
 * Whether a protocol's messages fit a radio that carries nothing but short ones.
 * @throws SetupError for what is too long, or needs packets of IP, where the radio has no room for them
 */
export function checkFits(name: string, protocol: Protocol, world: WorldSpec): void {
  const { carriesPackets, payloadBytes } = mediumOf(world.medium);
  if (carriesPackets !== false) return;
  const { usesDatagrams, streamPort, drivesRadio, messageBytes, messageBytesOf } = protocol;
  const path = ["protocols", name];
  const expected = `messages of at most ${payloadBytes} bytes, which is what one advertisement of this radio carries`;
  if (usesDatagrams === true || streamPort !== undefined)
    throw new SetupError(path, "IP packets", expected, "use send-all, deadband, prediction or bluetooth-mesh");
  // Who drives the radio sees to it.
  if (drivesRadio === true && messageBytes !== undefined) return;
  if (drivesRadio === true)
    throw new SetupError(path, "LoRa frames", expected, "use send-all, deadband, prediction or bluetooth-mesh");
  checkBare(world);
  const longest = world.nodes.reduce(
    (most, node) => Math.max(most, messageBytesOf?.(node.name) ?? 0),
    messageBytes ?? 0,
  );
  if (longest <= payloadBytes) return;
  const cure =
    messageBytesOf === undefined
      ? "use send-all, deadband or bluetooth-mesh, which send single values"
      : "give nodes shorter names, and send each reading by itself (batch: off)";
  throw new SetupError(path, `messages of ${longest} bytes`, expected, cure);
}

/** @throws SetupError for what a network does beside carrying messages, and needs packets of IP or longer frames for */
function checkBare({ security = "none", routing = "known" }: WorldSpec): void {
  const why = "an advertisement of this radio has no room for more than the message";
  if (security !== "none") throw new SetupError(["security"], security, "none", why);
  if (routing !== "known") throw new SetupError(["routing"], routing, "known", why);
}
