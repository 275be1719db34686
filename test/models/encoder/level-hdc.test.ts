// Level encoding in hyperdimensional computing: a value is quantised to a level, whose codeword is a vector of ±1. Each level flips
// further components, so cosine distance grows linearly from 0 to 1.

import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { cosineDistance } from "../../../models/base/cosine-distance.ts";
import { streamKey } from "../../../models/base/random.ts";
import { EncoderError } from "../../../models/encoder/encoder-model.ts";
import { LevelCodebook } from "../../../models/encoder/level-codebook.ts";
import { type LevelHdcEncoder, levelHdc } from "../../../models/encoder/level-hdc.ts";

const key = streamKey("any", "encoder");

/** `earlyRange` is the range of the first tenth of the samples, from which `range: "auto"` is derived. */
function encoder(
  range: readonly [number, number] | "auto",
  { levels = undefined, dimensions = 384 } = {},
): LevelHdcEncoder {
  return levelHdc.build({ dimensions, range, levels }, { key, earlyRange: [40, 60] });
}

const codebookOf = ({ dimensions = 384, levels = 193 } = {}) => new LevelCodebook(key, dimensions, levels);

/** Even dimensions, and a number of levels that shares them equally. */
const shape = fc
  .tuple(fc.integer({ min: 1, max: 16 }), fc.integer({ min: 1, max: 12 }))
  .map(([steps, flips]) => ({ dimensions: 2 * steps * flips, levels: steps + 1 }));

describe("the codebook", () => {
  test("levels i and j are |i − j| / (levels − 1) apart", async () => {
    await fc.assert(
      fc.property(shape, fc.string(), fc.nat(), fc.nat(), ({ dimensions, levels }, seed, a, b) => {
        const codebook = new LevelCodebook(streamKey(seed, "encoder"), dimensions, levels);
        const i = a % levels;
        const j = b % levels;
        const expected = Math.abs(i - j) / (levels - 1);
        const [x, y] = [codebook.codeword(i), codebook.codeword(j)];
        expect(Math.abs(cosineDistance(x.components, y.components) - expected)).toBeLessThan(1e-12);
        expect(codebook.distance(x, y)).toBe(cosineDistance(x.components, y.components));
        // Equal components in another object bypass the fast path.
        expect(codebook.distance({ components: x.components }, y)).toBe(codebook.distance(x, y));
      }),
    );
  });

  test("the distance law fails for a faulty codeword in which one flip is undone", () => {
    const codebook = codebookOf();
    const faulty = codebook.codeword(100).components.slice();
    faulty[faulty.findIndex((sign, i) => sign !== codebook.codeword(0).components[i])] *= -1;
    expect(cosineDistance(codebook.codeword(0).components, faulty)).not.toBe(100 / 192);
  });

  test("is determined by its key", () => {
    const [dimensions, levels] = [64, 5];
    const [a, b] = [codebookOf({ dimensions, levels }), codebookOf({ dimensions, levels })];
    const other = new LevelCodebook(streamKey("other", "encoder"), dimensions, levels);
    for (let level = 0; level < 5; level++) {
      expect(a.codeword(level).components).toEqual(b.codeword(level).components);
      expect(a.codeword(level).components).not.toEqual(other.codeword(level).components);
    }
  });

  test("codewords are interned and bipolar", () => {
    const codebook = codebookOf();
    expect(codebook.codeword(7)).toBe(codebook.codeword(7));
    expect([...codebook.codeword(7).components].every((x) => x === 1 || x === -1)).toBe(true);
  });

  test("recognises a copy of a codeword as the interned object", async () => {
    const codebook = codebookOf();
    await fc.assert(
      fc.property(fc.nat(192), (level) => {
        const components = codebook.codeword(level).components.slice();
        expect(codebook.recognise(components)).toBe(codebook.codeword(level));
      }),
    );
  });

  test("finds the same nearest level as an exhaustive search", async () => {
    const codebook = codebookOf({ dimensions: 48, levels: 25 });
    const components = fc.array(fc.integer({ min: -2, max: 2 }), { minLength: 48, maxLength: 48 });
    await fc.assert(
      fc.property(components, (values) => {
        const received = Int8Array.from(values);
        let best = -1;
        let bestDot = 0;
        for (let level = 0; level < 25; level++) {
          const dot = codebook.codeword(level).components.reduce((sum, x, i) => sum + x * received[i], 0);
          if (dot > bestDot) [best, bestDot] = [level, dot];
        }
        expect(codebook.nearestLevel(received)).toBe(best);
        if (best < 0) expect(codebook.recognise(received).components).toBe(received);
      }),
    );
  });

  test("rejects dimensions that do not divide evenly among levels, and levels out of range", () => {
    expect(() => codebookOf({ dimensions: 384, levels: 194 })).toThrow(RangeError);
    expect(() => codebookOf({ dimensions: 7, levels: 2 })).toThrow(RangeError);
    expect(() => codebookOf({ dimensions: 384, levels: 1 })).toThrow(RangeError);
    expect(() => codebookOf().codeword(193)).toThrow(RangeError);
  });
});

describe("the encoder", () => {
  test("matches a hand-calculated grid: 7 levels over [20, 80] are 10 apart", () => {
    const hdc = encoder([20, 80], { levels: 7 });
    const levels = [-1e9, 19, 20, 24.9, 25, 34.9, 50, 54.9, 55, 75, 79, 80, 81].map((x) => hdc.levelOf(x));
    expect(levels).toEqual([0, 0, 0, 0, 1, 1, 3, 3, 4, 6, 6, 6, 6]);
    expect([0, 1, 2, 3, 4, 5, 6].map((level) => hdc.valueOf(level))).toEqual([20, 30, 40, 50, 60, 70, 80]);
    expect(hdc.distance(hdc.encode(20), hdc.encode(80))).toBe(1);
    expect(hdc.distance(hdc.encode(30), hdc.encode(61))).toBe(0.5);
    // 0.35 of the range of 60.
    expect(hdc.distanceInSensorUnits(0.35)).toBe(21);
  });

  test("by default it has one level more than half the dimensions", () => {
    expect(encoder([0, 1]).levels).toBe(193);
  });

  test("round-trips a value to within half a level", async () => {
    const hdc = encoder([20, 80]);
    const half = 60 / 192 / 2;
    await fc.assert(
      fc.property(fc.double({ min: 20, max: 80, noNaN: true }), (value) => {
        expect(Math.abs(hdc.decode(hdc.encode(value).components) - value)).toBeLessThanOrEqual(half + 1e-12);
      }),
    );
  });

  test("has a vector distance that is proportional to the value difference, and monotonic", async () => {
    const hdc = encoder([-10, 30]);
    const value = fc.double({ min: -10, max: 30, noNaN: true });
    await fc.assert(
      fc.property(value, value, value, (a, b, c) => {
        const distance = (x: number, y: number) => hdc.distance(hdc.encode(x), hdc.encode(y));
        expect(Math.abs(distance(a, b) - Math.abs(a - b) / 40)).toBeLessThanOrEqual(1 / 192 + 1e-12);
        const [low, middle, high] = [a, b, c].sort((x, y) => x - y);
        expect(distance(low, high)).toBeGreaterThanOrEqual(distance(low, middle));
      }),
    );
  });

  test("encodes identically on two nodes", () => {
    const [a, b] = [encoder([20, 80]), encoder([20, 80])];
    for (const value of [20, 33.3, 80]) expect(a.encode(value).components).toEqual(b.encode(value).components);
  });

  test("widens the early range by 50 % for range: auto", () => {
    const hdc = encoder("auto");
    expect(hdc).toMatchObject({ low: 35, high: 65 });
  });

  test("rejects invalid settings with a path and a hint", () => {
    const autoRange = (earlyRange?: readonly [number, number]) =>
      levelHdc.build({ dimensions: 8, range: "auto", levels: undefined }, { key, earlyRange });
    const failing = [
      // 97 levels are valid, since 96 steps divide the 192 flips evenly.
      { make: () => encoder([20, 80], { levels: 100 }), path: "levels", hint: "97" },
      { make: () => encoder([20, 80], { dimensions: 7 }), path: "dimensions", hint: "even" },
      { make: () => encoder([20, 20]), path: "range", hint: "lower value first" },
      { make: () => autoRange(undefined), path: "range", hint: "Give" },
      { make: () => autoRange([5, 5]), path: "range", hint: "Give" },
    ];
    for (const { make, path, hint } of failing) {
      const error = errorOf(make);
      expect(error).toBeInstanceOf(EncoderError);
      expect((error as EncoderError).path).toEqual([path]);
      expect((error as EncoderError).hint).toContain(hint);
    }
  });

  test("throws when encoding NaN, and decodes vectors outside the codebook to NaN", () => {
    expect(() => encoder([0, 1]).encode(Number.NaN)).toThrow(RangeError);
    expect(encoder([0, 1]).decode(new Int8Array(384))).toBeNaN();
    expect(encoder([0, 1]).decode(new Int8Array(3))).toBeNaN();
  });
});

function errorOf(run: () => unknown): unknown {
  try {
    run();
  } catch (error) {
    return error;
  }
  return undefined;
}
