import seedrandom from "seedrandom";
import { expect, it } from "vitest";
import { type Diagnostic, diagnose } from "../../../models/base/diagnostics/diagnostic.ts";
import { meanOf } from "../../../models/base/sums.ts";
import { checkLimit, poseQuestion } from "../../../src/study/conclusion/index.ts";
import { FRESH_SEEDS, Scorer } from "../../../src/study/search/score.ts";
import type { Arm } from "../../../src/study/study.ts";

const CHOOSING_SEEDS = 24;
const STUDIES = 3000;

const armOf = (errors: number[]) =>
  ({
    ...{ id: "p", protocol: "p", kind: "deadband", readsTruth: false, choices: {}, circumstances: {} },
    worlds: errors.map((nrmse) => ({ nrmse, transmissions: 1, lifeDays: { firstDead: 100 } })),
  }) as unknown as Arm;

/** How often the fresh seeds' mean exceeds a bound that the choosing seeds gave. */
function missedShare(boundOf: (arm: Arm) => number): number {
  const random = seedrandom("margin");
  const draw = (count: number) => Array.from({ length: count }, () => 0.5 + 0.1 * (random() + random() + random()));
  const misses = Array.from(
    { length: STUDIES },
    () => meanOf(draw(FRESH_SEEDS)) > boundOf(armOf(draw(CHOOSING_SEEDS))),
  );
  return meanOf(misses.map(Number));
}

const question = poseQuestion({ arms: [armOf([0.5])], verdict: { by: "lifetime", require: ["nrmse <= 1"] } });

it("a setting at the edge of its margin misses the limit on fresh seeds once in twenty", () => {
  const share = missedShare((arm) => {
    const { loads, margins } = new Scorer(question, arm, CHOOSING_SEEDS).score({ arm, diagnostics: [[]] });
    return loads[0] + margins[0];
  });
  expect(share).toBeGreaterThan(0.03);
  expect(share).toBeLessThan(0.06);
});

it("but more often at the edge of its confidence interval (negative control)", () => {
  const share = missedShare((arm) => checkLimit(arm, question.limits[0], "student").estimate!.interval!.high);
  expect(share).toBeGreaterThan(0.1);
});

it("a warning such as no-route disqualifies a setting if more than a quarter of the seeds have it", () => {
  const arm = armOf(Array(8).fill(0.5));
  const isWithinLimits = (diagnostic: Diagnostic, seedCount: number) => {
    const diagnostics = arm.worlds.map((_, seed) => (seed < seedCount ? [diagnostic] : []));
    return new Scorer(question, arm, CHOOSING_SEEDS).score({ arm, diagnostics }).loads.every((load) => load <= 1);
  };
  const noRoute = diagnose("no-route", "");
  expect([0, 2, 3, 8].map((seedCount) => isWithinLimits(noRoute, seedCount))).toEqual([true, true, false, false]);
  expect(isWithinLimits(diagnose("not-settled", ""), 8)).toBe(true);
});

function scorerOf(run: object, require: string[] = []) {
  const plain = armOf(Array(CHOOSING_SEEDS).fill(0.5));
  const arm = { ...plain, worlds: plain.worlds.map((one) => ({ ...one, ...run })) } as Arm;
  const scorer = new Scorer(poseQuestion({ arms: [arm], verdict: { by: "lifetime", require } }), arm, CHOOSING_SEEDS);
  return { ...scorer.score({ arm, diagnostics: [[]] }), fewAlarms: scorer.countIfFewAlarms(arm) };
}

it("lossless runs need no margin, however few their messages are", () => {
  const run = { transmissions: 5, deliveries: 5, expectedDeliveries: 5, deliveryRatio: 1 };
  expect(scorerOf(run, ["pdr >= 99.9 %"]).margins[0]).toBe(0);
});

it("a candidate may miss 2 % of the alarms, but 20 % of the changes of state", () => {
  const run = { events: 100, missedEvents: 10 };
  expect(Math.max(...scorerOf(run).loads)).toBeCloseTo(5);
  expect(Math.max(...scorerOf({ ...run, accuracy: 0.9 }).loads)).toBeCloseTo(0.5);
});

it("alarms are too few if one miss would exceed the limit", () => {
  expect([0, 2, 3].map((events) => scorerOf({ events, missedEvents: 0 }).fewAlarms)).toEqual([0, 48, undefined]);
  expect(scorerOf({}).fewAlarms).toBeUndefined();
});

it.each([
  [true, true],
  [false, false],
])("a margin for single seeds (%s) covers nine seeds of ten: %s", (countsSeeds, isCovered) => {
  const errors = Array.from({ length: CHOOSING_SEEDS }, (_, seed) => 0.5 + 0.01 * seed);
  const arm = armOf(errors);
  const { loads, margins } = new Scorer(question, arm, CHOOSING_SEEDS, { countsSeeds }).score({
    arm,
    diagnostics: [[]],
  });
  expect(meanOf(errors.map((error) => Number(error <= loads[0] + margins[0]))) >= 0.9).toBe(isCovered);
});

it("a cut-off in one seed of 24 costs the search's scatter, and breaks no limit", () => {
  const arm = armOf(Array(CHOOSING_SEEDS).fill(0.5));
  const cutOff = arm.worlds.map((_, seed) => (seed === 5 ? ["node-3"] : []));
  const scorer = new Scorer(question, arm, CHOOSING_SEEDS);
  const [safe, risky] = [{}, { cutOff }].map((more) => scorer.score({ arm, diagnostics: [[]], ...more }));
  expect(Math.exp(safe.gain - risky.gain)).toBeCloseTo(1.12);
  expect([risky.loads, risky.cutOff]).toEqual([safe.loads, { nodes: ["node-3"], struckSeeds: 1 }]);
});
