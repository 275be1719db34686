/** Data of the network map: node positions, links, and per-node results of each protocol. */

import { groupRowIndices, roundSignificant } from "../../../reports/charts/chart-values.ts";
import { layOutFloors } from "../../../reports/charts/floor-layout.ts";
import { ringLayout } from "../../../reports/charts/ring-layout.ts";
import type { RunResult } from "../../run/result/result.ts";
import type { RunTables } from "../../run/tables/table-schemas.ts";
import { isFollowed } from "../conclusion/life-notes.ts";
import { chooseLifetimeUnit, rowsByLifetime } from "./lifetimes.ts";

/** Without gateways. More nodes cannot be distinguished on a map. */
const NODES_MAX = 10_000;
/** With more nodes, routes are too short to see. Our choice. */
const ROUTED_NODES_MAX = 3_000;
/** With more links, only the routing tree is drawn. */
const LINKS_MAX = 1_500;
/** Maximum number of nodes for which hop counts are shown. */
export const NUMBERED_MAX = 150;

export type MapData = NonNullable<ReturnType<typeof buildMapData>>;
export type MapNode = MapData["nodes"][number];

/** Coordinates are in m, or in hops for the ring layout. Links are pairs of node indices; `routes` has each protocol's routing tree. */
export function buildMapData({ nodes, links, positions: tracks }: RunTables, results: RunResult["protocols"] = {}) {
  // Positions and links are those of time 0, which the routes at the end do not fit if nodes move.
  const hasMovement = tracks.node.length > 0;
  const byProtocol = groupRowIndices(nodes.protocol);
  const first = [...byProtocol.values()][0];
  if (first === undefined) return undefined;
  const firstToDie = new Map(
    [...rowsByLifetime(nodes)].map(([protocol, rows]) => [
      protocol,
      results[protocol]?.firstBattery?.node ?? findFirstToDie(nodes, rows),
    ]),
  );
  const marked = new Set(firstToDie.values());
  const drawn = subsampleNodes(nodes, first, marked);
  const hasPositions = drawn.every((row) => Number.isFinite(nodes.xM[row]) && Number.isFinite(nodes.yM[row]));
  const positions = hasPositions ? undefined : ringPositions(nodes, links, drawn);
  const points = drawn.map((row) => ({ x: nodes.xM[row], y: nodes.yM[row] }));
  const floors = layOutFloors(hasPositions ? drawn.map((row) => nodes.floor[row]) : [], points);
  const mapNodes = drawn.map((row) => {
    const { shiftX = 0, shiftY = 0 } = floors.find(({ floor }) => floor === nodes.floor[row]) ?? {};
    const position = positions?.get(nodes.node[row]) ?? { x: nodes.xM[row] + shiftX, y: nodes.yM[row] + shiftY };
    return {
      node: nodes.node[row],
      x: roundSignificant(position.x) ?? 0,
      y: roundSignificant(position.y) ?? 0,
      isGateway: nodes.isGateway[row] === 1,
    };
  });
  const indices = new Map(mapNodes.map(({ node }, index) => [node, index]));
  const all = uniqueLinks(
    links.from.map((from, row) => [from, links.to[row]]),
    indices,
  );
  const floods = (protocol: string) => results[protocol]?.routing === "broadcast";
  const routed = [...byProtocol].filter(([protocol]) => !floods(protocol));
  const treeOf = (rows: readonly number[]): NamedLink[] => rows.map((row) => [nodes.node[row], nodes.parent[row]]);
  const routes = (hasMovement || mapNodes.length > ROUTED_NODES_MAX ? [] : routed)
    .map(([protocol, rows]) => ({ protocol, links: uniqueLinks(treeOf(rows), indices) }))
    .filter((tree) => tree.links.length > 0);
  // The table of a large, dense network has only the routes' links, which must not pass for all links.
  const isTreeOnly = first.length > NUMBERED_MAX && !links.isRoute.includes(0);
  const isCrowded = isTreeOnly || all.length > LINKS_MAX;
  const hasOtherLinks = routes.length < byProtocol.size || routes.some((tree) => tree.links.length < all.length);
  const isRoutable = !hasMovement && first.some((row) => nodes.isGateway[row] === 1);
  return {
    nodes: mapNodes,
    /** One panel for each floor; none if all nodes are on one. */
    floors,
    /** The node whose battery runs out first, for each protocol that has one. */
    firstToDie: [...firstToDie].flatMap(([protocol, name]) =>
      mapNodes.filter(({ node }) => node === name).map(({ node, x, y }) => ({ protocol, node, x, y })),
    ),
    routes,
    /** Whether a routed protocol's routes were not stored. */
    lacksRoutes: routed.some(([, rows]) => rows.every((row) => nodes.parent[row] === "")),
    hasFlood: [...byProtocol.keys()].some(floods),
    /** All links, which are drawn under the routes; none if they are too many, or if the routes cover them. */
    links: isCrowded || !hasOtherLinks ? [] : all,
    hasHopCounts: !hasMovement && mapNodes.length <= NUMBERED_MAX && nodes.hopsToGateway.some((hops) => hops > 0),
    shade: chooseColourMetric(
      nodes,
      Object.values(results).some(({ metrics }) => isFollowed(metrics)),
    ),
    hasPositions,
    hasMovement,
    /** Without gateways. */
    totalNodes: first.filter((row) => nodes.isGateway[row] !== 1).length,
    /** For each protocol, drawn or not; 0 if there is no gateway, or if nodes move. */
    unroutedNodes: [...byProtocol.values()].map(
      (rows) => rows.filter((row) => isRoutable && Number.isNaN(nodes.hopsToGateway[row])).length,
    ),
    areLinksLeftOut: isCrowded && hasOtherLinks && all.length > 0,
    /** Table rows by protocol and node index; `undefined` if a protocol lacks the node. */
    rows: new Map([...byProtocol].map(([protocol, rows]) => [protocol, rowsInNodeOrder(nodes.node, rows, indices)])),
  };
}

/** For results without `firstBattery`, the node with the shortest lifetime; `undefined` if there is none, or a tie, as at the shelf life. */
function findFirstToDie(
  { node, lifeDays }: RunTables["nodes"],
  [first, second]: readonly number[],
): string | undefined {
  return first === undefined || lifeDays[first] === lifeDays[second] ? undefined : node[first];
}

/** Keeps the gateways, the marked nodes and an evenly spaced sample of the others. */
function subsampleNodes(
  { node, isGateway }: RunTables["nodes"],
  rows: readonly number[],
  marked: ReadonlySet<string | undefined>,
): readonly number[] {
  const isKept = (row: number) => isGateway[row] === 1 || marked.has(node[row]);
  const others = rows.filter((row) => !isKept(row));
  const room = NODES_MAX - rows.filter((row) => isGateway[row] !== 1 && isKept(row)).length;
  if (others.length <= room) return rows;
  const chosen = new Set(Array.from({ length: room }, (_, i) => others[Math.floor((i * others.length) / room)]));
  return rows.filter((row) => isKept(row) || chosen.has(row));
}

function ringPositions(nodes: RunTables["nodes"], links: RunTables["links"], rows: readonly number[]) {
  const drawn = new Set(rows.map((row) => nodes.node[row]));
  const routes = markedRoutes(links).filter(([from, to]) => drawn.has(from) && drawn.has(to));
  const placed = rows.map((row) => ({ name: nodes.node[row], hops: nodes.hopsToGateway[row] }));
  return ringLayout(placed, routes);
}

type NamedLink = readonly [from: string, to: string];

/** The first protocol's routes, in both directions. */
function markedRoutes({ from, to, isRoute }: RunTables["links"]): NamedLink[] {
  return from.flatMap((name, row) => (isRoute[row] === 1 ? [[name, to[row]] as const] : []));
}

/** Each pair of drawn neighbours once, regardless of direction. */
function uniqueLinks(links: readonly NamedLink[], indices: ReadonlyMap<string, number>) {
  const pairs = new Map<number, readonly [number, number]>();
  for (const [from, to] of links) {
    const a = indices.get(from);
    const b = indices.get(to);
    if (a !== undefined && b !== undefined && a !== b)
      pairs.set(Math.min(a, b) * indices.size + Math.max(a, b), [a, b]);
  }
  return [...pairs.values()];
}

/** The quantity that the colours of the nodes show. */
interface Shade {
  readonly column: "batteryLeft" | "lifeDays" | "energyJ" | "settledDeliveryRatio";
  readonly title: string;
  readonly unitDays?: number;
  readonly isShare?: true;
}

/** Smallest difference in a share that is worth colouring. */
const VISIBLE_SHARE = 0.02;

/** Whether any two of some shares differ enough to colour them. */
export function differVisibly(shares: Float64Array): boolean {
  const known = shares.filter(Number.isFinite);
  const max = known.reduce((a, b) => Math.max(a, b), 0);
  return known.some((share) => max - share >= VISIBLE_SHARE);
}

/** The quantity that nodes are coloured by: remaining charge if it differs visibly and the life was not followed, otherwise lifetime, otherwise energy used. */
function chooseColourMetric(nodes: RunTables["nodes"], isLifeFollowed: boolean): Shade | undefined {
  if (!isLifeFollowed && differVisibly(nodes.batteryLeft))
    return { column: "batteryLeft", title: "battery left at the end", isShare: true };
  const longestDays = nodes.lifeDays.filter(Number.isFinite).reduce((a, b) => Math.max(a, b), 0);
  const { unit, days } = chooseLifetimeUnit(nodes);
  if (longestDays > 0) return { column: "lifeDays", title: `lifetime, ${unit}`, unitDays: days };
  return nodes.sleepJ.some(Number.isFinite) ? { column: "energyJ", title: "energy, J" } : undefined;
}

function rowsInNodeOrder(names: readonly string[], rows: readonly number[], indices: ReadonlyMap<string, number>) {
  const ordered = new Array<number | undefined>(indices.size).fill(undefined);
  for (const row of rows) {
    const index = indices.get(names[row]);
    if (index !== undefined) ordered[index] = row;
  }
  return ordered;
}
