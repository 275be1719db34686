// A 95 % interval for a proportion, such as that of missed events. Its input has one entry per seed: `hits` among `of` cases.
import seedrandom from "seedrandom";
import { describe, expect, it } from "vitest";
import { wilsonInterval } from "../../../src/run/statistics/wilson-interval.ts";

describe("the confidence interval of a proportion", () => {
  it("is Wilson's for independent cases", () => {
    // 10 of 100 give 5.5 to 17.4 %, and none of 96 at most 3.85 %: E. B. Wilson's formula, worked out by hand.
    const { low, high } = wilsonInterval([{ hits: 10, of: 100 }])!;
    expect(low).toBeCloseTo(0.0552, 4);
    expect(high).toBeCloseTo(0.1744, 4);
    const none = wilsonInterval([{ hits: 0, of: 96 }])!;
    expect(none.low).toBe(0);
    expect(none.high).toBeCloseTo(0.0385, 4);
  });

  it("takes its lower limit from the Poisson distribution for a single hit", () => {
    // A Poisson count of mean −ln 0.95 is at least one with probability 5 %.
    expect(1000 * wilsonInterval([{ hits: 1, of: 1000 }]).low).toBeCloseTo(-Math.log(0.95), 3);
  });

  it.each([
    { hits: 2, low: 0.3554 },
    { hits: 2.5, low: (0.3554 + 0.8177) / 2 },
    { hits: 3, low: 0.8177 },
    { hits: 3.5, low: (0.8177 + 1.2821) / 2 },
    { hits: 4, low: 1.5566 },
  ])("passes from Poisson's lower limit to Wilson's: $hits hits of 1,000 give $low", ({ hits, low }) => {
    // Poisson's limits are χ²(0.05, 2 × hits) / 2. Wilson's is 1.2821 for 3.5 hits.
    expect(1000 * wilsonInterval([{ hits, of: 1000 }]).low).toBeCloseTo(low, 3);
    expect(1000 * (1 - wilsonInterval([{ hits: 1000 - hits, of: 1000 }]).high)).toBeCloseTo(low, 3);
  });

  it.each([
    { hits: [18, 22], designEffect: 0.5, low: 0.1505, high: 0.2609 },
    { hits: [2, 30], designEffect: 29.2, low: 0.0011, high: 0.9712 },
    { hits: [10, 20, 30, 40], designEffect: 8.9, low: 0.1047, high: 0.4871 },
  ])("is $low to $high for $hits hits of 100, at a design effect of $designEffect", ({ hits, low, high }) => {
    // Above an effect of 1: Wilson's formula for the cases ÷ the effect, with SciPy's t quantile. An empty seed does not count.
    const seeds = [...hits.map((count) => ({ hits: count, of: 100 })), { hits: 0, of: 0 }];
    expect(wilsonInterval(seeds)).toEqual({ low: expect.closeTo(low, 4), high: expect.closeTo(high, 4) });
  });

  it.each([0, 48])("pools two seeds that both have %i hits of 48", (hits) => {
    const { low, high } = wilsonInterval(Array(2).fill({ hits, of: 48 }));
    expect(high - low).toBeCloseTo(0.0385, 4);
  });

  it("is wider if the hits are clustered in a few seeds", () => {
    const even = wilsonInterval(Array.from({ length: 10 }, () => ({ hits: 2, of: 20 })))!;
    const uneven = wilsonInterval(Array.from({ length: 10 }, (_, i) => ({ hits: i === 0 ? 20 : 0, of: 20 })))!;
    expect(uneven.high - uneven.low).toBeGreaterThan(2 * (even.high - even.low));
  });

  it("has about its nominal coverage with few, heterogeneous seeds", () => {
    const draw = seedrandom("clustered");
    // Half of the seeds miss 5 % of 60 cases, the others 25 %.
    const drawSeed = () => {
      const share = draw() < 0.5 ? 0.05 : 0.25;
      return { hits: Array.from({ length: 60 }, () => draw() < share).filter(Boolean).length, of: 60 };
    };
    const intervals = Array.from({ length: 1000 }, () => wilsonInterval(Array.from({ length: 6 }, drawSeed))!);
    // The true share is 15 %, and the nominal coverage 95 %.
    const holding = intervals.filter(({ low, high }) => low <= 0.15 && 0.15 <= high).length;
    expect(holding / intervals.length).toBeGreaterThan(0.92);
  });

  it("is undefined without cases", () => {
    expect(wilsonInterval([{ hits: 0, of: 0 }])).toBeUndefined();
  });
});
