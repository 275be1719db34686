/** Inputs of the Vega-Lite specification that plots ground truth against estimates. */
import type { EstimateData } from "./belief-data.ts";
import {
  SELECTED_PROTOCOLS_FILTER,
  protocolColourEncoding,
  protocolDashEncoding,
  HOVER,
  HOVER_MARK,
  type ProtocolStyles,
  protocolLegend,
  protocolsParam,
  vegaLiteSpec,
  tooltipEntries,
} from "./parts.ts";
import { INK, SOFT_INK } from "./theme.ts";
import { roundSignificant, type TimeUnit } from "./values.ts";

export interface EstimateView {
  readonly title: string;
  readonly protocols: ProtocolStyles;
  readonly data: EstimateData;
  /** The initially selected node. */
  readonly node: string;
  readonly time: TimeUnit;
  /** Unit of the values, if known. */
  readonly unit: string | null;
  /** End of the run, and the initial time window, in `time` units. */
  readonly end: number;
  readonly from: number;
  readonly span: number;
  /** Selectable window lengths, in `time` units, and their labels. */
  readonly spans: readonly number[];
  readonly lengths: readonly string[];
}

const HEIGHT_PX = 300;
/** Height of each protocol's row of missed-event markers. */
const MISSED_ROW_PX = 10;
const NODE_FILTER = { filter: "datum.node === node" } as const;

export function estimateChartSpec(view: EstimateView) {
  const { title, protocols, data, time, unit } = view;
  const names = Object.keys(protocols);
  const rows = data.missed.length > 0 ? names.length * MISSED_ROW_PX + 4 : 0;
  const missed = data.missed.map((one) => ({ ...one, row: names.indexOf(one.protocol) * MISSED_ROW_PX + MISSED_ROW_PX / 2 }));
  const x = {
    field: "t",
    type: "quantitative",
    title: `time, ${time.unit} (thick: ground truth; shaded: alarm; ×: missed)`,
    scale: {
      domain: [{ expr: "from" }, { expr: `min(${view.end}, from + span)` }],
      nice: false,
      zero: false,
    },
    axis: { grid: false, format: "~r", tickCount: { expr: "max(2, floor(width / 80))" } },
  };
  const y = {
    field: "value",
    type: "quantitative",
    title: unit === null ? "value" : `value, ${unit}`,
    scale: { zero: false, range: [{ expr: "height" }, rows] },
    axis: { tickCount: 5, format: ",~r" },
  };
  const beliefs = { data: { name: "beliefs" }, transform: [NODE_FILTER, SELECTED_PROTOCOLS_FILTER, { flatten: ["t", "value"] }] };
  const legend = protocolLegend(protocols, { symbolType: "stroke", symbolOpacity: 1 });
  const line = { type: "line", interpolate: "step-after", clip: true };
  return vegaLiteSpec({
    title,
    height: HEIGHT_PX,
    params: controlParams(view),
    datasets: { beliefs: [...data.beliefs] },
    layer: [
      {
        data: { values: [...data.events] },
        transform: [NODE_FILTER, { flatten: ["start", "end"] }, ...clipToWindow(view)],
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
        encoding: { x, y, color: protocolColourEncoding(protocols, legend), strokeDash: protocolDashEncoding(protocols) },
      },
      {
        data: { values: missed },
        transform: [NODE_FILTER, SELECTED_PROTOCOLS_FILTER, { flatten: ["start", "end"] }, ...clipToWindow(view)],
        mark: { type: "text", text: "×", fontSize: 15, fontWeight: "bold", clip: true },
        encoding: {
          x: { ...x, field: "left" },
          y: { field: "row", type: "quantitative", scale: null, axis: null },
          color: protocolColourEncoding(protocols, legend),
          tooltip: [
            { field: "protocol", type: "nominal", title: "missed with" },
            ...tooltipEntries({ start: `begin, ${time.unit}`, end: `end, ${time.unit}` }, "quantitative"),
          ],
        },
      },
      {
        name: HOVER,
        ...beliefs,
        mark: { ...HOVER_MARK, clip: true },
        encoding: { x, y, color: protocolColourEncoding(protocols, legend), tooltip: tooltipFields(view) },
      },
    ],
  });
}

/** Keeps the spans that overlap the visible window, and clips them to it. */
function clipToWindow({ end }: EstimateView) {
  const last = `min(${end}, from + span)`;
  return [
    { filter: `datum.end >= from && datum.start <= ${last}` },
    { calculate: "max(datum.start, from)", as: "left" },
    { calculate: `min(datum.end, ${last})`, as: "right" },
  ];
}

function tooltipFields({ time, unit }: EstimateView) {
  return [
    { field: "protocol", type: "nominal", title: "believed with" },
    { field: "value", type: "quantitative", format: ".4~r", title: unit === null ? "value" : `value, ${unit}` },
    { field: "t", type: "quantitative", format: ".5~r", title: `from, ${time.unit}` },
  ];
}

function controlParams({ protocols, data, node, end, from, span, spans, lengths }: EstimateView) {
  // One significant digit keeps the slider's value readable.
  const step = roundSignificant(end / 512, 1) ?? 1;
  const begin = roundSignificant(Math.floor(from / step) * step) ?? 0;
  return [
    protocolsParam(Object.keys(protocols)),
    { name: "node", value: node, bind: { input: "select", options: [...data.nodes], name: "node " } },
    {
      name: "span",
      value: span,
      bind: { input: "select", options: [...spans], labels: [...lengths], name: "window " },
    },
    { name: "from", value: begin, bind: { input: "range", min: 0, max: end, step, name: "from " } },
  ];
}
