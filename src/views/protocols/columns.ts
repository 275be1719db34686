/** Column definitions for the protocol tables on HTML pages. */

import { duration, formatShare } from "../../../models/base/number-format.ts";
import type { Table } from "../../../reports/answer/answer.ts";
import { columnTitle } from "../../../reports/answer/cell-text.ts";
import { matchesScenarioName } from "../../../reports/protocol-names.ts";
import type { TextColumn } from "../../../reports/terminal-text.ts";
import { metricValue } from "../../run/metrics/metric-value.ts";
import { describeMetric, MISSED_ALARMS, readingUnitOf } from "../../run/metrics/registry.ts";
import type { RunResult } from "../../run/result/result.ts";
import { isInference, profileOf } from "../../study/candidates.ts";
import { toShownError } from "../../study/error-metric.ts";
import { hasTraffic } from "../../study/study.ts";
import type { ArmSummary } from "./arm-summary.ts";
import { readingColumn } from "./metric-column.ts";
import { formatAnswered, formatCost, formatMissed } from "./metric-text.ts";
import { formatSize, type PrimaryMetric, short } from "./primary-metric.ts";

export type TableColumn = TextColumn<ArmSummary>;

const SCENARIO_NAME: TableColumn = { title: "name in the scenario", isText: true, cell: ({ named }) => named.protocol };

/** The columns and rows of a table of protocols, with their names in the scenario where the labels differ. */
export function tabulate(
  rows: readonly ArmSummary[],
  given: readonly TableColumn[],
): Pick<Table, "columns" | "groups"> {
  const columns = rows.every(({ label, named }) => matchesScenarioName(label, named))
    ? given
    : [...given, SCENARIO_NAME];
  const toRow = (summary: ArmSummary) => ({
    id: summary.arm.protocol,
    label: summary.label,
    cells: columns.map(({ cell }) => cell(summary)),
  });
  return {
    columns: columns.map(({ title, isText }) => ({ title, unit: "", ...(isText && { isText }) })),
    groups: [{ heading: "", rows: rows.map(toRow) }],
  };
}

const NOT_KNOWN = "not known";

/**
 * The primary metric and missed alarms; for language models, token rate, latency and energy.
 * @param formatMissedCell formats the missed alarms
 */
export function primaryColumns(metric: PrimaryMetric, formatMissedCell = formatMissed): readonly TableColumn[] {
  if (metric.kind === "speed") return INFERENCE_COLUMNS;
  return [
    { title: metric.name, cell: (summary) => formatCost(summary, metric) },
    metric.events === "questions"
      ? { title: "answered correctly", cell: ({ missed }) => formatAnswered(missed) }
      : { title: describeMetric(MISSED_ALARMS).label, cell: (summary) => formatMissedCell(summary.missed) },
  ];
}

/** With generated traffic, the primary metric and the throughput; otherwise {@link primaryColumns}. */
export function leadingColumns(metric: PrimaryMetric, rows: readonly ArmSummary[]): readonly TableColumn[] {
  const columns = primaryColumns(metric);
  if (!rows.some(({ arm }) => arm.worlds.some(hasTraffic))) return columns;
  return [columns[0], estimateColumn("throughput", "throughputBps", (bps) => `${short(bps)} bit/s`)];
}

const formatSeconds = (seconds: number) => `${short(seconds)} s`;

const INFERENCE_COLUMNS: readonly TableColumn[] = [
  estimateColumn("tokens per second", "tokensPerS", short),
  estimateColumn("first token", "firstTokenS.p50", formatSeconds),
  estimateColumn("whole answer", "answerS", formatSeconds),
  estimateColumn("joules per token", "answerTokenJ", short),
];

/** A column with a metric's estimate. */
function estimateColumn(
  title: string,
  metric: string,
  show: (value: number) => string,
  fallback = "none",
): TableColumn {
  const cell = ({ estimate }: ArmSummary) => {
    const value = estimate((run) => metricValue(run, metric))?.mean;
    return value === undefined ? fallback : show(value);
  };
  return { title, cell };
}

/** The tuned parameters; omitted if the row labels show them, or for language models without any. */
export function settingsColumns(rows: readonly ArmSummary[]): readonly TableColumn[] {
  if (rows.some(({ label, settings }) => label === settings)) return [];
  if (rows.every(({ arm, settings }) => settings === "" && isInference(arm))) return [];
  return [{ title: "settings", isText: true, cell: ({ settings }) => (settings === "" ? "as given" : settings) }];
}

/** Secondary costs: bytes sent, and energy if lifetime is the primary metric. */
export function costColumns({ kind }: PrimaryMetric): readonly TableColumn[] {
  return kind === "bytes" || kind === "speed" ? [] : kind === "life" ? [ENERGY, BYTES] : [BYTES];
}

const ENERGY = estimateColumn("energy", "energyJ", (joules) => `${short(joules)} J`, NOT_KNOWN);
const BYTES = estimateColumn(describeMetric("bytesOnAir").label, "bytesOnAir", formatSize, NOT_KNOWN);

/** The delay column, for protocols that answer questions. */
export function answerColumns(metric: PrimaryMetric, rows: readonly ArmSummary[]): readonly TableColumn[] {
  return metric.events === "questions" ? delayColumns(rows) : [];
}

/** The median detection delay in the first run, if any alarm was detected. */
export function delayColumns(rows: readonly ArmSummary[]): readonly TableColumn[] {
  const delayS = ({ arm }: ArmSummary) => arm.worlds.find((run) => run !== undefined)?.detectionDelayS?.p50;
  if (rows.every((row) => delayS(row) === undefined || isInference(row.arm))) return [];
  return [{ title: "detection delay", cell: (summary) => formatDelay(delayS(summary)) }];
}

/** The error of the subscribers' estimates, if they hold any. */
export function errorColumns(rows: readonly ArmSummary[], result: RunResult): readonly TableColumn[] {
  const arms = rows.map(({ arm }) => arm);
  const columns = { [toShownError({ ...result, arms }, "nrmse")]: short, accuracy: formatShare };
  return Object.entries(columns)
    .filter(([metric]) => rows.some(({ estimate }) => estimate((run) => metricValue(run, metric)) !== undefined))
    .map(([metric, show]) => {
      const { title, unit } = readingColumn(metric, [], result);
      return estimateColumn(
        readingUnitOf(metric, {}) !== undefined ? columnTitle({ title, unit }) : title,
        metric,
        show,
        NOT_KNOWN,
      );
    });
}

/** PDR and channel load, if a protocol is made for LoRa, where all nodes share a slow channel. */
export function loraColumns(rows: readonly ArmSummary[]): readonly TableColumn[] {
  if (!rows.some(({ arm }) => profileOf(arm.kind).loraSyncWord !== undefined)) return [];
  return [
    estimateColumn("PDR", "deliveryRatio", formatShare, NOT_KNOWN),
    estimateColumn("channel load", "channelLoad.mean", formatShare, NOT_KNOWN),
  ];
}

/** "27 s". */
function formatDelay(seconds: number | undefined): string {
  if (seconds === undefined) return NOT_KNOWN;
  return seconds < 1 ? "less than 1 s" : duration(Number(seconds.toPrecision(2)));
}
