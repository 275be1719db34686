import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import {
  decodeSegment,
  decodeSegmentUnchecked,
  encodeSegment,
  type Segment,
  TcpError,
} from "../../../../sim/net/tcp/segment.ts";
import { damagedOrGarbage } from "../../../support/damaged-bytes.ts";
import { assertProperty, reach } from "../../../support/properties.ts";

/** Short addresses, which the TCP checksum covers. */
const [SOURCE, DESTINATION, OTHER_NODE] = [5, 6, 7];

describe("TCP segments", () => {
  const segment = fc.record({
    sourcePort: fc.integer({ min: 0, max: 65_535 }),
    destinationPort: fc.integer({ min: 0, max: 65_535 }),
    seq: fc.integer({ min: 0, max: 4_294_967_295 }),
    ack: fc.integer({ min: 0, max: 4_294_967_295 }),
    flags: fc.integer({ min: 0, max: 63 }),
    window: fc.integer({ min: 0, max: 65_535 }),
    mss: fc.integer({ min: 0, max: 65_535 }),
    payload: fc.uint8Array({ maxLength: 100 }),
  });

  it("round-trip, and are rejected with a flipped bit or a wrong address", async () => {
    await fc.assert(
      fc.property(segment, fc.nat(), fc.integer({ min: 0, max: 7 }), (sent, at, bit) => {
        const bytes = encodeSegment(sent, SOURCE, DESTINATION);
        expect(decodeSegment(bytes, SOURCE, DESTINATION)).toEqual(sent);
        expect(() => decodeSegment(bytes, SOURCE, OTHER_NODE)).toThrow(TcpError);
        bytes[at % bytes.length] ^= 1 << bit;
        expect(() => decodeSegment(bytes, SOURCE, DESTINATION)).toThrow(TcpError);
      }),
    );
  });

  it("have the layout of RFC 9293", () => {
    const syn = { sourcePort: 0xc000, destinationPort: 1883, seq: 0x01020304, ack: 0, flags: 2, window: 2048, mss: 89 };
    const bytes = encodeSegment({ ...syn, payload: new Uint8Array(0) }, 1, 0);
    // Pseudo-header 0x12cb9 + 0x12cb8 + 24 + 6; words c000 075b 0102 0304 6002 0800 0204 0059 sum to 0x135c0. Together
    // 0x25971 + 0x1e + 0x135c0 = 0x38f4f, folded 0x8f52, complement 0x70ad.
    const expected = [0xc0, 0, 0x07, 0x5b, 1, 2, 3, 4, 0, 0, 0, 0, 0x60, 2, 8, 0, 0x70, 0xad, 0, 0, 2, 4, 0, 89];
    expect([...bytes]).toEqual(expected);
  });

  it("decoded from damaged bytes throw only TcpError", async () => {
    // The checksum refuses almost all damage, so only the unchecked decoder gets as far as the header.
    const decoders = [(bytes: Uint8Array) => decodeSegment(bytes, SOURCE, DESTINATION), decodeSegmentUnchecked];
    const encoded = segment.map((sent) => encodeSegment(sent, SOURCE, DESTINATION));
    await assertProperty(
      ["the bytes decode", "the checksum is wrong", "the header does not fit"],
      fc.property(damagedOrGarbage(encoded, 64), (bytes) => {
        for (const decode of decoders) {
          let decoded: Segment;
          try {
            decoded = decode(bytes);
          } catch (error) {
            expect(error).toBeInstanceOf(TcpError);
            reach(error.fault === "bad-checksum" ? "the checksum is wrong" : "the header does not fit");
            continue;
          }
          reach("the bytes decode");
          // Byte 12 states the header's length in words.
          expect(decoded.payload.length).toBe(bytes.length - 4 * (bytes[12] >> 4));
        }
      }),
      { numRuns: 300 },
    );
  });
});
