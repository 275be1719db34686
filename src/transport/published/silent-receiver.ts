/**
 * Reference receivers never reply, but a V-Frame session waits for a capability reply and a final ACK. Both are synthesised locally,
 * granting everything requested.
 */
import { negotiate } from "../../../sim/protocol/resonance/handshake/capabilities.ts";
import { capabilityDocument, readHandshake } from "../../../sim/protocol/resonance/handshake/documents.ts";
import { decodeFrame } from "../../../sim/protocol/resonance/vframe/decode.ts";
import { encodeFrame } from "../../../sim/protocol/resonance/vframe/encode.ts";
import { readMessage, sync } from "../../../sim/protocol/resonance/vframe/message.ts";
import { ackDocument } from "../../../sim/protocol/resonance/vstream/control.ts";
import { FEEDBACK_BASE } from "../../../sim/protocol/resonance/vstream/numbering.ts";

/** Returns the reply that a sent frame awaits, if any. */
export function synthesizeReply(sent: Uint8Array): Uint8Array | undefined {
  const frame = decodeFrame(sent);
  const message = readMessage(frame);
  if (message.kind !== "sync") return undefined;
  if (message.document.method === "tail")
    return encodeFrame({ ...frame, ...sync(ackDocument()), frameSeq: FEEDBACK_BASE });
  const ping = readHandshake(message.document);
  if (ping?.kind !== "ping" || ping.offer === undefined) return undefined;
  const terms = negotiate(ping.offer, ping.offer, false);
  return "code" in terms ? undefined : encodeFrame({ ...frame, ...sync(capabilityDocument(ping.offer, terms)) });
}
