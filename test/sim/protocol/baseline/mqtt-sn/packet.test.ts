import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { decodeSn, encodeSn } from "../../../../../sim/protocol/baseline/mqtt-sn/packet.ts";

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

  it("is decoded from arbitrary bytes without throwing, and rejected if truncated", () => {
    const seed = fc.constantFrom(...GOLDEN.map(([, hex]) => Buffer.from(hex, "hex")));
    const damaged = fc.tuple(seed, fc.nat(40), fc.nat(255)).map(([bytes, at, value]) => {
      const copy = Uint8Array.from(bytes);
      copy[at % copy.length] = value;
      return copy;
    });
    fc.assert(
      fc.property(fc.oneof(damaged, fc.uint8Array({ maxLength: 30 })), (bytes) => {
        const packet = decodeSn(bytes);
        if (packet !== undefined) expect(decodeSn(encodeSn(packet))).toEqual(packet);
        if (packet !== undefined) expect(decodeSn(bytes.subarray(0, -1))).toBeUndefined();
      }),
    );
  });
});
