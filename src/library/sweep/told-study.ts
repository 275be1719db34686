/** Turns a study into its conclusion, the model of its page, and JSON output. */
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

export interface Told {
  readonly verdict: Verdict;
  readonly view: StudyView;
  readonly answer: ShownAnswer;
}

/** The output of `resonance sweep --json`. */
export interface StudyResult {
  /** The conclusion for each factor combination, with its text. */
  readonly verdict: WordedVerdict;
  /** The conclusions as claims with ranges, per factor combination. */
  readonly answers: readonly Answer[];
  /** The saving from each difference between protocols. */
  readonly savings: readonly Saving[];
  /** Where suppression pays off, if the study compares that. */
  readonly silence?: SilenceMap;
  /** Outcomes of the scenario's expectations, if any. */
  readonly expectations?: readonly StudyExpectation[];
  /** The sensitivity analysis, if requested. */
  readonly flip?: ReturnType<typeof flipData>;
  /** The impact of faults on the best protocols, if tested. */
  readonly broken?: FaultsTold;
  /** Estimates with their intervals for every protocol and setting, and their ratios to MQTT. */
  readonly comparison: StudyComparison;
  /** The printed tables and sentences. */
  readonly report: ShownAnswer;
  /** Every result, by protocol, settings and seed. */
  readonly study: Study;
}

/** Evaluates a finished study, including any advice that is based on its folder. */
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

/**
 * Converts a report to plain data.
 * @param study with all its results
 */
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
