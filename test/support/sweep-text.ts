/** The text that `resonance sweep` prints for a study. */
import { answerText } from "../../reports/answer/terminal.ts";
import { sweepAnswer } from "../../src/features/answer/sweep-answer.ts";
import { concludeStudy } from "../../src/study/conclusion/conclusion.ts";
import type { Study } from "../../src/study/study.ts";
import { buildStudyView, type StudyView } from "../../src/views/study/view.ts";

export function sweepText(study: Study, view?: StudyView): string {
  const verdict = concludeStudy(study);
  return answerText(sweepAnswer(study, verdict, view ?? buildStudyView(study, verdict)));
}
