// Sequential statistics, valid however often they are evaluated. A comparison takes one log cost ratio (first ÷ second) per seed;
// its outcome is the cheaper side, "equal" within the margin, or "open" if undecided. "Wealth" is the value of a test martingale.
import fc from "fast-check";
import seedrandom from "seedrandom";
import { describe, expect, it } from "vitest";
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
  logRatios,
  toRatioInterval,
} from "../../../src/run/statistics/paired-comparison.ts";
import { PRIOR_PRECISION, tFactor } from "../../../src/run/statistics/t-sequence.ts";
import { alphaShare } from "../../../src/study/conclusion/tuning.ts";

const ALPHA = 0.05;
const rule = { alpha: ALPHA, margin: 0.05 };
const normal = (draw: () => number) => Math.sqrt(-2 * Math.log(1 - draw())) * Math.cos(2 * Math.PI * draw());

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
  it("is a martingale under a fair coin", () => {
    fc.assert(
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

  it("is bit-identical in any order of the values", () => {
    const value = fc.double({ min: -3, max: 3, noNaN: true });
    fc.assert(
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

  it("may go unobserved in a small number of seeds", () => {
    // An outlier of this frequency is absent from all six seeds with probability 5 %: 1 − 0.05^(1/6).
    expect(unseenShare(6, ALPHA)).toBeCloseTo(0.393, 3);
    expect((1 - unseenShare(20, ALPHA)) ** 20).toBeCloseTo(0.05, 12);
  });
});
