import { describe, expect, it } from "vitest";
import { renderSummary } from "../../../src/features/compare/index.ts";
import { compareStudy } from "../../../src/study/comparison.ts";
import { concludeStudy } from "../../../src/study/conclusion/conclusion.ts";
import { type MadeArm, studyOf } from "../../study/conclusion/made-study.ts";
import { sweepText } from "../../support/sweep-text.ts";
import { all, resultOf } from "./made.ts";

/** Alarms that nobody tells of, and messages that reach no audience: language models are not judged by them. */
const deaf = { events: 40, trueEvents: 40, missedEvents: 40, deliveries: 0, expectedDeliveries: 9, transmissions: 0 };
const writer = (tokensPerS: number | null) => ({ kind: "inference", ...deaf, tokensPerS, answerTokenJ: 1.4 });
const arm = (protocol: string, speedIn: (position: number) => number | null): MadeArm => ({
  protocol,
  kind: "inference",
  energyJ: 1,
  world: (position) => ({ ...deaf, tokensPerS: speedIn(position) }),
});
/** The answer, without line breaks. */
const saidOf = (arms: readonly MadeArm[], worlds: number) => {
  const study = studyOf(arms, worlds);
  return sweepText(study).replace(/\s+/g, " ");
};
const NOT_THEIRS = /alarm|missed|batter|bytes|arrive|deliver/i;

describe("what is said of language models", () => {
  it("is how fast each writes, the fastest first, and nothing of alarms, bytes or batteries", () => {
    const result = resultOf({ pipeline: writer(14.2), alone: writer(23.4) });
    expect(renderSummary(result)).toMatch(/alone +23\.4 /);
    expect(all(result)).not.toMatch(NOT_THEIRS);
  });

  it("calls them as people do, and shows only what tells something", () => {
    const machine = arm("pc-with-nvidia-rtx-3090-alone", () => 113);
    expect(saidOf([machine], 1)).toMatch(/PC with NVIDIA RTX 3090 alone 113 /);
    expect(saidOf([machine], 1)).not.toMatch(/in the scenario|rtx-3090/);
  });

  it("says over several worlds who is fastest, as far as they agree", () => {
    const alone = arm("alone", () => 23);
    const slower = arm("pipeline", (position) => 14 + position / 100);
    const doubtful = arm("pipeline", (position) => (position % 2 === 0 ? 20 : 26));
    const ratioOf = (arms: readonly MadeArm[]) => compareStudy(studyOf(arms, 3)).groups[0].pairs[0].ratios.tokensPerS;
    expect(ratioOf([slower, alone]).interval.low).toBeGreaterThan(1.6);
    expect(ratioOf([doubtful, alone]).interval.low).toBeLessThan(1);
    expect(saidOf([slower, alone], 12)).not.toMatch(NOT_THEIRS);
  });

  it("recommends none that writes nothing, however many worlds there are", () => {
    const study = studyOf([arm("stuck", () => null), arm("alone", () => 3)], 12);
    const [finding] = concludeStudy(study).circumstances;
    expect(finding).toMatchObject({ kind: "tokenTime", outcome: "alone" });
    expect(compareStudy(study).groups[0].arms.map(({ failing }) => failing)).toEqual(["silent", undefined]);
  });
});
