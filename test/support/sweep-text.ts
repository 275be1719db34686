/** The text that `resonance sweep` prints for a study. */
import { answerText } from "../../reports/answer/terminal.ts";
import { sweepAnswer } from "../../src/features/compare/sweep-answer.ts";
import { concludeStudy } from "../../src/study/conclusion/conclusion.ts";
import type { Study } from "../../src/study/study.ts";
import { buildStudyView } from "../../src/views/study/view.ts";

export function sweepText(study: Study): string {
  const verdict = concludeStudy(study);
  return answerText(sweepAnswer(study, verdict, buildStudyView(study, verdict)));
}
