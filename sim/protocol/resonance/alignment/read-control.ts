/** Reads the control frames of a session. */
import { catchExpected } from "../../../base/errors.ts";
import { type HandshakeDocument, readHandshake } from "../handshake/documents.ts";
import { HandshakeError } from "../handshake/handshake-error.ts";
import { decodeFrame } from "../vframe/decode.ts";
import type { Frame } from "../vframe/frame.ts";
import { FrameError } from "../vframe/frame-error.ts";
import { readMessage } from "../vframe/message.ts";
import { type AlignedNotice, type AnchorRequest, readAligned, readRequest } from "./session-frames.ts";

export type SessionControl =
  | { readonly kind: "handshake"; readonly document: HandshakeDocument }
  | { readonly kind: "request"; readonly request: AnchorRequest }
  | { readonly kind: "aligned"; readonly notice: AlignedNotice };

/** Decodes a V-Frame; `undefined` if malformed. */
export function tryDecodeFrame(bytes: Uint8Array): Frame | undefined {
  return catchExpected([FrameError], () => decodeFrame(bytes));
}

/** Parses a control frame or its bytes; `undefined` if unrecognised. */
export function readControl(received: Uint8Array | Frame): SessionControl | undefined {
  const frame = received instanceof Uint8Array ? tryDecodeFrame(received) : received;
  if (frame === undefined) return undefined;
  return catchExpected([FrameError, HandshakeError], () => {
    const message = readMessage(frame);
    if (message.kind !== "sync") return undefined;
    const document = readHandshake(message.document);
    if (document !== undefined) return { kind: "handshake", document };
    const request = readRequest(message.document);
    if (request !== undefined) return { kind: "request", request };
    const notice = readAligned(message.document);
    return notice && { kind: "aligned", notice };
  });
}
