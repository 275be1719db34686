/** Caches a packet on its immutable encoded bytes, so that a peer that receives the same array skips decoding. */
import { encodePacket } from "./codec.ts";
import type { MqttPacket } from "./packet.ts";
import { isTopicName } from "./topic.ts";

const CACHED_PACKET = Symbol("packet");

type BytesWithPacket = Uint8Array & { [CACHED_PACKET]?: MqttPacket };

/** Like {@link encodePacket}, but caches a PUBLISH on the result. The packet must not be modified afterwards. */
export function encodeAndCache(packet: MqttPacket): Uint8Array {
  const bytes: BytesWithPacket = encodePacket(packet);
  if (packet.cmd === "publish" && topicRoundTrips(packet.topic)) bytes[CACHED_PACKET] = packet;
  return bytes;
}

/** The packet cached on these bytes, if any. */
export function cachedPacket(bytes: Uint8Array): MqttPacket | undefined {
  return (bytes as BytesWithPacket)[CACHED_PACKET];
}

/** Receivers reject wildcards, and UTF-8 cannot encode lone surrogates. */
function topicRoundTrips(topic: string): boolean {
  return isTopicName(topic) && topic.isWellFormed();
}
