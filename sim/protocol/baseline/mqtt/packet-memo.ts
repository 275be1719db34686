/** Caches a packet on its immutable encoded bytes, so that a peer that receives the same array skips decoding. */
import { encodePacket } from "./codec.ts";
import type { MqttPacket } from "./packet.ts";
import { isTopicName } from "./topic.ts";

const PACKET = Symbol("packet");

type Remembering = Uint8Array & { [PACKET]?: MqttPacket };

/** Like {@link encodePacket}, but caches a PUBLISH on the result. The packet must not be modified afterwards. */
export function bytesOf(packet: MqttPacket): Uint8Array {
  const bytes: Remembering = encodePacket(packet);
  if (packet.cmd === "publish" && isReadAsWritten(packet.topic)) bytes[PACKET] = packet;
  return bytes;
}

/** The packet cached on these bytes, if any. */
export function packetKnown(bytes: Uint8Array): MqttPacket | undefined {
  return (bytes as Remembering)[PACKET];
}

/** Receivers reject wildcards, and UTF-8 cannot encode lone surrogates. */
function isReadAsWritten(topic: string): boolean {
  return isTopicName(topic) && topic.isWellFormed();
}
