import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { readTag, setTag } from "../../../../../models/base/byte-tags.ts";
import {
  decodePacket,
  encodeAndCache,
  encodePacket,
  PacketDecoder,
  packetName,
} from "../../../../../sim/protocol/baseline/mqtt/codec.ts";
import { MqttError, type MqttPacket, PACKET_LIMIT } from "../../../../../sim/protocol/baseline/mqtt/packet.ts";
import { damaged, damagedOrGarbage } from "../../../../support/damaged-bytes.ts";
import { assertProperty, reach } from "../../../../support/properties.ts";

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

const SHORT_PUBLISH = publish({ topicLength: 1, payloadLength: 1, qos: 1 });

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

  it("round-trip", async () => {
    await assertProperty(
      ["the length takes two bytes"],
      fc.property(packets, (packet) => {
        reach("the length takes two bytes", encodePacket(packet)[1] >= 0x80);
        expect(decodePacket(encodePacket(packet))).toEqual(packet);
      }),
    );
  });

  it("round-trip under any segmentation of the stream", async () => {
    const cuts = fc.array(fc.integer({ min: 1, max: 50 }), { minLength: 1 });
    await assertProperty(
      ["a chunk ends one packet and begins another"],
      fc.property(fc.array(packets, { maxLength: 8 }), cuts, (sent, sizes) => {
        const stream = Uint8Array.from(sent.flatMap((packet) => [...encodePacket(packet)]));
        let decoder = new PacketDecoder();
        const got: MqttPacket[] = [];
        for (let at = 0, i = 0; at < stream.length; i++) {
          const end = at + sizes[i % sizes.length];
          const { packets: some, failure } = decoder.push(stream.subarray(at, end));
          expect(failure).toBeUndefined();
          reach("a chunk ends one packet and begins another", some.length > 0 && decoder.pending.length > 0);
          got.push(...some);
          decoder = new PacketDecoder(decoder.pending);
          at = end;
        }
        expect(got).toEqual(sent);
      }),
    );
  });

  it("decode from corrupted bytes to packets or an MqttError, buffering at most one packet", async () => {
    const valid = fc
      // Damage to a long packet mostly hits its payload, which no decoder checks.
      .array(
        packets.filter((packet) => encodePacket(packet).length <= 60),
        { minLength: 2, maxLength: 6 },
      )
      .map((sent) => Uint8Array.from(sent.flatMap((packet) => [...encodePacket(packet)])));
    await assertProperty(
      ["a failure follows a decoded packet", "the damage goes unnoticed"],
      fc.property(damagedOrGarbage(valid, 40), (stream) => {
        const decoder = new PacketDecoder();
        const { packets: decoded, failure } = decoder.push(stream);
        reach("a failure follows a decoded packet", failure !== undefined && decoded.length > 0);
        reach("the damage goes unnoticed", failure === undefined && decoded.length > 0);
        expect(failure === undefined || failure instanceof MqttError).toBe(true);
        expect(decoder.pending.length).toBeLessThan(PACKET_LIMIT);
        // After a failure, even a valid PINGREQ is refused.
        if (failure !== undefined) expect(decoder.push(Uint8Array.of(0xc0, 0))).toEqual({ packets: [], failure });
      }),
      { numRuns: 1000 },
    );
  });

  it("decode independently of earlier packets and their protocol version", async () => {
    const decodeOrError = (one: Uint8Array) => {
      try {
        return decodePacket(one);
      } catch (error) {
        expect(error).toBeInstanceOf(MqttError);
        return String(error);
      }
    };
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
      damaged(packets.map(encodePacket)),
      withTrailingBytes,
      packets.map(encodePacket),
      fc.constantFrom(connectOf(4), connectOf(5, 0)),
    );
    await assertProperty(
      ["a packet decodes after an error"],
      fc.property(fc.array(any, { minLength: 2, maxLength: 8 }), (all) => {
        const inSequence = all.map(decodeOrError);
        const isError = inSequence.map((result) => typeof result === "string");
        reach(
          "a packet decodes after an error",
          isError.some((failed, i) => failed && isError[i + 1] === false),
        );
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
    ["a PUBACK with identifier 0", [0x40, 2, 0, 0], "malformed"],
    ["a PUBACK with a third byte", [0x40, 3, 0, 1, 0], "malformed"],
    ["a CONNACK with a third byte", [0x20, 3, 0, 0, 0], "malformed"],
    ["a PINGREQ with a body", [0xc0, 1, 0], "malformed"],
    ["a SUBSCRIBE without filters", [0x82, 2, 0, 1], "malformed"],
    ["a packet of 65,537 bytes", [0x30, 0xfd, 0xff, 0x03], "too-long"],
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
    ["a PUBLISH without a topic", publish({ topicLength: 0, payloadLength: 1, qos: 0 })],
    ["a topic of 65,536 bytes", publish({ topicLength: 65_536, payloadLength: 1, qos: 0 })],
    ["a PUBLISH of QoS 1 with identifier 0", { ...SHORT_PUBLISH, messageId: 0 }],
    ["a PUBLISH with identifier 65,536", { ...SHORT_PUBLISH, messageId: 65_536 }],
    ["a SUBACK without return codes", { cmd: "suback", messageId: 1, granted: [] }],
  ])("are rejected by the encoder: %s", (_what, packet) => {
    expect(() => encodePacket(packet)).toThrow(expect.objectContaining({ name: "MqttError", fault: "malformed" }));
  });

  it("cannot be encoded above the size limit", () => {
    for (const sizes of [
      { topicLength: 1, payloadLength: 65_530 },
      { topicLength: 65_535, payloadLength: 0 },
    ])
      expect(() => encodePacket(publish({ ...sizes, qos: 0 }))).toThrow(expect.objectContaining({ fault: "too-long" }));
  });

  // The lengths at which clause 2.2.3 adds a byte, and the longest packet.
  it.each([
    { remainingBytes: 127, field: [0x7f] },
    { remainingBytes: 128, field: [0x80, 1] },
    { remainingBytes: 16_383, field: [0xff, 0x7f] },
    { remainingBytes: 16_384, field: [0x80, 0x80, 1] },
    { remainingBytes: 65_532, field: [0xfc, 0xff, 3] },
  ])("state a remaining length of $remainingBytes bytes as $field", ({ remainingBytes, field }) => {
    const encoded = encodePacket(publish({ topicLength: 1, payloadLength: remainingBytes - 3, qos: 0 }));
    expect([...encoded.subarray(1, -remainingBytes)]).toEqual(field);
    expect(new PacketDecoder().push(encoded).packets).toHaveLength(1);
  });

  it.each([1, 65_535])("carry the packet identifier %i", (messageId) => {
    const packet = { ...SHORT_PUBLISH, messageId };
    expect(decodePacket(encodePacket(packet))).toEqual(packet);
  });

  it.each([
    { login: { username: "u" }, flags: 0x82, tail: [0, 1, ...ascii("u")] },
    { login: { username: "u", password: "p" }, flags: 0xc2, tail: [0, 1, ...ascii("u"), 0, 1, ...ascii("p")] },
  ])("carry the login $login after the client identifier", ({ login, flags, tail }) => {
    const encoded = encodePacket({ ...connect("n1"), login } as MqttPacket);
    expect({ flags: encoded[9], tail: [...encoded.subarray(16)] }).toEqual({ flags, tail });
  });

  it("keep the tag of a payload's first byte", () => {
    const payload = Uint8Array.of(1, 2);
    setTag(payload, 77);
    const decoded = decodePacket(encodePacket({ ...SHORT_PUBLISH, payload } as MqttPacket));
    expect(decoded.cmd === "publish" && readTag(decoded.payload)).toBe(77);
  });

  it("are malformed if shorter than their declared length", () => {
    expect(() => decodePacket(Uint8Array.of(0x40, 2, 0))).toThrow(expect.objectContaining({ fault: "malformed" }));
  });
});

it("a cached packet equals the decoding of its bytes", async () => {
  await assertProperty(
    ["the packet comes from the cache"],
    fc.property(packets, (packet) => {
      const encoded = encodeAndCache(packet);
      reach("the packet comes from the cache", new PacketDecoder().push(encoded).packets[0] === packet);
      expect(new PacketDecoder().push(encoded).packets).toEqual([decodePacket(encoded)]);
    }),
  );
});

describe("the cache of encoded packets", () => {
  const will = { topic: "w", payload: Uint8Array.of(7), qos: 0 };

  it.each([
    { what: "a PUBLISH", packet: SHORT_PUBLISH, isCached: true },
    { what: "a PUBLISH to a wildcard", packet: { ...SHORT_PUBLISH, topic: "+" }, isCached: false },
    { what: "a topic with a lone surrogate", packet: { ...SHORT_PUBLISH, topic: "\ud800" }, isCached: false },
    { what: "a CONNECT", packet: connect("n1"), isCached: true },
    { what: "a CONNECT with a will", packet: { ...connect("n1"), will }, isCached: false },
    { what: "a CONNECT of level 3", packet: { ...connect("n1"), protocolLevel: 3 }, isCached: false },
    { what: "a client ID with a lone surrogate", packet: connect("\ud800"), isCached: false },
    { what: "a PUBACK", packet: { cmd: "puback", messageId: 1 }, isCached: true },
    { what: "a PUBACK with identifier 0", packet: { cmd: "puback", messageId: 0 }, isCached: false },
    { what: "a CONNACK", packet: { cmd: "connack", sessionPresent: false, returnCode: 0 }, isCached: true },
    { what: "a PINGREQ", packet: { cmd: "pingreq" }, isCached: true },
    { what: "a PINGRESP", packet: { cmd: "pingresp" }, isCached: true },
    { what: "a DISCONNECT", packet: { cmd: "disconnect" }, isCached: false },
  ])("holds $what: $isCached", ({ packet, isCached }) => {
    expect(new PacketDecoder().push(encodeAndCache(packet as MqttPacket)).packets[0] === packet).toBe(isCached);
  });

  it("is not used inside an unfinished packet, or after a failure", () => {
    const ping = encodeAndCache({ cmd: "pingreq" });
    const unfinished = new PacketDecoder(Uint8Array.of(0x40, 2));
    expect(unfinished.push(ping).packets).toEqual([{ cmd: "puback", messageId: 0xc000 }]);
    const failed = new PacketDecoder(Uint8Array.of(0));
    const { failure } = failed.push(Uint8Array.of(0));
    expect(failed.pending).toHaveLength(0);
    expect(failed.push(ping)).toEqual({ packets: [], failure });
  });
});

it.each([
  { packet: { cmd: "pingreq" }, name: "MQTT PINGREQ" },
  { packet: { cmd: "puback", messageId: 17 }, name: "MQTT PUBACK 17" },
  { packet: { ...SHORT_PUBLISH, dup: true }, name: "MQTT PUBLISH 1 (DUP)" },
  { packet: { ...SHORT_PUBLISH, qos: 0 }, name: "MQTT PUBLISH t" },
])("a trace names a whole packet as $name, and gives part of it no name", ({ packet, name }) => {
  const encoded = encodePacket(packet as MqttPacket);
  expect([packetName(encoded), packetName(encoded.subarray(0, -1))]).toEqual([name, undefined]);
});
