/** Formats a run's result as Markdown. */

import { markdownText } from "../../../reports/answer/markdown.ts";
import type { RunResult } from "../../run/result.ts";
import { buildComparison, type Comparison } from "./comparison.ts";
import type { Row } from "./row-builder.ts";
import { formatRunNotes } from "./run-notes.ts";

/** Returns the notes on settings, all metrics, digests and assumptions, with a final newline. */
export function metricsMarkdown(result: RunResult): string {
  const comparison = buildComparison(result);
  const protocols = Object.entries(result.protocols);
  const blocks = [
    list(formatRunNotes(result)),
    ...comparison.sections.map(({ title, rows }) => `## ${markdownText(title)}\n\n${table(comparison, rows)}`),
    `## Digests of resonance-sim ${markdownText(result.version)}\n\n${list(protocols.map(([name, { digest }]) => `${name}: ${digest}`))}`,
    result.assumptions.length > 0 ? `## Assumptions\n\n${list(result.assumptions)}` : "",
  ];
  return `${blocks.filter((block) => block !== "").join("\n\n")}\n`;
}

function table({ protocols, reference }: Comparison, rows: readonly Row[]): string {
  const others = protocols.map((_, index) => index).filter((index) => index !== reference);
  const titles = [...protocols, ...others.map((index) => `${protocols[index]} ÷ ${protocols[reference]}`)].map(
    markdownText,
  );
  const lines = rows.map((row) => {
    const ratios = others.map((index) => row.ratios[index]!);
    const unit = row.unit === "" ? "" : `, ${row.unit}`;
    return [markdownText(row.label) + unit, ...row.shown, ...ratios];
  });
  return [["", ...titles], ["---", ...titles.map(() => "---:")], ...lines]
    .map((line) => `| ${line.join(" | ")} |`)
    .join("\n");
}

function list(sentences: readonly string[]): string {
  return sentences.map((sentence) => `- ${markdownText(sentence)}`).join("\n");
}
