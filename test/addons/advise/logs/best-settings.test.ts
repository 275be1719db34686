/**
 * An arm is one protocol with one choice of settings; `world` gives its results for a seed. `best` returns [wake-up interval, threshold].
 * Lifetimes of 5.95 and 6 years count as a tie. The reliability target allows 1 % of the 1000 alarms to be missed.
 */
import { expect, it } from "vitest";
import { bestPerProtocol } from "../../../../src/addons/advise/logs/best-settings.ts";
import { type MadeArm, studyOf } from "../../../study/conclusion/made-study.ts";
import { questionFor } from "./fixtures.ts";

const armWith = (delta: number, interval: string, { years, missed = 0 }): MadeArm => ({
  protocol: "resonance",
  choices: { "radio.listening.interval": interval, "protocols.resonance.delta": delta },
  energyJ: 1,
  world: () => ({
    lifeDays: { firstDead: years * 365.25, median: years * 365.25, atShelfLife: false },
    events: 1000,
    trueEvents: 1000,
    missedEvents: missed,
  }),
});

const best = (...arms: readonly MadeArm[]) => {
  const [found] = bestPerProtocol(studyOf(arms, 1).arms, questionFor(["resonance"]));
  return Object.values(found!.choices);
};

it("chooses the settings with the longest network lifetime", () => {
  expect(best(armWith(0.2, "1 s", { years: 5 }), armWith(0.5, "4 s", { years: 6 }))).toEqual(["4 s", 0.5]);
});

it("breaks a tie in lifetime by the fewest missed alarms", () => {
  expect(best(armWith(0.2, "1 s", { years: 5.95, missed: 6 }), armWith(0.5, "2 s", { years: 6 }))).toEqual([
    "2 s",
    0.5,
  ]);
  expect(best(armWith(0.5, "2 s", { years: 6, missed: 6 }), armWith(0.2, "2 s", { years: 5.95 }))).toEqual([
    "2 s",
    0.2,
  ]);
});

it("breaks remaining ties by the smaller threshold and the shorter wake-up interval", () => {
  expect(best(armWith(0.5, "4 s", { years: 6 }), armWith(0.2, "2 s", { years: 5.95 }))).toEqual(["2 s", 0.2]);
});

it("chooses the fewest missed alarms if no setting meets the reliability target", () => {
  const few = armWith(0.2, "1 s", { years: 1, missed: 100 });
  expect(best(armWith(0.5, "4 s", { years: 9, missed: 500 }), few)).toEqual(["1 s", 0.2]);
});

it("is not misled by one lucky seed", () => {
  const arm = (interval: string, years: readonly number[]): MadeArm => ({
    ...armWith(0.5, interval, { years: 1 }),
    world: (i) => ({ lifeDays: { firstDead: years[i]! * 365.25, median: 3650, atShelfLife: false } }),
  });
  const lucky = studyOf([arm("4 s", [7, 0.3]), arm("2 s", [6, 5.5])], 2);
  const [found] = bestPerProtocol(lucky.arms, questionFor(["resonance"]));
  expect(found!.choices["radio.listening.interval"]).toBe("2 s");
});
