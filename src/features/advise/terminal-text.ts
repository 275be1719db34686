/** Line limit of a recommendation in the terminal. */
import { count } from "../../../reports/number-format.ts";
import { alignedLines, printable, proseLines } from "../../../reports/terminal-text.ts";
import { halfLifeYears } from "../../study/conclusion/cost-metric.ts";
import { medianOverRuns } from "../../study/conclusion/quartiles.ts";
import { alarmLines } from "../../views/conclusion/alarm-lines.ts";
import type { ArmSummary } from "../../views/protocols/arm-summary.ts";
import { formatCostRange, formatMissedCi } from "../../views/protocols/metric-text.ts";
import { short } from "../../views/protocols/primary-metric.ts";
import type { Prices } from "./advice-options.ts";
import { adviceHints, noFaultsNote } from "./hints.ts";
import type { AdviceResult } from "./pipeline.ts";
import { tableColumns } from "./recommendation.ts";
import {
  assumptionLines,
  delayText,
  fullHeadline,
  settingSentences,
  sleepersLabel,
  thresholdText,
} from "./recommendation-text.ts";

export const MAX_LINES = 25;
/** Alarms listed individually; the page lists more. */
const MAX_ALARMS = 4;

export interface AdviceTextOptions {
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
export function adviceText(advised: AdviceResult, options: AdviceTextOptions): string {
  const { missing, alarms } = advised;
  const { folder, program, longer, assumed } = options;
  const told = alarmLines(alarms, MAX_ALARMS, advised.study.clock, advised.taken?.label);
  const head = [
    ...proseLines(fullHeadline(advised)),
    "",
    ...alignedLines(adviceTable(advised, options.prices)),
    "",
    ...[...settingSentences(advised), ...told].flatMap((line) => proseLines(line, "  ")),
  ];
  // Commands are not wrapped, so they can be pasted.
  const more = missing === undefined ? [] : [`More time makes it final: ${printable(longer)}`];
  // Limitations are always printed, regardless of the line limit.
  const unknown = noFaultsNote(advised);
  const end = [
    ...unknown.flatMap((line) => proseLines(line, "  ")),
    ...proseLines(assumptionLines(advised, assumed).join(" "), "  "),
    ...more,
    `The page: ${folder}/report.html`,
    `To change something and run it again: ${program} sweep ${folder}/scenario.yaml --out ${folder}`,
  ];
  const hints = adviceHints(advised)
    .filter((hint) => !unknown.includes(hint))
    .map((hint) => proseLines(hint, "  "));
  const lines = [...head];
  for (const hint of hints) if (lines.length + hint.length + end.length <= MAX_LINES) lines.push(...hint);
  return `${[...lines, ...end].join("\n")}\n`;
}

type Row = readonly [label: string, of: (one: ArmSummary) => string];

/** The result table: a label column, then one column per protocol, best first. */
export function adviceTable(advised: AdviceResult, prices?: Prices): readonly (readonly string[])[] {
  const { question, gauge, adviceFor } = advised;
  const { nodes } = question;
  const changes = ({ arm }: ArmSummary) =>
    changesPerYear(medianOverRuns(arm, halfLifeYears) ?? Number.POSITIVE_INFINITY, nodes);
  const rows: readonly Row[] = [
    ["best first", ({ named }) => named.name],
    ["sends", (one) => thresholdText(adviceFor(one), question)],
    [sleepersLabel(question), (one) => adviceFor(one).radio],
    ["network lifetime", (one) => formatCostRange(one, gauge)],
    [`batteries to change, of ${count(nodes)}`, (one) => `${short(changes(one))} a year`],
    ...(prices === undefined
      ? []
      : [
          [
            "which costs",
            (one: ArmSummary) => `${short(costOf(changes(one), prices))} ${prices.currency} a year`,
          ] as const,
        ]),
  ];
  const ofAlarms: readonly Row[] = [
    ["alarms missed", ({ missed }) => formatMissedCi(missed)],
    ["detection delay", delayText],
  ];
  const shown = tableColumns(advised);
  const hasAlarms = shown.some(({ missed }) => missed !== undefined);
  return [...rows, ...(hasAlarms ? ofAlarms : [])].map(([label, of]) => [label, ...shown.map(of)]);
}

/**
 * Mean battery changes per year in the steady state.
 * @param halfYears time until half of the batteries are empty
 */
function changesPerYear(halfYears: number, nodes: number): number {
  return nodes / halfYears;
}

function costOf(changes: number, { battery, visit }: Prices): number {
  return changes * (battery + visit);
}
