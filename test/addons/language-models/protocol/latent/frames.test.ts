/**
 * The latent-stream protocol sends a model's hidden state as a stream of frames. In a `Pair`, node 1 sends one state per `sample()` to the
 * gateway, node 0. Stream 0 carries the handshake; `seal` turns on encryption.
 */
import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { decodeFrame, readHeader } from "../../../../../sim/protocol/resonance/vframe/decode.ts";
import { Pair, protocolOf, SETTINGS } from "./pair.ts";

const isData = (frame: Uint8Array) => readHeader(frame).streamId !== 0;
const delivered = ({ hosts }: Pair) => hosts[0].deliveries.map(({ origin, timestampMs }) => `${origin}/${timestampMs}`);

describe("frames", () => {
  it("never exceed the maximum frame size, for any settings", () => {
    const anyForm = fc.record({
      ...{ frame: fc.integer({ min: 640, max: 3000 }), tokens: fc.integer({ min: 1, max: 20 }) },
      parity: fc.constantFrom("none" as const, { data: 4, parity: 2 }, { data: 200, parity: 56 }),
      ...{ seal: fc.boolean(), compress: fc.boolean(), state: fc.constantFrom("think" as const, "cache" as const) },
    });
    fc.assert(
      fc.property(anyForm, (settings) => {
        const pair = new Pair(protocolOf(settings));
        pair.sample();
        pair.run();
        expect(delivered(pair).length).toBe(1);
        const longest = Math.max(...pair.transmitted.map(({ frame }) => frame.length));
        expect(longest).toBeLessThanOrEqual(settings.frame);
        const elements = SETTINGS.dimensions * settings.tokens;
        if (!settings.seal && !settings.compress && settings.parity === "none" && elements * 2 > settings.frame)
          expect(longest).toBeGreaterThan(settings.frame - 8);
      }),
      { numRuns: 40 },
    );
  });

  it("of several streams are interleaved round-robin", () => {
    const pair = new Pair(protocolOf({ streams: 3 }));
    for (let n = 0; n < 3; n++) pair.sample();
    pair.run();
    const ids = pair.transmitted.flatMap(({ to, frame }) =>
      to === 0 && isData(frame) ? [readHeader(frame).streamId] : [],
    );
    expect(ids.slice(0, 6)).toEqual([1, 2, 3, 1, 2, 3]);
  });

  it("stay interleaved to the end if streams are discarded once sent", () => {
    const pair = new Pair(protocolOf({ streams: 3, retransmit: false }));
    for (let n = 0; n < 3; n++) pair.sample();
    pair.run();
    const ids = pair.transmitted.flatMap(({ frame }) => (isData(frame) ? [readHeader(frame).streamId] : []));
    expect(ids).toEqual(ids.map((_, n) => (n % 3) + 1));
    expect(delivered(pair).length).toBe(3);
  });

  it("carry the state: float16 values in a Think, keys and values in a Cache", () => {
    for (const state of ["think", "cache"] as const) {
      const pair = new Pair(protocolOf({ state, tokens: 1 }));
      pair.sample();
      pair.run();
      const data = pair.transmitted.filter(({ to, frame }) => to === 0 && isData(frame));
      // Frame types: 0 is Think (one slice), 1 is Cache (two slices), and 3 is Sync (control).
      const states = data.map(({ frame }) => decodeFrame(frame)).filter(({ type }) => type !== 3);
      expect(
        states.every(({ type, slices }) => type === (state === "think" ? 0 : 1) && slices.length === type + 1),
      ).toBe(true);
      const bytes = states.flatMap(({ slices }) => slices).reduce((sum, { payload }) => sum + payload.length, 0);
      expect(bytes).toBe(2 * SETTINGS.dimensions);
    }
  });
});
