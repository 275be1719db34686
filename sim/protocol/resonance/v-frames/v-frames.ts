/**
 * V-Frames: an envelope that names the embedding space of its vectors, and ends in a CRC.
 *
 * With `framing: v-frame`, the sender's `wrap` makes an event the single I8 slice of a Think frame, whose header has the hash of the sender's
 * space (`encode.ts`). A receiver's `decode` checks the frame (`decode.ts`) and returns the event with that hash, by which the node rejects
 * unknown spaces. A relay wraps the event again with a lower TTL. By default, events travel as bare protobuf instead.
 *
 * Anchors, handshakes and beacons are always V-Frames. `frame-format.ts` has the byte layout, and `message.ts` the five frame types.
 */

import { DecodeCache } from "../../framework/decode-cache.ts";
import { EventError } from "../../framework/event-error.ts";
import type { MessageCodec } from "../../gossip/relay.ts";
import { decodeEventOrError, forwardedCopy, type SemanticEvent } from "../semantic-event.ts";
import { encodeOnStream, STREAM } from "../stream-ids.ts";
import { decodeFrame } from "./decode.ts";
import { FrameError } from "./frame-error.ts";
import { DTYPE, TYPE } from "./frame-format.ts";
import { think } from "./message.ts";
import { byteSlice } from "./tensor.ts";

/** An event as received. */
export interface FramedEvent extends SemanticEvent {
  /** The V-Frame's embedding space; absent for bare events. */
  readonly spaceHash32?: number;
}

export interface EventFraming extends MessageCodec<FramedEvent> {
  /** Frames an encoded event whose vector is in the given space. */
  wrap(event: Uint8Array, spaceHash32: number): Uint8Array;
}

const protobuf: EventFraming = {
  decode(frame) {
    const result = decodeEventOrError(frame);
    return result instanceof EventError ? undefined : result;
  },
  forwardedCopy,
  wrap: (event) => event,
};

/** The event has its own identity, so the frame's sequence number stays 0. */
function wrap(event: Uint8Array, spaceHash32: number): Uint8Array {
  return encodeOnStream(think(byteSlice(event)), STREAM.events, 0, spaceHash32);
}

/** Also caches the forwarded copy, shared by all receivers of the frame. */
type Unwrapped = FramedEvent & { readonly bare: SemanticEvent; copy?: Uint8Array };

/** @throws FrameError */
function unwrap(bytes: Uint8Array): Unwrapped {
  const { type, streamId, slices, spaceHash32 } = decodeFrame(bytes);
  const isEvent =
    type === TYPE.think && streamId === STREAM.events && slices.length === 1 && slices[0].dtype === DTYPE.i8;
  const bare = isEvent ? protobuf.decode(slices[0].payload) : undefined;
  if (bare === undefined) throw new FrameError("bad-message", { found: "another frame", expected: "a semantic event" });
  return { ...bare, spaceHash32, bare };
}

const memo = new DecodeCache(unwrap, FrameError);

const vFrame: EventFraming = {
  decode: (frame) => memo.tryDecode(frame),
  forwardedCopy(event: Unwrapped) {
    if (event.copy !== undefined) return event.copy;
    const inner = forwardedCopy(event.bare);
    const spaceHash32 = event.spaceHash32!;
    const bare = protobuf.decode(inner)!;
    event.copy = wrap(inner, spaceHash32);
    // All hops then share one vector, and what has been computed from it.
    memo.prime(event.copy, { ...bare, spaceHash32, bare });
    return event.copy;
  },
  wrap,
};

/** The framings that a scenario can name. */
export const framings = { protobuf, "v-frame": vFrame } as const;
