import { describe, expect, it } from "vitest";
import { viewOf } from "../../../reports/study/view.ts";
import { recommendationIn } from "../../../src/library/advise/recommendation.ts";
import { headlineOf, settingSentences, wholeHeadline } from "../../../src/library/advise/words.ts";
import { verdictOfStudy } from "../../../src/verdict/verdict.ts";
import { type MadeArm, studyOf } from "../../verdict/made-study.ts";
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
  const found = recommendationIn(study, { question, fixed: FIXED, isSpent });
  return {
    ...found,
    headline: headlineOf(found, question),
    named: found.best.filter(({ arm }) => found.answer.recommended.includes(arm.id)).map(({ arm }) => arm.protocol),
    swept: viewOf(study, verdictOfStudy(study, { isSpent })).answer.headline,
  };
}

describe("the advice", () => {
  const quiet = made("resonance", { years: 8, missed: 4 });
  const attentive = made("mqtt-sn", { years: 5 });

  it("says what to do", () => {
    expect(told([made("resonance", { years: 4 }), attentive]).headline).toMatch(
      /^Use MQTT-SN on IEEE 802.15.4 nodes[^,]*, report changes above 0\.5 °C and listen once a second: the first battery lasts 5 years, and none of .* With Resonance, it lasts 4 years\.$/,
    );
    expect(told([made("mqtt", { years: 5 }), made("resonance", { years: 4 })]).headline).toMatch(
      /^Use MQTT on IEEE [^,]*, report every reading and listen/,
    );
  });

  it("tells lives from their worst case on", () => {
    const other = made("resonance", { years: 4, worstYears: 0.5 });
    expect(told([other, made("mqtt-sn", { years: 5, worstYears: 0.75 })]).headline).toMatch(
      /: the first battery lasts 9 months to 5 years, depending on the cell\. None of .* With Resonance, it lasts 6 months to 4 years\.$/,
    );
  });

  it("may miss as many alarms as was allowed, and no more", () => {
    expect(told([quiet, attentive]).headline).toMatch(
      /^Use MQTT-SN on .* With Resonance, 3 to 5.3 % of 1,200 alarms are missed/,
    );
    expect(told([quiet, attentive], { mayMiss: 0.05 }).headline).toMatch(
      /^Use Resonance on .*: the first battery lasts 8/,
    );
  });

  it("says that several make no difference, and how one of them is to be set", () => {
    const { headline, named } = told([made("deadband", { years: 5.1 }), made("resonance", { years: 5 }), attentive]);
    expect(named.toSorted()).toEqual(["deadband", "mqtt-sn", "resonance"]);
    expect(headline).toMatch(
      /^MQTT-SN, Resonance or [^:]* will do, so take MQTT-SN on [^,]*, report changes above [^:]* and listen once a second: the first battery lasts 5/,
    );
  });

  it("takes the one whose batteries last longest at worst, of those that typically last alike", () => {
    const lives = [made("mqtt", { years: 5, worstYears: 1 }), made("resonance", { years: 5, worstYears: 2 })];
    expect(told(lives).headline).toMatch(
      /will do, and with Resonance batteries last longest in poor conditions: take it on .*: the first battery lasts 2 to 5 years/,
    );
    expect(told(lives).taken!.arm.protocol).toBe("resonance");
  });

  it("says who tells of alarms late where batteries last alike", () => {
    const { headline } = told([made("mqtt", { years: 5.1 }), made("resonance", { years: 5, slowestS: 21_600 })]);
    expect(headline).toMatch(
      /^MQTT or Resonance will do, so take MQTT on .* MQTT tells sooner than Resonance that an alarm begins\.$/,
    );
  });

  it("names nobody until enough worlds agree", () => {
    const { answer, headline } = told([made("resonance", { years: 8 }), attentive], { worlds: 3, isSpent: false });
    expect([answer.isSettled, answer.recommended]).toEqual([false, []]);
    expect(headline).toMatch(/^Not yet certain/);
  });
});

describe("the advice with sockets for relays and without", () => {
  const with_ = told([made("resonance", { years: 4 }), made("mqtt-sn", { years: 5 })]);
  const readings = logOf(Array.from({ length: 100 }, (_, i) => 20 + (i % 3)));
  const question = questionFor(["resonance", "mqtt-sn"], { readings });
  const judged = (found: object) => ({ ...found, question, missing: undefined });
  const said = (withoutSockets: object | string) => wholeHeadline({ ...judged(with_), withoutSockets } as never);
  const set = (withoutSockets: object | string) => settingSentences({ ...judged(with_), withoutSockets } as never);

  it("is a short sentence for each", () => {
    const without = told([made("resonance", { years: 2 }), made("mqtt-sn", { years: 1 })]);
    expect(said(judged(without))).toMatch(
      /^With sockets for the relays, take MQTT-SN: the first battery lasts 5 years\. Without, take Resonance: .* 2 years\.$/,
    );
    expect(said(judged(without)).length).toBeLessThan(300);
    expect(set(judged(without))).toEqual([
      expect.stringMatching(/^With sockets, use MQTT-SN on .* above 0\.5 °C and [^:]*\.$/),
      expect.stringMatching(/^Without, use Resonance on /),
    ]);
  });

  it("is one sentence where that makes no difference, and says what is not known", () => {
    expect(said(judged(with_))).toMatch(/^With sockets for the relays or without, take MQTT-SN: [^.]*\.$/);
    expect(set(judged(with_))).toEqual([expect.stringMatching(/^Use MQTT-SN on .* above 0\.5 °C /)]);
    expect(said("unknown")).toMatch(/ What is best without them is not known yet\.$/);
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
    const names = { resonance: "Resonance", "mqtt-deadband": "MQTT with deadband" };
    if (named.length === 1) expect(swept).toMatch(new RegExp(`^Use ${names[named[0]!]}:`));
    else
      expect(swept).toMatch(/^(Resonance or MQTT with deadband|MQTT with deadband or Resonance) makes no difference/);
  });
});
