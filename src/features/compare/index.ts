/** Compares protocols: the answer of a run or sweep, and a run's result as text, Markdown or data. */

import type { Table } from "../../../reports/answer/answer.ts";
import { answerMarkdown, markdownText } from "../../../reports/answer/markdown.ts";
import { toShortForm } from "../../../reports/answer/short-form.ts";
import { answerText, type TerminalOptions } from "../../../reports/answer/terminal.ts";
import type { TableOptions } from "../../../reports/terminal-text.ts";
import { type OptionNames, warnOfUnknownOptions } from "../../platform/node/unknown-options.ts";
import type { RunResult } from "../../run/result.ts";
import {
  attributeSavings,
  type Conclusion,
  concludeStudy,
  isEligible,
  toConclusion,
} from "../../study/conclusion/index.ts";
import { runAsStudy } from "../../study/single-run-study.ts";
import type { Study } from "../../study/study.ts";
import { referenceSentence } from "../../views/conclusion/explanation.ts";
import { writeHeadline } from "../../views/conclusion/headline.ts";
import { lifeNotes } from "../../views/conclusion/life-notes.ts";
import { describeSavings } from "../../views/conclusion/result-text.ts";
import { armNames } from "../../views/protocols/arm-names.ts";
import { trialAnswers } from "../../views/run/trial-table.ts";
import { comparisonAnswer, printedRunAnswer, runAnswer } from "./answer.ts";

export {
  columnFor,
  estimateCell,
  FAILED_MARK,
  FAILED_NOTE,
  type ScaledColumn,
  studyColumn,
} from "../../views/protocols/metric-column.ts";
export { comparisonAnswer, runAnswer } from "./answer.ts";
export { answerDiagnostics } from "./answer-diagnostics.ts";
export { chosenRunOverrides, SIMULATE_OUT_OF_RANGE } from "./best-settings.ts";
export { matchedAnswer, unreachedWarnings } from "./matched-answer.ts";
export { findMissedAlarmScene } from "./missed-alarm-scene.ts";
export { outlierCommands, type RunCommands } from "./outliers.ts";
export { gridFacts, methodText, studyFacts, uninformedWarnings } from "./study-text.ts";
export { interimHeadline, pageAnswer, sweepAnswer } from "./sweep-answer.ts";

import { betterFamily } from "../../study/conclusion/released/verdict.ts";

/** A run's result as text, in full with all metrics. @param appendix goes before the closing line */
export function resultText(result: RunResult, options: TerminalOptions, appendix = ""): string {
  const trials = trialAnswers(result).map((answer) => answerText(answer, options));
  return [answerText(printedRunAnswer(result), { ...options, appendix }), ...trials].join("\n");
}

/** A run's whole result as Markdown. @param appendix goes before the closing line */
export function resultMarkdown(result: RunResult, appendix = ""): string {
  const { validation, ...body } = printedRunAnswer(result);
  const closing = validation === undefined ? "" : `\n${markdownText(validation)}\n`;
  const trials = trialAnswers(result).map((answer) => `\n#${answerMarkdown(answer)}`);
  return `${answerMarkdown(body)}${appendix}${trials.join("")}${closing}`;
}

const TABLE_OPTIONS: OptionNames<TableOptions> = { width: true, colour: true };

/** The whole result as text, ending with a newline. */
export function renderTable(result: RunResult, options: TableOptions = {}): string {
  warnOfUnknownOptions("renderTable", options, TABLE_OPTIONS);
  return resultText(result, { ...options, isFull: true });
}

/** The whole result as Markdown (GitHub's tables), ending with a newline. */
export function renderMarkdown(result: RunResult): string {
  return resultMarkdown(result);
}

/** The result of a run, for programs. */
export interface Verdict {
  /** Which side did better with this seed: `close` where they are within 5 %, `none` where one is missing or misses the reliability target. */
  readonly outcome: "MQTT" | "Resonance" | "close" | "none";
  /** The best protocol that meets the reliability target, if any does and another was run. */
  readonly best: string | undefined;
  /** The data from which the other fields are derived. */
  readonly conclusion: Conclusion;
  /** The conclusion, also where the scenario asks for none. */
  readonly headline: string;
  /** Sentences that explain the result. */
  readonly reasons: readonly string[];
  /** The statistical method and its limits. */
  readonly confidence: string;
  /** Sentences that qualify the result. */
  readonly caveats: readonly string[];
}

/** The result of a run. One seed proves nothing: a sweep gives intervals. */
export function verdictOf(result: RunResult): Verdict {
  const study = runAsStudy(result);
  const decision = concludeStudy(study);
  const [group] = decision.groups;
  const eligible = decision.rule.question.hasObjective ? group.entries.filter(isEligible) : [];
  const nameOf = armNames(study);
  const { method, sections, warnings, validation } = runAnswer(result);
  const linesOf = (...ids: string[]) => sections.flatMap(({ id, lines }) => (ids.includes(id) ? lines : []));
  return {
    outcome: betterFamily(group),
    best: group.entries.length > 1 ? eligible.at(0)?.arm.protocol : undefined,
    conclusion: toConclusion(decision),
    headline: [...writeHeadline(decision), referenceSentence(study) ?? []].flat().join(" "),
    reasons: [
      ...describeSavings(decision, attributeSavings(decision)).map(({ sentence }) => sentence),
      ...linesOf("energy", "batteries", "alarms"),
    ],
    confidence: method,
    caveats: [
      ...group.entries
        .filter((entry) => !isEligible(entry))
        .map(({ arm, isLaterQualityUnknown }) =>
          isLaterQualityUnknown
            ? `${nameOf(arm)} is not counted, because it reads its charge and its later quality is not known.`
            : `${nameOf(arm)} is not counted, because it misses a limit or the reliability target, or reads the ground truth.`,
        ),
      ...lifeNotes(study, study.arms),
      ...linesOf("caveats", "notes", "other-warnings"),
      ...warnings,
      ...(validation === undefined ? [] : [validation]),
    ],
  };
}

/** The summary of an unfinished study. */
export function provisionalTable(study: Study): Table | undefined {
  return toShortForm(comparisonAnswer(study)).tables.at(0);
}
