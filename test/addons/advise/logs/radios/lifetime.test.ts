import { expect, it } from "vitest";
import { findReversals } from "../../../../../src/addons/advise/logs/radios/comparison.ts";
import { compareLifetimes } from "../../../../../src/addons/advise/logs/radios/lifetime.ts";
import { POLICIES } from "../../../../../src/study/comparison-policies.ts";

const life = (years: number, worstYears = years, meetsTarget = true) => ({ years, worstYears, meetsTarget });

it.each([
  ["the longer lifetime", life(4), life(3)],
  ["the longer worst-case lifetime in a tie", life(10, 6), life(10, 3)],
  ["meeting the reliability target to any lifetime", life(1), life(10, 10, false)],
])("prefers %s", (_, better, worse) => {
  expect(compareLifetimes(better, worse)).toBeLessThan(0);
  expect(compareLifetimes(worse, better)).toBeGreaterThan(0);
});

it("treats small differences as ties", () => {
  expect(compareLifetimes(life(4.1), life(4))).toBe(0);
  expect(compareLifetimes(life(4.1), life(4), POLICIES.exact)).toBeLessThan(0);
});

/** A radio's lifetime per seed, and its variations as [description, lifetime, whether common to all radios]. */
const trial = (name: string, years: readonly number[], changes: readonly (readonly [string, number, boolean])[] = []) =>
  ({
    technology: { name },
    lives: years.map((one) => life(one)),
    baseline: life(years[0]!),
    variations: changes.map(([words, variations, isCommon]) => ({
      variation: { words, isCommon },
      life: life(variations),
    })),
  }) as never;

// A reversal is a seed or a variation in which another radio outlives the recommended one (here A, the second argument).
it("finds reversals by seed, board, setting and distance", () => {
  const far = "with nodes 50 m apart";
  const first = trial("A", [5, 5], [["if nodes poll often", 1, false], [far, 1, true]]); // biome-ignore format: a line a radio
  const second = trial("B", [3, 6], [["on other boards", 9, false], [far, 3, true]]); // biome-ignore format: a line a radio
  expect(findReversals([first, second], [first])).toEqual([
    { words: "in 1 of 2 simulations", radio: undefined, better: "B" },
    { words: "if nodes poll often", radio: "A", better: "B" },
    { words: "on other boards", radio: "B", better: "B" },
    { words: far, radio: undefined, better: "B" },
  ]);
  expect(findReversals([first, trial("C", [1, 1])], [first]).map(({ better }) => better)).toEqual([]);
});
