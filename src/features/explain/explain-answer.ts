/** Presents explanations: a table of incident counts, each protocol's worst incidents and their causes, and the texts. */

import { formatCountOf } from "../../../models/base/number-format.ts";
import { shellCommand } from "../../../models/base/shell-command.ts";
import { formatNameList } from "../../../models/base/text-format.ts";
import { US_PER_S } from "../../../models/base/units.ts";
import { type Answer, createAnswer, diagramSection, listing, simpleTable } from "../../../reports/answer/answer.ts";
import { alignedLines } from "../../../reports/terminal-text.ts";
import { formatElapsedTime } from "../../run/text/run-dates.ts";
import { textTables } from "../text-table.ts";
import type { Explained } from "./explain-run.ts";
import { FINDINGS, type Finding, type Survey } from "./incident-survey.ts";

/** Findings shown per kind and protocol in an overview. Our choice. */
const SHOWN = 3;

const NOUNS: { readonly [kind in Exclude<Finding["kind"], "cut off">]: string } = {
  violation: "violation",
  missed: "missed alarm",
  late: "late alarm",
  died: "outage",
  "false death": "false death report",
  storm: "burst",
};

/** A column of counts. With `isNeeded`, it is shown only if that holds for some protocol. */
type Column = readonly [title: string, count: (survey: Survey) => number, isNeeded?: (survey: Survey) => boolean];

const hasAlarms = ({ alarms }: Survey): boolean => alarms > 0;
const COLUMNS: readonly Column[] = [
  ["violations", ({ counts }) => counts.violation, ({ counts }) => counts.violation > 0],
  ["alarms", ({ alarms }) => alarms, hasAlarms],
  ["missed", ({ counts }) => counts.missed, hasAlarms],
  ["late", ({ counts }) => counts.late, hasAlarms],
  ["node outages", ({ counts }) => counts.died],
  ["nodes cut off", ({ counts }) => counts["cut off"]],
  ["falsely dead", ({ counts }) => counts["false death"]],
  ["message bursts", ({ counts }) => counts.storm],
  ["undelivered messages", ({ lost }) => lost?.count ?? 0, ({ lost }) => lost !== undefined],
];

/** @param names node names by index */
export function explainAnswer(protocols: readonly Explained[], names: readonly string[]): Answer {
  const surveys = protocols.flatMap(({ survey }) => survey ?? []);
  const columns = COLUMNS.filter(([, , isNeeded]) => isNeeded === undefined || surveys.some(isNeeded));
  const titles = columns.map(([title]) => title);
  const rows = protocols.flatMap(({ protocol, survey }) =>
    survey === undefined ? [] : [[protocol, ...columns.map(([, count]) => ({ value: count(survey) }))] as const],
  );
  const hasFindings = protocols.some(
    ({ survey }) => survey && survey.findings.length + survey.slowest.length + (survey.lost?.count ?? 0) > 0,
  );
  const texts = textTables(protocols.map(({ protocol, texts }) => ({ name: protocol, texts })));
  const worstFirst = protocols.toSorted((a, b) => rankOf(a) - rankOf(b));
  return createAnswer({
    tables: [
      ...(rows.length === 0 ? [] : [simpleTable("incidents", ["", ...titles], rows)]),
      ...texts.map((table) => (hasFindings ? { ...table, followsSections: true as const } : table)),
    ],
    method: hasFindings ? "For the causes, repeat the command with the options at the end of a line below." : "",
    sections: worstFirst.flatMap(({ diagram, ...explained }) => {
      const lines = protocolLines(explained, names);
      const story = lines.length === 0 ? [] : [listing(explained.protocol, `${explained.protocol}:`, lines)];
      return diagram === undefined ? story : [...story, diagramSection(`${explained.protocol}-sequence`, diagram)];
    }),
  });
}

/** The place of a protocol's worst kind of incident in the order of reporting. */
function rankOf({ survey }: Explained): number {
  return Math.min(FINDINGS.length, ...(survey?.findings ?? []).map(({ kind }) => FINDINGS.indexOf(kind)));
}

/** Counts what the overview's lists leave out. */
function describeUnlisted({ counts, findings, lost }: Survey): string[] {
  const more = (total: number, noun: string) => (total > SHOWN ? [formatCountOf(total - SHOWN, `more ${noun}`)] : []);
  const parts = FINDINGS.flatMap((kind) => {
    if (kind !== "cut off") return more(counts[kind], NOUNS[kind]);
    // This count is of nodes, and one line may name several.
    const isCut = findings.filter((finding) => finding.kind === kind).length > SHOWN;
    return isCut ? [`further disconnections (of ${formatCountOf(counts[kind], "node")} in all)`] : [];
  }).concat(more(lost?.count ?? 0, "undelivered message"));
  return parts.length === 0 ? [] : [`These lists leave out ${formatNameList(parts, parts.length)}.`];
}

function protocolLines(
  { survey, stories, moreAlarms, remedies, protocol }: Explained,
  names: readonly string[],
): string[] {
  const line = (sentence: string, ...words: string[]) => [sentence, shellCommand("--protocol", protocol, ...words)];
  const worst = FINDINGS.flatMap(
    (kind) => survey?.findings.filter((finding) => finding.kind === kind).slice(0, SHOWN) ?? [],
  );
  const findingLine = ({ kind, sentence, event, node, window, message }: Finding) => {
    // Only a whole run is checked, so a window would not show it.
    if (kind === "violation") return line(sentence, "--node", names[node!]);
    // Times are printed in whole seconds, rounded down.
    const [from, until] = window ? [window.fromUs, window.untilUs + US_PER_S].map(formatElapsedTime) : [];
    const time = window ? ["--from", from, "--until", until] : message ? ["--message", message] : ["--event", event];
    return line(sentence, ...(node === undefined ? [] : ["--node", names[node]]), ...time);
  };
  const slowest = survey?.slowest.slice(0, SHOWN) ?? [];
  const [measured, warmup] = [undefined, true].map((isInWarmup) => ({
    findings: worst.filter((finding) => finding.isInWarmup === isInWarmup).map(findingLine),
    slowest: slowest
      .filter((slow) => slow.isInWarmup === isInWarmup)
      .map((slow) => line(slow.sentence, "--message", slow.message)),
  }));
  const list = (rows: readonly string[][], ...title: string[]) =>
    rows.length === 0 ? [] : [...title, ...alignedLines(rows)];
  const lost = (survey?.lost?.first ?? []).slice(0, SHOWN).map(({ sentence, message, to, isPartial }) =>
    // Without a node, the message's slowest delivery would be explained.
    line(sentence, ...(isPartial ? ["--node", names[to[0]]] : []), "--message", message),
  );
  const paragraphs = [
    list(measured.findings),
    survey?.missing ? [survey.missing.sentence] : [],
    list(lost, "First undelivered messages:"),
    list(measured.slowest, "Slowest messages:"),
    list([...warmup.findings, ...warmup.slowest], "In the warm-up, which the metrics leave out:"),
    survey ? describeUnlisted(survey) : [],
    ...stories.map(({ sentences }) => sentences.map((sentence, i) => (i === 0 ? sentence : `  ${sentence}`))),
    moreAlarms ? [`That time has ${formatCountOf(moreAlarms, "more alarm")}. Select one with --node.`] : [],
    remedies,
  ];
  return paragraphs.flatMap((lines) => (lines.length === 0 ? [] : ["", ...lines])).slice(1);
}
