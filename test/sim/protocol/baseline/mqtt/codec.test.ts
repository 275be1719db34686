import fc from "fast-check";
import { describe, expect, it } from "vitest";
import {
  decodePacket,
  encodeAndCache,
  encodePacket,
  PacketDecoder,
} from "../../../../../sim/protocol/baseline/mqtt/codec.ts";
import { MqttError, type MqttPacket, PACKET_LIMIT } from "../../../../../sim/protocol/baseline/mqtt/packet.ts";

const connect = (clientId: string): MqttPacket => ({
  cmd: "connect",
  clientId,
  keepAliveS: 60,
  cleanSession: true,
  protocolLevel: 4,
});
const publish = ({
  topicLength,
  payloadLength,
  qos,
}: {
  topicLength: number;
  payloadLength: number;
  qos: 0 | 1;
}): MqttPacket => ({
  cmd: "publish",
  topic: "t".repeat(topicLength),
  payload: new Uint8Array(payloadLength),
  qos,
  dup: false,
  messageId: qos,
});

const ascii = (text: string) => new TextEncoder().encode(text);

const messageId = fc.integer({ min: 1, max: 65_535 });
const text = fc.oneof(
  fc.string({ unit: "grapheme-ascii", minLength: 1, maxLength: 40 }),
  fc.string({ unit: "grapheme", minLength: 1, maxLength: 40 }),
);
const topic = text.filter((t) => !/[+#]/.test(t));
const bytes = fc.uint8Array({ maxLength: 300 });
const qos = fc.constantFrom(0 as const, 1 as const, 2 as const);
const message = fc.record(
  { topic, payload: bytes, qos, retain: fc.constant(true as const) },
  { requiredKeys: ["topic", "payload", "qos"] },
);
const packets: fc.Arbitrary<MqttPacket> = fc.oneof(
  fc.record(
    {
      cmd: fc.constant("connect" as const),
      clientId: text,
      keepAliveS: fc.integer({ min: 0, max: 65_535 }),
      cleanSession: fc.boolean(),
      protocolLevel: fc.constant(4),
      will: message,
    },
    { requiredKeys: ["cmd", "clientId", "keepAliveS", "cleanSession", "protocolLevel"] },
  ),
  fc.record({
    cmd: fc.constant("connack" as const),
    sessionPresent: fc.boolean(),
    returnCode: fc.integer({ min: 0, max: 5 }),
  }),
  fc.record({ message, dup: fc.boolean(), messageId }).map((p) => ({
    cmd: "publish" as const,
    ...p.message,
    dup: p.message.qos > 0 && p.dup,
    messageId: p.message.qos === 0 ? 0 : p.messageId,
  })),
  fc.record({ cmd: fc.constantFrom("puback", "pubrec", "pubrel", "pubcomp", "unsuback"), messageId }),
  fc.record({
    cmd: fc.constant("unsubscribe" as const),
    messageId,
    filters: fc.array(topic, { minLength: 1, maxLength: 12 }),
  }),
  fc.record({
    cmd: fc.constant("subscribe" as const),
    messageId,
    subscriptions: fc.array(fc.record({ filter: topic, qos }), {
      minLength: 1,
      maxLength: 12,
    }),
  }),
  fc.record({
    cmd: fc.constant("suback" as const),
    messageId,
    granted: fc.array(fc.constantFrom(0, 1, 2, 128), { minLength: 1, maxLength: 12 }),
  }),
  fc.record({ cmd: fc.constantFrom("pingreq" as const, "pingresp" as const, "disconnect" as const) }),
);

describe("MQTT 3.1.1 packets", () => {
  it("match the byte layout of the standard", () => {
    // Figures 3.2 to 3.13 of the standard: fixed header, "MQTT", level 4, flags, keep-alive, client identifier.
    expect([...encodePacket(connect("n1"))]).toEqual([
      0x10,
      14,
      0,
      4,
      ...ascii("MQTT"),
      4,
      0x02,
      0,
      60,
      0,
      2,
      ...ascii("n1"),
    ]);
    const published = {
      cmd: "publish",
      topic: "ttt",
      payload: Uint8Array.of(7),
      qos: 1,
      dup: false,
      messageId: 10,
    } as const;
    expect([...encodePacket(published)]).toEqual([0x32, 8, 0, 3, ...ascii("ttt"), 0, 10, 7]);
    expect([...encodePacket({ cmd: "puback", messageId: 258 })]).toEqual([0x40, 2, 1, 2]);
    expect([...encodePacket({ cmd: "pubrel", messageId: 258 })]).toEqual([0x62, 2, 1, 2]);
    expect([...encodePacket({ cmd: "unsubscribe", messageId: 258, filters: ["t"] })]).toEqual([
      0xa2,
      5,
      1,
      2,
      0,
      1,
      ...ascii("t"),
    ]);
    expect([...encodePacket({ cmd: "unsuback", messageId: 258 })]).toEqual([0xb0, 2, 1, 2]);
    // Will flag, QoS 1 and retain: 0x04, 0x08 and 0x20 beside the clean session's 0x02.
    const will = { topic: "w", payload: Uint8Array.of(7), qos: 1, retain: true } as const;
    expect([...encodePacket({ ...connect("n1"), will } as MqttPacket)]).toEqual([
      0x10,
      20,
      0,
      4,
      ...ascii("MQTT"),
      4,
      0x2e,
      0,
      60,
      0,
      2,
      ...ascii("n1"),
      0,
      1,
      ...ascii("w"),
      0,
      1,
      7,
    ]);
    expect([...encodePacket({ cmd: "pingreq" })]).toEqual([0xc0, 0]);
    expect([...encodePacket({ cmd: "disconnect" })]).toEqual([0xe0, 0]);
    expect([...encodePacket({ cmd: "connack", sessionPresent: false, returnCode: 0 })]).toEqual([0x20, 2, 0, 0]);
  });

  it("have the sizes that follow from the standard", () => {
    const size = (packet: MqttPacket) => encodePacket(packet).length;
    // CONNECT: 2 + 10 + 2 + client identifier.
    expect([0, 2, 10, 23].map((n) => size(connect("c".repeat(n))))).toEqual([14, 16, 24, 37]);
    // PUBLISH: 2 (3 from 128 on) + 2 + topic + (2 with QoS 1) + payload.
    // [topic bytes, payload bytes, size with QoS 0, size with QoS 1]
    const rows = [
      [10, 10, 24, 26],
      [20, 20, 44, 46],
      [20, 100, 124, 126],
      [30, 120, 155, 157],
      [30, 200, 235, 237],
      [14, 32, 50, 52],
    ] as const;
    for (const [topicLength, payloadLength, qos0, qos1] of rows) {
      expect(size(publish({ topicLength, payloadLength, qos: 0 }))).toBe(qos0);
      expect(size(publish({ topicLength, payloadLength, qos: 1 }))).toBe(qos1);
    }
    const subscriptions = [{ filter: "sensors/+", qos: 0 }];
    // Fixed header, packet identifier, filter length, filter, QoS.
    expect(size({ cmd: "subscribe", messageId: 1, subscriptions })).toBe(2 + 2 + 2 + 9 + 1);
    expect(size({ cmd: "suback", messageId: 1, granted: [0] })).toBe(5);
  });

  it("round-trip", () => {
    fc.assert(
      fc.property(packets, (packet) => {
        expect(decodePacket(encodePacket(packet))).toEqual(packet);
      }),
    );
  });

  it("round-trip under any segmentation of the stream", () => {
    const cuts = fc.array(fc.integer({ min: 1, max: 50 }), { minLength: 1 });
    fc.assert(
      fc.property(fc.array(packets, { maxLength: 8 }), cuts, (sent, sizes) => {
        const stream = Uint8Array.from(sent.flatMap((packet) => [...encodePacket(packet)]));
        let decoder = new PacketDecoder();
        const got: MqttPacket[] = [];
        for (let at = 0, i = 0; at < stream.length; i++) {
          const end = at + sizes[i % sizes.length];
          const { packets: some, failure } = decoder.push(stream.subarray(at, end));
          expect(failure).toBeUndefined();
          got.push(...some);
          decoder = new PacketDecoder(decoder.pending);
          at = end;
        }
        expect(got).toEqual(sent);
      }),
    );
  });

  it("decode from corrupted bytes to packets or an MqttError, buffering at most one packet", () => {
    const chunk = fc.oneof(fc.uint8Array({ maxLength: 40 }), packets.map(encodePacket));
    const corrupted = fc.tuple(fc.array(chunk, { maxLength: 6 }), fc.nat(), fc.integer({ min: 0, max: 255 }));
    fc.assert(
      fc.property(corrupted, ([chunks, position, flippedBits]) => {
        const stream = Uint8Array.from(chunks.flatMap((c) => [...c]));
        if (stream.length > 0) stream[position % stream.length] ^= flippedBits;
        const decoder = new PacketDecoder();
        const { failure } = decoder.push(stream);
        expect(failure === undefined || failure instanceof MqttError).toBe(true);
        expect(decoder.pending.length).toBeLessThan(PACKET_LIMIT);
        // After a failure, even a valid PINGREQ is refused.
        if (failure !== undefined) expect(decoder.push(Uint8Array.of(0xc0, 0))).toEqual({ packets: [], failure });
      }),
      { numRuns: 1000 },
    );
  });

  it("decode independently of earlier packets and their protocol version", () => {
    const decodeOrError = (one: Uint8Array) => {
      try {
        return decodePacket(one);
      } catch (error) {
        expect(error).toBeInstanceOf(MqttError);
        return String(error);
      }
    };
    const corrupted = fc
      .tuple(packets.map(encodePacket), fc.nat(), fc.integer({ min: 0, max: 255 }), fc.boolean())
      .map(([one, position, flippedBits, isCut]) => {
        one[position % one.length] ^= flippedBits;
        return isCut ? one.subarray(0, position % one.length) : one;
      });
    // The codec wraps mqtt-packet, whose parser would retain trailing bytes.
    const withTrailingBytes = fc
      .tuple(packets.map(encodePacket), fc.uint8Array({ minLength: 1, maxLength: 3 }))
      .map(([one, behind]) => Uint8Array.of(...one, ...behind));
    // It would also keep the protocol version of an earlier CONNECT.
    const connectOf = (level: number, ...properties: number[]) =>
      Uint8Array.of(
        0x10,
        14 + properties.length,
        0,
        4,
        ...ascii("MQTT"),
        level,
        2,
        0,
        60,
        ...properties,
        0,
        2,
        ...ascii("n1"),
      );
    const any = fc.oneof(
      corrupted,
      withTrailingBytes,
      packets.map(encodePacket),
      fc.constantFrom(connectOf(4), connectOf(5, 0)),
    );
    fc.assert(
      fc.property(fc.array(any, { minLength: 2, maxLength: 8 }), (all) => {
        const inSequence = all.map(decodeOrError);
        const alone = all.map((one) => {
          decodeOrError(connectOf(4));
          return decodeOrError(one);
        });
        expect(inSequence).toEqual(alone);
      }),
      { numRuns: 500 },
    );
  });

  it.each([
    ["a length of five bytes", [0x30, 0xff, 0xff, 0xff, 0xff], "malformed"],
    ["a packet longer than the limit", [0x30, 0xff, 0xff, 0x03], "too-long"],
    ["a message of QoS 3", [0x36, 6, 0, 1, ...ascii("t"), 0, 1, 7], "malformed"],
    ["a PUBACK without its identifier", [0x40, 0], "malformed"],
    ["a PUBLISH whose identifier is cut off", [0x32, 3, 0, 1, ...ascii("t")], "malformed"],
    ["a PUBLISH whose topic is longer than the packet", [0x30, 3, 0, 9, 116], "malformed"],
    ["a PUBLISH to a wildcard", [0x30, 3, 0, 1, ...ascii("+")], "malformed"],
    ["an UNSUBSCRIBE without filters", [0xa2, 2, 0, 1], "malformed"],
    ["an AUTH of MQTT 5", [0xf0, 0], "malformed"],
    [
      "a will for a wildcard",
      [0x10, 18, 0, 4, ...ascii("MQTT"), 4, 6, 0, 60, 0, 0, 0, 1, ...ascii("+"), 0, 1, 7],
      "malformed",
    ],
    ["a reserved packet type", [0x00, 0], "malformed"],
  ] as const)("are rejected by the decoder: %s", (_what, input, kind) => {
    expect(new PacketDecoder().push(Uint8Array.from(input)).failure?.fault).toBe(kind);
  });

  it.each<[string, MqttPacket]>([
    [
      "a CONNECT with an empty client ID and a persistent session",
      { ...connect(""), cleanSession: false } as MqttPacket,
    ],
    ["a keep-alive of more than two bytes", { ...connect("n1"), keepAliveS: 65_536 } as MqttPacket],
    ["a SUBSCRIBE without filters", { cmd: "subscribe", messageId: 1, subscriptions: [] }],
    ["a SUBACK without return codes", { cmd: "suback", messageId: 1, granted: [] }],
  ])("are rejected by the encoder: %s", (_what, packet) => {
    expect(() => encodePacket(packet)).toThrow(expect.objectContaining({ name: "MqttError", fault: "malformed" }));
  });

  it("cannot be encoded above the size limit", () => {
    expect(() => encodePacket(publish({ topicLength: 2, payloadLength: PACKET_LIMIT, qos: 0 }))).toThrow(MqttError);
  });
});

it("a cached packet equals the decoding of its bytes", () => {
  fc.assert(
    fc.property(packets, (packet) => {
      const encoded = encodeAndCache(packet);
      expect(new PacketDecoder().push(encoded).packets).toEqual([decodePacket(encoded)]);
    }),
  );
});
