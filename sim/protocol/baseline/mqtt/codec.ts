/**
 * MQTT packet codec and stream decoder, based on `mqtt-packet` except for writing PUBLISH. The library accepts some truncated packets, so
 * its output is validated.
 */
import { generate, type Packet, parser } from "mqtt-packet";
import {
  type Message,
  MqttError,
  type MqttPacket,
  PACKET_LIMIT,
  PROTOCOL_LEVEL,
  type PublishPacket,
  type Qos,
} from "./packet.ts";
import { writePublish } from "./publish-writer.ts";
import { isTopicName } from "./topic.ts";

const VERSION = { protocolVersion: PROTOCOL_LEVEL };
const MESSAGE_ID_MAX = 65_535;
/** Remaining length of acknowledgements and CONNACK (clauses 3.4.1 and 3.2.1). */
const TWO_BYTES = 2;

/**
 * Encodes a packet.
 * @throws MqttError `too-long` beyond {@link PACKET_LIMIT}, `malformed` if a field cannot be written
 */
export function encodePacket(packet: MqttPacket): Uint8Array {
  let bytes: Uint8Array;
  try {
    bytes =
      packet.cmd === "publish" ? writePublish(packet) : new Uint8Array(generate(asLibraryPacket(packet), VERSION));
  } catch (cause) {
    if (cause instanceof MqttError) throw cause;
    throw new MqttError("malformed", `A ${packet.cmd} packet cannot be written: ${errorMessage(cause)}.`);
  }
  if (bytes.length > PACKET_LIMIT)
    throw new MqttError("too-long", `A ${packet.cmd} packet of ${bytes.length} bytes exceeds ${PACKET_LIMIT}.`);
  return bytes;
}

/**
 * Decodes exactly one packet.
 * @param bytes a whole packet, fixed header included; not kept
 * @throws MqttError and nothing else
 */
export function decodePacket(bytes: Uint8Array): MqttPacket {
  let packet: Packet;
  try {
    packet = parsePacket(asBuffer(bytes));
  } catch (cause) {
    if (cause instanceof MqttError) throw cause;
    throw new MqttError("malformed", `Not an MQTT packet: ${errorMessage(cause)}.`);
  }
  return fromLibraryPacket(packet);
}

/**
 * Uses a new parser each time, since a parser retains partial packets and the last CONNECT's version.
 * @throws the library's errors; MqttError `malformed` if truncated
 */
function parsePacket(bytes: Buffer): Packet {
  const found: Packet[] = [];
  const packetParser = parser(VERSION);
  packetParser.on("packet", (packet) => found.push(packet));
  packetParser.on("error", (error) => {
    throw error;
  });
  packetParser.parse(bytes);
  if (found.length === 0) throw new MqttError("malformed", "An MQTT packet is shorter than it says.");
  return found.at(-1)!;
}

function asLibraryPacket(packet: Exclude<MqttPacket, PublishPacket>): Packet {
  switch (packet.cmd) {
    case "connect":
      return {
        cmd: "connect",
        protocolId: "MQTT",
        protocolVersion: PROTOCOL_LEVEL,
        clientId: packet.clientId,
        clean: packet.cleanSession,
        keepalive: packet.keepAliveS,
        ...(packet.will !== undefined && { will: asLibraryMessage(packet.will) }),
      };
    case "subscribe":
      return {
        cmd: "subscribe",
        messageId: packet.messageId,
        subscriptions: packet.subscriptions.map(({ filter, qos }) => ({ topic: filter, qos: qos as Qos })),
      };
    case "unsubscribe":
      return { cmd: "unsubscribe", messageId: packet.messageId, unsubscriptions: [...packet.filters] };
    case "suback":
      return { cmd: "suback", messageId: packet.messageId, granted: [...packet.granted] };
    case "unsuback":
      return { ...packet, cmd: "unsuback", granted: [] };
    default:
      return { ...packet } as Packet;
  }
}

function asLibraryMessage({ topic, payload, qos, retain }: Message) {
  return { topic, payload: asBuffer(payload), qos, retain: retain === true };
}

function fromLibraryPacket(packet: Packet): MqttPacket {
  switch (packet.cmd) {
    case "connect":
      return {
        cmd: "connect",
        clientId: packet.clientId,
        keepAliveS: packet.keepalive ?? 0,
        cleanSession: packet.clean === true,
        protocolLevel: packet.protocolVersion ?? 0,
        ...(packet.will !== undefined && { will: toMessage(packet, packet.will) }),
      };
    case "connack":
      requireLength(packet, TWO_BYTES);
      return { cmd: "connack", sessionPresent: packet.sessionPresent, returnCode: packet.returnCode ?? 0 };
    case "publish":
      return {
        cmd: "publish",
        ...toMessage(packet, packet),
        dup: packet.dup,
        messageId: packet.qos === 0 ? 0 : requireMessageId(packet),
      };
    case "puback":
    case "pubrec":
    case "pubrel":
    case "pubcomp":
    case "unsuback":
      requireLength(packet, TWO_BYTES);
      return { cmd: packet.cmd, messageId: requireMessageId(packet) };
    case "subscribe":
      if (packet.subscriptions.length === 0) throw new MqttError("malformed", "A SUBSCRIBE names no topic filter.");
      return {
        cmd: "subscribe",
        messageId: requireMessageId(packet),
        subscriptions: packet.subscriptions.map(({ topic, qos }) => ({ filter: topic, qos })),
      };
    case "suback":
      return { cmd: "suback", messageId: requireMessageId(packet), granted: packet.granted.map(Number) };
    case "unsubscribe":
      if (packet.unsubscriptions.length === 0)
        throw new MqttError("malformed", "An UNSUBSCRIBE names no topic filter.");
      return { cmd: "unsubscribe", messageId: requireMessageId(packet), filters: packet.unsubscriptions };
    case "pingreq":
    case "pingresp":
    case "disconnect":
      requireLength(packet, 0);
      return { cmd: packet.cmd };
    default:
      throw new MqttError("unsupported", `A ${packet.cmd} packet came; this baseline does not use it.`);
  }
}

function requireLength(packet: Packet, length: number): void {
  if (packet.length !== length)
    throw new MqttError(
      "malformed",
      `A ${packet.cmd} packet has ${packet.length} bytes after its header, not ${length}.`,
    );
}

function requireMessageId(packet: Packet): number {
  const id = packet.messageId;
  // The library returns −1 at the end of the buffer, and otherwise reads past the packet's end.
  if (id === undefined || !(id >= 1 && id <= MESSAGE_ID_MAX) || (packet.length ?? 0) < TWO_BYTES)
    throw new MqttError("malformed", `A ${packet.cmd} packet has no valid packet identifier.`);
  return id;
}

/** Extracts a PUBLISH's message or a CONNECT's will. */
function toMessage(
  { cmd }: Packet,
  found: { readonly topic: string; readonly payload: string | Buffer; readonly qos?: Qos; readonly retain?: boolean },
): Message {
  const { topic, payload, qos = 0, retain = false } = found;
  if (!isTopicName(topic))
    throw new MqttError("malformed", `A ${cmd} packet names no topic, or one with a wildcard in it.`);
  return { topic, payload: toBytes(payload), qos, ...(retain && { retain }) };
}

function toBytes(payload: string | Buffer): Uint8Array {
  return new Uint8Array(typeof payload === "string" ? Buffer.from(payload) : payload);
}

function asBuffer(bytes: Uint8Array): Buffer {
  return Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength);
}

function errorMessage(cause: unknown): string {
  return cause instanceof Error ? cause.message : String(cause);
}
