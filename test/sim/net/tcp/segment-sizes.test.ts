/** `longest` is the MSS, at most 1,220 bytes (the IPv6 MTU less the IPv6 and TCP headers); `framed` is the data that fits one frame. */
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { fragment } from "../../../../sim/net/sixlowpan/fragmentation.ts";
import { compress } from "../../../../sim/net/sixlowpan/iphc.ts";
import { encodeSegment, FLAG } from "../../../../sim/net/tcp/segment.ts";
import { computeSegmentSizes, tcpWriteCost } from "../../../../sim/net/tcp/segment-sizes.ts";
import { type SendBuffer, takeSegmentPayload } from "../../../../sim/net/tcp/send-buffer.ts";
import { MAX_PAYLOAD_BYTES } from "../../../../sim/radio/ieee802154/standard.ts";
import { createMedium } from "../../../../sim/radio/medium-factory.ts";
import { PLAIN, worldOf } from "../../../support/worlds.ts";

const radio = ({ queueFrames }: { queueFrames: number }) => ({ payloadBytes: MAX_PAYLOAD_BYTES, queueFrames });

/** The number of fragments of a segment between two relays. */
function framesOf(dataBytes: number): number {
  const fields = { sourcePort: 1, destinationPort: 2, seq: 0, ack: 0, flags: FLAG.ack, window: 0, mss: 0 };
  const payload = encodeSegment({ ...fields, payload: new Uint8Array(dataBytes) }, 1, 2);
  return fragment(compress({ kind: "tcp", source: 1, destination: 2, hopLimit: 63, payload }), MAX_PAYLOAD_BYTES, 0)
    .length;
}

describe("TCP segment sizes", () => {
  it("over radio: 88 bytes fit a frame, and the longest segment leaves one slot of the queue free", () => {
    expect(computeSegmentSizes(radio({ queueFrames: 1024 }))).toEqual({ longest: 1220, framed: 88 });
    const configuredMss = 60;
    expect(computeSegmentSizes(radio({ queueFrames: 1024 }), configuredMss)).toEqual({ longest: 60, framed: 88 });
    for (const queueFrames of [3, 4, 8, 12]) {
      const { longest } = computeSegmentSizes(radio({ queueFrames }));
      expect(framesOf(longest)).toBe(queueFrames - 1);
      expect(framesOf(longest + 1)).toBe(queueFrames);
    }
    for (const queueFrames of [1, 2]) expect(computeSegmentSizes(radio({ queueFrames })).longest).toBe(88);
  });

  it("over abstract links are not limited by a frame size", () => {
    expect(computeSegmentSizes(createMedium(worldOf(PLAIN).medium))).toEqual({
      longest: 1220,
      framed: Number.POSITIVE_INFINITY,
    });
  });
});

describe("the predicted cost of a write", () => {
  it("matches the frame count of 6LoWPAN fragmentation", () => {
    const sizes = computeSegmentSizes(radio({ queueFrames: 1024 }));
    for (let bytes = 1; bytes <= 1220; bytes++)
      expect(tcpWriteCost(bytes, sizes), `${bytes} bytes`).toEqual({ segments: 1, frames: framesOf(bytes) });
  });

  it("is two segments for a write just above the MSS", () => {
    const configuredMss = 88;
    expect(tcpWriteCost(94, computeSegmentSizes(radio({ queueFrames: 8 }), configuredMss))).toEqual({
      segments: 2,
      frames: 2,
    });
  });
});

describe("the payload of the next segment", () => {
  const writes = (...lengths: number[]): SendBuffer => lengths.map((length, i) => new Uint8Array(length).fill(i + 1));
  /** The lengths of successive segments. */
  const segments = (unsent: SendBuffer, { longest = 1220 } = {}): number[] => {
    if (unsent.length === 0) return [];
    const [data, left] = takeSegmentPayload(unsent, { longest, framed: 88 });
    return [data.length, ...segments(left, { longest })];
  };

  it("is one long write, or short writes coalesced up to one frame", () => {
    expect(segments(writes(94, 94, 94))).toEqual([94, 94, 94]);
    expect(segments(writes(40, 40, 40))).toEqual([88, 32]);
    expect(segments(writes(40, 94))).toEqual([88, 46]);
    expect(segments(writes(1300, 10))).toEqual([1220, 88, 2]);
    expect(segments(writes(94), { longest: 50 })).toEqual([50, 44]);
  });

  it("is never empty, and successive payloads carry all written bytes in order", async () => {
    const lengths = fc.array(fc.integer({ min: 1, max: 300 }), { minLength: 1, maxLength: 8 });
    await fc.assert(
      fc.property(
        lengths,
        fc.integer({ min: 1, max: 400 }),
        fc.integer({ min: 1, max: 400 }),
        (all, longest, framed) => {
          let left = writes(...all);
          const expected = left.flatMap((bytes) => [...bytes]);
          const sent: number[] = [];
          while (left.length > 0) {
            const [data, rest] = takeSegmentPayload(left, { longest, framed });
            expect(data.length).toBeGreaterThan(0);
            expect(data.length).toBeLessThanOrEqual(longest);
            sent.push(...data);
            left = rest;
          }
          expect(sent).toEqual(expected);
        },
      ),
    );
  });
});
