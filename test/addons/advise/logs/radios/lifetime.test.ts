/** Ranking radios by network lifetime. `compareLifetimes` is a sort comparator: a negative result puts its first argument first. */
import { expect, it } from "vitest";
import { findReversals } from "../../../../../src/addons/advise/logs/radios/comparison.ts";
import { compareLifetimes } from "../../../../../src/addons/advise/logs/radios/lifetime.ts";
import { POLICIES } from "../../../../../src/study/comparison-policies.ts";

const life = (years: number, { worstYears = years, meetsTarget = true } = {}) => ({ years, worstYears, meetsTarget });

it.each([
  ["the longer lifetime", life(4), life(3)],
  ["the longer worst-case lifetime in a tie", life(10, { worstYears: 6 }), life(10, { worstYears: 3 })],
  ["meeting the reliability target to any lifetime", life(1), life(10, { meetsTarget: false })],
])("prefers %s", (_, better, worse) => {
  expect(compareLifetimes(better, worse)).toBeLessThan(0);
  expect(compareLifetimes(worse, better)).toBeGreaterThan(0);
});

it("treats small differences as ties", () => {
  expect(compareLifetimes(life(4.1), life(4))).toBe(0);
  expect(compareLifetimes(life(4.1), life(4), POLICIES.exact)).toBeLessThan(0);
});

/** A radio's results. A variation is one changed assumption; `isCommon` if the change applies to all radios. */
const radioResults = (name: string, { yearsBySeed, variations = [] }) =>
  ({
    technology: { name },
    lives: yearsBySeed.map((years) => life(years)),
    baseline: life(yearsBySeed[0]!),
    variations: variations.map(({ words, years, isCommon = false }) => ({
      variation: { name: words, isCommon },
      life: life(years),
    })),
  }) as never;

// A reversal is a seed or a variation in which another radio outlives the recommended one. Its `radio` is the one that was varied.
it("finds reversals by seed, board, setting and distance", () => {
  const far = "with nodes 50 m apart";
  const radioA = radioResults("A", {
    yearsBySeed: [5, 5],
    variations: [
      { words: "if nodes poll often", years: 1 },
      { words: far, years: 1, isCommon: true },
    ],
  });
  const radioB = radioResults("B", {
    yearsBySeed: [3, 6],
    variations: [
      { words: "on other boards", years: 9 },
      { words: far, years: 3, isCommon: true },
    ],
  });
  const recommended = [radioA];
  expect(findReversals([radioA, radioB], recommended)).toEqual([
    { words: "in 1 of 2 simulations", radio: undefined, better: "B" },
    { words: "if nodes poll often", radio: "A", better: "B" },
    { words: "on other boards", radio: "B", better: "B" },
    { words: far, radio: undefined, better: "B" },
  ]);
  const alwaysWorse = radioResults("C", { yearsBySeed: [1, 1] });
  expect(findReversals([radioA, alwaysWorse], recommended)).toEqual([]);
});
