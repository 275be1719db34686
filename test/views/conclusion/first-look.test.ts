/** The headline that a sweep prints while it is running. The study is synthetic; an arm's `worlds` are its results by seed. */
import { describe, expect, it } from "vitest";
import { interimHeadline } from "../../../src/features/answer/sweep-answer.ts";
import { studyOf } from "../../study/conclusion/made-study.ts";

describe("the interim headline", () => {
  const arms = [
    { protocol: "mqtt", energyJ: 30 },
    { protocol: "resonance", energyJ: 10 },
  ];

  const seeds = 1;

  it("gives the ratio from the first seed, marked as preliminary", () => {
    // The ratio is 10 J ÷ 30 J.
    const headline = interimHeadline(studyOf(arms, seeds));
    expect(headline).toMatch(/^First look: Resonance .*0\.33\d times/);
  });

  it.each([
    ["mqtt-sn", /without MQTT-SN: Resonance /],
    ["resonance", /without Resonance: MQTT-SN /],
  ])("names %s as missing while it runs", (running, expected) => {
    const all = [...arms, { protocol: "mqtt-sn", energyJ: 5 }];
    const made = all.map((arm) => (arm.protocol === running ? { ...arm, world: () => undefined } : arm));
    expect(interimHeadline(studyOf(made, seeds))).toMatch(expected);
  });

  it("is undefined until two protocols have a result", () => {
    const study = studyOf(arms, seeds);
    const [mqtt, resonance] = study.arms;
    expect(interimHeadline({ ...study, arms: [{ ...mqtt!, worlds: [undefined] }, resonance!] })).toBeUndefined();
  });
});
