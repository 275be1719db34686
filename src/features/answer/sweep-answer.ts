/** Builds the answer of a sweep: the comparison, followed by any other requested analyses. */

import { type Diagnostic, diagnose } from "../../../models/base/diagnostics/diagnostic.ts";
import { joinList } from "../../../models/base/text-format.ts";
import { type Answer, section } from "../../../reports/answer/answer.ts";
import { LATENCY } from "../../run/metrics/registry.ts";
import { hasFaultEvents } from "../../run/site/drawn-fault.ts";
import { compareStudy } from "../../study/comparison.ts";
import { concludeStudy, type Decision } from "../../study/conclusion/index.ts";
import { completedRuns, type Study } from "../../study/study.ts";
import { conditionTables } from "../../views/conclusion/condition-text.ts";
import { writeAnswer } from "../../views/conclusion/headline.ts";
import { leaderText } from "../../views/conclusion/result-text.ts";
import { untunedNotes } from "../../views/conclusion/untuned-note.ts";
import { DERIVED_TITLE, derivedLines } from "../../views/derived-text.ts";
import { collapseWarnings } from "../../views/faults/collapse.ts";
import { omittedFaultLines } from "../../views/faults/fault-text.ts";
import { ArmNames } from "../../views/protocols/arm-names.ts";
import { searchSections } from "../../views/study/search-text.ts";
import { leaderSettingTables, searchTables } from "../../views/study/tuned-tables.ts";
import type { StudyView } from "../../views/study/view.ts";
import { bareComparison, notesSection } from "./answer.ts";
import { withAllDiagnostics } from "./answer-diagnostics.ts";
import { bestSettingLines } from "./chosen-settings.ts";
import { outlierCommands, type RunCommands } from "./outliers.ts";

const COARSE_GRID =
  "The results of --flip are not shown: its variations repeat the grid, which is too coarse to give this conclusion. Add the chosen values to the sweep.";

const CONDITIONS_CARRIED =
  "The conditions of verdict.also did not run again at these values: each protocol keeps its outcome from the written site.";

/** The comparison with a scenario's reference curves. */
type ReferenceParts = Required<Pick<Answer, "headline" | "tables" | "diagnostics">>;

/**
 * Warnings about the chosen settings stand beside the conclusion. The others and the notes have sections.
 * @param runs left out where the results are in no folder: outliers are then not listed
 */
export function sweepAnswer(
  study: Study,
  decision: Decision,
  view: StudyView,
  runs?: RunCommands,
  references: ReferenceParts = { headline: [], tables: [], diagnostics: [] },
): Answer {
  const { silence, flip, expected } = view;
  const comparison = compareStudy(study);
  const bare = bareComparison(study, decision, comparison, view.example?.run);
  const checked = [comparison.primary, "transmissions", "deliveryRatio", LATENCY, "latencyS.max"];
  const outliers = runs === undefined ? [] : outlierCommands(study, checked, runs);
  const filtering = silence?.words;
  const unanalysed =
    study.flip && flip === undefined && decision.groups.length > 0 ? [diagnose("flip-not-shown", COARSE_GRID)] : [];
  const { headline = "", turning = [], others = [], confidence = "" } = flip?.data ?? {};
  const carried = flip !== undefined && study.verdict?.also !== undefined ? CONDITIONS_CARRIED : "";
  const sensitivity = [headline, carried, ...turning, ...others, confidence].filter((line) => line !== "");
  const outlierLines = outliers.map(({ purpose, command }) => `${purpose}: ${command}`);
  const { happened = [], faults } = view.example?.run.result ?? {};
  const parts: Answer = {
    ...bare,
    headline: [...bare.headline, ...references.headline],
    tables: [
      ...bare.tables,
      ...references.tables,
      ...searchTables(study),
      ...leaderSettingTables(decision),
      ...conditionTables(decision),
    ],
    sections: [
      ...section("filtering", "Where filtering pays", filtering ? [filtering.headline, ...filtering.sentences] : []),
      ...section("faults", "Faults in the example run", happened, !hasFaultEvents(faults)),
      ...section("untested", "", omittedFaultLines(view.broken)),
      ...section("sensitivity", "Sensitivity", sensitivity),
      ...section("expectations", "Expectations", expected),
      ...searchSections(study, decision.rule.question.objective.metric),
      ...bare.sections,
      ...section("outliers", "Outliers (modified z-score above 3.5, or 3 times the median)", outlierLines, true),
    ],
    next: outliers.slice(0, 1).map(({ purpose, command }) => ({ purpose: `Outlier ${purpose}`, command })),
    diagnostics: [
      ...bare.diagnostics!,
      ...collapseWarnings(view.sites, view.broken, study),
      ...unanalysed,
      ...(view.exampleFailure ? [view.exampleFailure] : []),
      ...references.diagnostics,
    ],
  };
  const answer = withAllDiagnostics(parts, study, decision, true);
  const assumptions = section("assumptions", "Assumptions", study.assumptions, true);
  const untuned = untunedNotes(decision);
  const tsch = tschNotes(decision);
  const advice = [
    ...section(
      "tsch",
      "Untried listening mode",
      tsch.map(({ text }) => text),
    ),
    ...section(
      "untuned",
      "Untried settings",
      untuned.map(({ text }) => text),
      !untuned.some(({ values }) => values.missesLimits),
    ),
    ...section("best", "Best settings", bestSettingLines(decision), true),
  ];
  return {
    ...answer,
    ...(answer.implied && { implied: { ...answer.implied, sections: advice } }),
    sections: [
      ...(decision.isAsked ? advice : []),
      ...answer.sections,
      ...notesSection("diagnostic-notes", answer, study),
      ...section("derived", DERIVED_TITLE, derivedLines(study.derived), true),
      ...assumptions,
    ],
    diagnostics: [...answer.diagnostics!, ...untuned, ...tsch],
  };
}

/** The leader so far; `undefined` before two protocols have results for all of their settings. */
export function interimHeadline(study: Study): string | undefined {
  const pending = new Set(study.arms.filter((arm) => completedRuns(arm).length === 0).map(({ protocol }) => protocol));
  const arms = study.arms.filter(({ protocol }) => !pending.has(protocol));
  if (new Set(arms.flatMap((arm) => (arm.readsTruth ? [] : arm.protocol))).size < 2) return undefined;
  // Any of those still running may win.
  const names = new ArmNames(study);
  const without =
    pending.size === 0 ? "" : `, without ${joinList([...pending].map((protocol) => names.protocol(protocol)))}`;
  const leader = leaderText({ ...study, arms });
  return `First look${without}: ${leader === undefined ? writeAnswer(concludeStudy({ ...study, arms }))[0] : `${leader}.`}`;
}

/** The answer without sensitivity, expectations, derived settings and assumptions, for which the page has its own sections. */
export function pageAnswer(answer: Answer): Answer {
  const sections = answer.sections.filter(
    ({ id }) => !["sensitivity", "expectations", "derived", "assumptions"].includes(id),
  );
  return { ...answer, sections };
}

/** A note on a stored search that tried no TSCH. */
function tschNotes({ study: { search } }: Decision): Diagnostic[] {
  const override = Object.values(search?.tschRivals ?? {}).find(Boolean);
  const text = "TSCH can change the answer, and the version that wrote these results did not try it. Sweep again.";
  return override === undefined ? [] : [diagnose("tsch-not-tried", text, { values: { override } })];
}
