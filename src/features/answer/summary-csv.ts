/** A summary as the CSV that pages save: a row for each figure, in the columns of every other CSV, and then the conclusion in words. */

import type { Answer } from "../../../reports/answer/answer.ts";
import { openingLines, toShortForm } from "../../../reports/answer/short-form.ts";
import { type CsvCell, formatCsv } from "../../../reports/csv.ts";
import { compareStudy } from "../../study/comparison.ts";
import { type Decision, isEligible } from "../../study/conclusion/index.ts";
import { type Estimate, estimateMetric, estimateRatio } from "../../study/estimate.ts";
import { ownSettings, type Study } from "../../study/study.ts";
import { sweptCell } from "../../study/swept-values.ts";
import { findGain } from "../../study/versus/objection.ts";
import { ESTIMATE_COLUMNS, estimateCells, unitOf } from "../../views/estimate-cells.ts";
import { ArmNames } from "../../views/protocols/arm-names.ts";
import type { StudyAdvice } from "../../views/study/advice.ts";
import type { SummaryLayout } from "../../views/summary/changes.ts";
import type { SummaryColumn } from "../../views/summary/columns.ts";
import { rowFilter, type SummaryGroup, type SummaryRow } from "../../views/summary/rows.ts";
import { type Figure, figureOf, limitsOf, MARKS, ratioColumns, rowColumns } from "../../views/summary/table.ts";
import { layOutSummary } from "./summary.ts";

type Fields = { readonly [column: string]: CsvCell };

/** As in the explorer's CSV. */
const DIGITS = 5;

/**
 * The summary of a run or sweep; `undefined` if its answer has none.
 * @param before in "What if?", the unchanged scenario
 */
export function summaryCsv(decision: Decision, answer: Answer, before?: Study): string | undefined {
  if (!answer.tables.some(({ isSummary }) => isSummary)) return undefined;
  const { limits = [], effects = [], sections, warnings } = answer;
  const sentences = [
    limits,
    openingLines(answer).flat(),
    effects,
    sections.filter(({ id }) => id === "limits").flatMap(({ lines }) => lines),
    toShortForm(answer).footnote || [],
    warnings.map((text) => `Warning: ${text}`),
  ].flat();
  return layoutCsv(decision, layOutSummary(decision, compareStudy(decision.study)), sentences, before);
}

/** The settings of a recommendation, in its order and on all their seeds, as its tables have them. */
export function adviceCsv(decision: Decision, { arms, asked, headline, sentences }: StudyAdvice): string {
  const groups = decision.groups.map((group): SummaryGroup => {
    const rows = arms.flatMap(({ id }): SummaryRow[] => {
      const arm = group.arms.find((own) => own.id === id);
      const entry = group.entries.find((own) => own.arm.id === id);
      return arm ? [{ arm, settings: ownSettings(arm), ...(entry && { entry }) }] : [];
    });
    return { factors: group.factors, rows, pairs: [], decision: group };
  });
  // Advice that answers several questions has no ranking.
  const judged = { ...decision, isAsked: asked === undefined };
  const { columns } = layOutSummary(judged, compareStudy(decision.study));
  const answers = (asked ?? []).map(({ question, answer, lines = [] }) => [question, answer, ...lines].join(" "));
  return layoutCsv(judged, { groups, columns }, [headline, ...sentences, ...answers]);
}

function layoutCsv(decision: Decision, layout: SummaryLayout, sentences: readonly string[], before?: Study): string {
  const { study, rule } = decision;
  const { groups, columns } = layout;
  const names = new ArmNames(study);
  const extras = rowColumns(decision, groups, columns);
  const keyFields = (group: SummaryGroup, row: SummaryRow): Fields => ({
    protocol: row.arm.protocol,
    name: names.protocol(row.arm.protocol),
    ...Object.fromEntries(
      Object.entries({ ...group.factors, ...row.settings }).map(([path, value]) => [path, sweptCell(value)]),
    ),
    filter: rowFilter(study, row),
  });
  const estimateFields = ({ metric }: SummaryColumn, estimate: Estimate | undefined, unit: string): Fields =>
    Object.fromEntries(
      estimateCells(metric, estimate, rule.method, unit).map((cell, i) => [ESTIMATE_COLUMNS[i], cell]),
    );

  const figureRows = (group: SummaryGroup, row: SummaryRow): readonly Fields[] => {
    const limits = limitsOf(row, decision);
    const former = before?.arms.find(({ protocol }) => protocol === row.arm.protocol);
    const common = {
      ...keyFields(group, row),
      outcome: outcomeOf(group, row, decision),
      ...Object.fromEntries(extras.map(({ head, read }) => [head.id, read(group, row) as string])),
    };
    return columns.map((column) => {
      const figure = figureOf(row, column, limits, decision);
      const notes = [
        column.quantity.title,
        column.condition && `under the condition "${column.condition}"`,
        figure.estimate?.capped && "capped by the shelf life",
        row.arm.hasFailed && "lacks failed runs",
        row.arm.readsTruth && "reads the ground truth, which no real node can",
      ];
      return {
        ...common,
        ...estimateFields(column, figure.estimate, unitOf(column.metric, study)),
        before: former && estimateMetric(former, column.quantity, rule.method)?.mean,
        limit: figure.limits.map(({ limit }) => limit.text).join("; "),
        status: statusText(figure),
        note: notes.filter(Boolean).join("; "),
      };
    });
  };
  const ratioRows = (group: SummaryGroup, pair: readonly SummaryRow[], shown: readonly SummaryColumn[]): Fields[] =>
    shown.flatMap((column) => {
      const ratio = estimateRatio(pair[0].arm, pair[1].arm, column.quantity, rule.method);
      const [own, other] = pair.map(({ arm, settings }) => names.label({ protocol: arm.protocol, settings }));
      const fields = { baseline: pair[1].arm.protocol, note: `${own} ÷ ${other}` };
      return ratio ? { ...keyFields(group, pair[0]), ...estimateFields(column, ratio, ""), ...fields } : [];
    });
  const divided = ratioColumns(columns, decision);
  const objective = columns.filter(({ metric }) => metric === rule.question.objective.metric).slice(0, 1);
  const rows: readonly Fields[] = [
    ...groups.flatMap((group) => [
      ...group.rows.flatMap((row) => figureRows(group, row)),
      ...group.pairs.flatMap((pair) => ratioRows(group, pair, divided)),
      ...pairsWithBest(group, decision).flatMap((pair) => ratioRows(group, pair, objective)),
    ]),
    ...sentences.map((note) => ({ metric: "conclusion", note })),
  ];

  const paths = new Set(
    groups.flatMap(({ factors, rows }) => rows.flatMap((row) => Object.keys({ ...factors, ...row.settings }))),
  );
  const header = [
    ...["protocol", "name", ...paths, "filter", ...ESTIMATE_COLUMNS, ...(before ? ["before"] : [])],
    ...["baseline", "limit", "status", "outcome", ...extras.map(({ head }) => head.id!), "note"],
  ];
  const cellOf = (cell: CsvCell, column: string): CsvCell =>
    typeof cell === "number" && !paths.has(column) ? Number(cell.toPrecision(DIGITS)) : cell;
  return formatCsv({ columns: header, rows: rows.map((row) => header.map((column) => cellOf(row[column], column))) });
}

/** Each contender with the best one, unless the summary has that pair, or their ratio shows no gain. */
function pairsWithBest({ rows, pairs }: SummaryGroup, { study, isAsked }: Decision): readonly SummaryRow[][] {
  const [best, ...others] = isAsked ? rows.filter(({ entry }) => entry) : [];
  return others
    .map((row) => [row, best])
    .filter((pair) => !pairs.some((listed) => pair.every((row) => listed.includes(row))))
    .filter((pair) => !findGain(study, pair).objection);
}

/** A figure against its limits. "On average" is said of one whose interval contains a limit. */
function statusText({ limits, mark }: Figure): string {
  const status = mark.includes(MARKS.missed) ? "missed" : "met";
  if (!mark.includes(MARKS.borderline)) return status === "met" && limits.length === 0 ? "" : status;
  return limits.some(({ lackingMultiple }) => lackingMultiple) ? "undecided" : `${status} on average`;
}

/** A contender's place in the decision of its group; "" without a question. */
function outcomeOf({ decision: group }: SummaryGroup, { entry }: SummaryRow, { isAsked, rule }: Decision): string {
  if (!isAsked || group === undefined || entry === undefined) return "";
  if (group.isPending || (entry === group.contender && !isEligible(entry))) return "undecided";
  if (!isEligible(entry)) return entry.state === "doubt" ? "undecided" : "ineligible";
  if (rule.asksOnlyLimits || group.entries.length === 1) return "eligible";
  if (group.leaders.includes(entry)) return group.outcome;
  const isBeaten = group.leads.get(entry)!.outcome === "first" || group.outcome === "winner";
  return isBeaten && entry !== group.contender ? "beaten" : "undecided";
}
