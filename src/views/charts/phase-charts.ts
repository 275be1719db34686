/** Phase-locking charts: a heat map of each node's offset from the mean phase, and the order parameter over time. */

import { count } from "../../../models/base/number-format.ts";
import type { Chart } from "../../../reports/charts/chart.ts";
import { groupRowIndices, joinSentences, orZero, roundSignificant } from "../../../reports/charts/chart-values.ts";
import { selectParam, vegaLiteSpec, wrappingLegend } from "../../../reports/charts/spec-helpers.ts";
import { COLOUR_RANGE } from "../../../reports/charts/theme.ts";
import { LOG_TIME, timeSeriesChart } from "../../../reports/charts/time-series-chart.ts";
import type { RunResult } from "../../run/result/result.ts";
import type { RunTables } from "../../run/tables/table-schemas.ts";

const COLUMNS_MAX = 100;
const ROW_PX = 9;
const HEIGHT_MIN = 120;
/** Smaller errors count as locked and share one colour. */
const MIN_PHASE_ERROR_MS = 0.1;

/** Charts phase error by node and time, for one protocol at a time. */
export function phasesChart(result: RunResult, { phases }: RunTables): Chart | undefined {
  const rows = groupRowIndices(phases.protocol);
  const protocols = Object.keys(result.protocols).filter((protocol) => rows.has(protocol));
  if (protocols.length === 0) return undefined;
  const maps = protocols.map((protocol) => buildCells(phases, protocol, rows.get(protocol)!));
  const maxErrorMs = Math.max(2 * MIN_PHASE_ERROR_MS, ...maps.flatMap(({ off }) => off.map(orZero)));
  const title = "Phase locking: error by node";
  const nodes = [...new Set(maps[0].node)];
  return {
    id: "phases",
    title,
    description: joinSentences(
      "Phase error over time, one row per node. Blue is phase-locked; rows that stay orange never lock.",
      maps.some(({ off }) => off.includes(null)) ? "Grey: the node is down." : "",
      nodes.length < result.nodes ? `${count(nodes.length)} of ${count(result.nodes)} nodes are drawn.` : "",
    ),
    spec: vegaLiteSpec({
      title,
      height: Math.max(HEIGHT_MIN, ROW_PX * nodes.length),
      params: [selectParam("protocol", "protocol ", protocols)],
      data: { values: maps },
      transform: [
        { filter: "datum.protocol === protocol" },
        { flatten: ["node", "from", "to", "off"] },
        { calculate: `datum.off === null ? null : max(${MIN_PHASE_ERROR_MS}, datum.off)`, as: "shade" },
        { calculate: "format(datum.to, '.4~f') + ' s'", as: "at" },
      ],
      mark: { type: "rect", invalid: "show" },
      encoding: {
        x: {
          field: "from",
          type: "quantitative",
          title: "time of the run, s",
          axis: { grid: false, format: "~r", tickCount: { expr: "max(2, floor(width / 80))" } },
          scale: LOG_TIME,
        },
        x2: { field: "to" },
        y: { field: "node", type: "nominal", title: null, sort: null, axis: { labelFontSize: 9 } },
        fill: {
          field: "shade",
          type: "quantitative",
          scale: {
            type: "log",
            domain: [MIN_PHASE_ERROR_MS, maxErrorMs],
            nice: false,
            reverse: true,
            interpolate: "lab",
            range: COLOUR_RANGE.ramp,
          },
          legend: wrappingLegend([], {
            title: "phase error, ms",
            gradientLength: 180,
            columns: undefined,
            format: ".3~r",
          }),
        },
        tooltip: [
          { field: "node", type: "nominal", title: "node" },
          { field: "at", type: "nominal", title: "time" },
          { field: "off", type: "quantitative", format: ".3~r", title: "phase error, ms" },
        ],
      },
    }),
    signals: { protocol: protocols },
    isWide: true,
  };
}

/** One protocol's heat map as columns; `off` is the absolute offset from the mean phase, ms. Each cell extends back to the previous one. */
function buildCells(phases: RunTables["phases"], protocol: string, rows: readonly number[]) {
  // The logarithmic axis has no time 0.
  const instants = [...new Set(rows.map((row) => phases.atS[row]))].filter((atS) => atS > 0);
  const kept = thinLogarithmically(instants);
  const previous = new Map(kept.map((atS, i) => [atS, kept[i - 1] ?? atS / 2]));
  const drawn = rows.filter((row) => previous.has(phases.atS[row]));
  const at = (seconds: number) => roundSignificant(seconds) ?? 0;
  return {
    protocol,
    node: drawn.map((row) => phases.node[row]),
    from: drawn.map((row) => at(previous.get(phases.atS[row])!)),
    to: drawn.map((row) => at(phases.atS[row])),
    off: drawn.map((row) => roundSignificant(Math.abs(phases.aheadS[row]) * 1000, 3)),
  };
}

/** Keeps the last instant of each column; columns have equal width in log time. */
function thinLogarithmically(instants: readonly number[]): readonly number[] {
  const first = instants[0];
  const last = instants.at(-1)!;
  const columnOf = (atS: number) =>
    Math.floor((COLUMNS_MAX * Math.log(atS / first)) / Math.log((last * 1.001) / first));
  return instants.filter((atS, i) => i + 1 === instants.length || columnOf(atS) !== columnOf(instants[i + 1]));
}

/** Charts the Kuramoto order parameter over time, one line per phase-locking protocol. */
export function coherenceChart(result: RunResult, { coherence }: RunTables): Chart | undefined {
  const rows = groupRowIndices(coherence.protocol);
  const protocols = Object.keys(result.protocols);
  const locking = protocols.filter((protocol) => rows.has(protocol));
  if (locking.length === 0) return undefined;
  const lines = locking.map((protocol) => ({
    protocol,
    t: rows.get(protocol)!.map((row) => coherence.atS[row]),
    value: rows.get(protocol)!.map((row) => roundSignificant(coherence.orderParameter[row])),
  }));
  return timeSeriesChart(lines, {
    id: "coherence",
    title: "Phase locking: order parameter",
    description:
      "Phase coherence: at 1, all nodes wake together; at 0, each at a different time. The time axis is stretched at the start, since nodes lock quickly.",
    valueTitle: "order parameter r",
    unit: "",
    time: { unit: "s", seconds: 1 },
    protocols: result.protocols,
    interpolate: "linear",
    domain: [0, 1],
    isTimeLogarithmic: true,
    format: ".4~f",
  });
}
