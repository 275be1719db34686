import fc from "fast-check";
import { describe, expect, it } from "vitest";
import {
  decodeAck,
  decodePacket,
  decodePathReturn,
  decodeReading,
  encodeAck,
  encodeAdvert,
  encodePacket,
  encodePathReturn,
  encodeReading,
  encodeText,
  type MeshCorePacket,
  PATH_MAX,
  PAYLOAD_BYTES_MAX,
  TYPE,
  withPath,
} from "../../../../../src/addons/lora-mesh/protocol/meshcore/packet.ts";

const paths = fc.array(fc.integer({ min: 0, max: 255 }), { maxLength: PATH_MAX });
const draft = fc.record({
  route: fc.constantFrom("flood" as const, "direct" as const),
  type: fc.integer({ min: 0, max: 15 }),
  path: paths,
  payload: fc.uint8Array({ maxLength: PAYLOAD_BYTES_MAX }),
});

function roundTrip(type: number, payload: Uint8Array): MeshCorePacket {
  return decodePacket(encodePacket({ route: "flood", type, path: [], payload }))!;
}

describe("a packet", () => {
  it("round-trips, and changes only its path when the path is replaced", () => {
    fc.assert(
      fc.property(draft, paths, (fields, path) => {
        const packet = decodePacket(encodePacket(fields))!;
        expect(packet).toMatchObject(fields);
        const other = decodePacket(withPath(packet, path).slice())!;
        expect(other).toEqual({ ...packet, path });
      }),
    );
  });

  it("rejects malformed input without throwing on decode, and an over-long path on encode", () => {
    fc.assert(
      fc.property(fc.uint8Array({ maxLength: 300 }), (bytes) => {
        const packet = decodePacket(bytes);
        if (packet === undefined) return;
        // Two bytes hold the header and the path length.
        expect(packet.path.length + packet.payload.length + 2).toBe(bytes.length);
        for (const read of [decodeReading, decodeAck, decodePathReturn]) read(packet);
      }),
    );
    expect([[], [9], [9, 1], [0xc9, 0], [9, 0x41]].map((bytes) => decodePacket(Uint8Array.from(bytes)))).toEqual(
      Array(5).fill(undefined),
    );
    expect(() =>
      encodePacket({ route: "flood", type: 1, path: Array(64).fill(1), payload: new Uint8Array(0) }),
    ).toThrow(RangeError);
  });
});

describe("payloads", () => {
  const reading = { from: 77, timeS: 1_767_225_600, value: 21.5, attempt: 2 };

  it("have the length of their encrypted form", () => {
    // A header of 4 bytes (to a node, here 255) or 3 bytes (to the channel), then cipher blocks of 16 bytes.
    expect(encodeReading(reading, 255)).toHaveLength(4 + 16);
    expect(encodeReading(reading, undefined)).toHaveLength(3 + 16);
    expect(encodePathReturn({ path: [1, 2], extra: { ack: 5 } }, 9)).toHaveLength(4 + 16);
    expect(encodePathReturn({ path: Array(11).fill(1), extra: { ack: 5 } }, 9)).toHaveLength(4 + 32);
    expect(encodeText(77, 1, 30)).toHaveLength(3 + 48);
    // Key, time and signature take 100 bytes; the rest is limited to 32.
    expect(encodeAdvert(77, "a name that is longer than fits", 1)).toHaveLength(100 + 32);
  });

  it("round-trip", () => {
    expect(decodeReading(roundTrip(TYPE.text, encodeReading(reading, 255)))).toEqual(reading);
    expect(decodeReading(roundTrip(TYPE.groupData, encodeReading(reading, undefined)))).toEqual(reading);
    expect(decodeAck(roundTrip(TYPE.ack, encodeAck(4_000_000_000)))).toBe(4_000_000_000);
    for (const extra of [{ ack: 0 }, { from: 77 }]) {
      const pathReturn = { path: [3, 200], extra };
      expect(decodePathReturn(roundTrip(TYPE.path, encodePathReturn(pathReturn, 9)))).toEqual(pathReturn);
    }
  });
});
