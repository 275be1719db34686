/** V-Frames of gateway alignment sessions: Sync frames for control, and Think frames on dedicated streams for anchors. */

import { catchExpected } from "../../../../models/base/codec-errors.ts";
import { type HandshakeDocument, HandshakeError, readHandshake } from "../handshake/messages.ts";
import { isRange, type Range } from "../ranges.ts";
import { encodeOnStream, STREAM } from "../stream-ids.ts";
import { decodeFrame } from "../v-frames/decode.ts";
import { FrameError } from "../v-frames/frame-error.ts";
import { DTYPE, type Frame, TYPE } from "../v-frames/frame-format.ts";
import type { JsonObject } from "../v-frames/json-slice.ts";
import { readMessage, sync, think } from "../v-frames/message.ts";
import { f16Slice } from "../v-frames/tensor.ts";

/** Ranges per request, which keeps it below 400 bytes; the rest is requested later. */
const RANGES_MAX = 16;

/**
 * Encodes a control document.
 * @param spaceHash32 the sender's space
 */
export function controlFrame(document: JsonObject, spaceHash32: number): Uint8Array {
  return encodeOnStream(sync(document), STREAM.control, 0, spaceHash32);
}

/** Identifies a chunk of the anchor set or of a drift probe. */
export interface ChunkId {
  readonly kind: "set" | "probe";
  readonly number: number;
}

/** Encodes a chunk of anchors, whose components are in the given space. */
export function anchorFrame({ kind, number }: ChunkId, components: ArrayLike<number>, spaceHash32: number): Uint8Array {
  const stream = kind === "set" ? STREAM.anchors : STREAM.probes;
  return encodeOnStream(think(f16Slice(components)), stream, number, spaceHash32);
}

/** A received chunk, in float16. */
export interface AnchorChunk extends ChunkId {
  readonly f16Bytes: Uint8Array;
}

/** Extracts a frame's anchor chunk, if any. */
export function readAnchors({ type, streamId, frameSeq, slices }: Frame): AnchorChunk | undefined {
  const isAnchorStream = streamId === STREAM.anchors || streamId === STREAM.probes;
  if (type !== TYPE.think || !isAnchorStream || slices.length !== 1 || slices[0].dtype !== DTYPE.f16) return undefined;
  const kind = streamId === STREAM.anchors ? "set" : "probe";
  return { kind, number: Number(frameSeq), f16Bytes: slices[0].payload };
}

/** A request for chunks of the anchor set. */
export interface AnchorRequest {
  /** The session's salts. */
  readonly session: string;
  readonly count: number;
  readonly chunkComponents: number;
  readonly missing: readonly Range[];
}

export function requestDocument({ session, count, chunkComponents, missing }: AnchorRequest): JsonObject {
  return { method: "anchors", session, count, chunk: chunkComponents, missing: missing.slice(0, RANGES_MAX) };
}

/** Parses a request; `undefined` for any other or malformed document. */
export function readRequest({ method, session, count, chunk, missing }: JsonObject): AnchorRequest | undefined {
  if (method !== "anchors" || typeof session !== "string" || !Array.isArray(missing)) return undefined;
  if (!Number.isSafeInteger(count) || !Number.isSafeInteger(chunk) || missing.length > RANGES_MAX) return undefined;
  if (!missing.every(isRange)) return undefined;
  return { session, count: count as number, chunkComponents: chunk as number, missing: missing as unknown as Range[] };
}

/** Confirms a session's alignment, with its residual. */
export interface AlignedNotice {
  readonly session: string;
  readonly residual: number;
}

export function alignedDocument({ session, residual }: AlignedNotice): JsonObject {
  return { method: "aligned", session, residual };
}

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
    const { method, session, residual } = message.document;
    if (method !== "aligned" || typeof session !== "string" || typeof residual !== "number") return undefined;
    return { kind: "aligned", notice: { session, residual } };
  });
}
