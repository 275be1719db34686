/** A flight is a frame on its way to its receivers. Its buffer returns to the pool after `references` calls of `release`. */
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { FlightPool } from "../../../sim/net/instant-links.ts";

const [SENDER, MESSAGE_ID] = [7, 3];

/** Each step starts a frame, then ends the in-flight frames at the given indices. */
const anySteps = fc.array(fc.record({ bytes: fc.integer({ min: 1, max: 3 }), ends: fc.array(fc.nat(20)) }), {
  minLength: 1,
  maxLength: 40,
});

it("hands out only free buffers, and reuses those of ended frames", async () => {
  await fc.assert(
    fc.property(anySteps, fc.integer({ min: 1, max: 3 }), (steps, references) => {
      const pool = new FlightPool();
      const inFlight: { flight: number; frame: Uint8Array }[] = [];
      const buffersBySize = [0, 1, 2, 3].map(() => new Set<Uint8Array>());
      const peak = [0, 0, 0, 0];
      for (const { bytes, ends } of steps) {
        const frame = pool.buffer(bytes);
        expect(frame).toHaveLength(bytes);
        expect(inFlight.some((other) => other.frame === frame)).toBe(false);
        inFlight.push({ flight: pool.allocate(SENDER, frame, MESSAGE_ID, references), frame });
        buffersBySize[bytes].add(frame);
        peak[bytes] = Math.max(peak[bytes], inFlight.filter((other) => other.frame.length === bytes).length);
        for (const end of ends) {
          const [ended] = inFlight.splice(end % (inFlight.length + 1), 1);
          if (ended !== undefined) for (let i = 0; i < references; i++) pool.release(ended.flight);
        }
      }
      // For each size, the pool made only as many buffers as were in flight at once.
      expect(buffersBySize.map((set) => set.size)).toEqual(peak);
    }),
  );
});

it("never hands out a buffer that it does not own", () => {
  const pool = new FlightPool();
  const callersBuffer = new Uint8Array(5);
  const references = 1;
  pool.release(pool.allocate(SENDER, callersBuffer, MESSAGE_ID, references));
  expect(pool.buffer(5)).not.toBe(callersBuffer);
});
