/** The summary of a decision: one row for each contender. */

import type { Cell, Column, Measured, Row, Table } from "../../../reports/answer/answer.ts";
import { LATENCY, LIFETIME, MEAN_CURRENT, MISSED_ALARMS } from "../../run/metrics/registry.ts";
import type { RunResult } from "../../run/result.ts";
import {
  checkLimit,
  chooseCostMetric,
  type Decision,
  type DecisionEntry,
  estimateQuantity,
  type GroupDecision,
  hasChoice,
  isEligible,
  type LimitStatus,
  type RunQuantity,
  toQuantity,
  writtenLimits,
} from "../../study/conclusion/index.ts";
import { chooseErrorMetric } from "../../study/error-metric.ts";
import { metricValue, statisticOf } from "../../study/estimate.ts";
import { type Arm, completedRuns, parametersOf, type Study } from "../../study/study.ts";
import { isSurveyDecisive, limitNotes, surveyNotes } from "../../views/conclusion/condition-text.ts";
import { differenceNotes } from "../../views/conclusion/explanation.ts";
import { hasFollowedLife, lifeNotes } from "../../views/conclusion/life-notes.ts";
import { ArmNames } from "../../views/protocols/arm-names.ts";
import {
  estimateCell,
  FAILED_MARK,
  FAILED_NOTE,
  limitColumn,
  limitLabel,
  type ScaledColumn,
  studyColumn,
} from "../../views/protocols/metric-column.ts";
import { joinList } from "../../views/protocols/metric-text.ts";
import { searchNotes } from "../../views/study/search-text.ts";
import { chosenSettingNotes, shownSettings } from "./chosen-settings.ts";
import { stateNotes } from "./state-tables.ts";
import { missedTitle } from "./tables.ts";

const MARKS: { readonly [status in LimitStatus]: string } = { met: "", borderline: "~", missed: "†" };
const SHELF_LIFE_MARK = "*";

/** Adds the summary to a comparison's tables, which become details unless they hold reference values. It goes last, so that they keep their places in JSON. */
export function withBestTable(
  decision: Decision,
  metrics: readonly string[],
  tables: readonly Table[],
  example?: RunResult,
): readonly Table[] {
  const { study, rule, matching } = decision;
  if (matching?.target.metric === rule.question.objective.metric) return withLifeNotes(study, tables);
  const caption = study.added
    ? "All settings of the grid; one qualifies if its intervals lie within the limits"
    : hasChoice(decision)
      ? "All simulated settings"
      : "Pairwise ratios";
  const details = tables.map(
    (table): Table =>
      table.id === "references" ? table : { ...table, caption: table.caption || caption, isDetail: true },
  );
  return [...details, bestTable(decision, metrics, example)];
}

/** Adds the notes on lifetimes and deaths to the first table, for a comparison without a summary. */
export function withLifeNotes(study: Study, tables: readonly Table[]): readonly Table[] {
  return tables.map((one, i) => (i === 0 ? { ...one, notes: [...one.notes, ...lifeNotes(study, study.arms)] } : one));
}

/** A row of the summary. */
interface SummaryRow {
  readonly label: string;
  readonly arm: Arm;
  /** Absent for a setting that was not chosen. */
  readonly entry?: DecisionEntry | undefined;
  readonly ratio?: Cell;
}

interface SummaryGroup {
  readonly heading: string;
  readonly contenders: readonly SummaryRow[];
}

/** Each protocol at its chosen setting, the best first. */
function listProtocols({ groups, rule }: Decision, names: ArmNames): readonly SummaryGroup[] {
  const outcomeOf = ({ outcome }: GroupDecision) =>
    outcome === "winner" || !rule.question.hasObjective ? "" : ` (${outcome === "none" ? "none eligible" : outcome})`;
  return groups.map((group) => ({
    heading: groups.length === 1 ? "" : names.factors(group.factors) + outcomeOf(group),
    contenders: group.entries.map((entry, i) => ({
      label: names.label({ protocol: entry.arm.protocol, settings: rule.comparesSettings ? entry.arm.choices : {} }),
      arm: entry.quoted,
      entry,
      ratio: i === 0 ? "1.00" : estimateCell(group.ratios.get(entry)),
    })),
  }));
}

/** All settings of a single protocol in the order of the sweep, after those that were chosen from them. */
function listSettings(decision: Decision, names: ArmNames): readonly SummaryGroup[] {
  const chosen = decision.groups.flatMap(({ factors, entries }) =>
    entries.map((entry) => ({
      label: names.settings({ ...factors, ...shownSettings(entry) }),
      arm: entry.quoted,
      entry,
    })),
  );
  const swept = decision.study.arms.map((arm) => ({
    label: names.settings(decision.study.search ? arm.circumstances : parametersOf(arm)),
    arm,
  }));
  if (hasChoice(decision))
    return [
      { heading: "Chosen", contenders: chosen },
      { heading: "All simulated settings", contenders: swept },
    ];
  const byId = new Map(chosen.map((one) => [one.arm.id, one]));
  return [{ heading: "", contenders: swept.map((one) => ({ ...(byId.get(one.arm.id) ?? one), label: one.label })) }];
}

/** The columns that a narrow terminal drops before the bars, in that order. */
const MINOR_METRICS = [
  "energyJ",
  "fairness",
  MISSED_ALARMS,
  "bytesOnAir",
  LATENCY,
  "transmissions",
  "updates",
  LIFETIME,
];
const SERVICE_LIFETIME = "serviceDays.tenthLost";
/** Of each pair, the summary shows one. */
const TWIN_METRICS = [
  ["nrmse", "overallNrmse"],
  ["deliveryRatio", "settledDeliveryRatio"],
  [LIFETIME, "energyJ"],
  ["messagesPerNodeHour", "transmissions"],
];
/** The columns that show why the reliability target marks a row, and so are never dropped. */
const BARRING_METRICS = { silent: [], undelivered: ["deliveryRatio", "settledDeliveryRatio"], missed: [MISSED_ALARMS] };

interface SummaryColumn extends ScaledColumn {
  readonly quantity: RunQuantity;
}

/** The objective, the limited metrics and the mean current, and then as details the usual metrics of the workload. */
function chooseColumns(
  { study, rule, groups }: Decision,
  usual: readonly string[],
  arms: readonly Arm[],
): SummaryColumn[] {
  const { hasObjective, objective, limits } = rule.question;
  const meansOf = (quantity: RunQuantity) => arms.flatMap((arm) => estimateQuantity(arm, quantity, "none")?.mean ?? []);
  const toColumn = (
    quantity: RunQuantity,
    scaled = studyColumn(study, quantity.metric, meansOf(quantity)),
  ): SummaryColumn => {
    const { metric, title, unit, perBase } = scaled;
    return { metric, title, unit, perBase, quantity };
  };
  const columns: SummaryColumn[] = hasObjective
    ? [{ ...toColumn(objective), showsIntervals: true, hasBars: true }]
    : [];
  const isShown = (metric: string) => columns.some((column) => column.metric === metric);
  for (const limit of limits) {
    if (!isShown(limit.metric)) columns.push(toColumn(limit, limitColumn(limit, meansOf(limit))));
    const metric = limit.updateMetric;
    if (metric === undefined || isShown(metric)) continue;
    const decided = arms
      .map((arm) => checkLimit(arm, limit, rule.method))
      .filter(({ decidedBy }) => decidedBy === metric);
    if (decided.length === 0) continue;
    const column = toColumn({ metric }, limitColumn({ ...limit, metric }, meansOf({ metric })));
    columns.push(decided.every(({ status }) => status === "met") ? { ...column, isDetail: true } : column);
  }
  // A required lifetime is a promise, which the worst case may break.
  const worstCase = toQuantity("lifeAtWorstDays.firstDead");
  if (limits.some(({ metric }) => metric === LIFETIME) && !isShown(worstCase.metric) && meansOf(worstCase).length > 0)
    columns.push({ ...toColumn(worstCase), isDetail: true });
  // The end of service is what a followed life adds, so `--full` keeps it in a narrow terminal.
  const service = toQuantity(SERVICE_LIFETIME);
  if (hasFollowedLife(study) && !isShown(SERVICE_LIFETIME) && meansOf(service).length > 0)
    columns.push({ ...toColumn(service), isDetail: true });
  // The current tells apart lifetimes that end at the shelf life, and a meter can check it.
  const current = toQuantity(MEAN_CURRENT);
  const hasRadio = !["bytes", "tokenTime"].includes(chooseCostMetric(study));
  if ((hasRadio || isShown(LIFETIME)) && !isShown(MEAN_CURRENT) && meansOf(current).length > 0)
    columns.push(toColumn(current));
  const ofFaults = [
    ...(meansOf(toQuantity("recoveryS")).length > 0 ? ["recoveryS"] : []),
    ...(meansOf({ metric: "deaths" }).some((mean) => mean > 0) ? ["deaths"] : []),
  ];
  const ofStates = meansOf(toQuantity("lowestRecall")).length > 0 ? ["lowestRecall", "messagesPerNodeHour"] : [];
  const metrics = [chooseErrorMetric(study) ?? [], ofStates, ofFaults, usual].flat();
  const barring = groups
    .flatMap(({ entries }) => entries)
    .flatMap(({ target: { failure } }) => (failure ? BARRING_METRICS[failure.failing] : []));
  // A scenario with faults asks what they cost.
  const kept = ofFaults.length > 0 ? ["recoveryS", ...BARRING_METRICS.undelivered] : [];
  const rankOf = (metric: string) =>
    MINOR_METRICS.includes(metric) ? MINOR_METRICS.indexOf(metric) - MINOR_METRICS.length : 1;
  for (const metric of metrics.toSorted((a, b) => rankOf(b) - rankOf(a))) {
    if ((TWIN_METRICS.find((pair) => pair.includes(metric)) ?? [metric]).some(isShown)) continue;
    if (metric === LATENCY && columns.some((column) => column.metric.startsWith("latencyS."))) continue;
    // Among the major columns, the last goes first.
    const priority = rankOf(metric) < 0 ? rankOf(metric) : metrics.length - metrics.indexOf(metric);
    const column = toColumn(toQuantity(metric));
    // Without an objective, the usual metrics are all that there is to show.
    const isDetail = hasObjective && !kept.includes(metric);
    columns.push(barring.includes(metric) ? column : { ...column, priority, ...(isDetail && { isDetail }) });
  }
  return columns.map((one) =>
    one.metric === MISSED_ALARMS ? { ...one, title: missedTitle(usual, arms[0].kind) } : one,
  );
}

/** Whether a metric is a lifetime that ends at the shelf life in any of an arm's runs. */
function isCappedByShelfLife(arm: Arm, metric: string): boolean {
  const [name] = metric.split(".");
  if (name !== "lifeDays" && name !== "lifeAtWorstDays") return false;
  // The flag is set as soon as the median node reaches it.
  return completedRuns(arm).some((run) => run[name]?.atShelfLife && metricValue(run, metric) === run[name].median);
}

function bestTable(decision: Decision, metrics: readonly string[], example: RunResult | undefined): Table {
  const { study, rule } = decision;
  const names = new ArmNames(study);
  const [{ protocol }, ...otherArms] = study.arms;
  const isOneProtocol = otherArms.length > 0 && otherArms.every((arm) => arm.protocol === protocol);
  const groups = (isOneProtocol ? listSettings : listProtocols)(decision, names);
  const all = groups.flatMap(({ contenders }) => contenders);
  const columns = chooseColumns(
    decision,
    metrics,
    all.map(({ arm }) => arm),
  );
  const hasRatios = rule.question.hasObjective && all.some(({ ratio }) => ratio && typeof ratio !== "string");
  const withRatio = <T>(items: readonly T[], ratio: T) => (hasRatios ? items.toSpliced(1, 0, ratio) : items);
  const reasons = new Map<string, readonly string[]>();
  const mark = (sign: string, ...causes: string[]) => {
    reasons.set(sign, [...new Set([...(reasons.get(sign) ?? []), ...causes])]);
    return sign;
  };
  const rowOf = ({ label, arm, entry, ratio = null }: SummaryRow): Row => {
    const limits = entry
      ? writtenLimits(entry)
      : rule.question.limits.map((limit) => checkLimit(arm, limit, rule.method));
    const cells = columns.map(({ metric, quantity, perBase }) => {
      const cell = estimateCell(estimateQuantity(arm, quantity, rule.method), perBase) as Measured | null;
      const unmet = limits.find(({ decidedBy, status }) => decidedBy === metric && status !== "met");
      if (cell === null) return null;
      const marks =
        (isCappedByShelfLife(arm, metric) ? mark(SHELF_LIFE_MARK) : "") +
        (unmet ? mark(MARKS[unmet.status], limitLabel(unmet.limit)) : "");
      return { ...cell, ...(marks !== "" && { mark: marks }) };
    });
    const status = entry && !isEligible(entry) ? "missed" : entry?.target.failure ? "borderline" : "met";
    const parts = [label, entry && mark(MARKS[status], ...unmetDemands(entry)), arm.hasFailed && FAILED_MARK];
    return { id: arm.protocol, label: parts.filter(Boolean).join(" "), cells: withRatio<Cell>(cells, ratio) };
  };
  const rows = groups.map(({ heading, contenders }) => ({ heading, rows: contenders.map(rowOf) }));
  // A mean within its limit is marked for its interval, so that must be visible.
  const isBorderline = (cell: Cell) => typeof cell === "object" && cell?.mark?.includes(MARKS.borderline);
  const heads = withRatio<Column>(
    columns.map(({ metric: _, perBase: __, quantity: ___, ...head }) => head),
    { title: "÷ best", unit: "", priority: metrics.length, isDetail: true },
  ).map(
    (head, i): Column =>
      rows.some((group) => group.rows.some(({ cells }) => isBorderline(cells[i])))
        ? { ...head, showsIntervals: true }
        : head,
  );
  const notes = (isBrief: boolean) => [
    ...footnotes(decision, reasons, names),
    ...(hasRatios && !isBrief ? ratioNotes(decision) : []),
    ...differenceNotes(decision, example),
    ...chosenSettingNotes(decision, isBrief),
    ...searchNotes(study),
    ...(!isBrief || isSurveyDecisive(decision) ? surveyNotes(decision) : []),
    ...stateNotes(decision, names),
    ...lifeNotes(study, [...new Set(all.map(({ arm }) => arm))]),
    ...(isBrief ? limitNotes(decision) : []),
  ];
  return {
    id: "best",
    isSummary: true,
    caption: "",
    ...(isOneProtocol && { labelTitle: names.label({ protocol, settings: {} }) }),
    columns: heads,
    groups: rows,
    notes: notes(false),
    briefNotes: notes(true),
  };
}

/** The requirements for which an entry's label is marked. */
function unmetDemands({ limits, target, arm }: DecisionEntry): readonly string[] {
  if (arm.readsTruth) return ["the ban on reading the ground truth"];
  const missed = limits
    .filter(({ isMetByMean }) => !isMetByMean)
    .map(({ limit, condition }) => (condition === undefined ? limitLabel(limit) : `the condition "${condition}"`));
  return missed.length > 0 ? missed : [target.failure ? "the reliability target" : "to give a value for the objective"];
}

/** A ratio that is further than this share from the quotient of the shown values looks like a mistake. Our choice. */
const RATIO_MISMATCH = 0.1;

function ratioNotes({ groups, rule }: Decision): readonly string[] {
  const shown = ({ value }: DecisionEntry) => value?.mean ?? Number.NaN;
  const differs = (entry: DecisionEntry, group: GroupDecision) => {
    const quotient = shown(entry) / shown(group.entries[0]);
    return Math.abs((group.ratios.get(entry)?.mean ?? quotient) / quotient - 1) > RATIO_MISMATCH;
  };
  if (!groups.some((group) => group.entries.some((entry) => differs(entry, group)))) return [];
  const statistic = statisticOf(rule.method);
  const ofRatios = statistic === "mean" ? "geometric mean" : statistic;
  return [`÷ best is the ${ofRatios} of the ratios on each seed, not the ratio of the ${statistic}s.`];
}

/** @param reasons by each mark in the table, the requirements that caused it */
function footnotes(
  decision: Decision,
  reasons: ReadonlyMap<string, readonly string[]>,
  names: ArmNames,
): readonly string[] {
  const list = (mark: string) => joinList(reasons.get(mark)!, "or");
  const entries = decision.groups.flatMap((group) => group.entries);
  const byMeans = new Set(
    entries.flatMap(({ isChosenByMeans, arm: { protocol } }) =>
      isChosenByMeans ? names.name({ protocol, settings: {} }) : [],
    ),
  );
  return [
    reasons.has(SHELF_LIFE_MARK) && `${SHELF_LIFE_MARK} Capped by the battery's shelf life.`,
    reasons.has(MARKS.borderline) &&
      `${MARKS.borderline} Borderline: the results leave ${list(MARKS.borderline)} in doubt.`,
    reasons.has(MARKS.missed) && `${MARKS.missed} Not eligible: the row fails ${list(MARKS.missed)}.`,
    entries.some(({ arm }) => arm.hasFailed) && FAILED_NOTE,
    byMeans.size > 0 &&
      hasChoice(decision) &&
      `No setting of ${joinList([...byMeans])} had all intervals within the limits, so it was chosen by its means.`,
  ].filter((note) => note !== false);
}
