// Sequential statistics, valid however often they are evaluated. A comparison takes one log cost ratio (first ÷ second) per seed;
// its outcome is the cheaper side, "equal" within the margin, or "open" if undecided. "Wealth" is the value of a test martingale.
import * as fc from "fast-check";
import seedrandom from "seedrandom";
import { describe, expect, it } from "vitest";
import { bisectFirst } from "../../../src/run/statistics/bisect.ts";
import {
  anytimeValidInterval,
  requiredMajority,
  signTestWealth,
  summarizeSample,
} from "../../../src/run/statistics/confidence-sequence.ts";
import { bettingWealth, isExcessive } from "../../../src/run/statistics/excess-test.ts";
import { splitOutliers, unseenShare } from "../../../src/run/statistics/outliers.ts";
import {
  comparePaired,
  forecastExtraSeeds,
  isClearlyWorse,
  logRatios,
  studentInterval,
  toRatioInterval,
} from "../../../src/run/statistics/paired-comparison.ts";
import { shareDivergence, upperShareBound } from "../../../src/run/statistics/share-bound.ts";
import { PRIOR_PRECISION, tFactor } from "../../../src/run/statistics/t-sequence.ts";
import { alphaShare } from "../../../src/study/conclusion/tuning.ts";

const ALPHA = 0.05;
const rule = { alpha: ALPHA, margin: 0.05 };
const normal = (draw: () => number) => Math.sqrt(-2 * Math.log(1 - draw())) * Math.cos(2 * Math.PI * draw());

const UNBOUNDED = { low: Number.NEGATIVE_INFINITY, high: Number.POSITIVE_INFINITY };

it("finds the first integer at which a predicate holds, without testing either end", () => {
  for (const first of [4, 5, 8, 9, 10]) {
    const holds = (at) => {
      expect([3, 10]).not.toContain(at);
      return at >= first;
    };
    expect(bisectFirst(3, 10, holds)).toBe(first);
  }
});

describe("a sample", () => {
  it("has its values in order, their mean, and the deviation with the divisor n", () => {
    expect(summarizeSample([9, 2, 4, 4, 5, 4, 5, 7])).toEqual({
      sorted: [2, 4, 4, 4, 5, 5, 7, 9],
      mean: 5,
      deviation: 2,
    });
  });

  it("of equal values has exactly that mean, and no deviation", () => {
    expect(summarizeSample([0.1, 0.1, 0.1])).toMatchObject({ mean: 0.1, deviation: 0 });
    expect(summarizeSample([0.1])).toMatchObject({ mean: 0.1, deviation: 0 });
  });

  it.each([
    { values: [1, 2, 3, 4], low: 0.44574, high: 4.55426 },
    { values: [1, 3], low: -10.7062, high: 14.7062 },
    { values: [1, 2, 3, 4], forecastFor: 10, low: 1.65694, high: 3.34306 },
  ])("of $values has Student's interval $low to $high, as in SciPy", ({ values, forecastFor, low, high }) => {
    const interval = studentInterval(summarizeSample(values), ALPHA, forecastFor);
    expect(interval).toEqual({ low: expect.closeTo(low, 4), high: expect.closeTo(high, 4) });
  });

  it.each([{ values: [1] }, { values: [1, 2, 3, 4, 5, Number.POSITIVE_INFINITY] }])(
    "of $values bounds nothing",
    ({ values }) => {
      for (const intervalOf of [studentInterval, anytimeValidInterval])
        expect(intervalOf(summarizeSample(values), ALPHA)).toEqual(UNBOUNDED);
    },
  );

  it("uses the t-sequence's bounds where they lie beyond the sample's smallest and largest value", () => {
    // With c² = 0.2 and n = 6: r = (0.05² / 31)^(1/6) = 0.20786, and √((1 − r) / (r − 1/31)) = 2.124 deviations.
    const interval = anytimeValidInterval(summarizeSample([3, 3, 3, 7, 7, 7]), ALPHA);
    expect(interval).toEqual({ low: expect.closeTo(5 - 4.248, 2), high: expect.closeTo(5 + 4.248, 2) });
  });

  it("forecasts an unbounded interval for an empty sample", () => {
    expect(anytimeValidInterval(summarizeSample([]), ALPHA, 20)).toEqual(UNBOUNDED);
  });
});

describe("the t-sequence", () => {
  /** The likelihood ratio averaged over δ ~ N(0, 1/c²), integrated numerically over δ and σ. */
  function integrated(values: readonly number[]): number {
    const likelihood = (delta: number) => {
      let sum = 0;
      // σ = e^s with the right Haar measure dσ / σ = ds.
      for (let s = -8; s < 8; s += 0.01) {
        const squares = values.reduce((total, x) => total + (x / Math.exp(s) - delta) ** 2, 0);
        sum += Math.exp(-squares / 2 - values.length * s);
      }
      return sum;
    };
    let [mixed, weights] = [0, 0];
    for (let delta = -16; delta <= 16; delta += 0.05) {
      const weight = Math.exp((-PRIOR_PRECISION * delta * delta) / 2);
      mixed += weight * likelihood(delta);
      weights += weight;
    }
    return mixed / weights / likelihood(0);
  }

  it("has its bound where the averaged likelihood ratio reaches 1 / α", () => {
    const values = [0.31, 0.12, 0.44, 0.2, 0.27];
    const { mean, deviation } = summarizeSample(values);
    const low = mean - tFactor(values.length, ALPHA) * deviation;
    expect(integrated(values.map((value) => value - low)) * ALPHA).toBeCloseTo(1, 3);
  });

  it("is unbounded for up to two values, and narrows with each further one", () => {
    expect(tFactor(1, ALPHA)).toBe(Number.POSITIVE_INFINITY);
    expect(tFactor(2, ALPHA)).toBe(Number.POSITIVE_INFINITY);
    const factors = Array.from({ length: 50 }, (_, i) => tFactor(i + 4, ALPHA));
    expect(factors).toEqual(factors.toSorted((a, b) => b - a));
    expect(factors.every(Number.isFinite)).toBe(true);
  });
});

describe("the sequential sign test", () => {
  it("is a martingale under a fair coin", async () => {
    await fc.assert(
      fc.property(fc.nat(40), fc.nat(40), (hits, misses) => {
        const next = (signTestWealth(hits + 1, misses) + signTestWealth(hits, misses + 1)) / 2;
        expect(next / signTestWealth(hits, misses)).toBeCloseTo(1, 9);
      }),
    );
    expect(signTestWealth(0, 0)).toBeCloseTo(1, 12);
  });

  it("needs six seeds that agree, and tolerates exceptions in larger samples", () => {
    expect(requiredMajority(5, ALPHA)).toBe(6);
    expect(requiredMajority(6, ALPHA)).toBe(6);
    expect(requiredMajority(20, ALPHA)).toBe(18);
    expect(requiredMajority(100, ALPHA)).toBe(68);
  });
});

describe("a comparison", () => {
  it.each([
    ["identical pairs", [0, 0, 0, 0, 0, 0], "equal"],
    ["a constant advantage", [-0.2, -0.2, -0.2, -0.2, -0.2, -0.2], "first"],
    ["a constant disadvantage", [0.2, 0.2, 0.2, 0.2, 0.2, 0.2], "second"],
    ["five seeds", [-0.2, -0.2, -0.2, -0.2, -0.2], "open"],
    ["differences that change sign", [-0.2, 0.3, -0.1, 0.2, -0.3, 0.2], "open"],
    ["an infinite value", [-0.2, -0.2, -0.2, -0.2, -0.2, -0.2, Number.NEGATIVE_INFINITY], "open"],
    ["one seed", [-0.2], "open"],
    ["no seeds", [], "open"],
  ] as const)("of %s", (_, ratios, outcome) => {
    expect(comparePaired(ratios, rule).outcome).toBe(outcome);
  });

  // A margin of 5 % allows log ratios of ± 0.0513.
  it.each([
    { low: -0.051, mean: 0, high: 0.051, outcome: "equal" },
    { low: -0.052, mean: 0, high: 0.051, outcome: "open" },
    { low: -0.051, mean: 0, high: 0.052, outcome: "open" },
    { low: 0.001, mean: 0.052, high: 0.1, outcome: "second" },
    { low: 0.001, mean: 0.051, high: 0.1, outcome: "open" },
    { low: 0, mean: 0.052, high: 0.1, outcome: "open" },
    { low: -0.1, mean: -0.052, high: -0.001, outcome: "first" },
    { low: -0.1, mean: -0.051, high: -0.001, outcome: "open" },
    { low: -0.1, mean: -0.052, high: 0, outcome: "open" },
    { low: 0, mean: 0, high: 0, margin: 0, outcome: "equal" },
  ])("with the mean $mean in $low to $high is $outcome", ({ low, mean, high, margin = 0.05, outcome }) => {
    const interval = { low, high };
    expect(comparePaired([mean], { ...rule, margin }, interval)).toEqual({ outcome, interval, mean, worlds: 1 });
  });

  it("is decided by three seeds only if their number was fixed beforehand", () => {
    const outcomes = [true, false].map((isFixed) => comparePaired([-0.2, -0.21, -0.2], { ...rule, isFixed }).outcome);
    expect(outcomes).toEqual(["first", "open"]);
  });

  // For fixed seeds, Student's interval first excludes 0 at 6, 9 and 45 seeds, by SciPy.
  it.each([
    { ratios: [-0.2, -0.1, 0], isFixed: true, extra: 3 },
    { ratios: [-0.3, -0.1, 0.04], isFixed: true, extra: 6 },
    { ratios: [-0.5, -0.1, 0.3], isFixed: true, extra: 42 },
    { ratios: [-0.2, -0.21, -0.2], isFixed: true, extra: 0 },
    { ratios: [-0.2], isFixed: true, extra: 2 },
    { ratios: [], isFixed: false, extra: 6 },
    { ratios: [-9, 0, 9], isFixed: true, extra: undefined },
    { ratios: [0, Number.POSITIVE_INFINITY], isFixed: false, extra: undefined },
  ])("of $ratios needs $extra further seeds (fixed beforehand: $isFixed)", ({ ratios, isFixed, extra }) => {
    expect(forecastExtraSeeds(ratios, { ...rule, isFixed })).toBe(extra);
  });

  it.each([
    { ratios: [1.5, 3], isWorse: true },
    { ratios: [1.49, 3], isWorse: false },
    { ratios: [3], isWorse: false },
    { ratios: [3], minCount: 1, isWorse: true },
  ])("finds costs of $ratios times the other's clearly worse: $isWorse", ({ ratios, minCount, isWorse }) => {
    expect(isClearlyWorse(logRatios(ratios, [1, 1]), minCount)).toBe(isWorse);
  });

  it("is bit-identical in any order of the values", async () => {
    const value = fc.double({ min: -3, max: 3, noNaN: true });
    await fc.assert(
      fc.property(fc.array(value, { maxLength: 20 }), (ratios) => {
        expect(comparePaired(ratios.toReversed(), rule)).toEqual(comparePaired(ratios, rule));
      }),
    );
  });

  it("is symmetric if the two sides are swapped", () => {
    const ratios = [0.21, 0.19, 0.25, 0.2, 0.22, 0.18];
    const [ahead, behind] = [ratios, ratios.map((ratio) => -ratio)].map((one) => comparePaired(one, rule));
    expect(ahead!.outcome).toBe("second");
    expect(behind!.outcome).toBe("first");
    expect(behind!.interval.low).toBeCloseTo(-ahead!.interval.high, 12);
  });

  it("skips seeds that either side lacks", () => {
    const ratios = logRatios([1, undefined, 3, 0, Number.NaN, 0], [2, 2, undefined, 0, 1, 4]);
    expect(ratios).toEqual([Math.log(0.5), 0, Number.NEGATIVE_INFINITY]);
    expect(logRatios([undefined], [undefined])).toEqual([]);
    expect(toRatioInterval({ low: Math.log(0.5), high: 0 }).low).toBeCloseTo(0.5, 12);
  });

  it("forecasts the number of further seeds needed", () => {
    const draw = seedrandom("foresight");
    const differences = Array.from({ length: 400 }, () => -0.08 + 0.1 * normal(draw));
    const missing = forecastExtraSeeds(differences.slice(0, 10), rule)!;
    let settled = 10;
    while (comparePaired(differences.slice(0, settled), rule).outcome === "open") settled++;
    expect(missing).toBeGreaterThan((settled - 10) / 4);
    expect(missing).toBeLessThan((settled - 10) * 4);
    expect(forecastExtraSeeds([-0.2, -0.2], rule)).toBe(4);
    expect(forecastExtraSeeds([-0.2, -0.21, -0.2], rule)).toBe(3);
    expect(forecastExtraSeeds(Array(6).fill(-0.2), rule)).toBe(0);
  });
});

describe("the excess test for shares of missed events", () => {
  // The test takes each seed's additional share of missed events, and asks whether their mean exceeds the allowed one.
  const ALLOWED = 0.02;
  /** The share of studies in which the test ever reports an excess, when evaluated after each of 60 seeds. */
  const rejectionRate = (excess: (draw: () => number) => number) => {
    const draw = seedrandom("missed");
    const studies = 300;
    let found = 0;
    for (let study = 0; study < studies; study++) {
      const seen: number[] = [];
      while (seen.length < 60 && !isExcessive(seen, ALLOWED, ALPHA)) seen.push(excess(draw));
      if (seen.length < 60) found++;
    }
    return found / studies;
  };

  it("averages the wealth of four bets", () => {
    // Each bet b of 0.05, 0.2, 0.5 and 0.9 gives (1 + 0.6 b) (1 − 0.2 b): 1.0197, 1.0752, 1.17 and 1.2628.
    expect(bettingWealth([1, 0], 0.25)).toBeCloseTo(1.131925, 9);
  });

  it("reports an excess once the wealth reaches 2 / α", () => {
    // Three seeds that miss everything give (1.05³ + 1.2³ + 1.5³ + 1.9³) / 4 = 3.28, which is 2 / 0.61.
    const seeds = [1, 1, 1, 0, 0];
    expect([0.62, 0.6].map((alpha) => isExcessive(seeds, 0, alpha))).toEqual([true, false]);
  });

  it("reports no excess for seeds at exactly the allowed share", () => {
    expect(isExcessive(Array(6).fill(ALLOWED), ALLOWED, ALPHA)).toBe(false);
  });

  it("reports no excess for one event in one of five seeds", () => {
    expect(isExcessive([0, 0, 0.5, 0, 0], ALLOWED, ALPHA)).toBe(false);
  });

  it.each([
    ["a large share in few seeds", (draw: () => number) => (draw() < 0.04 ? 0.5 : 0)],
    ["a small share in all seeds", (draw: () => number) => 0.02 + 0.01 * (draw() - 0.5)],
  ])("keeps its error rate at exactly the allowed share: %s", (_, excess) => {
    expect(rejectionRate(excess)).toBeLessThanOrEqual(0.05);
  });

  it("detects an excess, whether it is in most seeds or in only some", () => {
    expect(isExcessive([0.3, 0.2, 0.4, 0.3, 0.25, 0.3], ALLOWED, ALPHA)).toBe(true);
    const someSeeds = Array.from({ length: 100 }, (_, i) => (i % 4 === 0 ? 0.6 : 0));
    expect(anytimeValidInterval(summarizeSample(someSeeds), ALPHA).low).toBeLessThan(ALLOWED);
    expect(bettingWealth(someSeeds, ALLOWED)).toBeGreaterThan(2 / ALPHA);
    expect(isExcessive(someSeeds, ALLOWED, ALPHA)).toBe(true);
  });
});

describe("the choice of tuned parameters", () => {
  const alphaShareOfLastChoice = (choices) => alphaShare({ choices, choosingSeeds: choices.length }, (id) => [{ id }]);

  it("splits α so that all choices together do not exceed it", () => {
    // The argument lists the successive choices. The first gets 85 % of α, also when it is chosen again.
    expect(alphaShareOfLastChoice(["a"])).toBe(0.85);
    expect(alphaShareOfLastChoice(["a", "b", "a"])).toBe(0.85);
    const names = Array.from({ length: 30 }, (_, i) => String(i));
    const parts = names.map((_, i) => alphaShareOfLastChoice(names.slice(0, i + 1)));
    expect(parts.reduce((sum, part) => sum + part, 0)).toBeCloseTo(1, 9);
  });

  it("leaves enough α for six agreeing seeds to decide the first choice", () => {
    const alpha = ALPHA * alphaShareOfLastChoice(["a"]);
    expect(comparePaired(Array(6).fill(-0.2), { ...rule, alpha }).outcome).toBe("first");
  });
});

describe("outliers", () => {
  it("are a small minority of values far from the rest", () => {
    const usual = [0.13, 0.12, 0.14, 0.13, 0.12, 0.13, 0.14, 0.15, 0.13];
    expect(splitOutliers([...usual, 0.9])).toEqual({ ordinary: usual, outliers: [0.9] });
    expect(splitOutliers(usual).outliers).toEqual([]);
    expect(splitOutliers([0.1, 0.1, 0.9]).outliers).toEqual([]);
    expect(splitOutliers([...usual, 0.9, 0.91, 0.92, 0.93]).outliers).toEqual([]);
  });

  it.each([
    // The median is 10 and its absolute deviation 1, so a z-score of 3.5 lies 5.19 away.
    { values: [9, 9, 10, 11, 15.1], outliers: [] },
    { values: [9, 9, 10, 11, 15.3], outliers: [15.3] },
    { values: [4.7, 9, 10, 11, 11], outliers: [4.7] },
    { values: [9, 9, 10, 11, 20], minDistance: 10, outliers: [] },
    { values: [1, 1, 1, 9], outliers: [] },
    { values: [1, 1, 1, 1, 1, 1, 9, 9], outliers: [9, 9] },
    { values: [1, 1, 1, 1, 1, 9, 9], outliers: [] },
  ])("of $values are $outliers", ({ values, minDistance, outliers }) => {
    const ordinary = values.filter((value) => !outliers.includes(value));
    expect(splitOutliers(values, minDistance)).toEqual({ ordinary, outliers });
  });

  it("may go unobserved in a small number of seeds", () => {
    // An outlier of this frequency is absent from all six seeds with probability 5 %: 1 − 0.05^(1/6).
    expect(unseenShare(6, ALPHA)).toBeCloseTo(0.393, 3);
    expect((1 - unseenShare(20, ALPHA)) ** 20).toBeCloseTo(0.05, 12);
  });
});

describe("the Chernoff bound on a share", () => {
  it("rests on the Kullback–Leibler divergence", () => {
    // 0.1 ln(1/3) + 0.9 ln(9/7).
    expect(shareDivergence(0.1, 0.3)).toBeCloseTo(0.116322, 6);
    expect(shareDivergence(1, 0.5)).toBeCloseTo(Math.LN2, 12);
  });

  it.each([
    { share: 0, bound: 1 - 0.05 ** (1 / 100) },
    // The root of 100 × the divergence = −ln 0.05, found with SciPy.
    { share: 0.1, bound: 0.188829338 },
    { share: 1, bound: 1 },
  ])("is $bound for a share of $share in 100 trials", ({ share, bound }) => {
    expect(upperShareBound(share, 100, ALPHA)).toBeCloseTo(bound, 8);
  });
});
