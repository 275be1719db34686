import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { decodeFrame, encodeFrame, OVERHEAD_BYTES } from "../../../../../sim/protocol/baseline/lorawan/frame.ts";
import { damagedOrGarbage } from "../../../../support/damaged-bytes.ts";
import { assertProperty, reach } from "../../../../support/properties.ts";

const up = { direction: "up", isConfirmed: false, device: 0x49be7df1, acknowledges: false, port: 1 } as const;
const bytesOf = (hex: string) => Uint8Array.from(Buffer.from(hex, "hex"));

/** Frames in the README and tests of lora-packet, a codec by Anthony Kirby, with their integrity codes. */
const GOLDEN = [
  [{ ...up, counter: 2, payload: bytesOf("95437876") }, "40f17dbe490002000195437876", "2b11ff0d"],
  [{ ...up, counter: 3, payload: bytesOf("") }, "40f17dbe4900030001", "2a3518af"],
  [
    { ...up, direction: "down", acknowledges: true, counter: 2, payload: bytesOf("") },
    "60f17dbe4920020001",
    "f9d65d27",
  ],
] as const;

const frames = fc.record({
  direction: fc.constantFrom("up", "down"),
  isConfirmed: fc.boolean(),
  device: fc.integer({ min: 0, max: 0xffff_ffff }),
  acknowledges: fc.boolean(),
  counter: fc.nat(65_535),
  port: fc.nat(255),
  payload: fc.uint8Array({ maxLength: 242 }),
});

describe("a LoRaWAN frame", () => {
  it.each(GOLDEN)("%j matches the bytes of lora-packet, except for the MIC", (frame, hex, integrity) => {
    expect(Buffer.from(encodeFrame(frame)).toString("hex")).toBe(`${hex}00000000`);
    expect(decodeFrame(bytesOf(hex + integrity))).toEqual(frame);
  });

  it("round-trips, with 13 bytes of overhead", async () => {
    await fc.assert(
      fc.property(frames, (frame) => {
        const bytes = encodeFrame(frame);
        expect(bytes.length).toBe(OVERHEAD_BYTES + frame.payload.length);
        expect(decodeFrame(bytes)).toEqual(frame);
      }),
    );
  });

  it("is one byte shorter as a bare acknowledgement", () => {
    const frame = { ...up, direction: "down", port: undefined, acknowledges: true, counter: 9, payload: bytesOf("") };
    // Without a payload there is no FPort.
    expect(encodeFrame(frame)).toHaveLength(12);
    expect(decodeFrame(encodeFrame(frame))).toEqual(frame);
  });

  it("is decoded with MAC commands in FOpts", () => {
    // Three bytes of FOpts, then port 5 and a payload of one byte.
    expect(decodeFrame(bytesOf("40f17dbe4903070003020105aa00000000"))).toEqual({
      ...up,
      counter: 7,
      options: bytesOf("030201"),
      port: 5,
      payload: bytesOf("aa"),
    });
  });

  it("is decoded from arbitrary bytes without throwing", async () => {
    const golden = fc.constantFrom(...GOLDEN.map(([, hex, integrity]) => bytesOf(hex + integrity)));
    await assertProperty(
      ["the bytes decode", "the bytes are refused"],
      fc.property(damagedOrGarbage(fc.oneof(golden, frames.map(encodeFrame)), 30), (bytes) => {
        const frame = decodeFrame(bytes);
        reach(frame === undefined ? "the bytes are refused" : "the bytes decode");
        if (bytes.length < 12) expect(frame).toBeUndefined();
        if (frame !== undefined) expect(decodeFrame(encodeFrame(frame))).toEqual(frame);
      }),
    );
  });

  it("is not decoded from a Join-Request, another major version, or truncated FOpts", () => {
    for (const hex of [
      "0039363463336913aa05693574323831338ef1c1d5ec6c",
      "41f17dbe49000200012b11ff0d",
      "40f17dbe490f0200012b11ff0d",
    ])
      expect(decodeFrame(bytesOf(hex))).toBeUndefined();
  });
});
