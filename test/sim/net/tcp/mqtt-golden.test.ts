/** Hand-derived TCP segments of an MQTT session, as [direction, flags, bytes]. The flags are SYN, FIN, PSH and ACK, by their initials. */
import { describe, expect, it } from "vitest";
import { fragment } from "../../../../sim/net/sixlowpan/fragmentation.ts";
import { compress, INITIAL_HOP_LIMIT } from "../../../../sim/net/sixlowpan/iphc.ts";
import { encodeSegment, FLAG } from "../../../../sim/net/tcp/segment.ts";
import type { MqttClientNode } from "../../../../sim/protocol/baseline/mqtt/build-protocol.ts";
import { MAX_PAYLOAD_BYTES } from "../../../../sim/radio/ieee802154/standard.ts";
import { protocol, samples } from "../../protocol/baseline/mqtt/support.ts";
import { GATEWAY, MSS, NODE, reactionsOf, StackHost } from "./stack-host.ts";
import { Channel, letters } from "./support.ts";

/** CONNECT (16 bytes), one PUBLISH of QoS 1 (52 bytes), DISCONNECT, over one hop without loss. */
function exchange({ isQueuedBefore }: { isQueuedBefore: boolean }) {
  const channel = new Channel();
  const mqtt = protocol({ topic: "sensors/{node}/val", payload: "compact", decimals: 5, qos: 1 });
  const gatewayHost = new StackHost(channel, GATEWAY, "gateway");
  const gateway = mqtt.create(gatewayHost);
  const host = new StackHost(channel, NODE, "n1");
  const node = mqtt.create(host) as MqttClientNode;
  channel.add(() => reactionsOf(gateway)).listening.add(1883);
  channel.add(() => reactionsOf(node));
  const sample = () => node.onSample(samples([50.00001]), 0, host.nowUs);
  gateway.start();
  if (isQueuedBefore) sample();
  node.start();
  channel.run();
  if (!isQueuedBefore) sample();
  channel.run();
  node.session.disconnect();
  channel.run();
  expect(gatewayHost.deliveries.map(({ value }) => value)).toEqual([50.00001]);
  const leftOver = {
    atGateway: channel.stacks[GATEWAY].size,
    atNode: channel.stacks[NODE].size,
    timers: channel.timers.size,
  };
  expect(leftOver).toEqual({ atGateway: 0, atNode: 0, timers: 0 });
  return channel.carried.map(({ from, segment, bytes }) => [from === NODE ? "up" : "down", letters(segment), bytes]);
}

// By hand: 20 bytes of header, 4 more for the segment size announced with SYN; MQTT packets of 16, 4, 52, 4 and 2 bytes.
const HANDSHAKE = [
  ["up", "S", 24],
  ["down", "SA", 24],
];
const CLOSE = [
  ["up", "PA", 22], // DISCONNECT
  ["down", "FA", 20], // the broker closes at once; its FIN acknowledges DISCONNECT
  ["up", "FA", 20], // so does the node, whose FIN acknowledges the broker's
  ["down", "A", 20],
];

describe("CONNECT and one PUBLISH of QoS 1 over TCP, one hop, no loss", () => {
  it("takes these segments when the sample comes after the handshake", () => {
    expect(exchange({ isQueuedBefore: false })).toEqual([
      ...HANDSHAKE,
      ["up", "PA", 36], // the handshake's acknowledgement carries CONNECT
      ["down", "PA", 24], // CONNACK
      ["up", "A", 20],
      ["up", "PA", 72], // PUBLISH
      ["down", "PA", 24], // PUBACK
      ["up", "A", 20],
      ...CLOSE,
    ]);
  });

  it("takes one segment fewer when the sample is already queued: PUBLISH carries CONNACK's acknowledgement", () => {
    expect(exchange({ isQueuedBefore: true })).toEqual([
      ...HANDSHAKE,
      ["up", "PA", 36],
      ["down", "PA", 24],
      ["up", "PA", 72],
      ["down", "PA", 24],
      ["up", "A", 20],
      ...CLOSE,
    ]);
  });

  it("fits a segment into one frame up to the MSS", () => {
    const frames = (length: number) => {
      const fields = { sourcePort: 1, destinationPort: 2, seq: 0, ack: 0, flags: FLAG.ack, window: 0, mss: 0 };
      const payload = encodeSegment({ ...fields, payload: new Uint8Array(length) }, NODE, GATEWAY);
      const hopLimit = INITIAL_HOP_LIMIT;
      const packet = compress({ kind: "tcp", source: NODE, destination: GATEWAY, hopLimit, payload });
      return fragment(packet, MAX_PAYLOAD_BYTES, 0).length;
    };
    expect(MSS).toBe(89);
    expect(frames(MSS)).toBe(1);
    expect(frames(MSS + 1)).toBe(2);
  });
});
