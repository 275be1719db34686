/** Chart of a node's ground truth against the sink's estimate under each protocol. */

import { count, duration } from "../../../models/base/number-format.ts";
import { sumBy } from "../../../models/base/sums.ts";
import type { Chart } from "../../../reports/charts/chart.ts";
import {
  chooseTimeUnit,
  groupRowIndices,
  joinSentences,
  orZero,
  roundSignificant,
  type TimeUnit,
} from "../../../reports/charts/chart-values.ts";
import {
  HOVER,
  HOVER_MARK,
  protocolColourEncoding,
  protocolDashEncoding,
  protocolLegend,
  protocolsParam,
  SELECTED_PROTOCOLS_FILTER,
  tooltipEntries,
  vegaLiteSpec,
} from "../../../reports/charts/spec-helpers.ts";
import { INK, SOFT_INK } from "../../../reports/charts/theme.ts";
import { printable } from "../../../reports/terminal-text.ts";
import type { RunResult } from "../../run/result/result.ts";
import type { RunTables } from "../../run/tables/table-schemas.ts";

/** Maximum number of events marked. */
const EVENTS_MAX = 2_000;
/** One extra digit, because the time axis can be zoomed. */
const TIME_DIGITS = 5;

/** Sorts node-2 before node-10. */
const BY_NAME = new Intl.Collator("en", { numeric: true });

/** Events of one node, as columns. */
type EventSpans = EstimateData["events"][number];
type EstimateData = ReturnType<typeof buildEstimateData>;

/** Lists each of `otherSensors` like a node of its own: "node-3: humidity, %". */
function withQuantitiesAsNodes(tables: RunTables, { otherUnits }: RunResult): RunTables {
  if (otherUnits === undefined) return tables;
  const rename = <Table extends RunTables["truth" | "beliefs" | "events"]>(table: Table): Table => {
    const labels = table.quantity.map((name) => name && `: ${[name, otherUnits[name]].filter(Boolean).join(", ")}`);
    return { ...table, node: table.node.map((node, row) => node + labels[row]) };
  };
  return { ...tables, truth: rename(tables.truth), beliefs: rename(tables.beliefs), events: rename(tables.events) };
}

/** Extracts ground truth and estimates from the tables, which are downsampled for long runs. `isCut`: events were left out. */
function buildEstimateData(tables: RunTables, durationS: number, time: TimeUnit) {
  const { truth, beliefs } = tables;
  const estimatedNodes = new Set(beliefs.node);
  const steps = (table: RunTables["truth"] | RunTables["beliefs"], rows: readonly number[]) => {
    const t = [...rows.map((row) => table.atS[row]), durationS].map((at) =>
      roundSignificant(at / time.seconds, TIME_DIGITS),
    );
    const value = rows.map((row) => roundSignificant(table.value[row]));
    return { t, value: [...value, value.at(-1) ?? null] };
  };
  const measured = groupRowIndices(truth.node);
  const estimated = groupRowIndices(beliefs.node.map((node, row) => protocolNodeKey(beliefs.protocol[row], node)));
  return {
    // A sink has no estimate of itself.
    nodes: [...measured.keys()].filter((node) => estimatedNodes.has(node)).toSorted(BY_NAME.compare),
    truth: [...measured].map(([node, rows]) => ({ node, ...steps(truth, rows) })),
    beliefs: [...estimated.values()].map((rows) => ({
      protocol: beliefs.protocol[rows[0]],
      node: beliefs.node[rows[0]],
      ...steps(beliefs, rows),
    })),
    ...groupEvents(tables.events, time),
  };
}

function groupEvents(events: RunTables["events"], time: TimeUnit) {
  const at = (column: Float64Array) => (row: number) => roundSignificant(column[row] / time.seconds, TIME_DIGITS);
  const spans = (rows: readonly number[]) => ({
    node: events.node[rows[0]],
    start: rows.map(at(events.startS)),
    end: rows.map(at(events.endS)),
  });
  const all = events.node.map((_, row) => row);
  const byEvent = Map.groupBy(all, (row) => JSON.stringify([events.node[row], events.startS[row], events.endS[row]]));
  const unique = Array.from(byEvent.values(), (rows) => rows[0]);
  const missed = all.filter((row) => orZero(events.detected[row]) === 0);
  const byNode = Map.groupBy(unique.slice(0, EVENTS_MAX), (row) => events.node[row]);
  const byProtocol = Map.groupBy(missed.slice(0, EVENTS_MAX), (row) =>
    protocolNodeKey(events.protocol[row], events.node[row]),
  );
  return {
    events: Array.from(byNode.values(), spans),
    missed: Array.from(byProtocol.values(), (rows) => ({ protocol: events.protocol[rows[0]], ...spans(rows) })),
    isCut: unique.length > EVENTS_MAX || missed.length > EVENTS_MAX,
  };
}

function protocolNodeKey(protocol: string, node: string): string {
  return JSON.stringify([protocol, node]);
}

const TITLE = "Ground truth and the sink’s estimate";
const HEIGHT_PX = 300;
/** Height of each protocol's row of missed-event markers. */
const MISSED_ROW_PX = 10;
const NODE_FILTER = { filter: "datum.node === node" } as const;

/** @param node the initially selected node */
function estimateChartSpec(result: RunResult, data: EstimateData, node: string, isDownsampled: boolean) {
  const { protocols, durationS, sensorUnit } = result;
  const time = chooseTimeUnit(durationS);
  const end = durationS / time.seconds;
  const last = `min(${end}, from + span)`;
  const valueTitle =
    sensorUnit === null
      ? "value"
      : `value, ${printable(sensorUnit)}${result.otherUnits ? " or the unit selected" : ""}`;
  // Keeps the spans that overlap the visible window, and clips them to it.
  const clipToWindow = [
    { flatten: ["start", "end"] },
    { filter: `datum.end >= from && datum.start <= ${last}` },
    { calculate: "max(datum.start, from)", as: "left" },
    { calculate: `min(datum.end, ${last})`, as: "right" },
  ];
  const names = Object.keys(protocols);
  const rows = data.missed.length > 0 ? names.length * MISSED_ROW_PX + 4 : 0;
  const missed = data.missed.map((span) => ({
    ...span,
    row: names.indexOf(span.protocol) * MISSED_ROW_PX + MISSED_ROW_PX / 2,
  }));
  const x = {
    field: "t",
    type: "quantitative",
    title: `time, ${time.unit} (thick: ground truth${data.events.length > 0 ? "; shaded: alarm" : ""}${missed.length > 0 ? "; ×: missed" : ""})`,
    scale: { domain: [{ expr: "from" }, { expr: last }], nice: false, zero: false },
    axis: { grid: false, format: "~r", tickCount: { expr: "max(2, floor(width / 80))" } },
  };
  const y = {
    field: "value",
    type: "quantitative",
    title: valueTitle,
    scale: { zero: false, range: [{ expr: "height" }, rows] },
    axis: { tickCount: 5, format: ",~r" },
  };
  const beliefs = {
    data: { name: "beliefs" },
    transform: [NODE_FILTER, SELECTED_PROTOCOLS_FILTER, { flatten: ["t", "value"] }],
  };
  const marked = [...data.beliefs.filter(({ value }) => value.some((sample) => sample !== null)), ...data.missed];
  const nodesOf = (name: string) => [...new Set(marked.flatMap((mark) => (mark.protocol === name ? mark.node : [])))];
  const legend = protocolLegend(names, (name) => `indexof(${JSON.stringify(nodesOf(name))}, node) >= 0`);
  const color = protocolColourEncoding(protocols, legend);
  const line = { type: "line", interpolate: "step-after", clip: true };
  const tooltip = [
    { field: "protocol", type: "nominal", title: "estimate with" },
    { field: "value", type: "quantitative", format: ".4~r", title: valueTitle },
    { field: "t", type: "quantitative", format: ".5~r", title: `from, ${time.unit}` },
  ];
  return vegaLiteSpec({
    title: TITLE,
    height: HEIGHT_PX,
    params: [
      protocolsParam(names),
      { name: "node", value: node, bind: { input: "select", options: [...data.nodes], name: "node " } },
      ...windowParams(data, node, result, time, isDownsampled),
    ],
    datasets: { beliefs: [...data.beliefs] },
    layer: [
      {
        data: { values: [...data.events] },
        transform: [NODE_FILTER, ...clipToWindow],
        mark: { type: "rect", clip: true, color: SOFT_INK, fillOpacity: 0.2 },
        encoding: { x: { ...x, field: "left" }, x2: { field: "right" } },
      },
      {
        data: { values: [...data.truth] },
        transform: [NODE_FILTER, { flatten: ["t", "value"] }],
        mark: { ...line, color: INK, strokeWidth: 4, strokeOpacity: 0.35 },
        encoding: { x, y },
      },
      {
        ...beliefs,
        mark: { ...line, strokeWidth: 1.5 },
        encoding: { x, y, color, strokeDash: protocolDashEncoding(protocols) },
      },
      {
        data: { values: missed },
        transform: [NODE_FILTER, SELECTED_PROTOCOLS_FILTER, ...clipToWindow],
        mark: { type: "text", text: "×", fontSize: 15, fontWeight: "bold", clip: true },
        encoding: {
          x: { ...x, field: "left" },
          y: { field: "row", type: "quantitative", scale: null, axis: null },
          color,
          tooltip: [
            { field: "protocol", type: "nominal", title: "missed with" },
            ...tooltipEntries({ start: `start, ${time.unit}`, end: `end, ${time.unit}` }, "quantitative"),
          ],
        },
      },
      {
        name: HOVER,
        ...beliefs,
        mark: { ...HOVER_MARK, clip: true },
        encoding: { x, y, color, tooltip },
      },
    ],
  });
}

/** Number of ground-truth changes that fit legibly in one window. */
const CHANGES_SHOWN = 70;
/** The same for downsampled lines, so that the omitted points are too narrow to see. */
const DOWNSAMPLED_CHANGES_SHOWN = 400;
/** Selectable window lengths, in addition to the whole run. */
const WINDOWS_S = [
  ...[30, 7, 2, 1].map((days) => 86_400 * days),
  ...[12, 6, 3, 1].map((hours) => 3_600 * hours),
  ...[30, 10, 5, 2, 1].map((minutes) => 60 * minutes),
  ...[30, 10, 5, 2, 1],
];
/** The shortest window is at least the run's duration divided by this. */
const WINDOWS_PER_RUN_MAX = 150;

/** Charts one node's ground truth, estimates and events over time, with selectors for node and window. */
export function estimateChart(result: RunResult, tables: RunTables): Chart | undefined {
  const data = buildEstimateData(
    withQuantitiesAsNodes(tables, result),
    result.durationS,
    chooseTimeUnit(result.durationS),
  );
  if (data.nodes.length === 0 || data.truth.every(({ value }) => value.every((sample) => sample === null)))
    return undefined;
  const node = mostEventfulNode(data);
  const nodeCount = data.nodes.length / (1 + Object.keys(result.otherUnits ?? {}).length);
  const isDownsampled = hasFewerThanSamples(data, tables.nodes, node);
  return {
    id: "belief",
    title: TITLE,
    description: joinSentences(
      "What one node measured (thick line), and the receiver's estimate with each protocol (thin steps).",
      data.events.length > 0
        ? `Shaded: an alarm${data.missed.length > 0 ? "; a cross above it: missed with the protocol of that colour" : ""}.`
        : "",
      nodeCount < result.nodes
        ? `Time series are stored for ${count(nodeCount)} of the ${count(result.nodes)} nodes; only these are listed.`
        : "",
      isDownsampled ? "Lines are downsampled: peaks are kept, as is the estimate at the time of the next point." : "",
      data.isCut ? "Not all alarms are marked." : "",
    ),
    spec: estimateChartSpec(result, data, node, isDownsampled),
    signals: { protocols: Object.keys(result.protocols), node: data.nodes },
    isWide: true,
  };
}

/** The node with the most missed events over all protocols, and then with the most events; the first on ties. */
function mostEventfulNode({ nodes, missed, events }: EstimateData): string {
  const total = (spans: readonly EventSpans[], node: string) =>
    sumBy(spans, (span) => (span.node === node ? span.start.length : 0));
  return nodes.toSorted((a, b) => total(missed, b) - total(missed, a) || total(events, b) - total(events, a))[0];
}

/** With fewer points per sample than this, the downsampling is visible. */
const DOWNSAMPLED_BELOW = 0.9;

function hasFewerThanSamples({ truth }: EstimateData, nodes: RunTables["nodes"], node: string): boolean {
  const points = truth.find((line) => line.node === node)?.t.length ?? 0;
  const samples = nodes.node.reduce(
    (max, name, row) => (name === node || node.startsWith(`${name}: `) ? Math.max(max, nodes.samples[row]) : max),
    0,
  );
  return points < DOWNSAMPLED_BELOW * samples;
}

/** The controls of the time window, which at first is legible and starts after the warm-up, shortly before the first (missed) event. */
function windowParams(data: EstimateData, node: string, result: RunResult, time: TimeUnit, isDownsampled: boolean) {
  const { durationS, warmupS = 0 } = result;
  const { truth, events, missed } = data;
  const changes = truth.find((line) => line.node === node)?.t.length ?? 0;
  const shorter = WINDOWS_S.filter(
    (windowS) => 1.5 * windowS <= durationS && WINDOWS_PER_RUN_MAX * windowS >= durationS,
  );
  const lengthsS = [durationS, ...shorter];
  const max = isDownsampled ? DOWNSAMPLED_CHANGES_SHOWN : CHANGES_SHOWN;
  const spans = lengthsS.map((lengthS) => lengthS / time.seconds);
  const end = spans[0];
  const warmup = warmupS / time.seconds;
  const span = spans.find((span) => span <= end - warmup && (changes * span) / end <= max) ?? spans.at(-1)!;
  const nodeEvents = [...missed, ...events].filter((mark) => mark.node === node);
  const firstOf = (list: readonly EventSpans[]) =>
    Math.min(...list.flatMap(({ start }) => start.filter((at) => at !== null)));
  const firstMiss = firstOf(nodeEvents.filter((event) => "protocol" in event));
  const first = Number.isFinite(firstMiss) ? firstMiss : firstOf(nodeEvents);
  const from = Math.max(warmup, Math.min(end - span, Number.isFinite(first) ? first - span / 4 : 0));
  // One significant digit keeps the slider's value readable.
  const step = roundSignificant(end / 512, 1) ?? 1;
  const begin = roundSignificant(Math.floor(from / step) * step) ?? 0;
  return [
    {
      name: "span",
      value: span,
      bind: { input: "select", options: spans, labels: lengthsS.map(duration), name: "window " },
    },
    { name: "from", value: begin, bind: { input: "range", min: 0, max: end, step, name: "from " } },
  ];
}
