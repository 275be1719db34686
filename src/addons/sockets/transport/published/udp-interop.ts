/**
 * Interoperation with the published UDP programs: one V-Frame per datagram, without an envelope.
 * Source: ryssroad/resonant.layer-chan.tun, python/send_think.py, python/recv_think.py and specs/capability_handshake.md.
 */
import { catchExpected } from "../../../../../models/base/codec-errors.ts";
import {
  type Capabilities,
  formatSpace,
  negotiate,
  type Refusal,
  spaceMismatch,
} from "../../../../../sim/protocol/resonance/handshake/capabilities.ts";
import {
  capabilityDocument,
  errorDocument,
  HandshakeError,
  readHandshake,
} from "../../../../../sim/protocol/resonance/handshake/messages.ts";
import { decodeEvent } from "../../../../../sim/protocol/resonance/semantic-event.ts";
import { decodeFrame } from "../../../../../sim/protocol/resonance/v-frames/decode.ts";
import { encodeFrame } from "../../../../../sim/protocol/resonance/v-frames/encode.ts";
import { FrameError, formatHex } from "../../../../../sim/protocol/resonance/v-frames/frame-error.ts";
import { MODALITY } from "../../../../../sim/protocol/resonance/v-frames/frame-format.ts";
import type { JsonObject } from "../../../../../sim/protocol/resonance/v-frames/json-slice.ts";
import { type Message, readMessage, sync, think } from "../../../../../sim/protocol/resonance/v-frames/message.ts";
import { f16Slice } from "../../../../../sim/protocol/resonance/v-frames/tensor.ts";
import { ackDocument, FEEDBACK_BASE } from "../../../language-models/index.ts";
import type { RejectReason } from "../links.ts";
import type { EventAdapter, InteropAdapter, InteropMessage } from "./interop.ts";

/** The reference programs' embedding space. A gateway forwards their vectors unchanged, so it can adopt it. */
export const REFERENCE_CAPABILITIES: Capabilities = {
  protocols: [1],
  dModel: 4096,
  spaceId: "universal-llm-v3",
  spaceHash32: 2_451_163_210,
  compress: ["zstd"],
  crypto: [],
  critique: true,
  dtypes: ["f16", "i8", "q4", "sparse"],
  align: false,
};

/** A received message and the reply to send. */
export interface Exchange {
  readonly heard: InteropMessage;
  readonly answer?: Uint8Array;
}

/** Why a gateway refuses a datagram. It sends no reply. */
export interface Rejection {
  readonly reason: RejectReason;
  /** Follows the sender's name. It quotes nothing of the datagram, so there are few different texts. */
  readonly text: string;
  readonly answer?: undefined;
}

const SEALED: Rejection = {
  reason: "sealed",
  text: "sends sealed frames, which are refused: the gateway has no key for them, and the published seal does not authenticate the header as ours does. Send them unsealed",
};

const unsupported = (what: string): Rejection => ({
  reason: "unsupported",
  text: `sends ${what}, which are refused: a gateway takes Think, Cache, Critique, ping and HEART`,
});

/**
 * Parses a reference sender's datagram, or says why it is refused.
 * @param name the sender's name; defaults to its stream id, which the reference programs print
 */
export function handleReferenceDatagram(datagram: Uint8Array, name: string | undefined): Exchange | Rejection {
  try {
    const frame = decodeFrame(datagram);
    const { streamId, spaceHash32 } = frame;
    const source = name ?? formatHex(streamId, 4);
    const message = readMessage(frame);
    if (message.kind === "sync") return answerHandshake(message.document, source, streamId);
    if (message.kind === "critique") {
      const explanation = JSON.stringify(message.explanation ?? {});
      return { heard: { kind: "critique", source, explanation } };
    }
    if (message.kind === "heart") return { heard: { kind: "greeting" } };
    if (message.kind === "ask") return unsupported("Ask frames");
    if (spaceHash32 === REFERENCE_CAPABILITIES.spaceHash32)
      return { heard: { kind: "state", source, timestampMs: undefined, label: undefined } };
    // A state identifies its space only by hash.
    return refuse(
      { ...spaceMismatch(REFERENCE_CAPABILITIES, REFERENCE_CAPABILITIES), got: formatHex(spaceHash32, 4) },
      source,
      streamId,
    );
  } catch (error) {
    if (!(error instanceof FrameError || error instanceof HandshakeError)) throw error;
    const fault = error instanceof FrameError ? error.fault : "an invalid handshake";
    if (fault === "no-key") return SEALED;
    const text = `sends malformed frames (${fault}), which are refused. Examine one with resonance frame inspect`;
    return { reason: "malformed", text };
  }
}

/** A reference ping carries no offer, so assume the same space. Ours may carry one. */
function answerHandshake(document: JsonObject, source: string, streamId: number): Exchange | Rejection {
  const ping = readHandshake(document);
  if (ping?.kind !== "ping") return unsupported("Sync frames other than ping");
  const terms = negotiate(REFERENCE_CAPABILITIES, ping.offer ?? REFERENCE_CAPABILITIES, false);
  if ("code" in terms) return refuse(terms, source, streamId);
  return {
    heard: { kind: "greeting" },
    answer: syncFrame(capabilityDocument(REFERENCE_CAPABILITIES, terms), streamId),
  };
}

function refuse(refusal: Refusal, source: string, streamId: number): Exchange {
  const heard = { kind: "other-space", source, theirs: `${refusal.got}`, own: `${refusal.expected}` } as const;
  return { heard, answer: syncFrame(errorDocument(refusal), streamId) };
}

/** As in the specification's example, a reply is frame 0 of the requesting stream. */
function syncFrame(document: JsonObject, streamId: number): Uint8Array {
  return plainFrame(sync(document), REFERENCE_CAPABILITIES, streamId, 0n);
}

function plainFrame(message: Message, { spaceHash32 }: Capabilities, streamId: number, frameSeq: bigint): Uint8Array {
  return encodeFrame({ ...message, streamId, frameSeq, spaceHash32, modality: MODALITY.text });
}

/**
 * Builds the ping that opens a session.
 * @param timestampMs since the Unix epoch
 */
export function pingFrame({ space }: EventAdapter, streamId: number, timestampMs: number): Uint8Array {
  const document = { method: "ping", ts: Math.floor(timestampMs / 1000) };
  return plainFrame(sync(document), space, streamId, 0n);
}

/**
 * Translates a mesh event to a Think frame with one row of float16.
 * @throws EventError, VectorError or FrameError if the frame is not a valid event
 */
export function thinkFrame(frame: Uint8Array, adapter: EventAdapter, streamId: number, frameSeq: bigint): Uint8Array {
  const vector = adapter.vectorOf(decodeEvent(frame));
  return plainFrame(think(f16Slice(vector, [1, vector.length])), adapter.space, streamId, frameSeq);
}

/** Builds the error frame for an embedding space mismatch. */
export function refusalFrame(ours: string, theirs: string, streamId: number): Uint8Array {
  return syncFrame(
    errorDocument({ ...spaceMismatch(REFERENCE_CAPABILITIES, REFERENCE_CAPABILITIES), expected: ours, got: theirs }),
    streamId,
  );
}

/** Parses a receiver's handshake reply; `undefined` if it is not one. */
export function parseHandshakeReply(
  datagram: Uint8Array,
  { space }: InteropAdapter,
  source: string,
): InteropMessage | undefined {
  return catchExpected([FrameError, HandshakeError], () => {
    const message = readMessage(decodeFrame(datagram));
    const answer = message.kind === "sync" ? readHandshake(message.document) : undefined;
    const ours = formatSpace(space);
    if (answer?.kind === "error" && answer.refusal.code === "SPACE_MISMATCH")
      return { kind: "other-space", source, theirs: `${answer.refusal.expected}`, own: ours };
    if (answer?.kind !== "capability") return undefined;
    const isOwn = answer.offer.spaceHash32 === space.spaceHash32;
    return isOwn ? { kind: "greeting" } : { kind: "other-space", source, theirs: formatSpace(answer.offer), own: ours };
  });
}

// Reference receivers never reply, but a V-Frame session waits for a capability reply and a final ACK. Both are synthesised locally,
// granting everything requested.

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
