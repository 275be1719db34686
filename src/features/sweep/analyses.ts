/** The optional part `sweepAnalyses`: analyses beyond the comparison of a sweep. */
import type { FaultImpactReport } from "../../run/common-faults/fault-impact.ts";
import type { Decision } from "../../study/conclusion/conclusion.ts";
import type { RunStudyOptions } from "../../study/runner.ts";
import type { AnalysisViews } from "../../views/study/analysis-views.ts";
import type { StudyView } from "../../views/study/view.ts";
import type { FlipPlanner, StudyRequest } from "./study-plan.ts";

export interface FaultStudyOptions extends Pick<RunStudyOptions, "onProgress" | "onFailure" | "signal"> {
  readonly workers?: number | undefined;
  /** The study's folder; fault results go into a subfolder. */
  readonly folder: string;
  /** Hash of the simulator's code. */
  readonly code: string;
}

export interface SweepAnalyses extends AnalysisViews {
  readonly planFlip: FlipPlanner;
  /** Whether the sensitivity analysis, if any, needs no more seeds. */
  isSensitivitySettled(decision: Decision): boolean;
  /** Reruns the best protocols under common faults; `undefined` if the study has no results. */
  runFaultStudy(
    view: Pick<StudyView, "study" | "sites">,
    request: StudyRequest,
    options: FaultStudyOptions,
  ): Promise<FaultImpactReport | undefined>;
}
