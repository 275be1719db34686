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
import { logOf, questionFor } from "./made-question.ts";

const ALARMS = 100;
const FIXED = { "radio.listening.interval": "1 s" };

/** A protocol that reports changes above 0.5 °C, with what it comes to in each world. */
const made = (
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

/** What `advise` says of these results, and what a sweep says. */
function told(protocols: readonly MadeArm[], { mayMiss = 0.01, worlds = 12, isSpent = true } = {}) {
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
  const quiet = made("resonance", { years: 8, missed: 4 });
  const attentive = made("mqtt-sn", { years: 5 });

  it("recommends the longest lifetime, with its settings", () => {
    const { named, selected, adviceFor } = told([made("resonance", { years: 4 }), attentive]);
    expect([named, adviceFor(selected)]).toEqual([
      ["mqtt-sn"],
      { radio: "listen once a second", further: [], delta: 0.5 },
    ]);
  });

  it("may miss as many alarms as was allowed, and no more", () => {
    expect(told([quiet, attentive]).named).toEqual(["mqtt-sn"]);
    expect(told([quiet, attentive], { mayMiss: 0.05 }).named).toEqual(["resonance"]);
  });

  const equals = [made("deadband", { years: 5.1 }), made("resonance", { years: 5 }), attentive];
  const atWorst = [made("mqtt", { years: 5, worstYears: 1 }), made("resonance", { years: 5, worstYears: 2 })];

  it("takes of equals the best known, unless another has a longer worst-case lifetime", () => {
    const { named, selected } = told(equals);
    expect([named.toSorted(), selected.arm.protocol]).toEqual([["deadband", "mqtt-sn", "resonance"], "mqtt-sn"]);
    expect(told(atWorst).selected!.arm.protocol).toBe("resonance");
  });

  const early = () => told([made("resonance", { years: 8 }), attentive], { worlds: 3, isSpent: false });

  it("recommends nothing until enough seeds agree", () => {
    expect(early().answer).toMatchObject({ isSettled: false, recommended: [] });
  });

  it("has the wording of its golden file", async () => {
    const cases = [
      told([made("resonance", { years: 4, worstYears: 0.5 }), made("mqtt-sn", { years: 5, worstYears: 0.75 })]),
      told([quiet, attentive]),
      told([quiet, made("mqtt-sn", { years: 5, missed: 9 })]),
      told(equals),
      told(atWorst),
      told([made("mqtt", { years: 5.1 }), made("resonance", { years: 5, slowestS: 21_600 })]),
      early(),
    ];
    await expect(cases.map(({ headline }) => `${headline}\n`).join("")).toMatchFileSnapshot("golden/headlines.txt");
  });
});

describe("the advice with and without mains-powered relays", () => {
  const with_ = told([made("resonance", { years: 4 }), made("mqtt-sn", { years: 5 })]);
  const readings = logOf(Array.from({ length: 100 }, (_, i) => 20 + (i % 3)));
  const question = questionFor(["resonance", "mqtt-sn"], { readings });
  const judged = (found: object) => ({ ...found, question, missing: undefined });
  const said = (onBatteries: object | string) => fullHeadline({ ...judged(with_), onBatteries } as never);
  const set = (onBatteries: object | string) => settingSentences({ ...judged(with_), onBatteries } as never);

  it("is a short sentence for each", () => {
    const without = told([made("resonance", { years: 2 }), made("mqtt-sn", { years: 1 })]);
    expect(said(judged(without))).toMatch(
      /^With mains-powered relays, take MQTT-SN: .* 5 years\. Without, take Resonance: .* 2 years\.$/,
    );
    expect(said(judged(without)).length).toBeLessThan(300);
    expect(set(judged(without))).toEqual([
      expect.stringMatching(/^With mains-powered relays, use MQTT-SN on .* above 0\.5 °C and [^:]*\.$/),
      expect.stringMatching(/^Without, use Resonance on /),
    ]);
  });

  it("is one sentence where that makes no difference, and says what is not known", () => {
    expect(said(judged(with_))).toMatch(/^With or without mains-powered relays, take MQTT-SN: [^.]*\.$/);
    expect(set(judged(with_))).toEqual([expect.stringMatching(/^Use MQTT-SN on .* above 0\.5 °C /)]);
    expect(said("unknown")).toMatch(/ without them is not known yet\.$/);
  });
});

describe("a sweep of the same results", () => {
  it.each([
    ["a longer life", { years: 8 }],
    ["a longer life at the price of alarms", { years: 8, missed: 4 }],
    ["a shorter life", { years: 4 }],
    ["the same life", { years: 5 }],
    ["fewer batteries in all", { years: 5, halfYears: 7 }],
  ])("recommends the same with %s", (_, lives) => {
    const { named, swept } = told([made("resonance", lives), made("mqtt-deadband", { years: 5 })]);
    expect(swept.toSorted()).toEqual(named.toSorted());
  });
});
