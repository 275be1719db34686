/** Table of fault impact by fault and protocol, and its terminal rendering. */
import type { FaultImpactReport } from "../../src/experiment/common-faults/told.ts";
import { alignedLines, printable, proseLines } from "../text.ts";
import { buildFaultTable } from "./rows.ts";
import { faultNotes, relaySentences } from "./words.ts";

/** Renders the tables for terminals, after a blank line; "" if no fault was simulated. */
export function renderFaultTable(report: FaultImpactReport | undefined): string {
  if (report === undefined) return "";
  const { titles, rows } = buildFaultTable(report);
  const faults = [...new Set(rows.map(({ fault }) => fault))];
  const tables = faults.flatMap((fault) => {
    const own = rows.filter((row) => row.fault === fault);
    const cells = [["", ...titles], ...own.map((row) => [row.protocol, ...row.cells])].map((row) => row.map(printable));
    return [`If ${fault}:`, ...alignedLines(cells).map((line) => `  ${line}`.trimEnd())];
  });
  const sentences = [...relaySentences(report), ...faultNotes(report)];
  const lines = [...tables, ...sentences.flatMap((sentence) => proseLines(sentence))];
  return `\n${lines.join("\n")}\n`;
}
