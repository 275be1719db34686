/**
 * The latent-stream protocol sends a model's hidden state as a stream of frames. In a `Pair`, a sensor node sends one state per `sample()`
 * to the gateway. By default a state has 4 tokens of 512 float16 values. Stream 0 carries the handshake; `seal` turns on encryption.
 */
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { decodeFrame, readHeader } from "../../../../../sim/protocol/resonance/v-frames/decode.ts";
import { Pair, protocolOf, SETTINGS } from "./pair.ts";

const GATEWAY = 0;
const FRAME_TYPE = { think: 0, cache: 1, sync: 3 };
const isData = (frame: Uint8Array) => readHeader(frame).streamId !== 0;
const deliveryCount = ({ hosts }: Pair) => hosts[GATEWAY].deliveries.length;

describe("frames", () => {
  it("never exceed the maximum frame size, for any settings", async () => {
    const anySettings = fc.record({
      frame: fc.integer({ min: 640, max: 3000 }),
      tokens: fc.integer({ min: 1, max: 20 }),
      parity: fc.constantFrom("none" as const, { data: 4, parity: 2 }, { data: 200, parity: 56 }),
      seal: fc.boolean(),
      compress: fc.boolean(),
      state: fc.constantFrom("think" as const, "cache" as const),
    });
    await fc.assert(
      fc.property(anySettings, (settings) => {
        const pair = new Pair(protocolOf(settings));
        pair.sample();
        pair.run();
        expect(deliveryCount(pair)).toBe(1);
        const longest = Math.max(...pair.transmitted.map(({ frame }) => frame.length));
        expect(longest).toBeLessThanOrEqual(settings.frame);
        // A plain state that needs several frames fills them.
        const stateBytes = 2 * SETTINGS.dimensions * settings.tokens;
        const isPlain = !settings.seal && !settings.compress && settings.parity === "none";
        if (isPlain && stateBytes > settings.frame) expect(longest).toBeGreaterThan(settings.frame - 8);
      }),
      { numRuns: 40 },
    );
  });

  it("of several streams are interleaved round-robin", () => {
    const pair = new Pair(protocolOf({ streams: 3 }));
    for (let n = 0; n < 3; n++) pair.sample();
    pair.run();
    const ids = pair.transmitted.flatMap(({ to, frame }) =>
      to === GATEWAY && isData(frame) ? [readHeader(frame).streamId] : [],
    );
    expect(ids.slice(0, 6)).toEqual([1, 2, 3, 1, 2, 3]);
  });

  it("stay interleaved to the end if streams are discarded once sent", () => {
    const pair = new Pair(protocolOf({ streams: 3, retransmit: false }));
    for (let n = 0; n < 3; n++) pair.sample();
    pair.run();
    const ids = pair.transmitted.flatMap(({ frame }) => (isData(frame) ? [readHeader(frame).streamId] : []));
    expect(ids).toEqual(ids.map((_, n) => (n % 3) + 1));
    expect(deliveryCount(pair)).toBe(3);
  });

  it.each([
    { state: "think", content: "one slice of values", sliceCount: 1 },
    { state: "cache", content: "a slice each of keys and values", sliceCount: 2 },
  ] as const)("of type $state carry the state as $content", ({ state, sliceCount }) => {
    const pair = new Pair(protocolOf({ state, tokens: 1 }));
    pair.sample();
    pair.run();
    const data = pair.transmitted.filter(({ to, frame }) => to === GATEWAY && isData(frame));
    const stateFrames = data.map(({ frame }) => decodeFrame(frame)).filter(({ type }) => type !== FRAME_TYPE.sync);
    for (const frame of stateFrames)
      expect(frame).toMatchObject({ type: FRAME_TYPE[state], slices: { length: sliceCount } });
    const bytes = stateFrames.flatMap(({ slices }) => slices).reduce((sum, { payload }) => sum + payload.length, 0);
    expect(bytes).toBe(2 * SETTINGS.dimensions);
  });
});
