/** Measures how often the interval over groups contains the accuracy of the population that the groups were drawn from. */
import * as fc from "fast-check";
import seedrandom from "seedrandom";
import { describe, expect, it } from "vitest";
import { groupInterval } from "../../../src/run/statistics/group-interval.ts";
import { wilsonInterval } from "../../../src/run/statistics/wilson-interval.ts";

const TRIALS = 1000;
/** A group's accuracy as a function of a uniform draw, and its mean. */
const POPULATIONS = {
  "similar groups": { accuracyAt: (u) => 0.8 + 0.1 * u, mean: 0.85 },
  "any accuracy": { accuracyAt: (u) => u, mean: 0.5 },
  "a long tail": { accuracyAt: (u) => 1 - u ** 9, mean: 0.9 },
  "one in ten fails": { accuracyAt: (u) => (u < 0.1 ? 0 : 1), mean: 0.9 },
  "a third or all": { accuracyAt: (u) => (u < 0.3 ? 1 / 3 : 1), mean: 0.8 },
  "all or nothing": { accuracyAt: (u) => (u < 0.5 ? 0 : 1), mean: 0.5 },
};
const SIZES = [() => 20, (u) => Math.ceil(3 * 30 ** u)];

function coverage(intervalOf, { accuracyAt, mean }, groups, sizeAt) {
  const uniform = seedrandom(`groups ${groups}`);
  const drawGroup = () => {
    const [accuracy, of] = [accuracyAt(uniform()), sizeAt(uniform())];
    let hits = 0;
    for (let i = 0; i < of; i++) if (uniform() < accuracy) hits++;
    return { hits, of };
  };
  const intervals = Array.from({ length: TRIALS }, () => intervalOf(Array.from({ length: groups }, drawGroup)));
  return intervals.filter(({ low, high }) => low <= mean && mean <= high).length / TRIALS;
}

describe("the interval over groups", () => {
  it.each(Object.entries(POPULATIONS))("covers the population's accuracy: %s", (_, population) => {
    const shares = [1, 2, 3, 5, 12, 40].flatMap((groups) =>
      SIZES.map((sizeAt) => coverage(groupInterval, population, groups, sizeAt)),
    );
    // Below 95 %, for sampling error and the steps of a discrete distribution.
    expect(Math.min(...shares)).toBeGreaterThan(0.92);
  });

  it("would not, if it relied on the spread that was seen", () => {
    expect(coverage(wilsonInterval, POPULATIONS["one in ten fails"], 5, SIZES[0])).toBeLessThan(0.5);
  });

  it("narrows with perfect groups, and not with their windows", () => {
    const perfect = (groups, of) => groupInterval(Array(groups).fill({ hits: of, of }));
    for (const windows of [10, 1e9]) {
      expect(perfect(5, windows)).toEqual({ low: expect.closeTo(0.566, 2), high: 1 });
      expect(perfect(40, windows)).toEqual({ low: expect.closeTo(0.912, 2), high: 1 });
    }
  });

  it("is the score interval of the groups' shares mixed with failures, or with successes", () => {
    // The roots of |0.425 − µ| = 1.96 √(µ (c − µ) / 16), found with SciPy. The 20 groups count as 16, since their sizes differ.
    const groups = [...Array(10).fill({ hits: 8, of: 10 }), ...Array(10).fill({ hits: 9, of: 30 })];
    expect(groupInterval(groups)).toEqual({ low: expect.closeTo(0.29452, 5), high: expect.closeTo(0.57934, 5) });
  });

  it("ignores empty groups, and counts a group with one case", () => {
    const empty = { hits: 0, of: 0 };
    expect(groupInterval([empty])).toBeUndefined();
    // A Poisson mean of 0.0513 gives a hit with probability 5 %.
    expect(groupInterval([empty, { hits: 1, of: 1 }])).toEqual({ low: expect.closeTo(0.0513, 4), high: 1 });
  });

  it("is narrower for groups that agree", () => {
    const [alike, apart] = [() => 8, (at) => (at % 5 === 0 ? 0 : 10)].map((hitsOf) =>
      groupInterval(Array.from({ length: 100 }, (_, at) => ({ hits: hitsOf(at), of: 10 }))),
    );
    expect(alike.high - alike.low).toBeLessThan((apart.high - apart.low) / 3);
  });

  it("contains the pooled share, within 0 and 1", async () => {
    const group = fc.tuple(fc.nat(1000), fc.nat(1000)).map(([hits, misses]) => ({ hits, of: hits + misses }));
    await fc.assert(
      fc.property(fc.array(group), (groups) => {
        const [hits, of] = ["hits", "of"].map((part) => groups.reduce((sum, one) => sum + one[part], 0));
        const interval = groupInterval(groups);
        if (of === 0) return interval === undefined;
        return 0 <= interval.low && interval.low <= hits / of && hits / of <= interval.high && interval.high <= 1;
      }),
    );
  });
});
