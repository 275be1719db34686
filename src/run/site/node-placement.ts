/** Places the nodes of a radio network, builds its path loss model, and checks for unreachable nodes. */

import { type Diagnostic, diagnose } from "../../../models/base/diagnostics/diagnostic.ts";
import type { RadioRemedies } from "../../../models/base/radio-remedies.ts";
import { deriveKey, setupStream, streamKey } from "../../../models/base/random.ts";
import { DEFAULT_FLOOR_LOSS_DB, pathLosses } from "../../../models/channel/path-loss.ts";
import type { QualityKind } from "../../../models/data/site/link-quality.ts";
import { floorOf } from "../../../models/placement/floors.ts";
import { boundingBox } from "../../../models/placement/placement.ts";
import { placements } from "../../../models/placement/placements.ts";
import type { Graph } from "../../../models/topology/topology.ts";
import { findRadio, type RadioChoice } from "../../../sim/radio/medium-factory.ts";
import type { Settings } from "../../scenario/resolved.ts";
import { PartitionError, withSetupErrors } from "../base/setup-error.ts";
import { checkedGatewayNames } from "./gateways.ts";
import type { NetworkPlan } from "./link-network.ts";
import { type AssignedTracks, placeOnTracks } from "./track-site.ts";

/** Maximum names listed in a warning. */
const NAMES_SHOWN = 5;

export interface PlacementOptions {
  readonly seed: string;
  /** Names of the sensing nodes. */
  readonly names: readonly string[];
  readonly gateways: number;
  /** If omitted, the default names. */
  readonly gatewayNames?: readonly string[] | undefined;
  /** Reads a file that the placement names. */
  readonly text: (path: string) => string;
  /** A placement's kind together with its settings. Without one, the tracks place the nodes. */
  readonly placement: { readonly kind: keyof typeof placements } | undefined;
  readonly trackFiles?: readonly AssignedTracks[];
  /** A path loss model's kind together with its settings. */
  readonly pathLoss: { readonly kind: keyof typeof pathLosses; readonly floorHeight?: number | undefined };
}

/** The setting responsible for unreachable nodes, and the remedy with which a site is refused if most are. */
export interface UnreachableAdvice {
  readonly path: readonly string[];
  readonly advice: string;
  /** The input states that links are dead, so any number of unreachable nodes is only a warning. */
  readonly isIntended?: boolean;
  /** The same by the scenario's `outOfRange`, which does not change the links in use. */
  readonly simulatesOutOfRange?: boolean | undefined;
  /** The seed draws the links' shadowing. */
  readonly hasObstacles?: boolean;
}

/** The changes that hints may offer for a radio. Abstract links never sleep, so theirs are not used. */
export function radioRemedies(radio: Settings["radio"]): RadioRemedies {
  const own = withSetupErrors(["radio"], () => findRadio(radio.kind)?.advice.remedies?.(radio));
  return own ?? { receiversOn: { setting: "radio.leaves", value: "listen" } };
}

/** Advice for placed nodes, with the remedies that their radio has left, if it is given. */
export function placementAdvice(radio?: RadioChoice): UnreachableAdvice {
  const remedies = [
    radio && findRadio(radio.kind)?.advice.rangeHint?.(radio),
    "place them closer",
    radio === undefined || radioRemedies(radio).isAtFullPower === true ? undefined : "raise radio.txPower",
    "lower channel.pathLoss.exponent, or add gateways",
  ];
  return { path: ["nodes", "placement"], advice: remedies.filter((remedy) => remedy !== undefined).join(", ") };
}

/** For connectivity given by a topology. */
export const TOPOLOGY_ADVICE: UnreachableAdvice = {
  path: ["topology"],
  advice:
    "add gateways (nodes.gateways) or links, which a measured topology may have missed; LoRaWAN devices and BLE beacons need a link to a gateway",
};

/** For links of measured quality, which may be listed and still be too weak for the radio's routes. */
export function measuredTopologyAdvice(radio: RadioChoice, kind: QualityKind, isByChannel: boolean): UnreachableAdvice {
  const { listening } = radio as { readonly listening?: { readonly kind: string } };
  const channel = isByChannel ? findRadio(radio.kind)?.fixedChannel?.(radio) : undefined;
  const remedies = [
    channel !== undefined && `choose another radio.channel, since only the links of channel ${channel} count`,
    listening?.kind === "lpl" &&
      "set radio.listening: always-on or nodes.mains: relays, since a link below the CCA threshold cannot wake a node in low-power listening",
    kind === "loss" &&
      "omit radio and set topology.link: lossy to use the file's losses as they are, since radios avoid weak links",
    TOPOLOGY_ADVICE.advice,
  ];
  return { ...TOPOLOGY_ADVICE, advice: remedies.filter(Boolean).join("; or ") };
}

/**
 * Places nodes and gateways.
 * @throws SetupError if that is impossible
 */
export function placeNodes({ seed, names, gateways, placement, text, ...options }: PlacementOptions) {
  const gatewayNames = options.gatewayNames ?? checkedGatewayNames(gateways, names);
  const vertices = [
    ...names.map((name) => ({ name, isGateway: false })),
    ...gatewayNames.map((name) => ({ name, isGateway: true })),
  ];
  const context = {
    count: names.length,
    gateways,
    names,
    gatewayNames,
    text,
    random: setupStream(seed, "placement"),
    floorHeightM: options.pathLoss.floorHeight,
  };
  const placed = withSetupErrors(["nodes", "placement"], () =>
    placement
      ? placements[placement.kind].build(placement as never, context)
      : placeOnTracks(options.trackFiles!, names, gatewayNames),
  );
  const positions = [...placed.nodes, ...placed.gateways];
  const floorHeightM = placed.floorHeightM ?? options.pathLoss.floorHeight;
  const floors = floorHeightM === undefined ? undefined : positions.map((position) => floorOf(position, floorHeightM));
  const shadowingKey = streamKey(seed, "shadowing");
  const pathLoss = pathLosses[options.pathLoss.kind].build(options.pathLoss as never, {
    nodeKeys: vertices.map(({ name }) => deriveKey(shadowingKey, name)),
    floors,
  });
  return { vertices, positions, pathLoss, floors, floorHeightM, area: placed.area ?? boundingBox(positions) };
}

/**
 * Warns about nodes with no path of mostly working links to a gateway (or, without one, to the first node).
 * @param leaves 1 per node that does not relay
 * @throws SetupError if at least half of the nodes are unreachable, unless that is allowed
 */
export function checkReachability(
  graph: Graph,
  vertices: NetworkPlan["vertices"],
  { path, advice, isIntended, simulatesOutOfRange, hasObstacles }: UnreachableAdvice,
  leaves?: Uint8Array,
): Diagnostic[] {
  const hasGateway = vertices.some(({ isGateway }) => isGateway);
  const reached = new Set(hasGateway ? vertices.flatMap(({ isGateway }, vertex) => (isGateway ? [vertex] : [])) : [0]);
  // Breadth-first search: iteration also visits the vertices added meanwhile.
  for (const vertex of reached)
    if (leaves?.[vertex] !== 1) for (const next of graph.neighbours[vertex]) reached.add(next);
  const unreachable = vertices.filter((_, vertex) => !reached.has(vertex)).map(({ name }) => name);
  if (unreachable.length === 0) return [];
  const target = hasGateway ? "a gateway" : vertices[0].name;
  const sensing = vertices.filter(({ isGateway }) => !isGateway).length;
  if (unreachable.length * 2 >= sensing && !isIntended && !simulatesOutOfRange) {
    throw new PartitionError(
      path,
      `${unreachable.length} of ${sensing} nodes out of reach (${unreachable[0]} first)`,
      `a field in which most nodes reach ${target}, directly or via relays`,
      advice,
    );
  }
  const listed =
    unreachable.length > NAMES_SHOWN ? `${unreachable.slice(0, NAMES_SHOWN).join(", ")} …` : unreachable.join(", ");
  const text = `${unreachable.length} of ${sensing} nodes cannot reach ${target} over reliable links (${listed}), and what gets lost counts as not delivered.${hasObstacles ? " Other seeds have other obstacles." : ""}`;
  return [
    diagnose("unreachable-nodes", text, { path: path.join("."), values: { nodes: unreachable, total: sensing } }),
  ];
}

/** States the floors of a site, or warns that the settings for them have no effect. */
export function floorDiagnostics(
  { floors, floorHeightM }: Pick<ReturnType<typeof placeNodes>, "floors" | "floorHeightM">,
  floorLossDb: number,
): readonly Diagnostic[] {
  const count = new Set(floors).size;
  if (count > 1) {
    const text = `The nodes are on ${count} floors of ${floorHeightM} m, and each floor between two nodes costs ${floorLossDb} dB (channel.pathLoss.floorHeight and floorLoss).`;
    return [diagnose("site-reading", text, { path: "channel.pathLoss.floorLoss", values: { floors: count } })];
  }
  if (count === 0 && floorLossDb === DEFAULT_FLOOR_LOSS_DB) return [];
  const [key, reason] =
    count === 0
      ? ["floorLoss", "there are no floors: set floorHeight, or give the file of positions a column floor"]
      : ["floorHeight", "all nodes are on one floor: give them heights, as a column z or as points [x, y, z]"];
  const path = `channel.pathLoss.${key}`;
  return [diagnose("no-effect", `${path} has no effect, since ${reason}.`, { path })];
}
