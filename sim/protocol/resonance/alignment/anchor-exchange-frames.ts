/**
 * V-Frames of the anchor exchange. A chunk is a Think frame with one I8 slice and the chunk index as sequence number. A request is an Ask
 * frame with an I8 bitmap of missing chunks, LSB first, starting at the sequence number. The stream ID selects broadcast or unicast.
 */
import { DecodeCache } from "../../mesh/frame-memo.ts";
import { STREAM } from "../streams.ts";
import { decodeFrame } from "../vframe/decode.ts";
import { encodeFrame } from "../vframe/encode.ts";
import { FrameError } from "../vframe/frame-error.ts";
import { DTYPE, MODALITY, TYPE } from "../vframe/layout.ts";
import { ask, type Message, think } from "../vframe/message.ts";
import { byteSlice } from "../vframe/tensor.ts";

/** Chunks per request. Our choice: its 75 bytes fit one IEEE 802.15.4 frame. */
const REQUEST_CHUNKS = 256;

export type AnchorMessage = { readonly isUnicast: boolean; readonly spaceHash32: number } & (
  | { readonly kind: "chunk"; readonly chunk: number; readonly bytes: Uint8Array }
  | { readonly kind: "request"; readonly chunks: readonly number[] }
);

function encodeAnchorFrame(message: Message, sequence: number, isUnicast: boolean, spaceHash32: number): Uint8Array {
  const streamId = isUnicast ? STREAM.unicastAnchors : STREAM.broadcastAnchors;
  return encodeFrame({ ...message, streamId, frameSeq: BigInt(sequence), spaceHash32, modality: MODALITY.mixed });
}

/** Encodes one chunk of anchors. */
export function chunkFrame(chunk: number, bytes: Uint8Array, isUnicast: boolean, spaceHash32: number): Uint8Array {
  return encodeAnchorFrame(think(byteSlice(bytes)), chunk, isUnicast, spaceHash32);
}

/**
 * Encodes a request for the chunks that fit one bitmap.
 * @param chunks ascending, not empty
 */
export function requestFrame(chunks: readonly number[], isUnicast: boolean, spaceHash32: number): Uint8Array {
  const [first] = chunks;
  const bits = chunks.map((chunk) => chunk - first).filter((bit) => bit < REQUEST_CHUNKS);
  const bitmap = new Uint8Array((bits.at(-1)! >>> 3) + 1);
  for (const bit of bits) bitmap[bit >>> 3] |= 1 << (bit & 7);
  return encodeAnchorFrame(ask(byteSlice(bitmap)), first, isUnicast, spaceHash32);
}

/** @throws FrameError */
function decodeAnchorFrame(bytes: Uint8Array): AnchorMessage {
  const { type, streamId, frameSeq, slices, spaceHash32 } = decodeFrame(bytes);
  const common = { isUnicast: streamId === STREAM.unicastAnchors, spaceHash32 };
  const { dtype, payload } = slices.length === 1 ? slices[0] : { dtype: undefined, payload: bytes };
  const first = Number(frameSeq);
  if (type === TYPE.think && dtype === DTYPE.i8) return { ...common, kind: "chunk", chunk: first, bytes: payload };
  if (type !== TYPE.ask || dtype !== DTYPE.i8 || payload.length * 8 > REQUEST_CHUNKS)
    throw new FrameError("bad-message", { found: "another frame", expected: "anchors, or a request for them" });
  const chunks: number[] = [];
  for (let bit = 0; bit < payload.length * 8; bit++)
    if ((payload[bit >>> 3] >>> (bit & 7)) & 1) chunks.push(first + bit);
  return { ...common, kind: "request", chunks };
}

const memo = new DecodeCache(decodeAnchorFrame, FrameError);

/** Decodes an anchor exchange frame; `undefined` if malformed. */
export function readAnchorMessage(bytes: Uint8Array): AnchorMessage | undefined {
  return memo.tryDecode(bytes);
}
