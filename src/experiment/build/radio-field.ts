/** Where everyone stands in a network of radios, what weakens signals between them, and who is out of reach. */

import { type PathLoss, pathLosses } from "../../../models/channel/path-loss.ts";
import { placements } from "../../../models/placement/catalogue.ts";
import type { Position } from "../../../models/placement/placement.ts";
import type { Graph } from "../../../models/topology/topology.ts";
import { deriveKey, keyOf, setupStream } from "../../../sim/base/chance.ts";
import { type RadioChoice, radioNamed } from "../../../sim/radio/media.ts";
import type { Settings } from "../../scenario/resolved.ts";
import { namesOfGateways } from "./gateways.ts";
import type { NetworkPlan } from "./network.ts";
import { building, SetupError } from "./setup-error.ts";

/** Names that a sentence lists before it breaks off. */
const NAMES_SHOWN = 5;

/** What a field of radios is made of. */
export interface FieldDemand {
  readonly seed: string;
  /** Names of the sensing nodes. */
  readonly names: readonly string[];
  readonly gateways: number;
  /** Left out: gateways are called as usual. */
  readonly gatewayNames?: readonly string[] | undefined;
  /** The text of a file that the placement names. */
  readonly text: (path: string) => string;
  /** A placement's kind, its own settings beside it. */
  readonly placement: { readonly kind: keyof typeof placements };
  /** A path loss's kind, its own settings beside it. */
  readonly pathLoss: { readonly kind: keyof typeof pathLosses };
}

export interface PlacedField {
  readonly vertices: NetworkPlan["vertices"];
  readonly positions: readonly Position[];
  readonly pathLoss: PathLoss;
}

/** What to do about nodes out of reach, and the setting that has put them there. */
export interface LostAdvice {
  readonly path: readonly string[];
  readonly advice: string;
}

export const IN_A_FIELD: LostAdvice = {
  path: ["nodes", "placement"],
  advice: "place them closer, raise radio.txPower, lower channel.pathLoss.exponent, or add gateways",
};

/** The same with what else helps these radios. */
export function inFieldOf(radio: RadioChoice): LostAdvice {
  const more = radioNamed(radio.kind)?.moreReach?.(radio);
  return more === undefined ? IN_A_FIELD : { ...IN_A_FIELD, advice: `${more}, ${IN_A_FIELD.advice}` };
}

/** Where a topology decides who hears whom. */
export const OVER_LINKS: LostAdvice = {
  path: ["topology"],
  advice:
    "add gateways (nodes.gateways) or links, which a measured topology may have missed; LoRaWAN devices and BLE beacons need a link to a gateway",
};

/** @throws SetupError where nodes cannot be placed */
export function placedField({ seed, names, gateways, placement, text, ...demand }: FieldDemand): PlacedField {
  const gatewayNames = demand.gatewayNames ?? namesOfGateways(gateways, names);
  const vertices = [
    ...names.map((name) => ({ name, isGateway: false })),
    ...gatewayNames.map((name) => ({ name, isGateway: true })),
  ];
  const places = building(["nodes", "placement"], () =>
    placements[placement.kind].build(placement as never, {
      count: names.length,
      gateways,
      names,
      gatewayNames,
      text,
      random: setupStream(seed, "placement"),
    }),
  );
  const shadowingKey = keyOf(seed, "shadowing");
  const pathLoss = pathLosses[demand.pathLoss.kind].build(demand.pathLoss as never, {
    nodeKeys: vertices.map(({ name }) => deriveKey(shadowingKey, name)),
  });
  return { vertices, positions: [...places.nodes, ...places.gateways], pathLoss };
}

/**
 * A field has dead spots: a node that reaches no gateway (or, where there is none, not the first node) over links that
 * mostly work is worth a warning. Where most are out of reach, the field is a mistake.
 * @param leaves 1 for each node that passes nothing on; left out: there are none
 * @throws SetupError where half of the nodes or more are out of reach
 */
export function deadSpots(
  graph: Graph,
  vertices: NetworkPlan["vertices"],
  { path, advice }: LostAdvice,
  leaves?: Uint8Array,
): string[] {
  const hasGateway = vertices.some(({ isGateway }) => isGateway);
  const reached = new Uint8Array(graph.order);
  const queue: number[] = [];
  const reach = (vertex: number) => {
    if (reached[vertex] === 1) return;
    reached[vertex] = 1;
    queue.push(vertex);
  };
  vertices.forEach(({ isGateway }, vertex) => {
    if (isGateway || (!hasGateway && vertex === 0)) reach(vertex);
  });
  for (let next = 0; next < queue.length; next++) {
    if (leaves?.[queue[next]] !== 1) graph.neighbours[queue[next]].forEach(reach);
  }
  const apart = vertices.filter((_, vertex) => reached[vertex] === 0).map(({ name }) => name);
  if (apart.length === 0) return [];
  const aim = hasGateway ? "a gateway" : vertices[0].name;
  const sensing = vertices.filter(({ isGateway }) => !isGateway).length;
  if (apart.length * 2 >= sensing) {
    throw new SetupError(
      path,
      `${apart.length} of ${sensing} nodes out of reach (${apart[0]} first)`,
      `a field in which most nodes reach ${aim}, directly or over relays`,
      advice,
    );
  }
  const some = apart.length > NAMES_SHOWN ? `${apart.slice(0, NAMES_SHOWN).join(", ")} …` : apart.join(", ");
  return [
    `${apart.length} of ${sensing} nodes cannot reach ${aim} (${some}), and what they send counts as not delivered: ${advice}.`,
  ];
}

const { exponent: usualExponent } = pathLosses["log-distance"].parameters;

/**
 * That hills and buildings are not modelled, where a file has the nodes' places and nobody says what lies between them.
 * Nodes that the scenario places are in a world of its own.
 */
export function terrainWarnings({ nodes, channel, topology }: Settings): readonly string[] {
  if (topology !== undefined || nodes.placement?.kind !== "file" || channel === undefined) return [];
  const { exponent, shadowing } = channel.pathLoss;
  if (exponent !== usualExponent.default || shadowing !== 0) return [];
  return [
    "Hills and buildings are not modelled: connectivity follows from distance alone and may be overestimated. Give the signal-to-noise ratios that nodes measured (topology: { kind: file, path: neighbours.csv }), or a path loss exponent for the site (channel.pathLoss.exponent, 3 to 4 among buildings).",
  ];
}
