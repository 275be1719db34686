/** Terminal report of the break-even study: the suppression required for each encoder and radio. */

import {
  alignedLines,
  displayWidth,
  printable,
  resolveTerminal,
  type TableOptions,
  wrap,
} from "../../../reports/terminal-text.ts";
import type { BreakEven } from "./break-even-result.ts";
import {
  batchNotes,
  energyText,
  formatBreakEvenFindings,
  processorText,
  rangeText,
  requiredSuppression,
  samplingText,
  scenarioDecisionJ,
  shareText,
} from "./break-even-text.ts";

const GAP = "  ";

/** Renders the report for the scenario's processor, with a final newline. */
export function renderBreakEven(study: BreakEven, options: TableOptions = {}): string {
  const { width: wanted, style } = resolveTerminal(options);
  const width = Math.max(wanted, 60);
  const rows = [
    ["", "Deciding", ...study.messages.map(({ name }) => name)],
    ["a message takes", "", ...study.messages.map(({ energyJ }) => rangeText(energyJ))],
    ...study.encoders.map((encoder) => {
      const { name } = encoder;
      const decisionJ = scenarioDecisionJ(encoder, study);
      if (decisionJ === null) return [name, "too slow", ...study.messages.map(() => "–")];
      return [
        name,
        energyText(decisionJ),
        ...study.messages.map((message) => shareText(requiredSuppression(decisionJ, message))),
      ];
    }),
  ];
  const lead = `Encoding on ${processorText(study)}, ${samplingText(study)}. Filtering saves energy if it suppresses at least the share of messages below.`;
  return [
    ...wrap(printable(study.scenario), width).map(style.bold),
    ...formatBreakEvenFindings(study).flatMap((sentence) => wrap(sentence, width)),
    "",
    ...wrap([lead, ...batchNotes(study)].join(" "), width),
    "",
    ...splitIntoBlocks(rows, width),
    "",
  ].join("\n");
}

/** Columns that do not fit continue in another block below. */
function splitIntoBlocks(rows: readonly (readonly string[])[], width: number): readonly string[] {
  const widths = rows[0]!.map((_, column) => Math.max(...rows.map((row) => displayWidth(row[column]!))));
  const lines: string[] = [];
  for (let from = 1; from < widths.length; ) {
    let to = from + 1;
    let used = widths[0]! + GAP.length + widths[from]!;
    while (to < widths.length && used + GAP.length + widths[to]! <= width) used += GAP.length + widths[to++]!;
    if (lines.length > 0) lines.push("");
    const block = rows.map((row) => [row[0]!, ...row.slice(from, to)]);
    lines.push(...alignedLines(block, (column) => column > 0));
    from = to;
  }
  return lines;
}
