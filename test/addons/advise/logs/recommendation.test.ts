/**
 * Recommendations from made-up results. An arm is one protocol with its settings; its `world` gives the results of a seed.
 * `mayMiss` is the allowed miss rate (each run has 100 alarms); `isSpent` means that no more seeds will run.
 */
import { describe, expect, it } from "vitest";
import { recommend } from "../../../../src/addons/advise/logs/recommendation.ts";
import {
  formatHeadline,
  fullHeadline,
  settingSentences,
} from "../../../../src/addons/advise/logs/recommendation-text.ts";
import { recommendedSummaries } from "../../../../src/addons/advise/logs/tie-breaking.ts";
import { concludeStudy } from "../../../../src/study/conclusion/conclusion.ts";
import { type MadeArm, studyOf } from "../../../study/conclusion/made-study.ts";
import { logOf, questionFor } from "./fixtures.ts";

const ALARMS = 100;
const FIXED = { "radio.listening.interval": "1 s" };

/** An arm with a threshold of 0.5 °C. `years` is the time to the first node death, and `slowestS` the longest detection delay. */
const armWith = (
  protocol: string,
  { years, medianYears = years, missed = 0, worstYears = years, slowestS = 1 },
): MadeArm => ({
  protocol,
  choices: protocol === "mqtt" ? {} : { [`protocols.${protocol}.delta`]: 0.5 },
  energyJ: 1,
  world: (i) => ({
    lifeDays: { firstDead: (years + i / 1000) * 365, median: medianYears * 365, atShelfLife: false },
    lifeAtWorstDays: { firstDead: worstYears * 365, median: worstYears * 365, atShelfLife: false },
    events: ALARMS,
    trueEvents: ALARMS,
    detectionDelayS: { p50: 1, max: slowestS } as never,
    missedEvents: missed,
  }),
});

/** The recommendations of `advise` and of a sweep for these results. */
function recommendFor(protocols: readonly MadeArm[], { mayMiss = 0.01, seeds = 12, isSpent = true } = {}) {
  const leavesOpen = ["cell"] as const; // the scenario names no battery type
  const study = { ...studyOf(protocols, seeds), leavesOpen, verdict: { by: "battery-life" as const, mayMiss } };
  const question = questionFor(protocols.map(({ protocol }) => protocol));
  const found = recommend(study, { question, fixed: FIXED, isSpent });
  return {
    ...found,
    headline: formatHeadline(found, question),
    byAdvise: recommendedSummaries(found).map(({ arm }) => arm.protocol),
    bySweep: concludeStudy(study, { isSpent, isSequential: true }).groups[0].leaders.map(({ arm }) => arm.protocol),
  };
}

describe("the advice", () => {
  const unreliable = armWith("resonance", { years: 8, missed: 4 });
  const reliable = armWith("mqtt-sn", { years: 5 });

  it("recommends the longest lifetime, with its settings", () => {
    const { byAdvise, selected, adviceFor } = recommendFor([armWith("resonance", { years: 4 }), reliable]);
    expect(byAdvise).toEqual(["mqtt-sn"]);
    expect(adviceFor(selected)).toEqual({ radio: "listen once a second", further: [], delta: 0.5 });
  });

  it("excludes protocols that miss more alarms than mayMiss allows", () => {
    expect(recommendFor([unreliable, reliable]).byAdvise).toEqual(["mqtt-sn"]);
    expect(recommendFor([unreliable, reliable], { mayMiss: 0.05 }).byAdvise).toEqual(["resonance"]);
  });

  it.each([
    [4, /With MQTT it is 4 years\.$/],
    [2, /With Resonance it is 3 years\.$/],
  ])("quotes the runner-up of any family (MQTT lasts %d years)", (years, expected) => {
    expect(recommendFor([reliable, armWith("mqtt", { years }), armWith("resonance", { years: 3 })]).headline).toMatch(
      expected,
    );
  });

  // Lifetimes within 5 % of each other are a tie.
  const tied = [armWith("deadband", { years: 5.1 }), armWith("resonance", { years: 5 }), reliable];
  const tiedExceptWorstCase = [
    armWith("mqtt", { years: 5, worstYears: 1 }),
    armWith("resonance", { years: 5, worstYears: 2 }),
  ];

  it("breaks a tie by worst-case lifetime, then in favour of the most widely known protocol", () => {
    const { byAdvise, selected } = recommendFor(tied);
    expect(byAdvise.toSorted()).toEqual(["deadband", "mqtt-sn", "resonance"]);
    expect(selected.arm.protocol).toBe("mqtt-sn");
    expect(recommendFor(tiedExceptWorstCase).selected!.arm.protocol).toBe("resonance");
  });

  const afterThreeSeeds = () =>
    recommendFor([armWith("resonance", { years: 8 }), reliable], { seeds: 3, isSpent: false });

  it("recommends nothing until enough seeds agree", () => {
    expect(afterThreeSeeds()).toMatchObject({ decision: { outcome: "undecided" }, byAdvise: [] });
  });

  it("has the wording of its golden file", async () => {
    const cases = [
      recommendFor([
        armWith("resonance", { years: 4, worstYears: 0.5 }),
        armWith("mqtt-sn", { years: 5, worstYears: 0.75 }),
      ]),
      recommendFor([unreliable, reliable]),
      recommendFor([unreliable, armWith("mqtt-sn", { years: 5, missed: 9 })]),
      recommendFor(tied),
      recommendFor(tiedExceptWorstCase),
      recommendFor([armWith("mqtt", { years: 5.1 }), armWith("resonance", { years: 5, slowestS: 21_600 })]),
      afterThreeSeeds(),
    ];
    await expect(cases.map(({ headline }) => `${headline}\n`).join("")).toMatchFileSnapshot("golden/headlines.txt");
  });
});

describe("the advice with and without mains-powered relays", () => {
  const withMains = recommendFor([armWith("resonance", { years: 4 }), armWith("mqtt-sn", { years: 5 })]);
  const readings = logOf(Array.from({ length: 100 }, (_, i) => 20 + (i % 3)));
  const question = questionFor(["resonance", "mqtt-sn"], { readings });
  const finished = (found: object) => ({ ...found, question, missing: undefined });
  const headlineFor = (onBatteries: object | string) => fullHeadline({ ...finished(withMains), onBatteries } as never);
  const settingsFor = (onBatteries: object | string) =>
    settingSentences({ ...finished(withMains), onBatteries } as never);

  it("is a short sentence for each", () => {
    const without = recommendFor([armWith("resonance", { years: 2 }), armWith("mqtt-sn", { years: 1 })]);
    expect(headlineFor(finished(without))).toMatch(
      /^With mains.* MQTT-SN: .* 5 years\. Without.* Resonance: .* 2 years\.$/,
    );
    expect(headlineFor(finished(without)).length).toBeLessThan(300);
    expect(settingsFor(finished(without))).toEqual([
      expect.stringMatching(/^With mains.* MQTT-SN .* 0\.5 °C [^:]*$/),
      expect.stringMatching(/^Without.* Resonance /),
    ]);
  });

  it("is one sentence if both agree, and reports a missing result as not known", () => {
    expect(headlineFor(finished(withMains))).toMatch(/^With or without [^.]* MQTT-SN: [^.]*\.$/);
    expect(settingsFor(finished(withMains))).toEqual([expect.stringMatching(/^Use MQTT-SN on .* above 0\.5 °C /)]);
    expect(headlineFor("unknown")).toMatch(/without .*not known/);
  });
});

describe("a sweep of the same results", () => {
  it.each([
    ["a longer lifetime", { years: 8 }],
    ["a longer lifetime but more missed alarms", { years: 8, missed: 4 }],
    ["a shorter lifetime", { years: 4 }],
    ["the same lifetime", { years: 5 }],
    ["a longer median node lifetime", { years: 5, medianYears: 7 }],
  ])("recommends the same with %s", (_, lives) => {
    const { byAdvise, bySweep } = recommendFor([armWith("resonance", lives), armWith("mqtt-deadband", { years: 5 })]);
    expect(bySweep.toSorted()).toEqual(byAdvise.toSorted());
  });
});
