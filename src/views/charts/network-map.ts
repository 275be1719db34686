/** Network map: node positions, links, hop counts, and battery state or PDR. */

import { count } from "../../../models/base/number-format.ts";
import { capital } from "../../../models/base/text-format.ts";
import type { Chart } from "../../../reports/charts/chart.ts";
import { joinSentences, orZero, roundSignificant } from "../../../reports/charts/chart-values.ts";
import type { RunResult } from "../../run/result/result.ts";
import type { RunTables } from "../../run/tables/table-schemas.ts";
import { DAYS_PER_YEAR, ignoresBatteries, LIFE_HORIZON_YEARS } from "../../study/conclusion/index.ts";
import { runAsStudy } from "../../study/single-run-study.ts";
import { buildMapData, differVisibly, type MapData } from "./map-data.ts";
import { mapSpec, type NodeValues } from "./network-map-spec.ts";

/** Builds the network map, which shows one protocol at a time. */
export function mapChart(result: RunResult, tables: RunTables): Chart | undefined {
  const data = buildMapData(tables, result.protocols);
  const unshaded = data && ignoresBatteries(runAsStudy(result)) && { firstToDie: [], shade: undefined };
  const chart = data && drawMap({ id: "map", title: "Network map" }, { ...data, ...unshaded }, result, tables);
  return chart && { ...chart, isTrivial: result.nodes === 1 };
}

/** Builds the same map with the nodes coloured by their PDR, if they differ in it. */
export function deliveryMapChart(result: RunResult, tables: RunTables): Chart | undefined {
  if (!differVisibly(tables.nodes.settledDeliveryRatio)) return undefined;
  const data: MapData = {
    ...buildMapData(tables, result.protocols)!,
    firstToDie: [],
    shade: { column: "settledDeliveryRatio", title: "PDR", isShare: true },
  };
  return drawMap({ id: "delivery-map", title: "PDR by node" }, data, result, tables);
}

function drawMap(
  head: Pick<Chart, "id" | "title">,
  data: MapData,
  result: RunResult,
  tables: RunTables,
): Chart | undefined {
  if (data.nodes.length < 2) return undefined;
  const protocols = Object.keys(result.protocols).filter((protocol) => data.rows.has(protocol));
  if (protocols.length === 0) return undefined;
  const drawn = data.nodes.filter(({ isGateway }) => !isGateway).length;
  const sample = drawn < data.totalNodes ? `a sample of ${count(drawn)} of ${count(data.totalNodes)} nodes` : undefined;
  const title = `${head.title}${data.hasMovement ? " at time 0" : ""}${sample === undefined ? "" : `: ${sample}`}`;
  const shadings = protocols.map((protocol) => collectNodeValues(tables.nodes, data, protocol));
  return {
    id: head.id,
    title,
    description: joinSentences(
      describeMarks(data, sample),
      describeColours(data, shadings, tables.nodes),
      describeLimits(data),
    ),
    spec: mapSpec(title, data, shadings),
    signals: { protocol: protocols },
    isWide: true,
  };
}

/** Joins the clauses that apply into one sentence, since a figure's caption has at most three. */
function sentenceOf(...clauses: readonly (string | false)[]): string {
  const text = clauses.filter((clause) => clause !== false).join("; ");
  return text && `${capital(text)}.`;
}

function describeMarks(
  { nodes, routes, links, hasHopCounts, lacksRoutes, hasFlood, floors }: MapData,
  sample: string | undefined,
): string {
  const gateways = nodes.filter(({ isGateway }) => isGateway).length;
  const routeLines = links.length > 0 ? "thick lines" : "lines";
  const exception = lacksRoutes ? ", as far as the run has stored them" : hasFlood ? ", of which a flood has none" : "";
  return sentenceOf(
    floors.length > 0 && `each frame is a floor, and is ${count(Math.round(floors[0].x2 - floors[0].x))} m wide`,
    sample === undefined
      ? "each circle is a node"
      : `the circles are ${sample}, even by index, so gaps are not dead nodes`,
    gateways > 0 && (gateways === 1 ? "the square is the gateway" : "squares are gateways"),
    routes.length > 0 && `${routeLines} are routes${exception}`,
    links.length > 0 && (routes.length > 0 ? "thin lines are other links" : "lines are links"),
    hasHopCounts && `numbers are hop counts${hasFlood ? " along a routing tree" : ""}`,
  );
}

function describeColours(
  { shade, firstToDie }: MapData,
  shadings: readonly NodeValues[],
  nodes: RunTables["nodes"],
): string {
  if (shade === undefined) return "";
  const isVaried = new Set(shadings.flatMap((shading) => shading.shade.filter((value) => value !== null))).size > 1;
  const quantity = shade.title.split(",")[0];
  return sentenceOf(
    isVaried
      ? `colours show ${quantity}${shadings.length > 1 ? " with one protocol" : ""}, and orange nodes fare worst`
      : `the coloured nodes do not differ in ${quantity}`,
    firstToDie.length > 0 && "the ring marks the first node to die",
    describeGrey(shade, nodes),
  );
}

function describeGrey({ column }: NonNullable<MapData["shade"]>, nodes: RunTables["nodes"]): string | false {
  if (column === "settledDeliveryRatio") return nodes[column].some(Number.isNaN) && "grey nodes have no messages";
  if (column === "lifeDays" && hasUnknownLifetimes(nodes))
    return "grey nodes have no lifetime: they are mains-powered, never run empty, or were kept down by faults";
  return hasNodesOnMains(nodes) && "grey nodes are mains-powered";
}

function describeLimits({ nodes, routes, hasPositions, unroutedNodes, areLinksLeftOut, hasMovement }: MapData): string {
  const unrouted = Math.max(...unroutedNodes);
  const bound = unroutedNodes.some((node) => node < unrouted) ? "depending on the protocol, up to " : "";
  return sentenceOf(
    hasMovement && "nodes move, so positions and links are those of time 0, and routes are left out",
    !hasPositions && "without positions, nodes are placed on rings by hop count",
    !nodes.some(({ isGateway }) => isGateway) && "there is no gateway to route to",
    unrouted > 0 && `${bound}${count(unrouted)} ${unrouted === 1 ? "node has" : "nodes have"} no route`,
    areLinksLeftOut && `${routes.length > 0 ? "the other links" : "links"} are too many to draw`,
  );
}

function collectNodeValues(
  nodes: RunTables["nodes"],
  { rows, shade, hasMovement }: MapData,
  protocol: string,
): NodeValues {
  const protocolRows = rows.get(protocol)!;
  const index = protocolRows.flatMap((row, i) => (row === undefined ? [] : [i]));
  const mapColumn = (value: (row: number) => number) => index.map((i) => roundSignificant(value(protocolRows[i]!)));
  const awake = [nodes.cpuJ, nodes.transmitJ, nodes.receiveJ, nodes.idleListeningJ, nodes.partsJ];
  const energyJ = (row: number) => awake.reduce((sum, column) => sum + orZero(column[row]), nodes.sleepJ[row]);
  const column = shade?.column ?? "energyJ";
  const unitDays = shade?.unitDays ?? DAYS_PER_YEAR;
  const life = (row: number) => Math.min(nodes.lifeDays[row], LIFE_HORIZON_YEARS * DAYS_PER_YEAR) / unitDays;
  const value = column === "lifeDays" ? life : column === "energyJ" ? energyJ : (row: number) => nodes[column][row];
  return {
    protocol,
    index,
    hops: mapColumn((row) => (hasMovement ? Number.NaN : nodes.hopsToGateway[row])),
    shade: mapColumn(value),
    transmissions: mapColumn((row) => nodes.transmissions[row]),
    energyJ: mapColumn(energyJ),
    missed: mapColumn((row) => nodes.missedEvents[row]),
  };
}

function hasUnknownLifetimes({ lifeDays, batteryLeft }: RunTables["nodes"]): boolean {
  return lifeDays.some((days, row) => Number.isNaN(days) && !Number.isNaN(batteryLeft[row]));
}

/** Mains-powered nodes have no charge value. */
function hasNodesOnMains({ isGateway, batteryLeft }: RunTables["nodes"]): boolean {
  return batteryLeft.some((left, row) => Number.isNaN(left) && isGateway[row] !== 1);
}
