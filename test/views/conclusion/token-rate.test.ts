/**
 * Studies of language-model inference are ranked by tokens per second. The results are synthetic; an arm is one configuration,
 * its `world` gives the metrics of each seed's run, and `studyOf(arms, seeds)` builds the study.
 */

import { describe, expect, it } from "vitest";
import { resultText } from "../../../src/features/answer/index.ts";
import { compareStudy } from "../../../src/study/comparison.ts";
import { concludeStudy } from "../../../src/study/conclusion/conclusion.ts";
import { toConclusion } from "../../../src/study/conclusion/conclusion-data.ts";
import { type MadeArm, studyOf } from "../../study/conclusion/made-study.ts";
import { sweepText } from "../../support/sweep-text.ts";
import { all as conclusionText, resultOf } from "./made.ts";

/** All alarms missed and nothing delivered: these metrics must not affect the ranking of language models. */
const noSensing = {
  events: 40,
  trueEvents: 40,
  missedEvents: 40,
  deliveries: 0,
  expectedDeliveries: 9,
  transmissions: 0,
  samples: 0,
};
const generator = (tokensPerS: number | null) => ({ kind: "inference", ...noSensing, tokensPerS, answerTokenJ: 1.4 });
const arm = (protocol: string, tokenRateOf: (seedIndex: number) => number | null): MadeArm => ({
  protocol,
  kind: "inference",
  energyJ: 1,
  world: (seedIndex) => ({ ...noSensing, tokensPerS: tokenRateOf(seedIndex) }),
});
/** The answer, without line breaks. */
const reportOf = (arms: readonly MadeArm[], { seeds }: { seeds: number }) => {
  const study = studyOf(arms, seeds);
  return sweepText(study).replace(/\s+/g, " ");
};
const SENSOR_TERMS = /alarm|missed|batter|bytes|arrive|deliver/i;

describe("the conclusion for language models", () => {
  it("gives the token rate, and does not mention alarms, bytes or batteries", () => {
    const result = resultOf({ pipeline: generator(14.2), alone: generator(23.4) });
    expect(resultText(result, {})).toMatch(/alone\D+23\.4\s/);
    expect(conclusionText(result)).not.toMatch(SENSOR_TERMS);
  });

  it("uses the display name of a machine instead of its key", () => {
    const machine = arm("pc-with-nvidia-rtx-3090-alone", () => 113);
    expect(reportOf([machine], { seeds: 1 })).toMatch(/PC with NVIDIA RTX 3090 alone 113 /);
    expect(reportOf([machine], { seeds: 1 })).not.toMatch(/in the scenario|rtx-3090/);
  });

  it("gives the ratio of token rates with an interval over the seeds", () => {
    const alone = arm("alone", () => 23);
    const slower = arm("pipeline", (seedIndex) => 14 + seedIndex / 100);
    const noisy = arm("pipeline", (seedIndex) => (seedIndex % 2 === 0 ? 20 : 26));
    const ratioOf = (arms: readonly MadeArm[]) => compareStudy(studyOf(arms, 3)).groups[0].pairs[0].ratios.tokensPerS;
    expect(ratioOf([slower, alone]).interval.low).toBeGreaterThan(1.6);
    expect(ratioOf([noisy, alone]).interval.low).toBeLessThan(1);
    expect(reportOf([slower, alone], { seeds: 12 })).not.toMatch(SENSOR_TERMS);
  });

  it("never recommends a configuration that generates no tokens", () => {
    const study = studyOf([arm("stuck", () => null), arm("working", () => 3)], 12);
    expect(toConclusion(concludeStudy(study))).toMatchObject({
      by: "tokensPerS",
      groups: [{ winner: "working", protocols: [{ isEligible: true }, { isEligible: false }] }],
    });
    // "silent": it produces nothing.
    expect(compareStudy(study).groups[0].arms.map(({ failing }) => failing)).toEqual(["silent", undefined]);
  });
});
