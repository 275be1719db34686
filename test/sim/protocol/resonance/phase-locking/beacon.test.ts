/** The beacon of phase locking carries the sender's cycle count. Its space hash is derived from the period, in µs. */
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import {
  BeaconCodec,
  BeaconCodecs,
  beaconSpaceHash,
  decodeBeacon,
  encodeBeacon,
  looksLikeBeacon,
} from "../../../../../sim/protocol/resonance/phase-locking/beacon.ts";
import { encodeEvent } from "../../../../../sim/protocol/resonance/semantic-event.ts";
import { decodeFrame } from "../../../../../sim/protocol/resonance/v-frames/decode.ts";
import { encodeFrame } from "../../../../../sim/protocol/resonance/v-frames/encode.ts";
import { FrameError } from "../../../../../sim/protocol/resonance/v-frames/frame-error.ts";
import { heart, think } from "../../../../../sim/protocol/resonance/v-frames/message.ts";
import { byteSlice, f16Slice } from "../../../../../sim/protocol/resonance/v-frames/tensor.ts";
import { damaged } from "../../../../support/damaged-bytes.ts";
import { assertProperty, reach } from "../../../../support/properties.ts";

const SPACE = beaconSpaceHash(125_000);
const BEACON = { cycles: 3.25, wantsReply: false, ordinal: 7 };
const head = { streamId: 0, frameSeq: 0n, spaceHash32: SPACE, modality: 4 } as const;

describe("a beacon", () => {
  it("round-trips to 2⁻³² of a cycle, in 56 bytes including room for a timestamp", async () => {
    await assertProperty(
      ["the count has whole cycles and a fraction", "the encoding rounds the count"],
      fc.property(
        // Most doubles are tiny, so the second generator draws whole cycles and a fraction.
        fc.oneof(
          fc.double({ min: 0, max: 2 ** 32 - 1, noNaN: true }),
          fc.nat(2 ** 32 - 2).map((whole) => whole + 1 / 3),
        ),
        fc.boolean(),
        fc.nat(),
        (cycles, wantsReply, ordinal) => {
          const frame = encodeBeacon({ cycles, wantsReply, ordinal }, SPACE);
          const back = decodeBeacon(frame, SPACE);
          reach("the count has whole cycles and a fraction", cycles > 1 && !Number.isInteger(cycles));
          reach("the encoding rounds the count", back.cycles !== cycles);
          expect(back).toMatchObject({ wantsReply, ordinal });
          expect(cycles - back.cycles).toBeGreaterThanOrEqual(0);
          expect(cycles - back.cycles).toBeLessThanOrEqual(2 ** -32);
          expect(frame).toHaveLength(56);
        },
      ),
    );
  });

  it("is distinguished from an event by its first byte", () => {
    const event = encodeEvent({ nodeId: "a", timestampMs: 1, vector: new Uint8Array(1), dimensions: 5, ttl: 1 });
    expect(looksLikeBeacon(encodeBeacon({ ...BEACON, cycles: 0 }, SPACE))).toBe(true);
    expect([event, new Uint8Array(0)].map(looksLikeBeacon)).toEqual([false, false]);
  });

  it("of another period is refused", () => {
    const frame = encodeBeacon(BEACON, beaconSpaceHash(100_000));
    expect(() => decodeBeacon(frame, SPACE)).toThrow(expect.objectContaining({ fault: "space-mismatch" }));
  });

  it.each([
    ["a heartbeat", heart()],
    ["a state of two float16 values", think(f16Slice([1, 2]))],
  ])("is not decoded from %s", (_, message) => {
    expect(() => decodeBeacon(encodeFrame({ ...head, ...message }), SPACE)).toThrow(
      expect.objectContaining({ fault: "bad-message" }),
    );
  });

  it("throws only FrameError if corrupted or truncated", async () => {
    const frame = encodeBeacon(BEACON, SPACE);
    const changed = damaged(fc.constant(frame)).filter((bytes) => Buffer.compare(bytes, frame) !== 0);
    await assertProperty(
      ["the damage keeps the length", "the beacon is too short"],
      fc.property(changed, (bytes) => {
        reach("the damage keeps the length", bytes.length === frame.length);
        reach("the beacon is too short", bytes.length < frame.length);
        expect(() => decodeBeacon(bytes, SPACE)).toThrow(FrameError);
      }),
    );
  });

  it("with a damaged payload and a valid CRC decodes exactly if the length is right", async () => {
    const beacons = fc.constantFrom(BEACON, { ...BEACON, clock: { us: 5e6, rate: -20e-6 } });
    const payloads = beacons.map((beacon) => decodeFrame(encodeBeacon(beacon, SPACE)).slices[0].payload);
    const intact = decodeFrame(encodeBeacon(BEACON, SPACE));
    const codec = new BeaconCodec(125_000);
    await assertProperty(
      ["the payload decodes", "the payload is rejected"],
      fc.property(damaged(payloads), (payload) => {
        const outcome = codec.decodeOrError(encodeFrame({ ...intact, slices: [byteSlice(payload)] }));
        reach(outcome instanceof FrameError ? "the payload is rejected" : "the payload decodes");
        // A payload has 13 bytes, or 19 with a clock.
        if (payload.length === 13 || payload.length === 19) expect(outcome).toMatchObject({ ordinal: BEACON.ordinal });
        else expect(outcome).toMatchObject({ fault: "bad-message" });
      }),
    );
  });

  it("is decoded once for all receivers", () => {
    const spaces = new BeaconCodecs();
    const frame = encodeBeacon(BEACON, spaces.of(125_000).hash);
    expect(spaces.of(125_000)).toBe(spaces.of(125_000));
    expect(spaces.of(125_000).decodeOrError(frame)).toBe(spaces.of(125_000).decodeOrError(frame));
    expect(new BeaconCodec(1).decodeOrError(frame)).toBeInstanceOf(FrameError);
  });
});
