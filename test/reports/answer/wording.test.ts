/**
 * The wording of answers (the reports of a run and of a sweep), on synthetic results. An arm is one protocol of the study.
 * After a deliberate change, `npx vitest run test/reports/answer -u` rewrites the golden files.
 */
import { expect, it } from "vitest";
import { answerLatex } from "../../../reports/answer/latex.ts";
import { answerMarkdown } from "../../../reports/answer/markdown.ts";
import { answerText } from "../../../reports/answer/terminal.ts";
import { runAnswer } from "../../../src/features/answer/answer.ts";
import { sweepAnswer } from "../../../src/features/answer/sweep-answer.ts";
import { concludeStudy } from "../../../src/study/conclusion/conclusion.ts";
import { buildStudyView } from "../../../src/views/study/view.ts";
import { type MadeArm, studyOf } from "../../study/conclusion/made-study.ts";
import { lives as lifetimeYears, resultOf } from "../../views/conclusion/made.ts";

const SEEDS = 8;
/** `years` is the network lifetime, and `world` gives the metrics of each seed's run. */
const arm = (protocol: string, { years, transmissions, missedEvents = 0 }): MadeArm => ({
  protocol,
  energyJ: 100 / years,
  world: (seed) => ({
    ...lifetimeYears(years + (seed % 3) / 20),
    transmissions,
    updates: transmissions,
    events: 50,
    trueEvents: 50,
    missedEvents,
  }),
});
const arms = [
  arm("mqtt", { years: 1.2, transmissions: 12_000 }),
  arm("mqtt-deadband", { years: 3.6, transmissions: 600 }),
  arm("deadband", { years: 4.5, transmissions: 600 }),
  arm("resonance", { years: 4, transmissions: 560, missedEvents: 1 }),
];
// The sweep asks a question, and the run does not.
const study = { ...studyOf(arms, SEEDS), verdict: { by: "lifetime" } };
const verdict = concludeStudy(study);
const sweep = sweepAnswer(study, verdict, buildStudyView(study, verdict));
const run = runAnswer(
  resultOf({
    mqtt: { kind: "mqtt", ...lifetimeYears(1.2) },
    resonance: { kind: "resonance", ...lifetimeYears(4), deliveryRatio: 0.8 },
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
