import { describe, expect, it } from "vitest";
import { interimHeadline } from "../../../src/features/compare/sweep-answer.ts";
import { studyOf } from "../../study/conclusion/made-study.ts";

describe("a first look", () => {
  const arms = [
    { protocol: "mqtt", energyJ: 30 },
    { protocol: "resonance", energyJ: 10 },
  ];

  it("says what the first world shows, and that this is rough", () => {
    const said = interimHeadline(studyOf(arms, 1, 1));
    expect(said).toMatch(/^First look: Resonance .*0\.33\d times/);
  });

  it("waits until MQTT and Resonance both have a result", () => {
    const study = studyOf(arms, 1, 1);
    const [mqtt, resonance] = study.arms;
    expect(interimHeadline({ ...study, arms: [{ ...mqtt!, worlds: [undefined] }, resonance!] })).toBeUndefined();
  });
});
