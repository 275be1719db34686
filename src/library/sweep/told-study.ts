/** What a study comes to: a verdict, a view for people, and plain data for programs. */
import type { Answer as ShownAnswer } from "../../../reports/answer/answer.ts";
import { flipData } from "../../../reports/study/flip/view.ts";
import { type StudyView, viewOf } from "../../../reports/study/view.ts";
import type { Saving } from "../../../reports/verdict/savings.ts";
import { type WordedVerdict, worded } from "../../../reports/verdict/worded.ts";
import type { FaultsTold } from "../../experiment/common-faults/told.ts";
import type { Study } from "../../experiment/sweep/study.ts";
import { pageAnswer, sweepAnswer } from "../../features/compare/sweep-answer.ts";
import { explorerOf } from "../../features/plot/explorer.ts";
import { compareStudy, type StudyComparison } from "../../study/comparison.ts";
import { answerOf } from "../../verdict/answer.ts";
import type { Answer } from "../../verdict/claim.ts";
import type { StudyExpectation } from "../../verdict/expectations.ts";
import type { SilenceMap } from "../../verdict/silence-map.ts";
import { type Verdict, verdictOfStudy } from "../../verdict/verdict.ts";
import { adviceIn } from "../advise/kept-advice.ts";
import { faultsIn } from "./kept-faults.ts";
import { runCommandsIn } from "./run-commands.ts";

/** What became of a study. */
export interface Told {
  readonly verdict: Verdict;
  readonly view: StudyView;
  readonly answer: ShownAnswer;
}

/** All that is known of a study: what `resonance sweep --json` prints. */
export interface StudyResult {
  /** The verdict for each set of circumstances, with its sentences. */
  readonly verdict: WordedVerdict;
  /** The same as claims, each with its range: of each set of circumstances. */
  readonly answers: readonly Answer[];
  /** What each difference between protocols saves. */
  readonly savings: readonly Saving[];
  /** When silence pays; left out where the study does not ask that. */
  readonly silence?: SilenceMap;
  /** What became of what the scenario expects; left out where it expects nothing. */
  readonly expectations?: readonly StudyExpectation[];
  /** What would turn the verdict; left out where that was not asked for. */
  readonly flip?: ReturnType<typeof flipData>;
  /** What happens to the best protocols if something breaks; left out where that was not tried. */
  readonly broken?: FaultsTold;
  /** Estimates with their intervals for every protocol and setting, and their ratios to MQTT. */
  readonly comparison: StudyComparison;
  /** The tables and sentences that are printed of them. */
  readonly report: ShownAnswer;
  /** Every result, by protocol, settings and seed. */
  readonly study: Study;
}

/**
 * Judges a study. Where a recommendation rests on the results in its folder, the view says that.
 * @param isSpent whether it gets no more worlds
 */
export function toldOf(folder: string, whole: Study): Told {
  const { study, advice } = adviceIn(folder, whole);
  const verdict = verdictOfStudy(whole, { isSpent: true });
  const view = viewOf(study, verdict, advice);
  const runs = runCommandsIn(folder);
  const answer = sweepAnswer(study, verdict, view, runs);
  const explorer = explorerOf(study, runs);
  const top = advice === undefined && { comparison: pageAnswer(answer) };
  return { verdict, answer, view: { ...view, ...top, explorer, broken: faultsIn(folder, view) ?? view.broken } };
}

/** All that is known, as plain data. @param study with all of its results */
export function resultOf({ verdict, view, answer }: Told, study: Study): StudyResult {
  const { savings, silence, flip, expectations, broken } = view;
  return {
    verdict: worded(view.study, verdict),
    answers: verdict.circumstances.map(answerOf),
    savings,
    ...(silence && { silence: silence.map }),
    ...(study.expect && { expectations }),
    ...(flip && { flip: flipData(flip) }),
    ...(broken && { broken }),
    comparison: compareStudy(study),
    report: answer,
    study,
  };
}
