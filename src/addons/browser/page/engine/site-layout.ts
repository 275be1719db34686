/** Extracts node positions, roles, links and faults from a built world, for the animation. */

import type { Board } from "../../../../../models/board/board.ts";
import { boardCatalogue } from "../../../../../models/board/catalogue.ts";
import { floorOf } from "../../../../../models/placement/floors.ts";
import { hopDistances } from "../../../../../models/topology/graph.ts";
import { ringLayout } from "../../../../../reports/charts/ring-layout.ts";
import { namedProtocols } from "../../../../../reports/protocol-names.ts";
import { faultsOfKind, isPowerFault, type WorldFault } from "../../../../../sim/faults/fault.ts";
import type { Medium } from "../../../../../sim/net/medium.ts";
import { createMedium } from "../../../../../sim/radio/medium-factory.ts";
import { describeFilter } from "../../../../run/result/stated-settings.ts";
import type { BuiltScenario } from "../../../../run/setup/build.ts";
import { faultTimeUs } from "../../../../run/site/faults.ts";
import { buildLogTime } from "../../../../run/text/run-dates.ts";
import { titlesField } from "../../../../scenario/protocol-titles.ts";
import { isInference } from "../../../../study/candidates.ts";
import type { FaultEntry, FaultInterval, FaultTimeline, SiteLayout, SiteNode } from "../messages.ts";
import { AlarmTracker } from "./alarm-tracker.ts";

/** Unmodified boards only: a customised one is not shown under its product name. */
const CATALOGUE_BOARDS = new Set<Board>(Object.values(boardCatalogue));

export function buildSiteLayout(built: BuiltScenario): SiteLayout {
  const { world, positions, floorHeightM, scenario, protocols } = built;
  const hasLeaves = world.nodes.some(({ isLeaf }) => isLeaf === true);
  const medium = createMedium(world.medium);
  // Also true for measured links with positions from a map.
  const isLinked = positions === undefined || scenario.settings.topology !== undefined;
  const pairs = isLinked ? neighbourPairs(medium, world.nodes.length) : undefined;
  const coordinates = positions ?? layoutInRings(world.nodes, pairs!);
  const writes = protocols.every(isInference);
  const nodes = world.nodes.map(({ name, isGateway, isLeaf, battery, board }, node): SiteNode => {
    const role = isGateway ? "gateway" : isLeaf === true ? "leaf" : hasLeaves ? "relay" : "node";
    const { x, y } = coordinates[node];
    const z = positions?.[node].z;
    const floor = floorHeightM !== undefined && { floor: floorOf(coordinates[node], floorHeightM), floorHeightM };
    const machine = writes && CATALOGUE_BOARDS.has(board) && { machine: board.name };
    return {
      name,
      ...machine,
      role,
      isOnMains: battery === undefined,
      listens: dutyCycleMode(medium, node),
      x,
      y,
      ...(z !== undefined && { z }),
      ...floor,
    };
  });
  const firstAlarmUs = new AlarmTracker(built).firstUs;
  const log = buildLogTime(built);
  const named = namedProtocols(
    protocols.map(({ name, kind, of, world: { usesAccessPoints } }) => ({
      protocol: name,
      kind,
      of,
      usesAccessPoints,
      filter: describeFilter(scenario, name, undefined),
    })),
    scenario.settings.radio.kind,
    titlesField(scenario).protocolTitles,
  );
  return {
    title: scenario.settings.title,
    durationUs: world.durationUs,
    warmupUs: world.warmupUs,
    nodes,
    ...(pairs !== undefined && { links: pairs.flat() }),
    ...findListener(built),
    samplePeriodUs: built.audience.samplePeriodUs,
    ...(firstAlarmUs < Infinity && { firstAlarmUs }),
    ...(log !== undefined && { log }),
    seeksRoutes: world.routing === "rpl" || world.routing === "repaired",
    faults: buildFaultTimeline(built),
    ...(writes && { writes }),
    protocols: protocols.map(({ name }) => ({ name, label: named.get(name)!.name })),
  };
}

/** With several subscribers, the animation follows the first. */
function findListener({ audience, world }: BuiltScenario): Pick<SiteLayout, "listener"> {
  const first = audience.evaluated.slotOf.indexOf(0);
  return first < 0 || world.nodes[first].isGateway ? {} : { listener: first };
}

/** Classifies a node's idle radio behaviour. */
export function dutyCycleMode(medium: Medium, node: number): NonNullable<SiteNode["listens"]> {
  if (medium.sleepsUnasked?.(node) || medium.hearsBroadcasts?.(node) === false) return "asleep";
  return medium.isAlwaysOn(node) ? "always" : "now and then";
}

type Pair = readonly [from: number, to: number];

/** Each undirected link once. */
function neighbourPairs(medium: Medium, nodes: number): readonly Pair[] {
  const pairs = new Map<number, Pair>();
  for (let from = 0; from < nodes; from++) {
    medium.eachReceiver(from, (to) => {
      const pair = [Math.min(from, to), Math.max(from, to)] as const;
      pairs.set(pair[0] * nodes + pair[1], pair);
    });
  }
  return [...pairs.values()];
}

/** Without positions, nodes are drawn in rings around the gateways, as in a run's charts. */
function layoutInRings(nodes: BuiltScenario["world"]["nodes"], pairs: readonly Pair[]) {
  const gateways = nodes.flatMap(({ isGateway }, node) => (isGateway ? [node] : []));
  const hops = hopsFrom(gateways, pairs, nodes.length);
  const nameOf = (node: number) => nodes[node].name;
  const coordinates = ringLayout(
    nodes.map(({ name }, node) => ({ name, hops: hops[node] })),
    pairs.map(([from, to]) => [nameOf(from), nameOf(to)]),
  );
  return nodes.map(({ name }) => coordinates.get(name)!);
}

/** Hop counts from the nearest root, or from node 0 if there is none. NaN: unreachable. */
function hopsFrom(roots: readonly number[], pairs: readonly Pair[], nodes: number): readonly number[] {
  const neighbours = Array.from({ length: nodes }, (): number[] => []);
  for (const [from, to] of pairs) {
    neighbours[from].push(to);
    neighbours[to].push(from);
  }
  // A virtual vertex, one hop from all roots.
  neighbours.push(roots.length > 0 ? [...roots] : [0]);
  return Array.from(hopDistances({ order: nodes + 1, neighbours }, nodes), (hops) =>
    hops < 0 ? Number.NaN : hops - 1,
  );
}

function buildFaultTimeline(built: BuiltScenario): FaultTimeline | undefined {
  const { settings, readable } = built.scenario;
  const { faults = [] } = settings;
  if (faults.length === 0) return undefined;
  const written = readable.faults as readonly FaultEntry[];
  return {
    entries: faults.map(({ at }, i) => ({
      entry: written[i],
      atUs: at === undefined ? undefined : faultTimeUs(at, i, built),
    })),
    intervals: [...downIntervals(built.world.faults ?? []), ...jamIntervals(built.world.faults)],
  };
}

/**
 * Overlapping outages of a node are merged.
 * @param faults in time order
 */
function downIntervals(faults: readonly WorldFault[]): readonly FaultInterval[] {
  const outages: FaultInterval[] = [];
  const open = new Map<number, { readonly fromUs: number; faults: number }>();
  for (const fault of faults) {
    if (!isPowerFault(fault)) continue;
    const { node, atUs, kind } = fault;
    const down = open.get(node);
    if (down === undefined) open.set(node, { fromUs: atUs, faults: 1 });
    else if (kind === "down") down.faults++;
    else if (--down.faults === 0) {
      open.delete(node);
      outages.push({ what: "down", node, fromUs: down.fromUs, untilUs: atUs });
    }
  }
  const permanent = Array.from(
    open,
    ([node, { fromUs }]): FaultInterval => ({ what: "down", node, fromUs, untilUs: Infinity }),
  );
  return [...outages, ...permanent];
}

function jamIntervals(faults: readonly WorldFault[] | undefined): readonly FaultInterval[] {
  return faultsOfKind(faults, "loss").flatMap(({ nodes, atUs: fromUs, untilUs }) =>
    nodes.map((node): FaultInterval => ({ what: "jammed", node, fromUs, untilUs })),
  );
}
