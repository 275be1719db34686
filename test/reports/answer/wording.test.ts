/** The wording of answers. After a deliberate change, `npx vitest run test/reports/answer -u` rewrites the golden files. */
import { expect, it } from "vitest";
import { answerLatex } from "../../../reports/answer/latex.ts";
import { answerMarkdown } from "../../../reports/answer/markdown.ts";
import { answerText } from "../../../reports/answer/terminal.ts";
import { runAnswer } from "../../../src/features/compare/answer.ts";
import { sweepAnswer } from "../../../src/features/compare/sweep-answer.ts";
import { concludeStudy } from "../../../src/study/conclusion/conclusion.ts";
import { buildStudyView } from "../../../src/views/study/view.ts";
import { type MadeArm, studyOf } from "../../study/conclusion/made-study.ts";
import { lives, resultOf } from "../../views/conclusion/made.ts";

// A synthetic result for one protocol: network lifetime in years, transmissions, and missed events out of 50. The study has 8 seeds.
const arm = (protocol: string, years: number, transmissions: number, missedEvents = 0): MadeArm => ({
  protocol,
  energyJ: 100 / years,
  world: (seed) => ({ ...lives(years + (seed % 3) / 20), transmissions, events: 50, trueEvents: 50, missedEvents }),
});
const arms = [
  arm("mqtt", 1.2, 12_000),
  arm("mqtt-deadband", 3.6, 600),
  arm("deadband", 4.5, 600),
  arm("resonance", 4, 560, 1),
];
const { verdict: _, ...study } = studyOf(arms, 8);
const verdict = concludeStudy(study);
const sweep = sweepAnswer(study, verdict, buildStudyView(study, verdict));
const run = runAnswer(
  resultOf({
    mqtt: { kind: "mqtt", ...lives(1.2) },
    resonance: { kind: "resonance", ...lives(4), deliveryRatio: 0.8 },
  }),
);

it.each([
  ["run.txt", answerText(run)],
  ["sweep-full.txt", answerText(sweep, { isFull: true })],
  ["sweep.markdown", answerMarkdown(sweep)],
  ["sweep.tex", answerLatex(sweep)],
])("the rendered answer matches the golden file %s", async (file, text) => {
  await expect(text).toMatchFileSnapshot(`golden/${file}`);
});
