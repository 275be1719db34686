/** Filters the data of a session: none before it is agreed, and none of another space. */
import type { Frame } from "../vframe/frame.ts";
import { TYPE } from "../vframe/layout.ts";
import type { Agreement } from "./agreement.ts";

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
