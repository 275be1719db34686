/** Inputs of the Vega-Lite specification that plots ground truth against estimates. */
import type { BeliefData } from "./belief-data.ts";
import {
  CHOSEN,
  colourOf,
  dashOf,
  HOVER,
  HOVER_MARK,
  type Kinds,
  protocolLegend,
  protocolsParam,
  specOf,
  tips,
} from "./parts.ts";
import { INK, SOFT_INK } from "./theme.ts";
import { rounded, type TimeUnit } from "./values.ts";

export interface BeliefView {
  readonly title: string;
  readonly protocols: Kinds;
  readonly data: BeliefData;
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

const HEIGHT = 300;
/** Height of each protocol's row of missed-event markers. */
const ROW = 10;
const OF_NODE = { filter: "datum.node === node" } as const;

export function beliefSpec(view: BeliefView) {
  const { title, protocols, data, time, unit } = view;
  const names = Object.keys(protocols);
  const rows = data.missed.length > 0 ? names.length * ROW + 4 : 0;
  const missed = data.missed.map((one) => ({ ...one, row: names.indexOf(one.protocol) * ROW + ROW / 2 }));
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
  const beliefs = { data: { name: "beliefs" }, transform: [OF_NODE, CHOSEN, { flatten: ["t", "value"] }] };
  const legend = protocolLegend(protocols, { symbolType: "stroke", symbolOpacity: 1 });
  const line = { type: "line", interpolate: "step-after", clip: true };
  return specOf({
    title,
    height: HEIGHT,
    params: paramsOf(view),
    datasets: { beliefs: [...data.beliefs] },
    layer: [
      {
        data: { values: [...data.events] },
        transform: [OF_NODE, { flatten: ["start", "end"] }, ...inWindow(view)],
        mark: { type: "rect", clip: true, color: SOFT_INK, fillOpacity: 0.2 },
        encoding: { x: { ...x, field: "left" }, x2: { field: "right" } },
      },
      {
        data: { values: [...data.truth] },
        transform: [OF_NODE, { flatten: ["t", "value"] }],
        mark: { ...line, color: INK, strokeWidth: 4, strokeOpacity: 0.35 },
        encoding: { x, y },
      },
      {
        ...beliefs,
        mark: { ...line, strokeWidth: 1.5 },
        encoding: { x, y, color: colourOf(protocols, legend), strokeDash: dashOf(protocols) },
      },
      {
        data: { values: missed },
        transform: [OF_NODE, CHOSEN, { flatten: ["start", "end"] }, ...inWindow(view)],
        mark: { type: "text", text: "×", fontSize: 15, fontWeight: "bold", clip: true },
        encoding: {
          x: { ...x, field: "left" },
          y: { field: "row", type: "quantitative", scale: null, axis: null },
          color: colourOf(protocols, legend),
          tooltip: [
            { field: "protocol", type: "nominal", title: "missed with" },
            ...tips({ start: `begin, ${time.unit}`, end: `end, ${time.unit}` }, "quantitative"),
          ],
        },
      },
      {
        name: HOVER,
        ...beliefs,
        mark: { ...HOVER_MARK, clip: true },
        encoding: { x, y, color: colourOf(protocols, legend), tooltip: tooltipOf(view) },
      },
    ],
  });
}

/** Keeps the spans that overlap the visible window, and clips them to it. */
function inWindow({ end }: BeliefView) {
  const last = `min(${end}, from + span)`;
  return [
    { filter: `datum.end >= from && datum.start <= ${last}` },
    { calculate: "max(datum.start, from)", as: "left" },
    { calculate: `min(datum.end, ${last})`, as: "right" },
  ];
}

function tooltipOf({ time, unit }: BeliefView) {
  return [
    { field: "protocol", type: "nominal", title: "believed with" },
    { field: "value", type: "quantitative", format: ".4~r", title: unit === null ? "value" : `value, ${unit}` },
    { field: "t", type: "quantitative", format: ".5~r", title: `from, ${time.unit}` },
  ];
}

function paramsOf({ protocols, data, node, end, from, span, spans, lengths }: BeliefView) {
  // One significant digit keeps the slider's value readable.
  const step = rounded(end / 512, 1) ?? 1;
  const begin = rounded(Math.floor(from / step) * step) ?? 0;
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
