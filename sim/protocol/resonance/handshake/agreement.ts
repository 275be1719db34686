/** The result of a completed handshake, its session salt, and the check of data frames against it. */
import { bytesToHex, hexToBytes } from "@noble/hashes/utils.js";
import { type Frame, TYPE } from "../v-frames/frame-format.ts";
import type { Capabilities, Terms } from "./capabilities.ts";
import { SALT_DIGITS } from "./messages.ts";

export type Agreement = {
  readonly terms: Terms;
  /** The peer's capabilities. */
  readonly peer: Capabilities;
  /** Both salts, the initiator's first; null if the peer sends none, like the published programs. */
  readonly session: string | null;
};

/**
 * The session's 12-byte encryption salt.
 * @throws RangeError if it has none
 */
export function sessionSalt({ session }: Agreement): Uint8Array {
  if (session === null) throw new RangeError("A session needs salts to encrypt.");
  return hexToBytes(session);
}

/**
 * Draws six bytes of salt, in hexadecimal.
 * @param random uniform in [0, 1)
 */
export function drawSalt(random: () => number): string {
  return bytesToHex(Uint8Array.from({ length: SALT_DIGITS / 2 }, () => Math.floor(random() * 256)));
}

/** Control frames always pass, so that errors can be reported. */
export type FrameAdmission = "control" | "data" | "no-session" | "wrong-space";

/**
 * Classifies a peer's frame. Data needs an agreed session and the agreed space.
 * @param agreement `undefined` before the handshake completes
 */
export function admitFrame(
  { type, spaceHash32 }: Pick<Frame, "type" | "spaceHash32">,
  agreement: Agreement | undefined,
): FrameAdmission {
  if (type === TYPE.sync) return "control";
  if (agreement === undefined) return "no-session";
  return spaceHash32 === agreement.peer.spaceHash32 ? "data" : "wrong-space";
}
