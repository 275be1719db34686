/** A run's result as terminal text, Markdown or structured data. The long forms list every metric below the comparison. */
import { answerMarkdown } from "../../../reports/answer/markdown.ts";
import { answerText } from "../../../reports/answer/terminal.ts";
import { metricsMarkdown } from "../../../reports/markdown.ts";
import { metricsText } from "../../../reports/table.ts";
import type { TableOptions } from "../../../reports/text.ts";
import type { RunResult } from "../../experiment/result.ts";
import { runAnswer } from "./answer.ts";

/** The comparison table and its conclusion, ending with a newline. */
export function renderSummary(result: RunResult, options?: TableOptions): string {
  return answerText(runAnswer(result), options);
}

/** The whole result as text, ending with a newline. */
export function renderTable(result: RunResult, options: TableOptions = {}): string {
  return answerText(runAnswer(result), { ...options, isFull: true }) + metricsText(result, options);
}

/** The whole result as Markdown (GitHub's tables), ending with a newline. */
export function renderMarkdown(result: RunResult): string {
  return `${answerMarkdown(runAnswer(result))}\n${metricsMarkdown(result)}`;
}
