/** Packet sizes of MQTT and of the lower layers' headers. */
import { encodePacket } from "../../../../sim/protocol/baseline/mqtt/codec.ts";
import { type MqttPacket, PROTOCOL_LEVEL } from "../../../../sim/protocol/baseline/mqtt/packet.ts";
import type { PublishedModel, PublishedRow } from "../published.ts";
import { simulated } from "../simulated.ts";

const utf8 = new TextEncoder();

const connect = (clientId: string, keepAliveS: number): MqttPacket => ({
  cmd: "connect",
  clientId,
  keepAliveS,
  cleanSession: true,
  protocolLevel: PROTOCOL_LEVEL,
});
const publish = (payload: Uint8Array): MqttPacket => ({
  cmd: "publish",
  topic: "test",
  payload,
  qos: 0,
  dup: false,
  messageId: 0,
});

/** Each packet with the name of its test in the source, and its bytes there, fixed header included. */
const PACKETS: readonly (readonly [string, string, MqttPacket, string])[] = [
  ["CONNECT without an identifier", "no clientId with 3.1.1", connect("", 30), "14"],
  ["CONNECT of “test”", "default connect", connect("test", 0), "18"],
  ["CONNECT of “Ŧėśt🜄”", "utf-8 clientId", connect("Ŧėśt🜄", 30), "25"],
  ["CONNACK", "connack with return code 0", { cmd: "connack", sessionPresent: false, returnCode: 0 }, "4"],
  ["PUBLISH of 4 bytes", "minimal publish", publish(utf8.encode("test")), "12"],
  ["PUBLISH of nothing", "empty publish", publish(new Uint8Array()), "8"],
  ["PUBLISH of 2,048 bytes", "2KB publish packet", publish(new Uint8Array(2048)), "2057"],
  ["PUBACK", "puback", { cmd: "puback", messageId: 2 }, "4"],
  [
    "SUBSCRIBE to one topic",
    "subscribe to one topic",
    { cmd: "subscribe", messageId: 6, subscriptions: [{ filter: "test", qos: 0 }] },
    "11",
  ],
  [
    "SUBSCRIBE to three topics",
    "subscribe to three topics",
    { cmd: "subscribe", messageId: 6, subscriptions: ["test", "uest", "tfst"].map((filter) => ({ filter, qos: 1 })) },
    "25",
  ],
  ["SUBACK of three topics", "suback", { cmd: "suback", messageId: 6, granted: [0, 1, 2] }, "7"],
  ["PINGREQ", "pingreq", { cmd: "pingreq" }, "2"],
  ["PINGRESP", "pingresp", { cmd: "pingresp" }, "2"],
  ["DISCONNECT", "disconnect", { cmd: "disconnect" }, "2"],
];

const mqtt: readonly PublishedRow[] = PACKETS.map(([row, test, packet, published]) => ({
  row: `MQTT: ${row}`,
  published,
  unit: "bytes",
  source: `mqttjs/mqtt-packet, test.js, “${test}” (OASIS MQTT 3.1.1, clause 3)`,
  kind: "exact",
  ours: () => encodePacket(packet).length,
}));

/** A node that sends values over one hop, by UDP. */
const ONE_HOP = `
title: One hop
seed: validation
duration: 100 s
nodes: { count: 1, placement: { kind: line, spacing: 5 m } }
radio: { kind: ieee802154, listening: always-on }
channel: { pathLoss: { kind: log-distance } }
sensor: { kind: vibration, every: 10 s }
audience: sink
protocols: { send-all: { route: tree } }
`;

export const packets: PublishedModel = {
  name: "packets",
  title: "Packets: how many bytes they take",
  about:
    "Whole MQTT packets, by a codec that is built on the library whose tests are quoted; and what IPv6 and UDP add to a message between neighbours.",
  rows: [
    ...mqtt,
    {
      row: "IPv6 and UDP headers over one hop",
      published: "6",
      unit: "bytes",
      source: "RFC 6282, 2011, sections 3.1 and 4.3: IPHC 2 bytes at best, UDP 4",
      kind: "exact",
      ours: () => {
        const { metrics } = simulated(ONE_HOP).protocols["send-all"];
        return metrics.bytesByLayer.network / metrics.transmissions;
      },
      reason: "short addresses are sent in the IPv6 header too, although they follow from the MAC header",
    },
  ],
};
