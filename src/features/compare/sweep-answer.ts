/** The answer of a sweep: its comparison, and below it what else was asked for. */
import type { Answer } from "../../../reports/answer/answer.ts";
import type { StudyView } from "../../../reports/study/view.ts";
import { worded } from "../../../reports/verdict/worded.ts";
import type { Study } from "../../experiment/sweep/study.ts";
import type { Verdict } from "../../verdict/verdict.ts";
import { comparisonAnswer, congestionWarnings, section } from "./answer.ts";

/**
 * The study's own warnings are left out: commands print them on stderr.
 * @param verdict of the sequential test, which chooses settings on some seeds and compares them on the others
 */
export function sweepAnswer(
  study: Study,
  verdict: Verdict,
  { silence, flip, expected, study: judged }: StudyView,
): Answer {
  const answer = comparisonAnswer(study);
  const { circumstances, confidence } = worded(judged, verdict);
  const places = circumstances.flatMap(({ circumstances: factors, headline, remarks }) => {
    const where = Object.entries(factors).map(([path, value]) => `${path} ${value}: `);
    return [`${where.join("")}${headline}`, ...remarks];
  });
  const isOpen = study.isUntilCertain === true && !verdict.isSettled && study.missing === undefined;
  return {
    ...answer,
    sections: [
      ...section(
        "Where filtering pays",
        silence === undefined ? [] : [silence.words.headline, ...silence.words.sentences],
      ),
      ...section(
        "Sensitivity",
        flip === undefined
          ? []
          : [flip.words.headline, ...flip.words.turning, ...flip.words.others, flip.words.confidence].filter(
              (one) => one !== "",
            ),
      ),
      ...section("Expectations", expected),
      ...answer.sections,
      ...section("Best protocol and setting, by the sequential test", [...places, ...confidence], true),
      ...section("Assumptions", study.assumptions, true),
    ],
    warnings: [
      ...answer.warnings,
      ...congestionWarnings(study),
      ...(isOpen ? [`The seeds ran out before the ranking was certain; try --seeds ${2 * study.seeds.length}.`] : []),
    ],
  };
}
