/** Presents explanations: a table of incident counts, then each protocol's worst incidents and their causes. */
import { shellCommand } from "../../../models/base/shell-command.ts";
import { type Answer, createAnswer, listing, simpleTable } from "../../../reports/answer/answer.ts";
import { alignedLines } from "../../../reports/terminal-text.ts";
import type { Explained } from "./explain-run.ts";
import { FINDINGS } from "./incident-survey.ts";

/** Findings shown per kind and protocol in an overview. Our choice. */
const SHOWN = 3;

const COUNT_TITLES = ["", "alarms", "missed", "late", "node outages", "nodes cut off", "message bursts"] as const;

/** @param names node names by index */
export function explainAnswer(protocols: readonly Explained[], names: readonly string[]): Answer {
  const rows = protocols.flatMap(({ protocol, survey }) => {
    if (survey === undefined) return [];
    const { missed, late, died, "cut off": cutOff, storm } = survey.counts;
    return [[protocol, ...[survey.alarms, missed, late, died, cutOff, storm].map((value) => ({ value }))] as const];
  });
  const hasFindings = protocols.some(({ survey }) => survey !== undefined && survey.findings.length > 0);
  return createAnswer({
    tables: rows.length === 0 ? [] : [simpleTable("incidents", COUNT_TITLES, rows)],
    method: hasFindings
      ? "For the cause of an incident, repeat the command with the options at the end of its line."
      : "",
    sections: protocols
      .map((one) => listing(one.protocol, `${one.protocol}:`, protocolLines(one, names)))
      .filter(({ lines }) => lines.length > 0),
  });
}

function protocolLines(
  { survey, stories, remedies, protocol }: Explained,
  names: readonly string[],
): readonly string[] {
  const worst = FINDINGS.flatMap((kind) => survey?.findings.filter((one) => one.kind === kind).slice(0, SHOWN) ?? []);
  const findings = worst.map(({ sentence, event, node }) => [
    sentence,
    shellCommand("--protocol", protocol, ...(node === undefined ? [] : ["--node", names[node]]), "--event", event),
  ]);
  const paragraphs = [
    findings.length === 0 ? [] : alignedLines(findings),
    ...stories.map(({ sentences }) => sentences.map((sentence, i) => (i === 0 ? sentence : `  ${sentence}`))),
    remedies,
  ];
  return paragraphs.flatMap((lines) => (lines.length === 0 ? [] : ["", ...lines])).slice(1);
}
