/**
 * Questions and answers as V-Frames in datagrams. A question is one or more Ask frames, whose sequence number counts the frames remaining.
 * The answer is a Think frame on the same stream.
 */
import { catchExpected } from "../../../../../models/base/codec-errors.ts";
import type { Address } from "../../../../../sim/host.ts";
import { decodeFrame } from "../../../../../sim/protocol/resonance/v-frames/decode.ts";
import { encodeFrame } from "../../../../../sim/protocol/resonance/v-frames/encode.ts";
import { FrameError } from "../../../../../sim/protocol/resonance/v-frames/frame-error.ts";
import { type DecodedFrame, MODALITY } from "../../../../../sim/protocol/resonance/v-frames/frame-format.ts";
import { ask, type Message, readMessage, think } from "../../../../../sim/protocol/resonance/v-frames/message.ts";
import { byteSlice } from "../../../../../sim/protocol/resonance/v-frames/tensor.ts";

/** Our choice: query bytes per frame, to fit a 1280-byte IPv6 packet with headers. */
const QUERY_BYTES_PER_FRAME = 1024;

export type ReceivedQuestion = {
  /** The sender, to which the answer returns. */
  readonly from: Address;
  readonly stream: number;
  /** Question ID: "timestamp/origin", or "" if forwarded by the gateway. */
  readonly id: string;
  /** A packed vector, or a text. */
  readonly query: Uint8Array;
};

/** Parses a question's origin and timestamp, as written by {@link messageIdentity}. */
export function parseQuestionId(id: string): { readonly name: string; readonly timestampMs: number } {
  const slash = id.indexOf("/");
  return { name: id.slice(slash + 1), timestampMs: Number(id.slice(0, slash)) };
}

const toUtf8 = new TextEncoder();
const fromUtf8 = new TextDecoder();

/** The datagrams of a question. */
export function questionFrames({ stream, id, query }: Omit<ReceivedQuestion, "from">): readonly Uint8Array[] {
  const frames = Math.max(1, Math.ceil(query.length / QUERY_BYTES_PER_FRAME));
  const context = id === "" ? undefined : byteSlice(toUtf8.encode(id));
  return Array.from({ length: frames }, (_, i) =>
    encodeDatagram(
      ask(byteSlice(query.slice(i * QUERY_BYTES_PER_FRAME, (i + 1) * QUERY_BYTES_PER_FRAME)), context),
      stream,
      frames - 1 - i,
    ),
  );
}

/**
 * Encodes an answer.
 * @param bytes answer length; at least 2, for its index
 */
export function answerFrame(stream: number, answer: number, bytes: number): Uint8Array {
  const content = new Uint8Array(bytes);
  new DataView(content.buffer).setUint16(0, answer, true);
  return encodeDatagram(think(byteSlice(content)), stream);
}

/**
 * Encodes a message as a V-Frame.
 * @param remaining frames that follow in the stream
 */
export function encodeDatagram(message: Message, stream = 0, remaining = 0): Uint8Array {
  return encodeFrame({
    ...message,
    streamId: stream >>> 0,
    frameSeq: BigInt(remaining),
    spaceHash32: 0,
    modality: MODALITY.text,
  });
}

/** Decodes a datagram; `undefined` if malformed. */
export function readDatagram(datagram: Uint8Array) {
  return catchExpected([FrameError], () => {
    const frame = decodeFrame(datagram);
    return { frame, message: readMessage(frame) };
  });
}

/** The answer index in a Think frame; NaN if absent. */
export function readAnswer({ slices: [{ payload }] }: DecodedFrame): number {
  return payload.length < 2 ? Number.NaN : payload[0] + 256 * payload[1];
}

/** Reassembles questions. An incomplete one is discarded when its sender starts another. */
export class QuestionReassembler {
  /** Remaining frame count and partial question, by sender. */
  readonly #partial: Map<Address, PartialQuestion>;

  constructor(state: QuestionReassemblerState = []) {
    this.#partial = new Map(state);
  }

  /** The whole question with its last frame, else `undefined`. */
  add({ streamId: stream, frameSeq, slices }: DecodedFrame, from: Address): ReceivedQuestion | undefined {
    const remaining = Number(frameSeq);
    const partial = this.#partial.get(from);
    const isNext = partial?.question.stream === stream && partial.remaining === remaining + 1;
    const query = Uint8Array.from([...(isNext ? partial.question.query : []), ...slices[0].payload]);
    const question = { from, stream, id: fromUtf8.decode(slices[1]?.payload), query };
    this.#partial.delete(from);
    if (remaining === 0) return question;
    this.#partial.set(from, { remaining, question });
    return undefined;
  }

  snapshot(): QuestionReassemblerState {
    return [...this.#partial];
  }
}

type PartialQuestion = { readonly remaining: number; readonly question: ReceivedQuestion };
export type QuestionReassemblerState = readonly (readonly [Address, PartialQuestion])[];
