/** Chart of the latency CDF. */

import type { Chart } from "../../../reports/charts/chart.ts";
import { groupRowIndices, joinSentences, logTicks, roundSignificant } from "../../../reports/charts/chart-values.ts";
import {
  HOVER,
  HOVER_MARK,
  type ProtocolStyles,
  percentAxis,
  percentOf,
  protocolColourEncoding,
  protocolDashEncoding,
  protocolLegend,
  protocolsParam,
  SELECTED_PROTOCOLS_FILTER,
  siWithUnit,
  tooltipEntries,
  vegaLiteSpec,
} from "../../../reports/charts/spec-helpers.ts";
import { printable } from "../../../reports/terminal-text.ts";
import type { RunResult } from "../../run/result/result.ts";
import type { RunTables } from "../../run/tables/table-schemas.ts";

/** The clock's resolution; a logarithmic axis cannot show zero latency. */
const MIN_LATENCY_S = 1e-6;
const POINTS_MAX = 128;
const HEIGHT_PX = 260;

/** Vega expression that formats a time: 12 ms, 1.5 s, 3,000 s. */
const timeLabelExpr = (value: string, format: string) =>
  `${value} < 1 ? ${siWithUnit(value, format.replace("~", ""), "s")} : format(${value}, ',${format}r') + ' s'`;

/** Charts the latency CDF, one curve per protocol. */
export function latencyChart(result: RunResult, { latencies }: RunTables): Chart | undefined {
  const protocols = Object.keys(result.protocols);
  const rows = groupRowIndices(latencies.protocol);
  const curves = protocols.flatMap((protocol) => latencyCdf(latencies, protocol, rows.get(protocol) ?? []));
  if (curves.length === 0) return undefined;
  const title = "Latency CDF";
  return {
    id: "latency",
    title,
    description: joinSentences(
      `Cumulative distribution of the raw latency, which includes heartbeats,${result.warmupS ? " after the warm-up" : ""} in one run, at seed “${printable(result.seed)}”; the time axis is logarithmic.`,
      curves.some(({ t }) => t[0] === MIN_LATENCY_S) ? "Zero latencies are drawn at 1 µs." : "",
    ),
    spec: latencySpec(title, result.protocols, curves),
    signals: { protocols },
  };
}

type LatencyCurve = ReturnType<typeof latencyCdf>[number];

function latencySpec(title: string, protocols: ProtocolStyles, curves: readonly LatencyCurve[]) {
  const ticks = logTicks(curves.flatMap(({ t }) => t));
  const axis = {
    labelExpr: timeLabelExpr("datum.value", "~"),
    values: [...ticks],
    labelOverlap: "greedy",
    labelSeparation: 8,
  };
  const tooltip = tooltipEntries({ protocol: "protocol", percent: "share of deliveries", shown: "latency at most" });
  return vegaLiteSpec({
    title,
    height: HEIGHT_PX,
    params: [protocolsParam(Object.keys(protocols))],
    data: { values: curves },
    transform: [
      SELECTED_PROTOCOLS_FILTER,
      { flatten: ["t", "share"] },
      { calculate: timeLabelExpr("datum.t", ".3~"), as: "shown" },
      { calculate: percentOf("datum.share", ".4~%"), as: "percent" },
    ],
    encoding: {
      x: {
        field: "t",
        type: "quantitative",
        title: "time from sample to delivery",
        scale: { type: "log", nice: false },
        axis,
      },
      y: {
        field: "share",
        type: "quantitative",
        title: "share of deliveries",
        axis: percentAxis(),
        scale: { domain: [0, 1] },
      },
      color: protocolColourEncoding(protocols, protocolLegend(curves.map(({ protocol }) => protocol))),
    },
    layer: [
      {
        mark: { type: "line", interpolate: "step-after", strokeWidth: 1.75 },
        encoding: { strokeDash: protocolDashEncoding(protocols), order: { field: "share", type: "quantitative" } },
      },
      { name: HOVER, mark: HOVER_MARK, encoding: { tooltip } },
    ],
  });
}

/** The curve starts at the minimum latency with a fraction of 0. */
function latencyCdf(latencies: RunTables["latencies"], protocol: string, rows: readonly number[]) {
  const stride = Math.max(1, Math.ceil(rows.length / POINTS_MAX));
  const sampled = rows.filter(
    (row, i) => (i % stride === 0 || i === rows.length - 1) && Number.isFinite(latencies.latencyS[row]),
  );
  if (sampled.length === 0) return [];
  const t = sampled.map((row) => Math.max(MIN_LATENCY_S, roundSignificant(latencies.latencyS[row]) ?? 0));
  const share = sampled.map((row) => roundSignificant(latencies.share[row]));
  return [{ protocol, t: [t[0], ...t], share: [0, ...share] }];
}
