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
const weathers = [(values: readonly number[]) => values, withStorms];
const cases = REAL_PAIRS.flatMap(({ name, logRatios }) =>
  truths.flatMap((truth) =>
    weathers.map((weather) => ({
      name: `${name}, ${truth === 0 ? "no difference" : "a difference of the margin"}${weather === withStorms ? ", storms" : ""}`,
      truth,
      population: recentred(weather(logRatios), truth),
    })),
  ),
);

describe("a verdict asked for after each world", () => {
  it.each(cases)("is wrong in at most 5 % of all studies: $name", ({ truth, population }) => {
    expect(new Set(population).size).toBeGreaterThan(20);
    expect(errorRate({ ...size, truth, population, judge })).toBeLessThanOrEqual(ALPHA);
  });

  it.each(cases)("is as seldom wrong where it drops who needs far more: $name", ({ truth, population }) => {
    expect(errorRate({ ...size, truth, population, judge: judgeWithDrops })).toBeLessThanOrEqual(ALPHA);
  });

  it("would be wrong more often if one world dropped them", () => {
    const population = recentred(withStorms(REAL_PAIRS[0]!.logRatios), 0);
    expect(errorRate({ ...size, truth: 0, population, judge: droppingAfter(1) })).toBeGreaterThan(ALPHA);
  });

  it.each(REAL_PAIRS.filter(({ name }) => name.includes("energyJ")))(
    "is as seldom wrong about the average energy of real worlds: $name",
    ({ logRatios }) => {
      for (const truth of truths) {
        const population = recentred(logRatios, truth, "mean");
        expect(errorRate({ ...size, truth, population, judge })).toBeLessThanOrEqual(ALPHA);
      }
    },
  );

  it("would be wrong more often by an ordinary t-interval", () => {
    const population = recentred(REAL_PAIRS[1]!.logRatios, 0);
    expect(errorRate({ ...size, truth: 0, population, judge: ordinaryTInterval })).toBeGreaterThan(2 * ALPHA);
  });

  it("would be wrong more often by the t-sequence alone, where worlds are of two kinds", () => {
    const worst = cases.map(({ truth, population }) =>
      errorRate({ ...size, truth, population, judge: tSequenceAlone }),
    );
    expect(Math.max(...worst)).toBeGreaterThan(2 * ALPHA);
  });

  it("settles a lead of 20 % in six worlds", () => {
    for (const { logRatios } of REAL_PAIRS.filter(({ name }) => name.includes("energyJ"))) {
      const settled = worldsToSettle({ ...size, population: recentred(logRatios, Math.log(0.8)), judge });
      expect(settled[settled.length / 2]).toBe(6);
    }
  });
});
