/** The answer of a run or sweep, and a run's result as text or Markdown. */

import type { Table } from "../../../reports/answer/answer.ts";
import { answerMarkdown, markdownText } from "../../../reports/answer/markdown.ts";
import { toShortForm } from "../../../reports/answer/short-form.ts";
import { answerText, type TerminalOptions } from "../../../reports/answer/terminal.ts";
import type { TableOptions } from "../../../reports/terminal-text.ts";
import { type OptionNames, requireKnownOptions } from "../../platform/node/unknown-options.ts";
import type { RunResult } from "../../run/result/result.ts";
import type { Study } from "../../study/study.ts";
import { withComparison } from "../../study/versus/versus.ts";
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
export { chosenRunOverrides } from "./best-settings.ts";
export { matchedAnswer, unreachedWarnings } from "./matched-answer.ts";
export { findMissedAlarmScene } from "./missed-alarm-scene.ts";
export { outlierCommands, type RunCommands } from "./outliers.ts";
export { choosingNotes, gridFacts, methodText, studyFacts, uninformedWarnings } from "./study-text.ts";
export { layOutSummary } from "./summary.ts";
export { adviceCsv, summaryCsv } from "./summary-csv.ts";
export { interimHeadline, pageAnswer, sweepAnswer } from "./sweep-answer.ts";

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

/** What `run --json` prints: a run's result with its comparison and conclusion, and with every warning of its text. */
export function resultDocument(result: RunResult): ReturnType<typeof withComparison> {
  const ofRun = new Set(result.diagnostics.map(({ code }) => code));
  const ofAnswer = runAnswer(result).diagnostics!.filter(({ code }) => !ofRun.has(code));
  return withComparison({ ...result, diagnostics: [...result.diagnostics, ...ofAnswer] });
}

const TABLE_OPTIONS: OptionNames<TableOptions> = { width: true, colour: true };

/** The whole result as text, ending with a newline. */
export function renderTable(result: RunResult, options: TableOptions = {}): string {
  requireKnownOptions("renderTable", options, TABLE_OPTIONS);
  return resultText(result, { ...options, isFull: true });
}

/** The summary of an unfinished study. */
export function provisionalTable(study: Study): Table | undefined {
  return toShortForm(comparisonAnswer(study)).tables.at(0);
}
