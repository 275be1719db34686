// Monte Carlo error rates of comparing two protocols after every seed. `REAL_PAIRS` holds log cost ratios of real runs; `recentred`
// shifts their median (or mean) to a known `truth`, and `errorRate` is the share of resampled studies that ever conclude wrongly.
// `judge` is the product's decision rule, `ALPHA` is 5 %, and `worlds` is the number of seeds per study.
import { describe, expect, it } from "vitest";
import {
  ALPHA,
  droppingAfter,
  errorRate,
  judge,
  judgeWithDrops,
  LIMIT as LOG_EQUIVALENCE_MARGIN,
  ordinaryTInterval,
  REAL_PAIRS,
  recentred,
  worldsToSettle as seedsToDecide,
  tSequenceAlone,
  withStorms as withOutliers,
} from "../../../src/tools/bench/error-rates.ts";

const size = { worlds: 30, studies: 400 };
const truths = [0, LOG_EQUIVALENCE_MARGIN];
/** Each population as it is, and with one seed in ten made an outlier. */
const variants = [(values: readonly number[]) => values, withOutliers];
const cases = REAL_PAIRS.flatMap(({ name, logRatios }) =>
  truths.flatMap((truth) =>
    variants.map((variant) => ({
      name: `${name}, ${truth === 0 ? "no difference" : "a difference of the margin"}${variant === withOutliers ? ", with outliers" : ""}`,
      truth,
      population: recentred(variant(logRatios), truth),
    })),
  ),
);

describe("a comparison that is evaluated after every seed", () => {
  it.each(cases)("is wrong in at most 5 % of all studies: $name", ({ truth, population }) => {
    expect(new Set(population).size).toBeGreaterThan(20);
    expect(errorRate({ ...size, truth, population, judge })).toBeLessThanOrEqual(ALPHA);
  });

  it.each(cases)("keeps that error rate with early elimination: $name", ({ truth, population }) => {
    expect(errorRate({ ...size, truth, population, judge: judgeWithDrops })).toBeLessThanOrEqual(ALPHA);
  });

  it("exceeds it with a deliberately faulty rule: elimination after one seed", () => {
    const population = recentred(withOutliers(REAL_PAIRS[0]!.logRatios), 0);
    expect(errorRate({ ...size, truth: 0, population, judge: droppingAfter(1) })).toBeGreaterThan(ALPHA);
  });

  it.each(REAL_PAIRS.filter(({ name }) => name.includes("energyJ")))(
    "keeps that error rate for the mean energy of real runs: $name",
    ({ logRatios }) => {
      for (const truth of truths) {
        const population = recentred(logRatios, truth, "mean");
        expect(errorRate({ ...size, truth, population, judge })).toBeLessThanOrEqual(ALPHA);
      }
    },
  );

  it("exceeds it with a deliberately faulty rule: an ordinary t-interval", () => {
    const population = recentred(REAL_PAIRS[1]!.logRatios, 0);
    expect(errorRate({ ...size, truth: 0, population, judge: ordinaryTInterval })).toBeGreaterThan(2 * ALPHA);
  });

  it("exceeds it with a deliberately faulty rule: the t-sequence alone on bimodal data", () => {
    const worst = cases.map(({ truth, population }) =>
      errorRate({ ...size, truth, population, judge: tSequenceAlone }),
    );
    expect(Math.max(...worst)).toBeGreaterThan(2 * ALPHA);
  });

  it("decides a 20 % difference in a median of six seeds", () => {
    for (const { logRatios } of REAL_PAIRS.filter(({ name }) => name.includes("energyJ"))) {
      const sortedSeedCounts = seedsToDecide({ ...size, population: recentred(logRatios, Math.log(0.8)), judge });
      expect(sortedSeedCounts[sortedSeedCounts.length / 2]).toBe(6);
    }
  });
});
