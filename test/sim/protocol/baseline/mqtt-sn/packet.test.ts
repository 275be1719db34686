import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { decodeSn, encodeSn, snName } from "../../../../../sim/protocol/baseline/mqtt-sn/packet.ts";
import { damaged, damagedOrGarbage } from "../../../../support/damaged-bytes.ts";
import { assertProperty, reach } from "../../../../support/properties.ts";

const fromHex = (hex) => Uint8Array.from(Buffer.from(hex, "hex"));
const payload = new TextEncoder().encode("23.5");
const publish = { cmd: "publish", topicId: 513, messageId: 0, qos: 0, dup: false, payload } as const;

/** As mqttsn-packet 0.0.3 by Wilfried Chauveau writes them. */
const GOLDEN = [
  [{ cmd: "connect", clientId: "node-10", durationS: 600, cleanSession: true }, "0d04040102586e6f64652d3130"],
  [{ cmd: "connect", clientId: "node-10", durationS: 600, cleanSession: false }, "0d04000102586e6f64652d3130"],
  [{ cmd: "connack", returnCode: 0 }, "030500"],
  [
    { cmd: "register", topicId: 0, messageId: 7, topic: "sensors/node-10" },
    "150a0000000773656e736f72732f6e6f64652d3130",
  ],
  [{ cmd: "regack", topicId: 513, messageId: 7, returnCode: 0 }, "070b0201000700"],
  [{ ...publish, topicKind: "registered" }, "0b0c000201000032332e35"],
  [{ ...publish, topicKind: "predefined", qos: -1 }, "0b0c610201000032332e35"],
  [{ ...publish, topicKind: "registered", qos: 1, dup: true, messageId: 300 }, "0b0ca00201012c32332e35"],
  [{ cmd: "puback", topicId: 513, messageId: 300, returnCode: 2 }, "070d0201012c02"],
  [{ cmd: "subscribe", messageId: 8, qos: 1, topic: "sensors/+" }, "0e1220000873656e736f72732f2b"],
  [{ cmd: "suback", qos: 1, topicId: 0, messageId: 8, returnCode: 0 }, "0813200000000800"],
  [{ cmd: "pingreq", clientId: "" }, "0216"],
  [{ cmd: "pingreq", clientId: "node-10" }, "09166e6f64652d3130"],
  [{ cmd: "pingresp" }, "0217"],
  [{ cmd: "disconnect", durationS: 600 }, "04180258"],
];

describe("an MQTT-SN packet", () => {
  it.each(GOLDEN)("%j matches the bytes of mqttsn-packet", (packet, hex) => {
    const bytes = encodeSn(packet);
    expect(Buffer.from(bytes).toString("hex")).toBe(hex);
    expect(decodeSn(bytes)).toEqual(packet);
  });

  it("uses the three-byte Length field above 255 bytes (§5.2.1)", () => {
    // With the 7-byte PUBLISH header, a payload of 248 bytes makes exactly 255.
    for (const size of [248, 249, 1000]) {
      const packet = { ...publish, topicKind: "registered", payload: new Uint8Array(size).fill(7) };
      const bytes = encodeSn(packet);
      expect(bytes.length).toBe(size + (size > 248 ? 9 : 7));
      expect(decodeSn(bytes)).toEqual(packet);
    }
  });

  it("writes the long Length field as 1 and a big-endian word", () => {
    const bytes = encodeSn({ ...publish, topicKind: "registered", payload: new Uint8Array(1000) });
    expect([...bytes.subarray(0, 4)]).toEqual([0x01, 0x03, 0xf1, 0x0c]);
  });

  it.each([
    { cmd: "connect", clientId: "a", durationS: 0, cleanSession: true },
    { cmd: "connack", returnCode: 1 },
    { cmd: "register", topicId: 65_535, messageId: 65_535, topic: "a" },
    { ...publish, topicKind: "registered", payload: new Uint8Array(0) },
    { cmd: "subscribe", messageId: 1, qos: -1, topic: "a" },
    { cmd: "disconnect", durationS: undefined },
    { cmd: "disconnect", durationS: 0 },
  ])("survives a round trip at its shortest: %j", (packet) => {
    expect(decodeSn(encodeSn(packet))).toEqual(packet);
  });

  it.each([
    { fault: "no bytes", hex: "" },
    { fault: "a long Length field and no type", hex: "010003" },
    { fault: "more bytes than its Length field states", hex: "021661" },
    { fault: "an unsupported type", hex: "0200" },
    { fault: "a CONNECT without a client ID", hex: "060404010258" },
    { fault: "a CONNECT of another protocol", hex: "07040402025861" },
    { fault: "invalid UTF-8 in CONNECT", hex: "070404010258ff" },
    { fault: "a CONNACK without a return code", hex: "0205" },
    { fault: "a surplus byte in CONNACK", hex: "04050000" },
    { fault: "a REGISTER without a topic", hex: "060a00000007" },
    { fault: "invalid UTF-8 in REGISTER", hex: "070a00000007ff" },
    { fault: "a short REGACK", hex: "060b02010007" },
    { fault: "a surplus byte in REGACK", hex: "080b020100070000" },
    { fault: "a short PUBLISH", hex: "060c00020100" },
    { fault: "QoS 2 in PUBLISH", hex: "070c4002010000" },
    { fault: "a short topic name in PUBLISH", hex: "070c0202010000" },
    { fault: "a short PUBACK", hex: "060d02010007" },
    { fault: "a surplus byte in PUBACK", hex: "080d020100070000" },
    { fault: "a SUBSCRIBE without a topic", hex: "0512200008" },
    { fault: "QoS 2 in SUBSCRIBE", hex: "061240000861" },
    { fault: "a predefined topic in SUBSCRIBE", hex: "061221000861" },
    { fault: "invalid UTF-8 in SUBSCRIBE", hex: "0612200008ff" },
    { fault: "a short SUBACK", hex: "07132000000008" },
    { fault: "a surplus byte in SUBACK", hex: "091320000000080000" },
    { fault: "QoS 2 in SUBACK", hex: "0813400000000800" },
    { fault: "invalid UTF-8 in PINGREQ", hex: "0316ff" },
    { fault: "a surplus byte in PINGRESP", hex: "031700" },
    { fault: "half a duration in DISCONNECT", hex: "031802" },
    { fault: "a surplus byte in DISCONNECT", hex: "0518025800" },
  ])("is rejected with $fault", ({ hex }) => {
    expect(decodeSn(fromHex(hex))).toBeUndefined();
  });

  it.each([
    { hex: "0217", name: "MQTT-SN PINGRESP" },
    { hex: "070c0002010000", name: "MQTT-SN PUBLISH" },
    { hex: "070c2002010001", name: "MQTT-SN PUBLISH 1" },
    { hex: "070ca00201012c", name: "MQTT-SN PUBLISH 300 (DUP)" },
    { hex: "0200", name: undefined },
  ])("$hex is named $name in traces", ({ hex, name }) => {
    expect(snName(fromHex(hex))).toBe(name);
  });

  it("is decoded from damaged bytes without throwing, and rejected if truncated", async () => {
    const valid = fc.constantFrom(...GOLDEN.map(([, hex]) => fromHex(hex)));
    const withCorrectLength = damaged(valid).map((bytes) => Uint8Array.of(bytes.length, ...bytes.subarray(1)));
    await assertProperty(
      ["the bytes decode", "the bytes are rejected despite a correct length"],
      fc.property(fc.oneof(damagedOrGarbage(valid, 30), withCorrectLength), (bytes) => {
        const packet = decodeSn(bytes);
        reach("the bytes decode", packet !== undefined);
        reach("the bytes are rejected despite a correct length", packet === undefined && bytes[0] === bytes.length);
        if (packet === undefined) return;
        expect(decodeSn(encodeSn(packet))).toEqual(packet);
        expect(decodeSn(bytes.subarray(0, -1))).toBeUndefined();
      }),
      { numRuns: 300 },
    );
  });
});
