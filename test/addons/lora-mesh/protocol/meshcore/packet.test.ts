/** MeshCore's packet format: a header byte, the path's length, the path (one byte per repeater), and the payload. */
import * as fc from "fast-check";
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
import { damagedOrGarbage } from "../../../../support/damaged-bytes.ts";
import { assertProperty, reach } from "../../../../support/properties.ts";

const paths = fc.array(fc.integer({ min: 0, max: 255 }), { maxLength: PATH_MAX });
const draft = fc.record({
  route: fc.constantFrom("flood" as const, "direct" as const),
  type: fc.integer({ min: 0, max: 15 }),
  path: paths,
  payload: fc.uint8Array({ maxLength: PAYLOAD_BYTES_MAX }),
});

const reading = { from: 77, timeS: 1_767_225_600, value: 21.5, attempt: 2 };
const [TO_NODE, TO_CHANNEL] = [255, undefined];
const content = fc.constantFrom(
  { type: TYPE.text, payload: encodeReading(reading, TO_NODE) },
  { type: TYPE.groupData, payload: encodeReading(reading, TO_CHANNEL) },
  { type: TYPE.ack, payload: encodeAck(5) },
  { type: TYPE.path, payload: encodePathReturn({ path: [3, 200], extra: { ack: 5 } }, TO_NODE) },
);
/** Valid packets with a payload that one of the decoders reads. */
const frames = fc.tuple(draft, content).map(([fields, typed]) => encodePacket({ ...fields, ...typed }));

function roundTrip(type: number, payload: Uint8Array): MeshCorePacket {
  return decodePacket(encodePacket({ route: "flood", type, path: [], payload }))!;
}

describe("a packet", () => {
  it("round-trips, and changes only its path when the path is replaced", async () => {
    await fc.assert(
      fc.property(draft, paths, (fields, path) => {
        const packet = decodePacket(encodePacket(fields))!;
        expect(packet).toMatchObject(fields);
        const other = decodePacket(withPath(packet, path).slice())!;
        expect(other).toEqual({ ...packet, path });
      }),
    );
  });

  it("rejects malformed input without throwing on decode, and an over-long path on encode", async () => {
    await assertProperty(
      ["the bytes decode", "the bytes are refused", "the payload decodes"],
      fc.property(damagedOrGarbage(frames, 300), (bytes) => {
        const packet = decodePacket(bytes);
        reach(packet === undefined ? "the bytes are refused" : "the bytes decode");
        if (packet === undefined) return;
        // Two bytes hold the header and the path length.
        expect(packet.path.length + packet.payload.length + 2).toBe(bytes.length);
        for (const read of [decodeReading, decodeAck, decodePathReturn])
          reach("the payload decodes", read(packet) !== undefined);
      }),
    );
    const truncated = [[], [9], [9, 1]];
    const unsupported = [
      [0xc9, 0],
      [9, 0x41],
    ];
    for (const bytes of [...truncated, ...unsupported]) expect(decodePacket(Uint8Array.from(bytes))).toBeUndefined();
    expect(() =>
      encodePacket({ route: "flood", type: 1, path: Array(64).fill(1), payload: new Uint8Array(0) }),
    ).toThrow(RangeError);
  });
});

describe("payloads", () => {
  it("have the length of their encrypted form", () => {
    // A header of 4 bytes (to a node) or 3 bytes (to the channel), then cipher blocks of 16 bytes.
    expect(encodeReading(reading, TO_NODE)).toHaveLength(4 + 16);
    expect(encodeReading(reading, TO_CHANNEL)).toHaveLength(3 + 16);
    expect(encodePathReturn({ path: [1, 2], extra: { ack: 5 } }, TO_NODE)).toHaveLength(4 + 16);
    expect(encodePathReturn({ path: Array(11).fill(1), extra: { ack: 5 } }, TO_NODE)).toHaveLength(4 + 32);
    const [from, serial, textBytes] = [77, 1, 30];
    expect(encodeText(from, serial, textBytes)).toHaveLength(3 + 48);
    // Key, time and signature take 100 bytes; the rest is limited to 32.
    expect(encodeAdvert(from, "a name that is longer than fits", serial)).toHaveLength(100 + 32);
  });

  it("round-trip", () => {
    expect(decodeReading(roundTrip(TYPE.text, encodeReading(reading, TO_NODE)))).toEqual(reading);
    expect(decodeReading(roundTrip(TYPE.groupData, encodeReading(reading, TO_CHANNEL)))).toEqual(reading);
    expect(decodeAck(roundTrip(TYPE.ack, encodeAck(4_000_000_000)))).toBe(4_000_000_000);
    for (const extra of [{ ack: 0 }, { from: 77 }]) {
      const pathReturn = { path: [3, 200], extra };
      expect(decodePathReturn(roundTrip(TYPE.path, encodePathReturn(pathReturn, TO_NODE)))).toEqual(pathReturn);
    }
  });
});
