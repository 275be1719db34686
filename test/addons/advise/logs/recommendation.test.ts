/**
 * Recommendations from made-up results. An arm is one protocol with its settings, and `worlds` is the number of seeds. `mayMiss` is the
 * allowed miss rate (each run has 100 alarms); `isSpent` means that no more seeds will run.
 */
import { describe, expect, it } from "vitest";
import { recommend } from "../../../../src/addons/advise/logs/recommendation.ts";
import {
  formatHeadline,
  fullHeadline,
  settingSentences,
} from "../../../../src/addons/advise/logs/recommendation-text.ts";
import { recommendedArms } from "../../../../src/study/conclusion/claims.ts";
import { concludeStudy } from "../../../../src/study/conclusion/conclusion.ts";
import { type MadeArm, studyOf } from "../../../study/conclusion/made-study.ts";
import { logOf, questionFor } from "./fixtures.ts";

const ALARMS = 100;
const FIXED = { "radio.listening.interval": "1 s" };

/** An arm with a threshold of 0.5 °C and the given results for each seed. */
const armWith = (
  protocol: string,
  { years, halfYears = years, missed = 0, worstYears = years, slowestS = 1 },
): MadeArm => ({
  protocol,
  choices: protocol === "mqtt" ? {} : { [`protocols.${protocol}.delta`]: 0.5 },
  energyJ: 1,
  world: (i) => ({
    lifeDays: { firstDead: (years + i / 1000) * 365.25, median: halfYears * 365.25, atShelfLife: false },
    lifeAtWorstDays: { firstDead: worstYears * 365.25, median: worstYears * 365.25, atShelfLife: false },
    events: ALARMS,
    trueEvents: ALARMS,
    detectionDelayS: { p50: 1, max: slowestS } as never,
    missedEvents: missed,
  }),
});

/** The recommendations of `advise` and of a sweep for these results. */
function recommendFor(protocols: readonly MadeArm[], { mayMiss = 0.01, worlds = 12, isSpent = true } = {}) {
  const leavesOpen = ["cell"] as const;
  const study = { ...studyOf(protocols, worlds), leavesOpen, verdict: { by: "battery-life" as const, mayMiss } };
  const question = questionFor(protocols.map(({ protocol }) => protocol));
  const found = recommend(study, { question, fixed: FIXED, isSpent });
  return {
    ...found,
    headline: formatHeadline(found, question),
    named: found.best.filter(({ arm }) => found.answer.recommended.includes(arm.id)).map(({ arm }) => arm.protocol),
    swept: recommendedArms(concludeStudy(study, { isSpent }).circumstances[0]).map(({ protocol }) => protocol),
  };
}

describe("the advice", () => {
  const unreliable = armWith("resonance", { years: 8, missed: 4 });
  const reliable = armWith("mqtt-sn", { years: 5 });

  it("recommends the longest lifetime, with its settings", () => {
    const { named, selected, adviceFor } = recommendFor([armWith("resonance", { years: 4 }), reliable]);
    expect([named, adviceFor(selected)]).toEqual([
      ["mqtt-sn"],
      { radio: "listen once a second", further: [], delta: 0.5 },
    ]);
  });

  it("excludes protocols that miss more alarms than mayMiss allows", () => {
    expect(recommendFor([unreliable, reliable]).named).toEqual(["mqtt-sn"]);
    expect(recommendFor([unreliable, reliable], { mayMiss: 0.05 }).named).toEqual(["resonance"]);
  });

  // Lifetimes within 5 % of each other are a tie.
  const equals = [armWith("deadband", { years: 5.1 }), armWith("resonance", { years: 5 }), reliable];
  const atWorst = [armWith("mqtt", { years: 5, worstYears: 1 }), armWith("resonance", { years: 5, worstYears: 2 })];

  it("breaks a tie by worst-case lifetime, then in favour of the most widely known protocol", () => {
    const { named, selected } = recommendFor(equals);
    expect([named.toSorted(), selected.arm.protocol]).toEqual([["deadband", "mqtt-sn", "resonance"], "mqtt-sn"]);
    expect(recommendFor(atWorst).selected!.arm.protocol).toBe("resonance");
  });

  const early = () => recommendFor([armWith("resonance", { years: 8 }), reliable], { worlds: 3, isSpent: false });

  it("recommends nothing until enough seeds agree", () => {
    expect(early().answer).toMatchObject({ isSettled: false, recommended: [] });
  });

  it("has the wording of its golden file", async () => {
    const cases = [
      recommendFor([
        armWith("resonance", { years: 4, worstYears: 0.5 }),
        armWith("mqtt-sn", { years: 5, worstYears: 0.75 }),
      ]),
      recommendFor([unreliable, reliable]),
      recommendFor([unreliable, armWith("mqtt-sn", { years: 5, missed: 9 })]),
      recommendFor(equals),
      recommendFor(atWorst),
      recommendFor([armWith("mqtt", { years: 5.1 }), armWith("resonance", { years: 5, slowestS: 21_600 })]),
      early(),
    ];
    await expect(cases.map(({ headline }) => `${headline}\n`).join("")).toMatchFileSnapshot("golden/headlines.txt");
  });
});

describe("the advice with and without mains-powered relays", () => {
  const withMains = recommendFor([armWith("resonance", { years: 4 }), armWith("mqtt-sn", { years: 5 })]);
  const readings = logOf(Array.from({ length: 100 }, (_, i) => 20 + (i % 3)));
  const question = questionFor(["resonance", "mqtt-sn"], { readings });
  const judged = (found: object) => ({ ...found, question, missing: undefined });
  const headlineFor = (onBatteries: object | string) => fullHeadline({ ...judged(withMains), onBatteries } as never);
  const settingsFor = (onBatteries: object | string) =>
    settingSentences({ ...judged(withMains), onBatteries } as never);

  it("is a short sentence for each", () => {
    const without = recommendFor([armWith("resonance", { years: 2 }), armWith("mqtt-sn", { years: 1 })]);
    expect(headlineFor(judged(without))).toMatch(
      /^With mains-powered relays, take MQTT-SN: .* 5 years\. Without, take Resonance: .* 2 years\.$/,
    );
    expect(headlineFor(judged(without)).length).toBeLessThan(300);
    expect(settingsFor(judged(without))).toEqual([
      expect.stringMatching(/^With mains-powered relays, use MQTT-SN on .* above 0\.5 °C and [^:]*\.$/),
      expect.stringMatching(/^Without, use Resonance on /),
    ]);
  });

  it("is one sentence if both agree, and reports a missing result as not known", () => {
    expect(headlineFor(judged(withMains))).toMatch(/^With or without mains-powered relays, take MQTT-SN: [^.]*\.$/);
    expect(settingsFor(judged(withMains))).toEqual([expect.stringMatching(/^Use MQTT-SN on .* above 0\.5 °C /)]);
    expect(headlineFor("unknown")).toMatch(/ without them is not known yet\.$/);
  });
});

describe("a sweep of the same results", () => {
  it.each([
    ["a longer lifetime", { years: 8 }],
    ["a longer lifetime but more missed alarms", { years: 8, missed: 4 }],
    ["a shorter lifetime", { years: 4 }],
    ["the same lifetime", { years: 5 }],
    ["a longer median node lifetime", { years: 5, halfYears: 7 }],
  ])("recommends the same with %s", (_, lives) => {
    const { named, swept } = recommendFor([armWith("resonance", lives), armWith("mqtt-deadband", { years: 5 })]);
    expect(swept.toSorted()).toEqual(named.toSorted());
  });
});
