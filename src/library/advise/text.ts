/** Line limit of a recommendation in the terminal. */
import { count } from "../../../reports/number.ts";
import { short } from "../../../reports/protocols/gauge.ts";
import { amountOf } from "../../../reports/protocols/sentences.ts";
import type { Summary } from "../../../reports/protocols/summary.ts";
import { missedWithin } from "../../../reports/protocols/words.ts";
import { alignedLines, printable, proseLines } from "../../../reports/text.ts";
import { alarmLines } from "../../../reports/verdict/alarm-lines.ts";
import { halfLifeYears } from "../../verdict/need.ts";
import { typicalOf } from "../../verdict/spread.ts";
import type { Advised } from "./advised.ts";
import { hintsOf, withoutFaults } from "./hints.ts";
import { tabled } from "./recommendation.ts";
import type { Prices } from "./said.ts";
import { assumptionWords, delayWords, radiosWords, sentWords, settingSentences, wholeHeadline } from "./words.ts";

export const MOST_LINES = 25;
/** Alarms listed individually; the page lists more. */
const ALARMS = 4;

export interface TextOptions {
  readonly prices: Prices | undefined;
  /** Defaults that were applied, as short phrases: "8 nodes (--nodes)". */
  readonly assumed: readonly string[];
  /** The folder of results. */
  readonly folder: string;
  /** Command prefix: "npx resonance". */
  readonly program: string;
  /** Shell command that repeats the question with more time. */
  readonly longer: string;
}

/** Formats a recommendation for the terminal, most important lines first. Hints are dropped if it gets too long. */
export function adviceText(advised: Advised, options: TextOptions): string {
  const { missing, alarms } = advised;
  const { folder, program, longer, assumed } = options;
  const told = alarmLines(alarms, ALARMS, advised.study.clock, advised.taken?.label);
  const head = [
    ...proseLines(wholeHeadline(advised)),
    "",
    ...alignedLines(adviceTable(advised, options.prices)),
    "",
    ...[...settingSentences(advised), ...told].flatMap((line) => proseLines(line, "  ")),
  ];
  // Commands are not wrapped, so they can be pasted.
  const more = missing === undefined ? [] : [`More time makes it final: ${printable(longer)}`];
  // Limitations are always printed, regardless of the line limit.
  const unknown = withoutFaults(advised);
  const end = [
    ...unknown.flatMap((line) => proseLines(line, "  ")),
    ...proseLines(assumptionWords(advised, assumed).join(" "), "  "),
    ...more,
    `The page: ${folder}/report.html`,
    `To change something and run it again: ${program} sweep ${folder}/scenario.yaml --out ${folder}`,
  ];
  const hints = hintsOf(advised)
    .filter((hint) => !unknown.includes(hint))
    .map((hint) => proseLines(hint, "  "));
  const lines = [...head];
  for (const hint of hints) if (lines.length + hint.length + end.length <= MOST_LINES) lines.push(...hint);
  return `${[...lines, ...end].join("\n")}\n`;
}

type Row = readonly [label: string, of: (one: Summary) => string];

/** The result table: a label column, then one column per protocol, best first. */
export function adviceTable(advised: Advised, prices?: Prices): readonly (readonly string[])[] {
  const { question, gauge, adviceFor } = advised;
  const { nodes } = question;
  const changes = ({ arm }: Summary) => changesAYear(typicalOf(arm, halfLifeYears) ?? Number.POSITIVE_INFINITY, nodes);
  const rows: readonly Row[] = [
    ["best first", ({ named }) => named.name],
    ["sends", (one) => sentWords(adviceFor(one), question)],
    [radiosWords(question), (one) => adviceFor(one).radio],
    ["network lifetime", (one) => amountOf(one, gauge)],
    [`batteries to change, of ${count(nodes)}`, (one) => `${short(changes(one))} a year`],
    ...(prices === undefined
      ? []
      : [
          [
            "which costs",
            (one: Summary) => `${short(costOf(changes(one), prices))} ${prices.currency} a year`,
          ] as const,
        ]),
  ];
  const ofAlarms: readonly Row[] = [
    ["alarms missed", ({ missed }) => missedWithin(missed)],
    ["detection delay", delayWords],
  ];
  const shown = tabled(advised);
  const hasAlarms = shown.some(({ missed }) => missed !== undefined);
  return [...rows, ...(hasAlarms ? ofAlarms : [])].map(([label, of]) => [label, ...shown.map(of)]);
}

/**
 * Mean battery changes per year in the steady state.
 * @param halfYears time until half of the batteries are empty
 */
function changesAYear(halfYears: number, nodes: number): number {
  return nodes / halfYears;
}

function costOf(changes: number, { battery, visit }: Prices): number {
  return changes * (battery + visit);
}
