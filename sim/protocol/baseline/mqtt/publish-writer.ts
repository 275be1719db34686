/** Fast PUBLISH encoder: nodes send thousands, and the library builds each from a dozen chunks. */
import { arenaBytes } from "../../../base/arena.ts";
import { utf8Bytes } from "../../../base/utf8.ts";
import { MqttError, type PublishPacket } from "./packet.ts";

const PUBLISH = 0x30;
const DUP = 0x08;
const RETAIN = 0x01;
const UINT16_MAX = 65_535;

/**
 * Encodes a PUBLISH (clause 3.3).
 * @throws MqttError `malformed` if the topic or packet identifier does not fit
 */
export function writePublish({ topic, payload, qos, retain, dup, messageId }: PublishPacket): Uint8Array {
  const name = utf8Bytes(topic);
  if (name.length === 0 || name.length > UINT16_MAX)
    throw new MqttError("malformed", `A topic of ${name.length} bytes cannot be written.`);
  if (qos > 0 && !(messageId >= 1 && messageId <= UINT16_MAX))
    throw new MqttError("malformed", `${messageId} is no packet identifier.`);
  const length = 2 + name.length + (qos > 0 ? 2 : 0) + payload.length;
  const headerBytes = 1 + lengthBytes(length);
  const bytes = arenaBytes(headerBytes + length);
  bytes[0] = PUBLISH | (dup ? DUP : 0) | (qos << 1) | (retain ? RETAIN : 0);
  let at = 1;
  for (let left = length; at < headerBytes; left >>>= 7) bytes[at++] = (left & 0x7f) | (left > 0x7f ? 0x80 : 0);
  at = put16(bytes, at, name.length);
  bytes.set(name, at);
  at += name.length;
  if (qos > 0) at = put16(bytes, at, messageId);
  bytes.set(payload, at);
  return bytes;
}

/** Size of the Remaining Length field (clause 2.2.3): seven bits per byte. */
function lengthBytes(length: number): number {
  return length < 1 << 7 ? 1 : length < 1 << 14 ? 2 : length < 1 << 21 ? 3 : 4;
}

function put16(bytes: Uint8Array, at: number, value: number): number {
  bytes[at] = value >>> 8;
  bytes[at + 1] = value;
  return at + 2;
}
