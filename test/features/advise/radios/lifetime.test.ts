import { expect, it } from "vitest";
import { findReversals } from "../../../../src/features/advise/radios/comparison.ts";
import { compareLifetimes } from "../../../../src/features/advise/radios/lifetime.ts";
import { POLICIES } from "../../../../src/study/comparison-policies.ts";

const life = (years: number, worstYears = years, doesWork = true) => ({ years, worstYears, doesWork });

it.each([
  ["who lasts longer", life(4), life(3)],
  ["who lasts longer in poor conditions, where both last as long", life(10, 6), life(10, 3)],
  ["who does the work, however short it lasts", life(1), life(10, 10, false)],
])("prefers %s", (_, better, worse) => {
  expect(compareLifetimes(better, worse)).toBeLessThan(0);
  expect(compareLifetimes(worse, better)).toBeGreaterThan(0);
});

it("tells no small differences", () => {
  expect(compareLifetimes(life(4.1), life(4))).toBe(0);
  expect(compareLifetimes(life(4.1), life(4), POLICIES.exact)).toBeLessThan(0);
});

/** A way with lives in two worlds, and with its changes: [words, life, whether all radios have it]. */
const tried = (name: string, years: readonly number[], changes: readonly (readonly [string, number, boolean])[] = []) =>
  ({
    way: { name },
    lives: years.map((one) => life(one)),
    asIs: life(years[0]!),
    changed: changes.map(([words, changed, isOfAll]) => ({ change: { words, isOfAll }, life: life(changed) })),
  }) as never;

it("says what would turn a choice: chance, a board, a setting, a distance", () => {
  const far = "with nodes 50 m apart";
  const first = tried("A", [5, 5], [["if nodes poll often", 1, false], [far, 1, true]]); // biome-ignore format: a line a radio
  const second = tried("B", [3, 6], [["on other boards", 9, false], [far, 3, true]]); // biome-ignore format: a line a radio
  expect(findReversals([first, second], [first])).toEqual([
    { words: "in 1 of 2 simulations", of: undefined, better: "B" },
    { words: "if nodes poll often", of: "A", better: "B" },
    { words: "on other boards", of: "B", better: "B" },
    { words: far, of: undefined, better: "B" },
  ]);
  expect(findReversals([first, tried("C", [1, 1])], [first]).map(({ better }) => better)).toEqual([]);
});
