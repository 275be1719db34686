// The counter-based RNG: a draw is a pure function of a key and an ordinal (the draw's index). `streamKey(seed, purpose)` gives a key.
// `uniformAt(key, time, repeat)` uses a time as the ordinal, with a repeat index for further draws in the same microsecond.

import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import {
  bits32,
  deriveKey,
  deriveKeyFrom,
  normal,
  normals,
  type RngKey,
  type RngPurpose,
  setupStream,
  streamKey,
  uniform,
  uniformAt,
  uniformBelow,
  uniformsAt,
} from "../../../models/base/random.ts";

const PURPOSES: readonly RngPurpose[] = [
  "topology",
  "placement",
  "shadowing",
  "fading",
  "boot",
  "clock",
  "sensor",
  "sensor-phase",
  "link-latency",
  "link-loss",
  "frame-error",
  "mac-backoff",
  "heartbeat-phase",
  "listening-phase",
  "node",
  "encoder",
  "audience",
  "faults",
  "routing",
  "clouds",
  "ties",
];

const SEED = "chance";
const DRAWS = 20_000;
const BINS = 64;

/** Pearson's χ² of draws in [0, 1) against the uniform distribution over {@link BINS} bins. */
function chiSquare(draw: (ordinal: number) => number): number {
  const counts = new Array<number>(BINS).fill(0);
  for (let i = 0; i < DRAWS; i++) counts[Math.floor(draw(i) * BINS)]! += 1;
  const expected = DRAWS / BINS;
  return counts.reduce((sum, count) => sum + (count - expected) ** 2 / expected, 0);
}

/** Pearson's correlation of two sequences of draws. */
function correlation(a: (ordinal: number) => number, b: (ordinal: number) => number): number {
  let sum = 0;
  for (let i = 0; i < DRAWS; i++) sum += (a(i) - 0.5) * (b(i) - 0.5);
  // The variance of a uniform draw is 1/12.
  return (sum / DRAWS) * 12;
}

/** 63 degrees of freedom: a fair generator exceeds 126 with probability 4e-6 (the seeds are fixed: no flakes). */
const CHI_SQUARE_LIMIT = 126;
/** Five standard errors of the correlation of {@link DRAWS} independent pairs. */
const CORRELATION_LIMIT = 5 / Math.sqrt(DRAWS);

const show = (key: RngKey) => `${key.k0},${key.k1}`;

describe("draws", () => {
  it("are uniform, whatever the purpose", () => {
    for (const purpose of PURPOSES) {
      const key = streamKey(SEED, purpose);
      expect(chiSquare((i) => uniform(key, i))).toBeLessThan(CHI_SQUARE_LIMIT);
      expect(chiSquare((i) => bits32(key, i) / 2 ** 32)).toBeLessThan(CHI_SQUARE_LIMIT);
    }
  });

  it("fail the uniformity test if biased (negative control)", () => {
    const key = streamKey(SEED, "node");
    expect(chiSquare((i) => uniform(key, i) * 0.98)).toBeGreaterThan(CHI_SQUARE_LIMIT);
  });

  it("for different purposes are uncorrelated", () => {
    const keys = PURPOSES.map((purpose) => streamKey(SEED, purpose));
    expect(new Set(keys.map(show)).size).toBe(PURPOSES.length);
    for (let i = 1; i < keys.length; i++) {
      const r = correlation(
        (n) => uniform(keys[i - 1]!, n),
        (n) => uniform(keys[i]!, n),
      );
      expect(Math.abs(r)).toBeLessThan(CORRELATION_LIMIT);
    }
  });

  it("fail the correlation test if two purposes share a tenth of their draws (negative control)", () => {
    const [one, other] = [streamKey(SEED, "sensor"), streamKey(SEED, "boot")];
    const r = correlation(
      (n) => uniform(one, n),
      (n) => uniform(n % 10 === 0 ? one : other, n),
    );
    expect(r).toBeGreaterThan(CORRELATION_LIMIT);
  });

  it("with adjacent ordinals are uncorrelated", () => {
    const key = streamKey(SEED, "link-loss");
    const r = correlation(
      (n) => uniform(key, n),
      (n) => uniform(key, n + 1),
    );
    expect(Math.abs(r)).toBeLessThan(CORRELATION_LIMIT);
  });

  it("lie in [0, 1), are repeatable, and distinguish ordinals beyond 32 bits", async () => {
    const key = streamKey(SEED, "boot");
    await fc.assert(
      fc.property(fc.nat({ max: Number.MAX_SAFE_INTEGER }), (ordinal) => {
        const u = uniform(key, ordinal);
        expect(u).toBeGreaterThanOrEqual(0);
        expect(u).toBeLessThan(1);
        expect(uniform(key, ordinal)).toBe(u);
        const other = ordinal >= 2 ** 32 ? ordinal - 2 ** 32 : ordinal + 2 ** 32;
        expect(uniform(key, other)).not.toBe(u);
      }),
    );
  });

  it("from uniformBelow cover exactly the integers below the bound", () => {
    const key = streamKey(SEED, "faults");
    const seen = new Set(Array.from({ length: 500 }, (_, i) => uniformBelow(key, i, 7)));
    expect([...seen].sort()).toEqual([0, 1, 2, 3, 4, 5, 6]);
  });
});

describe("repeated draws at one instant", () => {
  const key = streamKey(SEED, "link-loss");
  const instants = fc.nat({ max: Number.MAX_SAFE_INTEGER });

  /** Draws for several repeat indices at many times, including ten years and the largest safe integer. */
  function drawsOf(draw: (key: RngKey, timeUs: number, repeat: number) => number): number[] {
    const corners = [2 ** 32 - 1, 2 ** 32, 3653 * 86_400_000_000, Number.MAX_SAFE_INTEGER];
    const times = [...Array.from({ length: 1000 }, (_, i) => i), ...corners];
    return times.flatMap((timeUs) => [0, 1, 2, 511, 512, 2 ** 31].map((repeat) => draw(key, timeUs, repeat)));
  }

  it("equal uniform() for repeat 0, and differ for each further repeat", async () => {
    await fc.assert(
      fc.property(instants, fc.integer({ min: 1, max: 2 ** 32 - 1 }), (timeUs, repeat) => {
        const u = uniformAt(key, timeUs, repeat);
        expect(uniformAt(key, timeUs, 0)).toBe(uniform(key, timeUs));
        expect(u).toBe(uniformAt(key, timeUs, repeat));
        expect(u >= 0 && u < 1).toBe(true);
        expect(u).not.toBe(uniform(key, timeUs));
        expect(u).not.toBe(uniformAt(key, timeUs, repeat - 1));
      }),
    );
  });

  const word = fc.integer({ min: -(2 ** 31), max: 2 ** 31 - 1 });
  const someKeys = fc.array(fc.record({ k0: word, k1: word }), { minLength: 1, maxLength: 100 });

  /** Whether batched draws equal the individual draws for each key, starting at index `from`. */
  function batchMatches({ keys, from, timeUs, repeat, batchTimeUs }): boolean {
    const draws = new Float64Array(keys.length - from);
    const columns = Int32Array.from(keys.flatMap(({ k0, k1 }) => [k0, k1]));
    // The batch takes its time as a low and a high word.
    uniformsAt(columns, from, draws.length, batchTimeUs | 0, Math.floor(batchTimeUs / 2 ** 32), repeat, draws);
    return draws.every((draw, i) => draw === uniformAt(keys[from + i]!, timeUs, repeat));
  }

  it("are the same when batched over several keys", async () => {
    await fc.assert(
      fc.property(someKeys, fc.nat(), instants, fc.nat(3), (keys, pick, timeUs, repeat) => {
        const batch = { keys, from: pick % keys.length, timeUs, repeat };
        expect(batchMatches({ ...batch, batchTimeUs: timeUs })).toBe(true);
        expect(batchMatches({ ...batch, batchTimeUs: timeUs + 1 })).toBe(false);
      }),
    );
  });

  it("never collide with those of another instant", () => {
    const draws = drawsOf(uniformAt);
    expect(new Set(draws).size).toBe(draws.length);
  });

  it("collide if the repeat index is added to the time (negative control)", () => {
    const draws = drawsOf((k, timeUs, repeat) => uniform(k, timeUs + repeat));
    expect(new Set(draws).size).toBeLessThan(draws.length);
  });

  it("are uniform and uncorrelated with the first draw", () => {
    const repeated = (n: number) => uniformAt(key, 7, n + 1);
    expect(chiSquare(repeated)).toBeLessThan(CHI_SQUARE_LIMIT);
    expect(chiSquare((n) => uniformAt(key, n, 1))).toBeLessThan(CHI_SQUARE_LIMIT);
    const r = correlation(
      (n) => uniformAt(key, n, 1),
      (n) => uniformAt(key, n, 0),
    );
    expect(Math.abs(r)).toBeLessThan(CORRELATION_LIMIT);
  });
});

describe("keys", () => {
  it("depend on seed and purpose", () => {
    expect(streamKey("a", "node")).toEqual(streamKey("a", "node"));
    expect(streamKey("a", "node")).not.toEqual(streamKey("b", "node"));
    expect(streamKey("a", "node")).not.toEqual(streamKey("a", "boot"));
  });

  it("differ for different seeds, including non-ASCII ones", async () => {
    const seed = fc.string({ unit: "binary" });
    const areApart = (one: string, other: string) => show(streamKey(one, "node")) !== show(streamKey(other, "node"));
    expect(areApart("Gdańsk", "GdaDsk")).toBe(true);
    await fc.assert(fc.property(seed, seed, (one, other) => areApart(one, other) === (one !== other)));
    // Letters 256 apart share the byte that seedrandom keeps.
    const letter = fc.integer({ min: 0x100, max: 0xd7ff });
    await fc.assert(
      fc.property(seed, letter, (start, code) =>
        areApart(start + String.fromCharCode(code), start + String.fromCharCode(code - 0x100)),
      ),
    );
  });

  it("of ASCII seeds are stable across versions", () => {
    expect(streamKey("hall-1", "node")).toEqual({ k0: 1162162079, k1: 1071028083 });
    expect(streamKey("1", "boot")).toEqual({ k0: 1812190404, k1: 829061778 });
    expect(setupStream("hall-1", "placement")()).toBe(0.6889451467947385);
  });

  it("differ for names with a common prefix or trailing NULs", async () => {
    const parent = streamKey(SEED, "node");
    await fc.assert(
      fc.property(fc.string(), fc.string({ minLength: 1 }), (name, more) => {
        expect(deriveKey(parent, name)).not.toEqual(deriveKey(parent, name + more));
        expect(deriveKey(parent, name)).not.toEqual(deriveKey(parent, `${name}\0`));
      }),
    );
    const names = Array.from({ length: 5_000 }, (_, i) => `n${i}`);
    expect(new Set(names.map((name) => show(deriveKey(parent, name)))).size).toBe(names.length);
  });

  it("differ for names that are equal after padding with NULs", () => {
    // Both pad to the same eight-byte word, so only the length distinguishes "a" from "a\0".
    const parent = streamKey(SEED, "node");
    expect(deriveKey(parent, "a")).not.toEqual(deriveKey(parent, "a\0"));
  });

  it("derived from a and then b differ from those derived from ab", async () => {
    const parent = streamKey(SEED, "node");
    await fc.assert(
      fc.property(fc.string({ minLength: 1 }), fc.string({ minLength: 1 }), (a, b) => {
        expect(deriveKey(deriveKey(parent, a), b)).not.toEqual(deriveKey(parent, a + b));
      }),
    );
  });

  it("of a pair depend on the order", () => {
    const parent = streamKey(SEED, "link-loss");
    const [a, b] = [deriveKey(parent, "n1"), deriveKey(parent, "n2")];
    expect(deriveKeyFrom(a, b)).not.toEqual(deriveKeyFrom(b, a));
  });
});

describe("the set-up stream", () => {
  it("repeats under one seed and purpose, and differs under others", () => {
    const take = (seed: string, purpose: RngPurpose) => {
      const next = setupStream(seed, purpose);
      return Array.from({ length: 5 }, () => next());
    };
    expect(take("a", "topology")).toEqual(take("a", "topology"));
    expect(take("a", "topology")).not.toEqual(take("b", "topology"));
    expect(take("a", "topology")).not.toEqual(take("a", "placement"));
  });
});

it("draws normal deviates in batches as it does singly, also across 2^32 draws", () => {
  const key = { k0: -5, k1: 7 };
  // A deviate takes two uniform draws, so deviate 2^31 is at draw 2^32.
  for (const first of [0, 2 ** 31 - 20])
    expect([...normals(key, first, 50)]).toEqual(Array.from({ length: 50 }, (_, i) => normal(key, first + i)));
});
