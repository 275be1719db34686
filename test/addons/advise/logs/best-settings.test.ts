/**
 * Choosing a protocol's best settings from made-up results. An arm is one choice of deadband threshold (`delta`) and wake-up interval;
 * its `world` gives the results of a seed. Lifetimes of 5.95 and 6 years count as a tie. At most 1 % of the 1000 alarms may be missed.
 */
import { expect, it } from "vitest";
import { bestPerProtocol } from "../../../../src/addons/advise/logs/best-settings.ts";
import { type MadeArm, studyOf } from "../../../study/conclusion/made-study.ts";
import { questionFor } from "./fixtures.ts";

const armWith = ({ delta, interval, years, missed = 0 }): MadeArm => ({
  protocol: "resonance",
  choices: { "radio.listening.interval": interval, "protocols.resonance.delta": delta },
  energyJ: 1,
  world: () => ({
    lifeDays: { firstDead: years * 365, median: years * 365, atShelfLife: false },
    events: 1000,
    trueEvents: 1000,
    missedEvents: missed,
  }),
});

function bestSettings(arms: readonly MadeArm[], { seeds = 1 } = {}) {
  const [best] = bestPerProtocol(studyOf(arms, seeds).arms, questionFor(["resonance"]));
  return best!.choices;
}

it("chooses the settings with the longest network lifetime", () => {
  const shorter = armWith({ delta: 0.2, interval: "1 s", years: 5 });
  const longer = armWith({ delta: 0.5, interval: "4 s", years: 6 });
  expect(bestSettings([shorter, longer])).toEqual(longer.choices);
});

it("breaks a tie in lifetime by the fewest missed alarms", () => {
  const fineWithMisses = armWith({ delta: 0.2, interval: "1 s", years: 5.95, missed: 6 });
  const coarse = armWith({ delta: 0.5, interval: "2 s", years: 6 });
  expect(bestSettings([fineWithMisses, coarse])).toEqual(coarse.choices);

  const coarseWithMisses = armWith({ delta: 0.5, interval: "2 s", years: 6, missed: 6 });
  const fine = armWith({ delta: 0.2, interval: "2 s", years: 5.95 });
  expect(bestSettings([coarseWithMisses, fine])).toEqual(fine.choices);
});

it("breaks remaining ties by the smaller threshold and the shorter wake-up interval", () => {
  const preferred = armWith({ delta: 0.2, interval: "2 s", years: 5.95 });
  const coarser = armWith({ delta: 0.5, interval: "2 s", years: 6 });
  const slower = armWith({ delta: 0.2, interval: "4 s", years: 6 });
  expect(bestSettings([coarser, preferred])).toEqual(preferred.choices);
  expect(bestSettings([slower, preferred])).toEqual(preferred.choices);
});

it("chooses the fewest missed alarms if no setting meets the reliability target", () => {
  // Lifetime and the order of settings both favour the first.
  const manyMisses = armWith({ delta: 0.2, interval: "1 s", years: 9, missed: 500 });
  const fewerMisses = armWith({ delta: 0.5, interval: "4 s", years: 1, missed: 100 });
  expect(bestSettings([manyMisses, fewerMisses])).toEqual(fewerMisses.choices);
});

it("is not misled by one lucky seed", () => {
  const armBySeed = ({ interval, yearsBySeed }): MadeArm => ({
    ...armWith({ delta: 0.5, interval, years: 1 }),
    world: (seed) => ({ lifeDays: { firstDead: yearsBySeed[seed]! * 365, median: 3650, atShelfLife: false } }),
  });
  // The first seed, the mean lifetime and the order of settings all favour the lucky arm.
  const lucky = armBySeed({ interval: "2 s", yearsBySeed: [10, 0.3] });
  const steady = armBySeed({ interval: "4 s", yearsBySeed: [5, 4.5] });
  expect(bestSettings([lucky, steady], { seeds: 2 })).toEqual(steady.choices);
});
