/**
 * Codec for raw UDP messages with destinations. A routed one is a plain message of generated traffic, since IP names its destination. A
 * flooded one has a header before that:
 *
 * | offset | size | field | big-endian |
 * |---|---|---|---|
 * | 0 | 1 | 0xff | tells it from a reading, which starts with the length of a name |
 * | 1 | 2 | destination | its address, or 0xffff for the multicast group of all the origin's destinations |
 */

import type { Address } from "../../host.ts";
import type { MessageCodec } from "../gossip/relay.ts";
import { opaqueMessageCodec, type ScalarMessage, TRAFFIC_PAYLOAD } from "./scalar-message.ts";

const MARKER = 0xff;
export const MULTICAST = 0xffff;
export const FLOOD_HEADER_BYTES = 3;

/** A message that may have come with the header. */
export type FloodedMessage = ScalarMessage & { readonly to?: Address };

export const trafficCodec = opaqueMessageCodec(TRAFFIC_PAYLOAD);

/** Puts the header before an encoded message. */
export function withDestination(to: Address, message: Uint8Array): Uint8Array {
  const frame = new Uint8Array(FLOOD_HEADER_BYTES + message.length);
  frame.set([MARKER, to >>> 8, to & 0xff]);
  frame.set(message, FLOOD_HEADER_BYTES);
  return frame;
}

/** Extends the codec of the subscribers' messages to flooded messages with destinations. */
export function addressedFloodCodec(plain: MessageCodec<ScalarMessage>): MessageCodec<FloodedMessage> {
  return {
    decode(frame) {
      if (frame[0] !== MARKER) return plain.decode(frame);
      const message = trafficCodec.decode(frame.slice(FLOOD_HEADER_BYTES));
      return message && { ...message, to: (frame[1] << 8) | frame[2] };
    },
    forwardedCopy: (message) =>
      message.to === undefined
        ? plain.forwardedCopy(message)
        : withDestination(message.to, trafficCodec.forwardedCopy(message)),
  };
}
