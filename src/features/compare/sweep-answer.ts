/** Builds the answer of a sweep: the comparison, followed by any other requested analyses. */

import { type Diagnostic, diagnose, diagnosticLines } from "../../../models/base/diagnostics/diagnostic.ts";
import { type Answer, section } from "../../../reports/answer/answer.ts";
import { LATENCY } from "../../run/metrics/registry.ts";
import { compareStudy } from "../../study/comparison.ts";
import { defineContest } from "../../study/conclusion/candidates.ts";
import { concludeStudy, type Decision } from "../../study/conclusion/conclusion.ts";
import { isCertain } from "../../study/conclusion/finding.ts";
import { completedRuns } from "../../study/conclusion/quartiles.ts";
import { diagnosticsOfArms } from "../../study/diagnostics.ts";
import type { Study } from "../../study/study.ts";
import { leaderText } from "../../views/conclusion/result-text.ts";
import type { StudyView } from "../../views/study/view.ts";
import { comparisonAnswer, congestionWarnings } from "./answer.ts";
import { bestSettingLines } from "./chosen-settings.ts";
import { writeHeadline } from "./headline.ts";
import { outlierCommands, type RunCommands } from "./outliers.ts";

const COARSE_GRID =
  "The results of --flip are not shown: its variations repeat the grid, which is too coarse to give this conclusion. Add the chosen values to the sweep.";

/**
 * Warnings about the chosen settings stand beside the conclusion. The others and the notes have sections.
 * @param runs left out where the results are in no folder: outliers are then not listed
 */
export function sweepAnswer(study: Study, decision: Decision, view: StudyView, runs?: RunCommands): Answer {
  const { silence, flip, expected } = view;
  const comparison = compareStudy(study);
  const answer = comparisonAnswer(study, decision, comparison);
  const checked = [comparison.primary, "transmissions", "deliveryRatio", LATENCY, "latencyS.max"];
  const outliers = runs === undefined ? [] : outlierCommands(study, checked, runs);
  const isOpen = study.isUntilCertain === true && !isCertain(decision) && study.missing === undefined;
  const filtering = silence?.words;
  const unanalysed =
    study.flip && flip === undefined && decision.groups.length > 0 ? [diagnose("flip-not-shown", COARSE_GRID)] : [];
  const { headline = "", turning = [], others = [], confidence = "" } = flip?.data ?? {};
  const sensitivity = [headline, ...turning, ...others, confidence].filter((line) => line !== "");
  const outlierLines = outliers.map(({ purpose, command }) => `${purpose}: ${command}`);
  const seedsText = `The seeds ran out before the ranking was certain; try --seeds ${2 * (study.added ?? study).seeds.length}.`;
  const { chosen, unchosen } = splitDiagnostics(study, decision);
  const beside = [
    ...answer.diagnostics!,
    ...chosen,
    ...congestionWarnings(study),
    ...unanalysed,
    ...(isOpen ? [diagnose("seeds-exhausted", seedsText)] : []),
  ];
  const diagnostics = [...beside, ...unchosen];
  return {
    ...answer,
    sections: [
      ...section("filtering", "Where filtering pays", filtering ? [filtering.headline, ...filtering.sentences] : []),
      ...section("sensitivity", "Sensitivity", sensitivity),
      ...section("expectations", "Expectations", expected),
      ...answer.sections,
      ...section("outliers", "Outliers (modified z-score above 3.5, or 3 times the median)", outlierLines, true),
      ...section("best", "Best settings", bestSettingLines(decision), true),
      ...section("other-warnings", "Warnings about other settings", diagnosticLines(unchosen, "warning")),
      ...section("diagnostic-notes", "Notes", diagnosticLines(diagnostics, "note"), true),
      ...section("assumptions", "Assumptions", study.assumptions, true),
    ],
    next: outliers.slice(0, 1).map(({ purpose, command }) => ({ purpose: `Outlier ${purpose}`, command })),
    warnings: diagnosticLines(beside, "warning"),
    diagnostics,
  };
}

/** Separates the diagnostics of the settings that the conclusion compares from the rest. */
function splitDiagnostics(study: Study, { groups }: Decision) {
  const compared = groups.flatMap(({ entries }) => entries.map(({ arm }) => arm));
  const chosen = diagnosticsOfArms(study, compared.length > 0 ? compared : study.arms);
  const unchosen = (study.diagnostics ?? [])
    .filter((one) => !chosen.includes(one))
    // A filter that sends nothing is the natural end of a range.
    .map((one): Diagnostic => (one.code === "nothing-measured" ? { ...one, level: "note" } : one));
  return { chosen, unchosen };
}

/** The leader so far; `undefined` before every side has a protocol with results for all of its settings. */
export function interimHeadline(study: Study): string | undefined {
  const pending = new Set(study.arms.filter((arm) => completedRuns(arm).length === 0).map(({ protocol }) => protocol));
  const arms = study.arms.filter(({ protocol }) => !pending.has(protocol));
  if (arms.length === 0 || defineContest(arms).candidates.length < defineContest(study.arms).candidates.length)
    return undefined;
  const leader = leaderText({ ...study, arms });
  return `First look: ${leader === undefined ? writeHeadline(concludeStudy({ ...study, arms }))[0] : `${leader}.`}`;
}

/** The answer without sensitivity, expectations and assumptions, for which the page has its own sections. */
export function pageAnswer(answer: Answer): Answer {
  const sections = answer.sections.filter(({ id }) => !["sensitivity", "expectations", "assumptions"].includes(id));
  return { ...answer, sections };
}
