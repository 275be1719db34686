// Monte Carlo error rates of sequential comparisons, on resampled log cost ratios of real runs. `worlds` are seeds, `judge` is the
// decision rule, `LIMIT` is the equivalence margin as a log ratio, and `withStorms` makes one seed in ten an outlier.
import { describe, expect, it } from "vitest";
import {
  ALPHA,
  droppingAfter,
  errorRate,
  judge,
  judgeWithDrops,
  LIMIT,
  ordinaryTInterval,
  REAL_PAIRS,
  recentred,
  tSequenceAlone,
  withStorms,
  worldsToSettle,
} from "./error-rates.ts";

const size = { worlds: 30, studies: 400 };
const truths = [0, LIMIT];
const variants = [(values: readonly number[]) => values, withStorms];
const cases = REAL_PAIRS.flatMap(({ name, logRatios }) =>
  truths.flatMap((truth) =>
    variants.map((variant) => ({
      name: `${name}, ${truth === 0 ? "no difference" : "a difference of the margin"}${variant === withStorms ? ", with outliers" : ""}`,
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

  it("would exceed it with elimination after one seed (broken twin)", () => {
    const population = recentred(withStorms(REAL_PAIRS[0]!.logRatios), 0);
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

  it("would exceed it with an ordinary t-interval (broken twin)", () => {
    const population = recentred(REAL_PAIRS[1]!.logRatios, 0);
    expect(errorRate({ ...size, truth: 0, population, judge: ordinaryTInterval })).toBeGreaterThan(2 * ALPHA);
  });

  it("would exceed it with the t-sequence alone on bimodal data (broken twin)", () => {
    const worst = cases.map(({ truth, population }) =>
      errorRate({ ...size, truth, population, judge: tSequenceAlone }),
    );
    expect(Math.max(...worst)).toBeGreaterThan(2 * ALPHA);
  });

  it("decides a 20 % difference in a median of six seeds", () => {
    for (const { logRatios } of REAL_PAIRS.filter(({ name }) => name.includes("energyJ"))) {
      const settled = worldsToSettle({ ...size, population: recentred(logRatios, Math.log(0.8)), judge });
      expect(settled[settled.length / 2]).toBe(6);
    }
  });
});
