/** A result says what was asked and measured: limits without a ranking, and no difference between equal rows. */
import { expect, it } from "vitest";
import { comparisonAnswer } from "../../../src/features/answer/index.ts";
import { chooseAnswerFigure } from "../../../src/features/plot/answer-figure.ts";
import { concludeStudy, findStanding, toConclusion } from "../../../src/study/conclusion/index.ts";
import { FORMS } from "../../../src/views/conclusion/answer-forms.ts";
import { writeHeadline } from "../../../src/views/conclusion/headline.ts";
import { studyOf } from "../../study/conclusion/made-study.ts";
import { axisOf } from "../../support/studies.ts";
import { summaryOf } from "../../support/summary.ts";

const verdict = { by: "battery-life", isByDefault: true, require: ["false alarms <= 10"] };
const armOf = (protocol, alarms, more = {}) => ({
  protocol,
  kind: "send-all",
  energyJ: protocol === "a" ? 1 : 2, // Names follow the order of the rows.
  world: (seed) => ({ falseAlarms: alarms + seed - 1 }),
  ...more,
});
const decide = (arms, seeds = 3, more = {}) => concludeStudy({ ...studyOf(arms, seeds), verdict, ...more });

it.each([1, 3])("limits without `by` get no ranking, with %i seeds", (seeds) => {
  const arms = [armOf("a", 2), armOf("b", 4)];
  const [limited, ranked] = [decide(arms, seeds), decide(arms, seeds, { verdict: { ...verdict, isByDefault: false } })];
  expect(writeHeadline(limited)).toEqual([FORMS.holdsWith({ name: "a and b" })]);
  expect(writeHeadline(decide([arms[0]], seeds))).toEqual([FORMS.holds()]);
  expect(chooseAnswerFigure(limited).marks.map(({ mean }) => mean)).toEqual(seeds === 1 ? [1, 3] : [2, 4]);
  expect(findStanding(ranked.groups[0]).kind).not.toBe("limits");
  expect(toConclusion(limited)).toEqual(toConclusion(ranked));
});

it("tells proof, doubt and failure apart", () => {
  expect(writeHeadline(decide([armOf("a", 2), armOf("b", 9), armOf("c", 11), armOf("d", 30)]))).toEqual([
    [
      FORMS.holdsWith({ name: "a" }),
      FORMS.holdsOnAverageWith({ name: "b" }),
      FORMS.misses({ name: "d", figure: "30 false alarms" }),
      FORMS.inDoubt({ name: "c" }),
      FORMS.moreSeeds({ value: "6" }),
    ].join(" "),
  ]);
});

it("rules out every value only if none is in doubt", () => {
  const answer = (alarms) => {
    const arms = [5, 40].map((n, i) => armOf("a", alarms[i], { circumstances: { "nodes.count": n } }));
    return writeHeadline(decide(arms, 3, { axes: [axisOf("nodes.count", [5, 40], false)] }));
  };
  const setting = "number of nodes";
  expect(answer([11, 30])).toEqual([FORMS.noCertainValue({ setting, value: "5" }), FORMS.moreSeeds({ value: "6" })]);
  expect(answer([20, 30])).toEqual([FORMS.none({ setting, name: "5", figure: "20 false alarms" })]);
});

it("needs no objective", () => {
  const world = () => ({ falseAlarms: 0, samples: 0, expectedDeliveries: 0, deliveries: 0 });
  const decision = decide([armOf("a", 0, { world })]);
  expect([decision.rule.question.hasObjective, writeHeadline(decision)]).toEqual([false, [FORMS.holds()]]);
});

it.each([
  ["topology", ["line", "grid", "ring", "star", "tree"], ["5 5", "2 5"]],
  ["nodes.count", [21, 22, 23, 24, 25], ["21 25", "22"]],
])("answers for each protocol along %s", (path, values, numbers) => {
  const arms = values.flatMap((value, i) => {
    const more = { circumstances: { [path]: value } };
    return [armOf("a", 2, more), armOf("b", i < 2 ? 2 : 30, more)];
  });
  const lines = writeHeadline(decide(arms, 3, { axes: [axisOf(path, values, false)] }));
  expect(lines.map((line) => line.match(/\d+/g).join(" "))).toEqual(numbers);
});

it("a sweep without a question notes equal rows", () => {
  const countNotes = (step) => {
    const arms = [1, 2].map((n) =>
      armOf("a", 0, { circumstances: { "nodes.count": n }, world: () => ({ energyJ: 1, bytesOnAir: 1e4 + n * step }) }),
    );
    const study = { ...studyOf(arms, 3), verdict: undefined, axes: [axisOf("nodes.count", [1, 2], false)] };
    return summaryOf(comparisonAnswer(study)).briefNotes.length;
  };
  expect([0, 10, 500].map(countNotes)).toEqual([1, 1, 0]);
});
