/** Turns a study into its conclusion, the model of its page, and JSON output. */
import type { Answer as ShownAnswer } from "../../../reports/answer/answer.ts";
import { sensitivityData } from "../../../reports/study/flip/view.ts";
import { type StudyView, buildStudyView } from "../../../reports/study/view.ts";
import type { Saving } from "../../../reports/verdict/savings.ts";
import { type ResultText, describeTestResult } from "../../../reports/verdict/worded.ts";
import type { FaultImpactReport } from "../../experiment/common-faults/told.ts";
import type { Study } from "../../experiment/sweep/study.ts";
import { pageAnswer, sweepAnswer } from "../../features/compare/sweep-answer.ts";
import { buildExplorer } from "../../features/plot/explorer.ts";
import { compareStudy, type StudyComparison } from "../../study/comparison.ts";
import { buildAnswer } from "../../verdict/answer.ts";
import type { Answer } from "../../verdict/claim.ts";
import type { StudyExpectation } from "../../verdict/expectations.ts";
import type { SilenceMap } from "../../verdict/silence-map.ts";
import { type Verdict, concludeStudy } from "../../verdict/verdict.ts";
import { loadAdvice } from "../advise/kept-advice.ts";
import { loadFaultSummary } from "./kept-faults.ts";
import { runCommandsIn } from "./run-commands.ts";

export interface StudyReport {
  readonly verdict: Verdict;
  readonly view: StudyView;
  readonly answer: ShownAnswer;
}

/** The output of `resonance sweep --json`. */
export interface StudyResult {
  /** The conclusion for each factor combination, with its text. */
  readonly verdict: ResultText;
  /** The conclusions as claims with ranges, per factor combination. */
  readonly answers: readonly Answer[];
  /** The saving from each difference between protocols. */
  readonly savings: readonly Saving[];
  /** Where suppression pays off, if the study compares that. */
  readonly silence?: SilenceMap;
  /** Outcomes of the scenario's expectations, if any. */
  readonly expectations?: readonly StudyExpectation[];
  /** The sensitivity analysis, if requested. */
  readonly flip?: ReturnType<typeof sensitivityData>;
  /** The impact of faults on the best protocols, if tested. */
  readonly broken?: FaultImpactReport;
  /** Estimates with their intervals for every protocol and setting, and their ratios to MQTT. */
  readonly comparison: StudyComparison;
  /** The printed tables and sentences. */
  readonly report: ShownAnswer;
  /** Every result, by protocol, settings and seed. */
  readonly study: Study;
}

/** Evaluates a finished study, including any advice that is based on its folder. */
export function buildStudyReport(folder: string, whole: Study): StudyReport {
  const { study, advice } = loadAdvice(folder, whole);
  const verdict = concludeStudy(whole, { isSpent: true });
  const view = buildStudyView(study, verdict, advice);
  const runs = runCommandsIn(folder);
  const answer = sweepAnswer(study, verdict, view, runs);
  const explorer = buildExplorer(study, runs);
  const top = advice === undefined && { comparison: pageAnswer(answer) };
  return { verdict, answer, view: { ...view, ...top, explorer, broken: loadFaultSummary(folder, view) ?? view.broken } };
}

/**
 * Converts a report to plain data.
 * @param study with all its results
 */
export function toStudyResult({ verdict, view, answer }: StudyReport, study: Study): StudyResult {
  const { savings, silence, flip, expectations, broken } = view;
  return {
    verdict: describeTestResult(view.study, verdict),
    answers: verdict.circumstances.map(buildAnswer),
    savings,
    ...(silence && { silence: silence.map }),
    ...(study.expect && { expectations }),
    ...(flip && { flip: sensitivityData(flip) }),
    ...(broken && { broken }),
    comparison: compareStudy(study),
    report: answer,
    study,
  };
}
