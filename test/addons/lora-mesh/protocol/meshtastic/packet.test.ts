import fc from "fast-check";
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
  it("says what was written, in 22 to 24 bytes around its payload", () => {
    fc.assert(
      fc.property(draft, (said) => {
        const frame = encodePacket(said);
        expect(decodePacket(frame)).toMatchObject(said);
        expect(frame.length - said.payload.length).toBe(HEADER_BYTES + (said.payload.length < 128 ? 6 : 7));
        expect(frame.length).toBeLessThanOrEqual(255);
      }),
    );
  });

  it("keeps everything but a hop when it is passed on", () => {
    const packet = decodePacket(
      encodePacket({ from: 7, id: 9, hopLimit: 3, hopStart: 3, port: 1, payload: new Uint8Array(5) }),
    )!;
    expect(decodePacket(relayedCopy(packet))).toEqual({ ...packet, hopLimit: 2 });
    expect(relayedCopy(packet)).toBe(relayedCopy(packet));
    expect(() => relayedCopy({ ...packet, hopLimit: 0 })).toThrow(RangeError);
  });

  it("is found in no garbage that lacks it, and never throws", () => {
    fc.assert(
      fc.property(fc.uint8Array({ maxLength: 300 }), (bytes) => {
        const packet = decodePacket(bytes);
        if (bytes.length < HEADER_BYTES || bytes.length > 255) expect(packet).toBeUndefined();
      }),
    );
    const whole = encodePacket({ from: 7, id: 9, hopLimit: 3, hopStart: 3, port: 1, payload: new Uint8Array(5) });
    expect(decodePacket(whole.slice(0, -4))).toBeUndefined();
    expect(decodePacket(whole.with(4, 0))).toBeUndefined();
  });
});

describe("a reading", () => {
  it("is telemetry as its protobufs have it", () => {
    const reading = { timeS: 1_767_225_600, value: 21.5 };
    const telemetry = protobuf.Writer.create().uint32(13).fixed32(reading.timeS);
    telemetry.uint32(26).fork().uint32(13).float(reading.value).ldelim();
    expect([...encodeReading(reading)]).toEqual([...telemetry.finish()]);
  });

  it("is none where a payload holds something else", () => {
    fc.assert(fc.property(fc.uint8Array({ maxLength: 40 }), (bytes) => void decodeReading(bytes)));
    expect(decodeReading(new Uint8Array(28))).toBeUndefined();
    expect(decodeReading(encodeReading({ timeS: 5, value: Number.NaN }))).toBeUndefined();
    expect(decodeReading(encodeReading({ timeS: 5, value: 2 }).slice(0, 10))).toBeUndefined();
  });
});
