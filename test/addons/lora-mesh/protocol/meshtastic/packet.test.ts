import * as fc from "fast-check";
import protobuf from "protobufjs/minimal.js";
import { describe, expect, it } from "vitest";
import {
  decodePacket,
  decodeReading,
  encodePacket,
  encodeReading,
  HEADER_BYTES,
  HOPS_MAX,
  PAYLOAD_BYTES_MAX,
  PORT,
  relayedCopy,
} from "../../../../../src/addons/lora-mesh/protocol/meshtastic/packet.ts";
import { damagedOrGarbage } from "../../../../support/damaged-bytes.ts";
import { assertProperty, reach } from "../../../../support/properties.ts";

const hops = fc.integer({ min: 0, max: HOPS_MAX });
const number = fc.integer({ min: 1, max: 2 ** 32 - 1 });
const draft = fc.record({
  from: number,
  id: number,
  hopLimit: hops,
  hopStart: hops,
  port: fc.constantFrom(...Object.values(PORT)),
  payload: fc.uint8Array({ maxLength: PAYLOAD_BYTES_MAX }),
});

describe("a packet", () => {
  it("round-trips, with 22 or 23 bytes of overhead", async () => {
    await fc.assert(
      fc.property(draft, (fields) => {
        const frame = encodePacket(fields);
        expect(decodePacket(frame)).toMatchObject(fields);
        // The payload's length is a protobuf varint, which takes a second byte from 128.
        expect(frame.length - fields.payload.length).toBe(HEADER_BYTES + (fields.payload.length < 128 ? 6 : 7));
        expect(frame.length).toBeLessThanOrEqual(255);
      }),
    );
  });

  it("changes only its hop limit when relayed", () => {
    const packet = decodePacket(
      encodePacket({ from: 7, id: 9, hopLimit: 3, hopStart: 3, port: 1, payload: new Uint8Array(5) }),
    )!;
    expect(decodePacket(relayedCopy(packet))).toEqual({ ...packet, hopLimit: 2 });
    expect(relayedCopy(packet)).toBe(relayedCopy(packet));
    expect(() => relayedCopy({ ...packet, hopLimit: 0 })).toThrow(RangeError);
  });

  it("is decoded as undefined from malformed input, without throwing", async () => {
    await assertProperty(
      ["the bytes decode", "the bytes are refused"],
      fc.property(damagedOrGarbage(draft.map(encodePacket), 300), (bytes) => {
        const packet = decodePacket(bytes);
        reach(packet === undefined ? "the bytes are refused" : "the bytes decode");
        if (bytes.length < HEADER_BYTES || bytes.length > 255) expect(packet).toBeUndefined();
      }),
    );
    const whole = encodePacket({ from: 7, id: 9, hopLimit: 3, hopStart: 3, port: 1, payload: new Uint8Array(5) });
    expect(decodePacket(whole.slice(0, -4))).toBeUndefined();
    expect(decodePacket(whole.with(4, 0))).toBeUndefined();
  });
});

describe("a reading", () => {
  it("is encoded as the Telemetry protobuf", () => {
    const reading = { timeS: 1_767_225_600, value: 21.5 };
    // Protobuf tags: 13 is field 1 with 32 bits, and 26 is field 3, a nested message.
    const telemetry = protobuf.Writer.create().uint32(13).fixed32(reading.timeS);
    telemetry.uint32(26).fork().uint32(13).float(reading.value).ldelim();
    expect([...encodeReading(reading)]).toEqual([...telemetry.finish()]);
  });

  it("is decoded as undefined from zeros, NaN or a truncated payload, and damaged bytes cause no exception", async () => {
    const readings = fc.record({ timeS: number, value: fc.float() }).map(encodeReading);
    await assertProperty(
      ["the bytes decode", "the bytes are refused"],
      fc.property(damagedOrGarbage(readings, 40), (bytes) => {
        const reading = decodeReading(bytes);
        reach(reading === undefined ? "the bytes are refused" : "the bytes decode");
        if (reading !== undefined) expect(decodeReading(encodeReading(reading))).toEqual(reading);
      }),
    );
    expect(decodeReading(new Uint8Array(28))).toBeUndefined();
    expect(decodeReading(encodeReading({ timeS: 5, value: Number.NaN }))).toBeUndefined();
    expect(decodeReading(encodeReading({ timeS: 5, value: 2 }).slice(0, 10))).toBeUndefined();
  });
});
