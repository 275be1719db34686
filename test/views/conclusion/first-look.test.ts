import { describe, expect, it } from "vitest";
import { interimHeadline } from "../../../src/features/compare/sweep-answer.ts";
import { studyOf } from "../../study/conclusion/made-study.ts";

describe("the interim headline", () => {
  const arms = [
    { protocol: "mqtt", energyJ: 30 },
    { protocol: "resonance", energyJ: 10 },
  ];

  it("gives the ratio from the first seed, marked as preliminary", () => {
    // A study of one seed, which has been run. The ratio is 10 J ÷ 30 J.
    const headline = interimHeadline(studyOf(arms, 1, 1));
    expect(headline).toMatch(/^First look: Resonance .*0\.33\d times/);
  });

  it("is undefined until both MQTT and Resonance have a result", () => {
    const study = studyOf(arms, 1, 1);
    const [mqtt, resonance] = study.arms;
    expect(interimHeadline({ ...study, arms: [{ ...mqtt!, worlds: [undefined] }, resonance!] })).toBeUndefined();
  });
});
