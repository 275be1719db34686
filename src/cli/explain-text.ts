/** Formats the output of `resonance explain` for a terminal. */

import type { Explained } from "../features/explain/explain-run.ts";
import { FINDINGS, type Finding, type Survey } from "../features/explain/incident-survey.ts";
import { formatCountOf, formatTimes } from "../run/text/text-format.ts";
import type { ExplainedRun } from "./worker-messages.ts";

/** Findings shown per kind and protocol in an overview. Our choice. */
const SHOWN = 3;

export function formatExplanation({ protocols, names }: ExplainedRun): string {
  const parts = protocols.map((one) => [`${one.protocol}:`, ...protocolLines(one, names)].join("\n"));
  const hasMore = protocols.some(({ survey }) => survey !== undefined && survey.findings.length > 0);
  const hint = hasMore ? "\nFor the cause, repeat the command with the options at the end of a line.\n" : "";
  return `${parts.join("\n\n")}\n${hint}`;
}

function protocolLines(
  { survey, stories, remedies, protocol }: Explained,
  names: readonly string[],
): readonly string[] {
  return [
    ...(survey === undefined ? [] : surveyLines(survey, protocol, names)),
    ...stories.flatMap((story, i) => [...(i > 0 || survey !== undefined ? [""] : []), ...storyLines(story)]),
    ...(remedies.length === 0 ? [] : ["", ...remedies.map((one) => `  ${one}`)]),
  ];
}

function storyLines({ sentences: [first, ...others] }: Explained["stories"][number]): readonly string[] {
  return [`  ${first}`, ...others.map((sentence) => `    ${sentence}`)];
}

function surveyLines(
  { alarms, counts, findings }: Survey,
  protocol: string,
  names: readonly string[],
): readonly string[] {
  const shown = FINDINGS.flatMap((kind) => findings.filter((one) => one.kind === kind).slice(0, SHOWN));
  const width = Math.max(0, ...shown.map(({ sentence }) => sentence.length));
  const parts = [
    `${counts.missed.toLocaleString("en")} of ${formatCountOf(alarms, "alarm")} never heard`,
    `${counts.late.toLocaleString("en")} heard late`,
    `nodes went down ${formatTimes(counts.died)}`,
    ...(counts["cut off"] === 0 ? [] : [`${formatCountOf(counts["cut off"], "node")} cut off`]),
    formatCountOf(counts.storm, "storm"),
  ];
  return [
    `  ${parts.join(", ")}.`,
    ...shown.map((one) => `  ${one.sentence.padEnd(width)}  ${followUpOptions(one, protocol, names)}`),
  ];
}

/** The options that explain a finding in detail. */
function followUpOptions({ event, node }: Finding, protocol: string, names: readonly string[]): string {
  const which = node === undefined ? "" : ` --node ${names[node]}`;
  return `--protocol ${protocol}${which} --event "${event}"`;
}
