/** Infers a mesh's protocol stack, usable nodes and gateways from its files, before simulation. */

import { sumBy } from "../../../../models/base/sums.ts";
import type { MeshNode } from "../../../../models/data/site/mesh.ts";
import { centre, largestComponent } from "../../../../models/topology/graph.ts";
import { builtInCatalogues } from "../../../scenario/built-in-catalogues.ts";
import type { FreeSettings } from "../../../scenario/description.ts";
import {
  cooja,
  k7,
  meshcore,
  type ParsedMesh,
  threadNeighbours,
  threadTopology,
  zha,
  zigbee2mqtt,
} from "../../importers/api.ts";
import { OptionError } from "../logs/advice-options.ts";
import { buildMeshGraph } from "./mesh-file.ts";

export type MeshSystem = "meshtastic" | "meshcore" | "thread";

/**
 * How the gateway was chosen. `asked`: by the user; `named`: by the file; `own`: the node that exported the file; `middle`: the most
 * central node.
 */
export type GatewayReason = "asked" | "named" | "own" | "middle";

export interface MeshPlan {
  readonly mesh: ParsedMesh;
  readonly system: MeshSystem;
  /** Links come from the file rather than from the radio model. */
  readonly hasLinks: boolean;
  /** The file gives link quality. */
  readonly isMeasured: boolean;
  /** The nodes that can be simulated: those with a link or a position. */
  readonly nodes: readonly MeshNode[];
  readonly gateways: readonly string[];
  readonly why: GatewayReason;
  /** Scenario settings for battery-powered nodes. */
  readonly battery: FreeSettings;
}

/** A common 18650 cell. Our choice. */
const DEFAULT_BATTERY = "3000 mAh";

/** User options that supplement the mesh files. */
export interface MeshOptions {
  /** Name or id. Default: from the files, or else the central node. */
  readonly gateway?: string | undefined;
  /** A capacity or a cell name. */
  readonly battery?: string | undefined;
}

/** By file format; all others are taken for Meshtastic. */
const SYSTEMS = new Map<string, MeshSystem>([
  ...[zigbee2mqtt, zha, threadTopology, threadNeighbours, cooja, k7].map(({ name }) => [name, "thread"] as const),
  [meshcore.name, "meshcore"],
]);

/**
 * Builds the plan. The exporter is the node that exported one of the files.
 * @throws OptionError for an unknown gateway, or if there are neither links nor positions
 */
export function planMesh(mesh: ParsedMesh, options: MeshOptions, exporter = mesh.linksOf): MeshPlan {
  const { gateway, battery = DEFAULT_BATTERY } = options;
  // One node's neighbour table does not describe the whole mesh.
  const hasLinks = mesh.linksOf === undefined && mesh.links.length > 0;
  const isMeasured = hasLinks && mesh.links[0].quality !== undefined;
  const linked = new Set(mesh.links.flatMap(({ receiver, heard }) => [receiver, heard]));
  const nodes = mesh.nodes.filter(({ name, place }) => (hasLinks ? linked.has(name) : place !== undefined));
  if (nodes.length < 2) {
    const what = mesh.linksOf === undefined ? "neither links nor" : `only the neighbours of ${mesh.linksOf}, and no`;
    throw new OptionError(
      `The file has ${what} positions: add a file of positions with --places, or use the neighbour tables of all nodes.`,
    );
  }
  return {
    mesh,
    system: SYSTEMS.get(mesh.kind) ?? "meshtastic",
    hasLinks,
    isMeasured,
    nodes,
    ...chooseGateways({ mesh, hasLinks, nodes }, gateway, exporter),
    battery: Object.hasOwn(builtInCatalogues.batteries, battery)
      ? { kind: battery }
      : { kind: "linear", capacity: battery },
  };
}

function chooseGateways(
  { mesh, hasLinks, nodes }: Pick<MeshPlan, "mesh" | "hasLinks" | "nodes">,
  requested: string | undefined,
  exporter: string | undefined,
): Pick<MeshPlan, "gateways" | "why"> {
  if (requested !== undefined) {
    const key = requested.toLowerCase();
    const match = nodes.find(({ name, ids = [] }) => [name, ...ids].some((id) => id.toLowerCase() === key));
    if (match !== undefined) return { gateways: [match.name], why: "asked" };
    const names = nodes.slice(0, 8).map(({ name }) => name);
    const expected = `one of the nodes, such as ${names.join(", ")}`;
    throw new OptionError(`--gateway ${JSON.stringify(requested)}: expected ${expected}.`);
  }
  const named = nodes.filter(({ role }) => role === "gateway");
  if (named.length > 0) return { gateways: named.map(({ name }) => name), why: "named" };
  if (nodes.some(({ name }) => name === exporter)) return { gateways: [exporter!], why: "own" };
  return { gateways: [hasLinks ? graphCentreNode(mesh) : geometricCentreNode(nodes)], why: "middle" };
}

function graphCentreNode(mesh: ParsedMesh): string {
  const { graph, vertices } = largestComponent(buildMeshGraph(mesh));
  return mesh.nodes[vertices[centre(graph)]].name;
}

/** The node nearest the centroid. Treats degrees of longitude and latitude alike, which suffices here. */
function geometricCentreNode(nodes: readonly MeshNode[]): string {
  const mean = (axis: "x" | "y") => sumBy(nodes, ({ place }) => place![axis]) / nodes.length;
  const x = mean("x");
  const y = mean("y");
  const squaredDistance = ({ place }: MeshNode) => (place!.x - x) ** 2 + (place!.y - y) ** 2;
  return nodes.reduce((best, node) => (squaredDistance(node) < squaredDistance(best) ? node : best)).name;
}
