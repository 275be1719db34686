/** The tables of a comparison. */

import { count } from "../../../models/base/number-format.ts";
import { joinList } from "../../../models/base/text-format.ts";
import type { Cell, Row, RowGroup, Table } from "../../../reports/answer/answer.ts";
import { significant } from "../../../reports/answer/cell-text.ts";
import { LATENCY, LIFETIME, MISSED_ALARMS } from "../../run/metrics/registry.ts";
import type { Reference } from "../../run/result/result.ts";
import { type ComparedArm, type ComparedGroup, compareEntries, type StudyComparison } from "../../study/comparison.ts";
import { type Decision, type DecisionEntry, endsAtShelfLife, hasStatedLimits } from "../../study/conclusion/index.ts";
import { estimateMetric, estimateRatio } from "../../study/estimate.ts";
import type { MatchedComparison } from "../../study/matched-comparison.ts";
import { type Arm, completedRuns, type Measures, type Study } from "../../study/study.ts";
import { findGain } from "../../study/versus/objection.ts";
import { simulatedReferences } from "../../views/conclusion/explanation.ts";
import { hasFollowedLife } from "../../views/conclusion/life-notes.ts";
import { targetText } from "../../views/conclusion/target-text.ts";
import type { ArmNames } from "../../views/protocols/arm-names.ts";
import {
  columnFor,
  estimateCell,
  FAILED_MARK,
  FAILED_NOTE,
  readingColumn,
  type ScaledColumn,
  studyColumn,
} from "../../views/protocols/metric-column.ts";
import { formatSeeds, lifeAssumptions } from "../../views/protocols/metric-text.ts";
import { missedTitle } from "../../views/summary/columns.ts";
import { objectionNotes, withObjection } from "../../views/versus/ratio-cells.ts";

/** The input of the tables and the conclusion. */
export interface ComparisonContext {
  readonly study: Study;
  readonly comparison: StudyComparison;
  readonly names: ArmNames;
  /** Present if the study is interpolated at one value of a metric. */
  readonly matched?: MatchedComparison;
  /** The entries of the conclusion, whose limits may define what a protocol must deliver. */
  readonly entries?: readonly DecisionEntry[];
}

/** Marks the ratios of two arms with the objection to them, if there is one. */
function ratioCells(
  { study, entries }: ComparisonContext,
  ids: readonly string[],
  cells: readonly Cell[],
): readonly Cell[] {
  const sides = ids.map((id) => {
    const arm = study.arms.find((arm) => arm.id === id)!;
    const entry = entries?.find((entry) => entry.arm.id === id);
    return { arm, ...(entry && { entry }) };
  });
  const { objection } = findGain(study, sides);
  return cells.map((cell) => withObjection(cell, objection));
}

/** An arm of a group, by its id. */
export function findArm({ arms }: ComparedGroup, id: string): ComparedArm {
  return arms.find(({ arm }) => arm === id)!;
}

const plain = (columns: readonly ScaledColumn[]) => columns.map(({ metric: _, perBase: __, ...column }) => column);

/** The footnote marks of an arm that is not ranked, or lacks runs. */
const footnoteMark = ({ failing, hasFailed }: ComparedArm) =>
  (failing === undefined ? "" : failing === "oracle" ? " *" : failing === "limit" ? " §" : " †") +
  (hasFailed ? ` ${FAILED_MARK}` : "");

/** Most early-stopped rows that a note names. */
const MAX_STOPPED_LISTED = 3;

/** Explains the rows that `--until certain` stopped simulating. */
function earlyStopNotes({ study, comparison, names }: ComparisonContext): readonly string[] {
  const ids = new Set(study.arms.flatMap(({ id, droppedAfter }) => (droppedAfter === undefined ? [] : [id])));
  const stopped = comparison.groups.flatMap(({ arms }) => arms).filter(({ arm }) => ids.has(arm));
  if (stopped.length === 0) return [];
  const named = [...new Set(stopped.map((arm) => names.name(arm)))];
  const subject = named.length > MAX_STOPPED_LISTED ? `${count(stopped.length)} rows` : joinList(named);
  const [first, ...others] = new Set(stopped.map(({ n }) => n));
  const when = others.length === 0 ? `after ${formatSeeds(first)}` : "early (see n)";
  return [
    `--until certain stopped ${subject} ${when}, as clearly beaten. A ratio uses only the seeds of both rows, and too few give no interval.`,
  ];
}

/** Explains the columns that replace or join the usual ones. */
const COLUMN_NOTES: { readonly [metric: string]: string | undefined } = {
  updates: "Updates are messages without heartbeats and pings; bytes and energy include those.",
  settledDeliveryRatio: "The settled PDR leaves out the messages that may still be under way at the end.",
};

/**
 * The main table: a row for each arm, then the ratios, for each combination of factors.
 * @param scaledBy the comparison whose values choose the units, so that two tables agree
 */
export function comparisonTable(context: ComparisonContext, scaledBy = context.comparison): Table {
  const { study, comparison, names, matched } = context;
  const { columns: metrics, groups } = comparison;
  const arms = groups.flatMap((group) => group.arms);
  const columns = metrics.map((metric) => {
    const means = scaledBy.groups
      .flatMap((group) => group.arms)
      .flatMap(({ estimates }) => estimates[metric]?.mean ?? []);
    const column = {
      ...studyColumn(study, metric, means),
      ...((metrics.length <= 2 || metric === comparison.primary) && { showsIntervals: true as const }),
    };
    // Short, to fit a terminal; the method line names the statistic.
    if (/^(settledD|d)eliveryRatio$/.test(metric) && metrics.length > 2)
      return { ...column, hasPlainRatios: true as const };
    if (metric === LATENCY && !hasStatedLimits(study)) return { ...column, title: "latency" };
    return metric === MISSED_ALARMS ? { ...column, title: missedTitle(metrics, arms[0].kind) } : column;
  });
  const hasCounts = arms.some(({ n }) => n !== study.seeds.length);
  const countCell = (n: number | undefined) => (hasCounts ? [n === undefined ? "" : { value: n }] : []);
  const interpolated = ({ arm }: ComparedArm) => (matched?.bounds.includes(arm) ? undefined : matched?.settings[arm]);
  const rowLabel = (arm: ComparedArm) => {
    const setting = interpolated(arm);
    const at = setting && { [setting.path]: `≈ ${significant(setting.value)} ${setting.unit}`.trimEnd() };
    return names.label({ ...arm, settings: { ...arm.settings, ...at } });
  };
  const rowsOf = (group: ComparedGroup): readonly Row[] => [
    ...group.arms.map((arm) => ({
      label: rowLabel(arm) + footnoteMark(arm),
      cells: [
        ...columns.map(({ metric, perBase }) =>
          estimateCell(
            metric === matched?.metric && interpolated(arm) ? { mean: matched.value } : arm.estimates[metric],
            perBase,
          ),
        ),
        ...countCell(arm.n),
      ],
    })),
    ...group.pairs.map(({ arm, baseline, ratios }) => ({
      label: `${names.label(findArm(group, arm))} ÷ ${names.label(findArm(group, baseline))}${[arm, baseline].some((id) => findArm(group, id).hasFailed) ? ` ${FAILED_MARK}` : ""}`,
      cells: [
        ...ratioCells(
          context,
          [arm, baseline],
          metrics.map((metric) => (metric === matched?.metric ? "" : (estimateCell(ratios[metric]) ?? ""))),
        ),
        ...countCell(ratios[comparison.primary]?.n),
      ],
      isRatio: true as const,
    })),
  ];
  const isCapped = metrics.includes(LIFETIME) && study.arms.some((arm) => completedRuns(arm).some(endsAtShelfLife));
  const filled = groups.map((group) => ({ heading: names.settings(group.factors), rows: rowsOf(group) }));
  const notes = [...earlyStopNotes(context), ...objectionNotes(filled)];
  if (arms.some(({ failing }) => failing !== undefined && failing !== "oracle" && failing !== "limit")) {
    if (comparison.primary !== "tokensPerS") notes.push(`† Fails the reliability target: ${targetText(study)}.`);
    else notes.push("† Generates no token in the simulated time: set a longer duration.");
  }
  if (arms.some(({ failing }) => failing === "limit"))
    notes.push(
      `§ Its mean misses a limit of verdict.require${study.gridConditions ? ", as written or under a required condition" : ""}.`,
    );
  if (arms.some(({ failing }) => failing === "oracle"))
    notes.push("* Its encoder reads the ground truth, which no real node can do.");
  if (arms.some(({ hasFailed }) => hasFailed)) notes.push(FAILED_NOTE);
  notes.push(...metrics.flatMap((metric) => COLUMN_NOTES[metric] ?? []));
  if (isCapped) notes.push("Some lifetimes are capped by the battery's shelf life.");
  return {
    id: "comparison",
    caption: "",
    columns: [...plain(columns), ...(hasCounts ? [{ title: "n", unit: "" }] : [])],
    groups: filled,
    notes,
  };
}

/** A table of further metrics, with the arms that have any of them; none where no arm has. */
export function metricTable(
  { study, comparison, names }: ComparisonContext,
  metrics: readonly string[],
  head: Omit<Table, "columns" | "groups">,
  isShown = (_: Arm) => true,
): readonly Table[] {
  const shown = study.arms.filter(isShown);
  const estimates = new Map(
    shown.map((arm) => [arm.id, metrics.map((metric) => estimateMetric(arm, metric, comparison.method))]),
  );
  const columns = metrics.flatMap((metric, index) => {
    const means = [...estimates.values()].flatMap((armEstimates) => armEstimates[index]?.mean ?? []);
    return means.length === 0 ? [] : [{ index, column: studyColumn(study, metric, means) }];
  });
  const groups = comparison.groups.flatMap(({ factors, arms }): readonly RowGroup[] => {
    const cells = (id: string) =>
      columns.map(({ index, column }) => estimateCell(estimates.get(id)![index], column.perBase));
    const rows = arms
      .filter(({ arm }) => estimates.has(arm))
      .map((arm) => ({ label: names.label(arm), cells: cells(arm.arm) }));
    return rows.length === 0 ? [] : [{ heading: names.settings(factors), rows }];
  });
  return columns.length === 0 ? [] : [{ ...head, columns: plain(columns.map(({ column }) => column)), groups }];
}

/** Encoding counts as costly from this share of the energy or latency, and from this duration. Our choices. */
const LARGE_SHARE = 0.1;
const LONG_S = 0.001;

function isEncodingCostly({ acceleratorShare, encodingWakeUpS, encodingComputeS, ...run }: Measures): boolean {
  const latencyS = run.updateLatencyS ?? run.latencyS;
  const workS = (encodingWakeUpS ?? 0) + (encodingComputeS ?? 0);
  return (acceleratorShare ?? 0) >= LARGE_SHARE || workS >= Math.max(LONG_S, LARGE_SHARE * (latencyS?.mean ?? 0));
}

const LIFE_METRICS = [
  LIFETIME,
  "lifeDays.tenthDead",
  "lifeDays.median",
  "lifeDays.lastDead",
  "serviceDays.tenthLost",
  "serviceDays.halfLost",
  "serviceDays.allLost",
  "followedDays",
  "simulatedDays",
];
const LIFE_TABLE = { id: "life", caption: "The followed life", notes: [], isDetail: true } as const;

/** The tables that explain the main one, each only where it matters. */
export function explainingTables(context: ComparisonContext, decision: Decision): readonly Table[] {
  const { study, comparison } = context;
  if (comparison.primary === "tokensPerS") return [];
  const isCostly = study.arms.some((arm) => completedRuns(arm).some(isEncodingCostly));
  const startsUp = (arm: Arm) =>
    completedRuns(arm).some((measures) =>
      [measures.startupS, measures.alignedShare, measures.lockedShare].some((value) => typeof value === "number"),
    );
  const hasEnergy = comparison.metrics.includes("energyJ");
  const assumed = hasEnergy ? lifeAssumptions(study.leavesOpen ?? []) : undefined;
  const startUp = ["startupS", "startupBytes", "startupEnergyJ", "alignedShare", "lockedShare", "withinGuardShare"];
  const startUpCaption = "Start-up until 95 % of the nodes are aligned and locked, and their shares at the end";
  const isLocking = (arm: Arm) => completedRuns(arm).some((run) => typeof run.withinGuardShare === "number");
  const guardNotes = study.arms.some(isLocking)
    ? ["Locked: by the nodes' own criterion. Within guard: by their true phases, averaged over time."]
    : [];
  const loads = study.arms.some((arm) => completedRuns(arm).some((run) => (run.encodingLoadS ?? 0) > 0));
  const stages = [
    "encodingWakeUpS",
    "encodingComputeS",
    ...(loads ? ["encodingLoadS"] : []),
    "encodingQueueingS",
    "networkLatencyS.mean",
    "acceleratorShare",
  ];
  const stagesCaption = "Mean latency by stage, and the accelerator's share of the energy";
  const energy = hasEnergy ? ["lifeDays.median", "lifeAtWorstDays.firstDead", "energyWithoutIdleListeningJ"] : [];
  const more = [
    ...energy,
    // The form of the error that the comparison lacks.
    comparison.columns.includes("rmse") ? "nrmse" : "rmse",
    "latencyS.p99",
    "detectionDelayS.p50",
    "staleAlarmS.max",
    "falseAlarms",
    "channelLoad.max",
  ];
  const notes = assumed === undefined ? [] : [assumed, "The worst case assumes the opposite."];
  return [
    ...metricTable(
      context,
      startUp,
      { id: "start-up", caption: startUpCaption, notes: guardNotes, isDetail: true },
      startsUp,
    ),
    ...metricTable(
      context,
      stages,
      {
        id: "latency",
        caption: stagesCaption,
        notes: loads ? ["Weight loading is a part of encoder compute."] : [],
        isDetail: true,
      },
      () => isCostly,
    ),
    ...metricTable(context, ["recoveryS", "unheardAfterFaults"], {
      id: "recovery",
      caption: "After the faults",
      notes: [],
      isDetail: true,
    }),
    ...(hasFollowedLife(study) ? metricTable(context, LIFE_METRICS, LIFE_TABLE) : []),
    ...attributionTable(context, decision),
    ...metricTable(context, more, { id: "more", caption: "More metrics", notes, isDetail: true }),
  ];
}

function attributionTable(context: ComparisonContext, { groups }: Decision): readonly Table[] {
  const { study, comparison, names } = context;
  const { primary, error } = comparison;
  const split = groups.flatMap((decided) => {
    const compared = compareEntries(study, decided);
    return compared && compared.steps.length > 1 ? { ...compared, entries: decided.entries } : [];
  });
  if (split.length === 0) return [];
  const errorRatio = (group: ComparedGroup, ids: readonly string[]) => {
    const [a, b] = ids.map((id) => findArm(group, id).estimates[error!]?.mean);
    return a === undefined || !b ? null : { value: a / b };
  };
  // A step names its arms by their protocols.
  const objectionTo = (entries: readonly DecisionEntry[], protocols: readonly string[]) =>
    findGain(
      study,
      protocols.map((name) => entries.find(({ arm }) => arm.protocol === name)!),
    ).objection;
  const rowsOf = (group: (typeof split)[number]) =>
    group.steps.map(({ from, to, causes, ratio }) => ({
      label: `${names.label(findArm(group, to))} ÷ ${names.label(findArm(group, from))}`,
      cells: [
        joinList(causes),
        ...[estimateCell(ratio), ...(error ? [errorRatio(group, [to, from])] : [])].map((cell) =>
          withObjection(cell, objectionTo(group.entries, [to, from])),
        ),
        { value: ratio.n },
      ],
    }));
  const columns = [
    { title: "difference", unit: "" },
    { title: `${columnFor(primary, []).title} ratio`, unit: "", showsIntervals: true as const },
    ...(error ? [{ title: `${columnFor(error, []).title} ratio`, unit: "" }] : []),
    { title: "n", unit: "" },
  ];
  const rows = split.map((group) => ({ heading: names.settings(group.factors), rows: rowsOf(group) }));
  const caption = "From MQTT to Resonance, step by step";
  return [{ id: "attribution", caption, columns, groups: rows, notes: objectionNotes(rows), isDetail: true }];
}

const COULOMBS_PER_MAH = 3.6;

/** The scenario's reference values above the simulated ones, with the ratio of each later protocol to the first. */
export function referenceTables(context: ComparisonContext): readonly Table[] {
  const { study, comparison, names } = context;
  const references = simulatedReferences(study);
  if (references.length === 0) return [];
  const protocols = [...new Set(references.map(({ protocol }) => protocol))];
  const metrics = [...new Set(references.flatMap(({ values }) => Object.keys(values)))];
  const columns = metrics.map((metric) => {
    const given = references.flatMap(({ values }) => values[metric] ?? []);
    const column = readingColumn(metric, given, study);
    // References give a charge, and are shown as given.
    const asCharge = { unit: "mAh", perBase: 1 / (references[0].supplyV * COULOMBS_PER_MAH) };
    if (metric === "energyJ") return { ...column, ...asCharge };
    return metric === "bytesOnAir" ? { ...column, unit: "kB", perBase: 1e-3 } : column;
  });
  const label = ({ protocol }: Reference) => names.protocol(protocol);
  const published = [...Map.groupBy(references, ({ source }) => source)].map(([source, [first, ...others]]) => ({
    heading: `Reference: ${source}`,
    rows: [
      ...[first, ...others].map((reference) => ({
        label: label(reference),
        cells: columns.map(({ metric, perBase }) =>
          metric in reference.values ? { value: reference.values[metric] * perBase } : null,
        ),
      })),
      ...others.map((reference) => ({
        label: `${label(reference)} ÷ ${label(first)}`,
        cells: metrics
          .map((metric) => reference.values[metric] / first.values[metric])
          .map((value) => (Number.isFinite(value) ? { value } : "")),
        isRatio: true as const,
      })),
    ],
  }));
  const runsOf = ({ arm }: ComparedArm) => study.arms.find(({ id }) => id === arm)!;
  const { method } = comparison;
  const kinds = new Set(study.arms.filter(({ protocol }) => protocols.includes(protocol)).map(({ kind }) => kind));
  const simulated = comparison.groups.map(({ factors, arms }) => {
    const matching = arms.filter(({ kind }) => kinds.has(kind));
    const first = matching.find(({ protocol }) => protocol === protocols[0]);
    const others = first === undefined ? [] : matching.filter(({ protocol }) => protocol !== first.protocol);
    return {
      heading: ["Simulated", names.settings(factors)].filter((part) => part !== "").join(": "),
      rows: [
        ...matching.map((arm) => ({
          label: names.label(arm) + (arm.failing === "oracle" ? " §" : ""),
          cells: columns.map(({ metric, perBase }) =>
            estimateCell(estimateMetric(runsOf(arm), metric, method), perBase),
          ),
        })),
        ...others.map((arm) => ({
          label: `${names.label(arm)} ÷ ${names.label(first!)}`,
          cells: ratioCells(
            context,
            [arm.arm, first!.arm],
            metrics.map((metric) => estimateCell(estimateRatio(runsOf(arm), runsOf(first!), metric, method)) ?? ""),
          ),
          isRatio: true as const,
        })),
      ],
    };
  });
  const caption = "Reference values beside simulated ones";
  return [
    {
      id: "references",
      caption,
      columns: plain(columns),
      groups: [...published, ...simulated],
      notes: objectionNotes(simulated),
    },
  ];
}
