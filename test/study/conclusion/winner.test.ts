/** What a winner needs beyond a significant lead. */
import { expect, it } from "vitest";
import { concludeStudy, isCertain } from "../../../src/study/conclusion/index.ts";
import { studyOf } from "./made-study.ts";

const pairOf = (ratio, world) =>
  studyOf(
    [
      { protocol: "a", energyJ: 1, world },
      { protocol: "b", energyJ: ratio },
    ],
    12,
  );
const searched = (study, settings) => ({ ...study, search: { searches: [{ protocol: "a", factors: {}, settings }] } });
const outcomeOf = (study) => concludeStudy(study).groups[0].outcome;

it.each([
  [1.04, "tie", "tie"],
  [1.06, "winner", "tie"],
  [1.09, "winner", "tie"],
  [1.13, "winner", "winner"],
])("a ratio of %f gives %s with written settings, and %s after a search", (ratio, written, tuned) => {
  expect(outcomeOf(searched(pairOf(ratio), {}))).toBe(written);
  const study = searched(pairOf(ratio), { delta: 1 });
  expect(outcomeOf(study)).toBe(tuned);
  expect(isCertain(concludeStudy(study, { isSequential: true }))).toBe(true);
});

it.each([
  [0.49, "winner"],
  [0.51, "undecided"],
])("a borderline mean of %f against a limit of 0.5 gives %s", (mean, outcome) => {
  const study = pairOf(2, (seed) => ({ nrmse: mean + (seed % 2 ? 0.1 : -0.1) }));
  const limited = { ...study, verdict: { by: "energy", require: ["nrmse <= 0.5"] } };
  expect(outcomeOf(limited)).toBe(outcome);
  expect(outcomeOf({ ...limited, arms: study.arms.slice(0, 1) })).toBe(outcome);
});
