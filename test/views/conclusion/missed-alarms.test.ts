/** The sentences on alarms count the missed ones of each row. */
import { expect, it } from "vitest";
import { comparisonAnswer } from "../../../src/features/answer/answer.ts";
import { concludeStudy } from "../../../src/study/conclusion/index.ts";
import { alarmSentences } from "../../../src/views/conclusion/alarm-text.ts";
import { arm, studyWith } from "../../study/versus/made-arms.ts";
import { figuresIn } from "../versus/made-pairs.ts";

const ARRIVED = { node: "far", atS: 0, delayS: 7, lastsS: 60, samplingS: 0, isWithheld: false };
const LOST = { ...ARRIVED, delayS: undefined };
const TITLES = { a: "Ann", b: "Bob", c: "Cy", d: "Di", e: "Ed" };

/** Each row has ten alarms in each of four seeds, and misses the given number in the first. */
function textOf(missed, { figures = {}, more = {} } = {}) {
  const arms = missed.map((count, i) =>
    arm(
      Object.keys(TITLES)[i],
      {
        ...{ events: 10, trueEvents: 10, missedEvents: (seed) => (seed === 0 ? count : 0) },
        slowestAlarm: count > 0 ? LOST : ARRIVED,
        ...figures,
      },
      { kind: "mqtt", ...more },
    ),
  );
  return alarmSentences(concludeStudy(studyWith(arms, { protocolTitles: TITLES }))).join(" ");
}
const namesIn = (text) => text.match(/Ann|Bob|Cy|Di|Ed/gu);

it.each([
  { missed: [0, 4, 0], names: ["Bob"], figures: [4, 40] },
  { missed: [0, 4], names: ["Bob", "Ann"], figures: [4, 40] },
  { missed: [1, 4, 0, 0], names: ["Bob", "Ann"], figures: [4, 40, 1, 40] },
  { missed: [1, 2, 5, 3, 0], names: ["Cy"], figures: [4, 5, 5, 40] },
  { missed: [2, 2, 2, 2], names: null, figures: [2, 40] },
  { missed: [1, 4, 4, 4, 0], names: null, figures: [4, 5, 3, 4, 40] },
  { missed: [4, 4, 4, 4, 0], names: null, figures: [4, 5, 4, 40] },
  { missed: [0, 0], names: ["Ann"], figures: [40, 7] },
])("with $missed missed, they name $names and quote $figures", ({ missed, names, figures }) => {
  const text = textOf(missed);
  expect([namesIn(text), figuresIn(text)]).toEqual([names, figures]);
});

it("a logged alarm counts once, however many seeds replay it", () => {
  const outcome = (startMs, delayS) => ({ source: "", startMs, lastsS: 60, delayS, staleS: null });
  const fates = [0, 1, 2, 3].map((seed) => [outcome(0, seed < 2 ? null : 1), outcome(1, 1), outcome(2, 1)]);
  expect(figuresIn(textOf([2], { more: { fates } }))).toEqual([1, 3]);
});

it("a lost test alarm, which the count leaves out, has its own sentence", () => {
  const text = textOf([0], { figures: { slowestAlarm: { ...LOST, isTest: true } } });
  expect([figuresIn(text), /test alarm/u.test(text)]).toEqual([[40, 60], true]);
});

it.each([
  { lost: [1, 0, 0], names: ["Ann"], sentences: 2 },
  { lost: [0, 1, 1], names: ["Bob", "Cy"], sentences: 3 },
  { lost: [1, 1, 0, 1], names: ["Ann", "Bob", "Di"], sentences: 3 },
  { lost: [1, 1, 1], names: ["Ann"], sentences: 3 },
])("each row that loses a test alarm is named: $lost", ({ lost, names, sentences }) => {
  const arms = lost.map((isLost, i) => {
    const slowestAlarm = { ...(isLost ? LOST : ARRIVED), isTest: true };
    return arm(Object.keys(TITLES)[i], { events: 10, trueEvents: 10, missedEvents: 0, slowestAlarm }, { kind: "mqtt" });
  });
  const [text] = alarmSentences(concludeStudy(studyWith(arms, { protocolTitles: TITLES })));
  expect([namesIn(text), text.split(". ").length]).toEqual([names, sentences]);
});

it("a withheld alarm keeps the setting that would send it", () => {
  expect(textOf([3], { figures: { slowestAlarm: { ...LOST, isWithheld: true } } })).toContain("reporting.crossings");
  expect(textOf([3])).not.toContain("reporting.crossings");
});

it("a scenario that names no alarm has only its misses stated", () => {
  const unnamed = { figures: { slowestAlarm: undefined } };
  expect(textOf([0], unnamed)).toBe("");
  expect(figuresIn(textOf([3], unnamed))).toEqual([3, 40]);
});

it("a protocol that reports nothing is blamed for no alarm", () => {
  const missing = { events: 10, trueEvents: 10, missedEvents: 10, slowestAlarm: LOST };
  const namedWith = (kind) => {
    const arms = [arm("a", { ...missing, missedEvents: 0, slowestAlarm: ARRIVED }), arm("b", missing, { kind })];
    return namesIn(alarmSentences(concludeStudy(studyWith(arms, { protocolTitles: TITLES }))).join(" "));
  };
  expect(["por", "mqtt"].map((kind) => namedWith(kind).includes("Bob"))).toEqual([false, true]);
});

it("they are part of the conclusion only where a question is asked", () => {
  const arms = [arm("a", { events: 10, trueEvents: 10, missedEvents: 0, slowestAlarm: ARRIVED })];
  const placesWith = (parts) => {
    const study = studyWith(arms, parts);
    const [sentence] = alarmSentences(concludeStudy(study));
    const { headline, reason } = comparisonAnswer(study);
    return [headline.includes(sentence), reason.includes(sentence)];
  };
  expect([{}, { verdict: { by: "lifetime" } }].map(placesWith)).toEqual([
    [false, true],
    [true, false],
  ]);
});

it("the slowest alarm of the rows that decide a question is not called the slowest of all", () => {
  const armWith = (name, delayS, days) =>
    arm(name, {
      events: 10,
      trueEvents: 10,
      missedEvents: 0,
      slowestAlarm: { ...ARRIVED, delayS },
      days,
    });
  const study = studyWith([armWith("a", 7, 900), armWith("b", 5, 500), armWith("c", 50, 100)], {
    protocolTitles: TITLES,
    verdict: { by: "lifetime" },
  });
  expect(alarmSentences(concludeStudy(study)).join(" ")).toMatch(/slowest alarm of Ann takes 7\b/);
});

it("a row that decides nothing is named if it loses only a test alarm", () => {
  const namedWith = (slowestAlarm) => {
    const figures = { events: 10, trueEvents: 10, missedEvents: 0, slowestAlarm: ARRIVED };
    const arms = [
      arm("a", { ...figures, days: 900 }),
      arm("b", { ...figures, days: 500 }),
      arm("c", { ...figures, slowestAlarm }),
    ];
    const study = studyWith(arms, { protocolTitles: TITLES, verdict: { by: "lifetime" } });
    return namesIn(alarmSentences(concludeStudy(study)).join(" ")).includes("Cy");
  };
  expect([ARRIVED, { ...LOST, isTest: true }].map(namedWith)).toEqual([false, true]);
});
