/** The data behind an answer: the kind of outcome, its subjects, the remedy and the tally. */
import { describe, expect, it } from "vitest";
import { compareStudy } from "../../../src/study/comparison.ts";
import {
  classifyGap,
  classifyLeaders,
  concludeStudy,
  findObstacle,
  findRemedy,
  findStanding,
  tallyOutcomes,
} from "../../../src/study/conclusion/index.ts";
import { countSeedsMissing } from "../../../src/study/conclusion/question.ts";
import { compareSides } from "../../../src/study/versus/versus.ts";
import { studyOf } from "./made-study.ts";

const verdict = { by: "energy", require: ["false alarms <= 10"] };
/** Alternates about a mean from seed to seed. */
const around = (mean, swing) => (seed) => mean + (seed % 2 ? swing : -swing);
const arm = (protocol, energyJ, alarms = 0, swing = 0) => ({
  protocol,
  energyJ,
  world: (seed) => ({ falseAlarms: around(alarms, swing)(seed) }),
});
const conclude = (arms, seeds = 4, more = {}) => concludeStudy({ ...studyOf(arms, seeds), verdict, ...more });
const A = arm("a", 100);
const B = arm("b", 200);

function standingOf(group) {
  const { kind, subjects } = findStanding(group);
  return [kind, subjects.map((entry) => entry.arm.protocol).join("")];
}

describe("a standing", () => {
  it.each([
    ["wins", "ab", [arm("c", 150, 20), B, A]],
    ["winsAlone", "a", [arm("b", 50, 20), A]],
    ["tie", "ac", [A, B, arm("c", 102)]],
    ["single", "a", [A]],
    ["fails", "a", [arm("a", 100, 20)]],
    ["none", "a", [arm("a", 100, 20), arm("b", 100, 30)]],
  ])("is %s for %s, and needs no remedy", (kind, subjects, arms) => {
    const decision = conclude(arms);
    expect(standingOf(decision.groups[0])).toEqual([kind, subjects]);
    expect(findRemedy(decision.groups, decision)).toBeUndefined();
  });

  it.each([
    ["inDoubt", "b", [A, arm("b", 50, 11, 4)]],
    ["scattered", "ab", [arm("a", 228), arm("b", around(476, 350))]],
    ["tooClose", "ac", [A, B, arm("c", around(103, 10))]],
  ])("is %s for %s, and needs at least twice the seeds", (kind, subjects, arms) => {
    const decision = conclude(arms);
    expect(standingOf(decision.groups[0])).toEqual([kind, subjects]);
    const remedy = findRemedy(decision.groups, decision);
    expect(remedy.kind).toBe("moreSeeds");
    expect(remedy.seeds).toBeGreaterThanOrEqual(8);
  });

  it("has no winner on one seed", () => {
    const decision = conclude([B, A], 1);
    expect(standingOf(decision.groups[0])).toEqual(["oneSeed", "ab"]);
    expect(findRemedy(decision.groups, decision)).toEqual({ kind: "severalSeeds" });
  });
});

describe("a protocol that reads its charge, on full batteries", () => {
  const reader = (energyJ, more = {}) => ({
    protocol: "r",
    energyJ,
    world: () => ({ falseAlarms: 0, isUndrained: true, meanCurrentA: 0.001, ...more }),
  });

  it.each([
    ["by written limits", [A, reader(50)], 4, verdict],
    ["by the default target", [A, reader(50)], 4, { by: "energy" }],
    ["by a tie", [A, reader(100)], 4, verdict],
    ["on one seed", [A, reader(50)], 1, verdict],
    ["alone", [reader(50)], 4, verdict],
  ])("wins nothing %s, and needs a smaller battery", (_, arms, seeds, asked) => {
    const decision = conclude(arms, seeds, { verdict: asked });
    expect(standingOf(decision.groups[0])).toEqual(["laterUnknown", "r"]);
    expect(findRemedy(decision.groups, decision)).toEqual({ kind: "smallerBattery", capacityC: 3.6 });
  });

  it("can lose, or miss a limit", () => {
    expect(standingOf(conclude([A, reader(200)]).groups[0])).toEqual(["wins", "ar"]);
    expect(standingOf(conclude([A, reader(50, { falseAlarms: 20 })]).groups[0])).toEqual(["winsAlone", "a"]);
  });

  it.each([
    [null, "borderline"],
    [900, "met"],
  ])("with %s followed days has a limit on lifetime that is %s", (followedDays, status) => {
    const arms = [reader(50, { followedDays, lifeDays: { firstDead: 800, median: 900 } })];
    const { groups } = conclude(arms, 4, { verdict: { require: ["lifetime > 1 y", ...verdict.require] } });
    expect(groups[0].entries[0].limits.map((limit) => limit.status)).toEqual([status, "borderline"]);
  });

  it("is marked in the comparison", () => {
    const decision = conclude([arm("mqtt", 100), { ...reader(50), protocol: "resonance" }]);
    const [{ sides }] = compareSides(decision, compareStudy(decision.study)).pairs;
    expect(sides.map((side) => side.isLaterQualityUnknown)).toEqual([true, undefined]);
  });
});

describe("a search that its budget cut short", () => {
  const searchOf = (cutShort) => ({
    budget: 1000,
    searches: ["a", "b"].map((protocol) => ({
      ...{ protocol, factors: {}, settings: { qos: 1 } },
      isBudgetSpent: protocol === cutShort,
    })),
  });

  it("leaves the outcome undecided if its protocol would lose, and needs a larger budget", () => {
    const decision = conclude([A, B], 4, { search: searchOf("b") });
    expect(standingOf(decision.groups[0])).toEqual(["cutShort", "ab"]);
    expect(findRemedy(decision.groups, decision)).toEqual({ kind: "largerBudget", runs: 2000 });
  });

  it("leaves it undecided too if no protocol meets the limits", () => {
    const [group] = conclude([arm("a", 100, 20), arm("b", 200, 20)], 4, { search: searchOf("b") }).groups;
    expect(standingOf(group)[0]).toBe("cutShort");
  });

  it("does not matter for the winner, whose lead could only grow", () => {
    expect(standingOf(conclude([A, B], 4, { search: searchOf("a") }).groups[0])).toEqual(["wins", "ab"]);
  });

  it("counts in a sweep of the tuned scenario too, and so does the search's margin", () => {
    const outcomeOf = (rival, tuned) => standingOf(conclude([A, rival], 4, { tuned }).groups[0])[0];
    expect(outcomeOf(B, [{ protocol: "b", cutShort: true }])).toBe("cutShort");
    expect([undefined, [{ protocol: "b" }]].map((tuned) => outcomeOf(arm("b", 108), tuned))).toEqual(["wins", "tie"]);
  });
});

describe("a beaten rival that leaves the outcome undecided", () => {
  const decision = conclude([A, B], 4, { warmupS: 600 });
  const contender = decision.groups[0].entries[1];
  const open = { ...decision.groups[0], outcome: "undecided", leaders: [], contender };

  it("by a doubtful setting needs more seeds in the search", () => {
    const group = { ...open, isByDoubt: true };
    const study = { ...decision.study, search: { choosingSeeds: 24 } };
    expect(standingOf(group)).toEqual(["betterInDoubt", "ab"]);
    expect(findRemedy([group], { ...decision, study })).toEqual({ kind: "moreSearchSeeds", seeds: 48 });
  });

  it.each([
    [{ suggestedWarmupS: 900 }, 3900],
    [{ suggestedWarmupS: 900, suggestedDurationS: 7200 }, 7200],
  ])("by its start-up needs a longer warm-up: %o", (values, durationS) => {
    const rule = { ...decision.rule, unsettled: new Map([[contender.arm.id, { values }]]) };
    expect(standingOf({ ...open, rule })).toEqual(["unsettled", "b"]);
    expect(findRemedy([open], { ...decision, rule })).toEqual({ kind: "longerWarmUp", warmupS: 900, durationS });
  });

  it.each(["fault", "loss"])("gets no warm-up that would hide a %s", (hides) => {
    const unsettled = new Map([[contender.arm.id, { values: { suggestedWarmupS: 900, hides } }]]);
    expect(findRemedy([open], { ...decision, rule: { ...decision.rule, unsettled } })).toBeUndefined();
  });

  it("by too few messages needs a multiple of the measured time", () => {
    const limits = [{ ...contender.limits[0], isMetByMean: false, lackingMultiple: 5 }];
    const group = { ...open, contender: { ...contender, state: "doubt", limits } };
    expect(findRemedy([group], decision)).toEqual({ kind: "longerRun", multiple: 5, durationS: 15_600 });
  });
});

it("nothing is ranked without values of the objective", () => {
  expect(findObstacle(conclude([A, B]))).toBeUndefined();
  expect(findObstacle({ ...conclude([A, B]), groups: [] })).toBe("noResults");
  expect(findObstacle(conclude([A, B], 4, { verdict: { by: "min recorded.rounds.mean" } }))).toBe("notMeasured");
});

describe("entries without an order", () => {
  const interval = { low: -1000, high: 1000 };
  const entriesAt = (means) => means.map((mean) => ({ arm: A, simulated: A, value: { mean, interval } }));

  it.each([
    [[100, 104], [], "tooClose"],
    [[100, 104, 110], [], "scattered"],
    [[100, 104, 110], ["a"], "tooClose"],
    [[-100, -104], [], "tooClose"],
    [[0, 0], [], "tooClose"],
    [[Infinity, Infinity], [], "tooClose"],
  ])("at %j, with %j searched, are %s", (means, searched, gap) => {
    expect(classifyGap(entriesAt(means), { searched: new Set(searched) })).toBe(gap);
  });

  it("are not called scattered before they have intervals", () => {
    const { groups } = concludeStudy(studyOf([A, B], 2, 40), { isSequential: true });
    expect(classifyGap(groups[0].entries, groups[0].rule)).toBe("pending");
  });

  it("are close along a stretch only if they are so at each value", () => {
    const pointAt = (mean) => ({ leaders: ["a"], group: { entries: entriesAt([100, mean]), rule: {} } });
    expect(classifyLeaders([101, 103].map(pointAt))).toBe("tooClose");
    expect(classifyLeaders([101, 200].map(pointAt))).toBe("scattered");
  });
});

describe("a tally", () => {
  function tallyOf(fields, seeds = 4) {
    const decisions = fields.map((arms) => conclude(arms, seeds));
    return tallyOutcomes(
      decisions.flatMap(({ groups }) => groups),
      decisions[0],
    );
  }

  it.each([
    [4, "winners", ["b", "tie", "undecided"]],
    [1, "leaders", ["b", "a", "b"]],
  ])("of %i seeds has the %s", (seeds, kind, results) => {
    const fields = [50, 102, around(103, 10)].map((energyJ) => [A, arm("b", energyJ)]);
    const tally = tallyOf(fields, seeds);
    expect([tally.kind, tally.results.map((result) => result.arm?.protocol ?? result)]).toEqual([kind, results]);
  });

  it("of one protocol counts neither missed nor borderline limits", () => {
    expect(tallyOf([[A], [arm("a", 100, 20)], [arm("a", 100, 9, 4)]])).toEqual({ kind: "holdsIn", held: 1 });
  });
});

it("a seed without alarms does not miss a limit on their delay, but a slow one does", () => {
  const limit = { text: "", metric: "alarmDelayS", comparison: "<=", value: 60 };
  const worlds = [
    { alarmDelayS: null, slowestAlarmAtS: null },
    { alarmDelayS: 30, slowestAlarmAtS: 5 },
    { alarmDelayS: 90, slowestAlarmAtS: 5 },
  ];
  expect(countSeedsMissing({ worlds }, [limit])).toBe(1);
});
