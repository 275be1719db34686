/** Vega-Lite specification of the network map. */

import { medianOf } from "../../../models/base/median.ts";
import { logTicks } from "../../../reports/charts/chart-values.ts";
import { selectParam, vegaLiteSpec, wrappingLegend } from "../../../reports/charts/spec-helpers.ts";
import { COLOUR_RANGE, INK, SOFT_INK } from "../../../reports/charts/theme.ts";
import { type MapData, type MapNode, NUMBERED_MAX } from "./map-data.ts";

/** px. */
const HEIGHT_MIN = 180;
const HEIGHT_MAX = 440;
const LARGE_HEIGHT_MAX = 640;
/** Above this many nodes, the larger height applies. */
const LARGE_NODES = 1_000;
/** Width from which the height is computed. */
const NOMINAL_WIDTH_PX = 640;
const MARGIN_PX = 16;
/** Room for the y axis' ticks and labels. They change once the map is fitted to its width, and would then push the title out of view. */
const Y_LABELS_PX = 44;
/** Keeps a ring visible around the smallest nodes. */
const RING_AREA_PX2 = 200;
/** Share of its part of the map that a node of a large network covers, so that routes show between nodes. Our choice. */
const NODE_COVER = 0.35;
const NODE_AREA_MIN_PX2 = 4;
/** Among few nodes, each covers this share of the way to its neighbour. A small one has no room for its number. Our choices. */
const NUMBERED_NODE = { cover: 0.5, minPx: 4, legiblePx: 9, maxPx: 16 };
/** Colours use a log scale if max ÷ min exceeds this. */
const LOG_SCALE_RATIO = 20;

export function mapSpec(title: string, data: MapData, shadings: readonly NodeValues[]) {
  const corners = data.floors.flatMap(({ x, x2, y2, top }) => [
    { x, y: y2 },
    { x: x2, y: top },
  ]);
  const box = boundingBox([...data.nodes, ...corners]);
  const { x, y } = squareAxes(data, box);
  const isMany = data.nodes.length > NUMBERED_MAX;
  const areaPerNodePx2 = `${(box.width * box.height) / data.nodes.length} / pow(${unitsPerPx(box)}, 2)`;
  const sizeMax = Math.max(70, 30_000 / data.nodes.length);
  const diameterPx = isMany ? "" : numberedDiameterPx(data.nodes, box);
  const size = isMany
    ? `clamp(${NODE_COVER} * ${areaPerNodePx2}, ${NODE_AREA_MIN_PX2}, ${sizeMax})`
    : `pow(${diameterPx}, 2)`;
  // A full outline would hide the colour of a small node.
  const outlinePx = isMany ? 0.15 : 1;
  const { nodes } = data;
  const protocols = shadings.map(({ protocol }) => protocol);
  // Columns take a third of the space of rows.
  const fields = ["node", "x", "y", "isGateway"] as const;
  const columns = Object.fromEntries(fields.map((field) => [field, nodes.map((node) => node[field])]));
  const heightMax = nodes.length > LARGE_NODES || data.floors.length > 0 ? LARGE_HEIGHT_MAX : HEIGHT_MAX;
  const ofProtocol = { filter: "datum.protocol === protocol" };
  const lookUpNode = fields.map((field) => ({ calculate: `nodes.${field}[datum.index]`, as: field }));
  const endsOf = (links: MapData["links"]) => ({ from: links.map(([from]) => from), to: links.map(([, to]) => to) });
  const linkLayer = (values: readonly object[], filters: readonly object[], mark: object) => ({
    data: { values },
    transform: [
      ...filters,
      { flatten: ["from", "to"] },
      ...["x", "y"].flatMap((axis) => [
        { calculate: `nodes.${axis}[datum.from]`, as: axis },
        { calculate: `nodes.${axis}[datum.to]`, as: `${axis}2` },
      ]),
    ],
    mark: { type: "rule", color: SOFT_INK, ...mark },
    encoding: { x, y, x2: { field: "x2" }, y2: { field: "y2" } },
  });
  const panels = [
    {
      data: { values: data.floors },
      mark: { type: "rect", fill: null, stroke: SOFT_INK, strokeOpacity: 0.5, tooltip: null },
      encoding: { x, y, x2: { field: "x2" }, y2: { field: "y2" } },
    },
    {
      data: { values: data.floors },
      transform: [{ calculate: "'floor ' + datum.floor", as: "label" }],
      mark: { type: "text", align: "left", baseline: "bottom", dy: -2, color: INK, tooltip: null },
      encoding: { x, y, text: { field: "label", type: "nominal" } },
    },
  ];
  const hopCounts = {
    transform: [{ filter: "datum.hops > 0" }],
    mark: {
      type: "text",
      fontSize: { expr: `min(10, ${diameterPx} - 2)` },
      opacity: { expr: `${diameterPx} < ${NUMBERED_NODE.legiblePx} ? 0 : 1` },
      fontWeight: "bold",
      color: "#16181d",
    },
    encoding: { text: { field: "hops", type: "quantitative" } },
  };
  const symbols = {
    mark: {
      type: "point",
      filled: true,
      size: { expr: size },
      opacity: 1,
      strokeWidth: outlinePx,
      stroke: INK,
      invalid: "show",
    },
    encoding: {
      shape: {
        field: "role",
        type: "nominal",
        scale: { domain: ["node", "gateway"], range: ["circle", "square"] },
        legend: null,
      },
      ...(data.shade === undefined ? {} : { fill: fillEncoding(data, shadings) }),
    },
  };
  const firstToDie = {
    data: { values: data.firstToDie },
    transform: [ofProtocol],
    mark: {
      type: "point",
      fill: null,
      size: { expr: `2 * ${size} + ${RING_AREA_PX2}` },
      opacity: 1,
      strokeWidth: 2.5,
      stroke: INK,
    },
    encoding: { x, y, tooltip: [{ field: "node", type: "nominal", title: "first to die" }] },
  };
  return vegaLiteSpec({
    title,
    height: Math.round(
      Math.min(heightMax, Math.max(HEIGHT_MIN, (NOMINAL_WIDTH_PX * box.height) / Math.max(1e-9, box.width))),
    ),
    params: [selectParam("protocol", "protocol ", protocols), { name: "nodes", value: columns }],
    layer: [
      ...(data.floors.length > 0 ? panels : []),
      linkLayer([endsOf(data.links)], [], { strokeWidth: 0.75, strokeOpacity: 0.2 }),
      linkLayer(
        data.routes.map(({ protocol, links }) => ({ protocol, ...endsOf(links) })),
        [ofProtocol],
        isMany ? { strokeWidth: 1, strokeOpacity: 0.3 } : { strokeWidth: 2, strokeOpacity: 0.75 },
      ),
      {
        data: { values: [...shadings] },
        transform: [
          ofProtocol,
          { flatten: ["index", "hops", "shade", "transmissions", "energyJ", "missed"] },
          ...lookUpNode,
          { calculate: "datum.isGateway ? 'gateway' : 'node'", as: "role" },
        ],
        // A node's number covers its centre, so it has the node's tooltip too.
        encoding: { x, y, tooltip: tooltipFields(data) },
        layer: data.hasHopCounts ? [symbols, hopCounts] : [symbols],
      },
      ...(data.firstToDie.length === 0 ? [] : [firstToDie]),
    ],
  });
}

/** Vega expression for the diameter of a few nodes, which follows their median distance at the chart's width. */
function numberedDiameterPx(nodes: readonly MapNode[], box: BoundingBox): string {
  const { cover, minPx, maxPx } = NUMBERED_NODE;
  const toNearest = ({ x, y }: MapNode): number =>
    Math.min(box.width + box.height, ...nodes.map((other) => Math.hypot(other.x - x, other.y - y) || Infinity));
  return `clamp(${cover * medianOf(nodes.map(toNearest))} / ${unitsPerPx(box)}, ${minPx}, ${maxPx})`;
}

/** Nodes without a value, such as gateways, get the theme's default colour. */
function fillEncoding({ shade }: MapData, shadings: readonly NodeValues[]) {
  const values = shadings.flatMap((shading) => shading.shade.filter((value) => value !== null));
  const min = values.reduce((a, b) => Math.min(a, b), Number.POSITIVE_INFINITY);
  const max = values.reduce((a, b) => Math.max(a, b), Number.NEGATIVE_INFINITY);
  const isLog = shade!.column !== "settledDeliveryRatio" && min > 0 && max > LOG_SCALE_RATIO * min;
  // Shared by all protocols, so that colours are comparable.
  const domain = min < max ? [min, max] : [min - Math.abs(min) / 2 - 1e-9, min + Math.abs(min) / 2 + 1e-9];
  const range =
    shade!.column === "energyJ" ? { range: COLOUR_RANGE.ramp, reverse: true } : { range: COLOUR_RANGE.ramp };
  // Without a precision, labels get the digits that tell the ticks apart.
  const format = { format: shade!.isShare ? "~%" : isLog ? ",.3~r" : ",f" };
  const ticks = isLog ? { values: [...logTicks([min, max])] } : {};
  // No legend if all values are equal.
  const legend =
    min === max
      ? null
      : wrappingLegend([], { title: shade!.title, gradientLength: 180, columns: undefined, ...format, ...ticks });
  return {
    field: "shade",
    type: "quantitative",
    scale: { type: isLog ? "log" : "linear", domain, nice: false, zero: false, interpolate: "lab", ...range },
    legend,
  };
}

function tooltipFields({ shade }: MapData) {
  const fields = [
    { field: "node", type: "nominal", title: "node" },
    { field: "hops", type: "quantitative", title: "hops to gateway" },
    { field: "transmissions", type: "quantitative", format: ",", title: "messages originated" },
    { field: "energyJ", type: "quantitative", format: ".4~r", title: "energy, J" },
    { field: "missed", type: "quantitative", format: ",", title: "events missed" },
  ];
  if (shade !== undefined && shade.column !== "energyJ")
    fields.push({ field: "shade", type: "quantitative", format: shade.isShare ? ".4~%" : ".4~r", title: shade.title });
  // A figure that a node lacks would be printed as "null".
  return fields.map((entry) => (entry.type === "quantitative" ? { ...entry, filter: { valid: true } } : entry));
}

function boundingBox(nodes: readonly Pick<MapNode, "x" | "y">[]) {
  const range = (values: readonly number[]) => {
    const min = values.reduce((a, b) => Math.min(a, b));
    const max = values.reduce((a, b) => Math.max(a, b));
    return { centre: (min + max) / 2, length: max - min };
  };
  const x = range(nodes.map((node) => node.x));
  const y = range(nodes.map((node) => node.y));
  const least = Math.max(x.length, y.length, 1e-9) / 50;
  return { centreX: x.centre, centreY: y.centre, width: Math.max(x.length, least), height: Math.max(y.length, least) };
}

type BoundingBox = ReturnType<typeof boundingBox>;

/** Vega expression for the map's scale. */
function unitsPerPx({ width, height }: BoundingBox): string {
  return `max(${width} / max(1, width - ${2 * MARGIN_PX}), ${height} / max(1, height - ${2 * MARGIN_PX}))`;
}

/** Axes with equal scale at any chart width. */
function squareAxes({ hasPositions, floors }: MapData, box: BoundingBox) {
  const { centreX, centreY } = box;
  const perPx = unitsPerPx(box);
  const encoding = (field: string, centre: number, length: string, tickPx: number, minExtent = 0) => ({
    field,
    type: "quantitative",
    title: `${field}, m`,
    scale: {
      zero: false,
      nice: false,
      domain: ["-", "+"].map((sign) => ({ expr: `${centre} ${sign} ${perPx} * ${length} / 2` })),
    },
    axis:
      hasPositions && floors.length === 0
        ? { grid: false, tickCount: { expr: `max(2, floor(${length} / ${tickPx}))` }, format: ",~f", minExtent }
        : null,
  });
  return { x: encoding("x", centreX, "width", 80), y: encoding("y", centreY, "height", 60, Y_LABELS_PX) };
}

/** One protocol's per-node results, as columns; `index` refers to the map's nodes. */
export interface NodeValues {
  readonly protocol: string;
  readonly index: readonly number[];
  readonly hops: readonly (number | null)[];
  readonly shade: readonly (number | null)[];
  readonly transmissions: readonly (number | null)[];
  readonly energyJ: readonly (number | null)[];
  readonly missed: readonly (number | null)[];
}
