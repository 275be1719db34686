/** Builds a network of abstract links: the graph, gateway placement and link properties. */

import type { Diagnostic } from "../../../models/base/diagnostics/diagnostic.ts";
import { setupStream } from "../../../models/base/random.ts";
import type { QualityKind } from "../../../models/data/site/link-quality.ts";
import { lossCatalogue } from "../../../models/link/loss-catalogue.ts";
import type { LossModel } from "../../../models/link/loss-model.ts";
import type { Movement } from "../../../models/mobility/track.ts";
import type { Position } from "../../../models/placement/placement.ts";
import { topologyCatalogue } from "../../../models/topology/catalogue.ts";
import { unreachableName } from "../../../models/topology/graph.ts";
import type { MeasuredGraph } from "../../../models/topology/topology.ts";
import type { LinkKind, LinkMediumSpec } from "../../../sim/net/link-spec.ts";
import type { MediumSpec } from "../../../sim/radio/medium-factory.ts";
import { addonKinds } from "../../addons/assembled.ts";
import type { LinkSettings, TopologySettings } from "../../scenario/resolved.ts";
import { SetupError, withSetupErrors } from "../base/setup-error.ts";
import { checkedGatewayNames, placeGateways } from "./gateways.ts";
import { mapPositions } from "./map-positions.ts";
import type { Vertex } from "./nodes.ts";

/** A scenario's network, before nodes get their hardware. */
export interface NetworkPlan {
  readonly vertices: readonly Vertex[];
  readonly medium: MediumSpec;
  /** Each vertex's position; `undefined` with a topology. */
  readonly positions: readonly Position[] | undefined;
  /** The height of a storey, if the site has floors. */
  readonly floorHeightM?: number | undefined;
  readonly movement?: Movement | undefined;
  readonly diagnostics: readonly Diagnostic[];
  /** How a file or a topology gives the strength of radio links; absent if positions alone decide it. */
  readonly givenLinks?: QualityKind | "uniform" | undefined;
  /** Whether measured links replace the path loss between all nodes. */
  readonly isFullyMeasured?: boolean | undefined;
  /** Assumptions specific to this network. */
  readonly assumptions?: readonly string[];
}

export interface LinkNetworkOptions {
  readonly seed: string;
  readonly topology: TopologySettings;
  /** Only from a file, for positions on maps. */
  readonly placement?: { readonly kind: string } | undefined;
  /** Names of the sensing nodes. */
  readonly names: readonly string[];
  readonly gateways: number;
  /** If omitted, the default names. */
  readonly gatewayNames?: readonly string[] | undefined;
  readonly transmitPowerDbm: number;
  /** Whether the graph may be disconnected. */
  readonly simulatesOutOfRange?: boolean | undefined;
  readonly text: (path: string) => string;
}

/** A topology's graph, and the node or gateway at each vertex. */
export interface PopulatedGraph {
  readonly graph: MeasuredGraph;
  readonly vertices: readonly Vertex[];
}

/**
 * Builds the network.
 * @throws SetupError if the graph cannot be built or is not connected
 */
export function buildLinkNetwork(options: LinkNetworkOptions): NetworkPlan {
  const { graph, vertices } = buildGraph(options);
  const medium = linkMediumSpec(graph, options.topology, options.transmitPowerDbm);
  if (!options.simulatesOutOfRange) checkConnected({ graph, vertices }, options.topology);
  const layout = mapPositions(options, graph, vertices);
  return { vertices, medium, ...layout, diagnostics: [] };
}

/**
 * Builds a topology's graph and places the gateways in it.
 * @throws SetupError if it cannot be built
 */
export function buildGraph(options: Omit<LinkNetworkOptions, "transmitPowerDbm">): PopulatedGraph {
  const { topology, seed, text, names, gateways } = options;
  const gatewayNames = options.gatewayNames ?? checkedGatewayNames(gateways, names);
  const allNames = [...names, ...gatewayNames];
  const context = { order: allNames.length, random: setupStream(seed, "topology"), text, names: allNames };
  // The settings were decoded with this kind's description.
  const graph = withSetupErrors(["topology"], () => topologyCatalogue[topology.kind].build(topology as never, context));
  // In a file's graph, the gateways come after the nodes.
  const gatewayVertices =
    topology.kind === "file"
      ? new Set(Array.from({ length: gateways }, (_, i) => graph.order - 1 - i))
      : placeGateways(graph, gateways, topology.gateway);
  let node = 0;
  let gateway = 0;
  const vertices = Array.from({ length: graph.order }, (_, vertex) =>
    gatewayVertices.has(vertex)
      ? { name: gatewayNames[gateway++], isGateway: true }
      : { name: names[node++], isGateway: false },
  );
  return { graph, vertices };
}

/** @throws SetupError if the graph is not connected */
export function checkConnected({ graph, vertices }: PopulatedGraph, { kind }: TopologySettings): void {
  const names = vertices.map(({ name }) => name);
  const unreachable = unreachableName(graph, names);
  if (unreachable === undefined) return;
  throw new SetupError(
    ["topology"],
    `a disconnected network: no path leads from ${vertices[0].name} to ${unreachable}`,
    "a network in which every node can reach every other",
    kind === "file"
      ? "add the links that are missing, or remove the disconnected nodes"
      : "add links or enlarge the radius, or try another seed",
  );
}

function linkMediumSpec(
  graph: MeasuredGraph,
  { medium, link }: TopologySettings,
  transmitPowerDbm: number,
): LinkMediumSpec {
  const linkLoss = measuredLinkLoss(graph, link);
  const added = (addonKinds("links") as Partial<Record<string, LinkKind>>)[link.kind];
  if (added !== undefined && medium === "broadcast")
    throw new SetupError(["topology", "medium"], `broadcast, with links of kind ${link.kind}`, "point-to-point");
  if (!("latency" in link)) return { ...added!.build(link as never), graph, transmitPowerDbm };
  const { bitRate = "unlimited", retries = 0, queue = Number.POSITIVE_INFINITY } = link.kind === "lossy" ? link : {};
  return {
    kind: "links",
    graph,
    shared: medium === "broadcast",
    latencyUs: link.latency,
    bitRate: bitRate === "unlimited" ? Number.POSITIVE_INFINITY : bitRate,
    headerBytes: link.header,
    loss: buildLinkLoss(link),
    linkLoss,
    retries,
    queueFrames: queue,
    transmitPowerDbm,
  };
}

/** @throws SetupError if the file's link qualities do not apply to these links */
function measuredLinkLoss({ measured }: MeasuredGraph, { kind }: LinkSettings): LinkMediumSpec["linkLoss"] {
  if (measured === undefined) return undefined;
  if (measured.kind !== "loss" || measured.deviationsDb !== undefined) {
    const names = {
      snr: "signal-to-noise ratios",
      rssi: "received powers",
      pathLoss: "path losses",
      loss: "deviations",
    };
    throw new SetupError(
      ["radio"],
      `link, and ${names[measured.kind]} in the topology's file`,
      "a radio, which converts them into frame loss",
      "write for example `radio: lora`",
    );
  }
  if (kind === "lossy") return measured.qualities;
  throw new SetupError(["topology", "link"], `${kind} links, and losses in the file`, "link: lossy");
}

/** A loss model's kind together with its settings. */
export type LossChoice = { readonly kind: keyof typeof lossCatalogue };

/** The loss model of `topology.link`; only lossy links have one. */
export function buildLinkLoss(link: LinkSettings): LossModel {
  return buildLoss((link.kind === "lossy" && link.loss) || { kind: "none" }, ["topology", "link", "loss"]);
}

/**
 * Builds a loss model.
 * @throws SetupError under `path` for invalid settings
 */
export function buildLoss(loss: LossChoice, path: readonly string[]): LossModel {
  return withSetupErrors(path, () => lossCatalogue[loss.kind].build(loss as never, undefined as never));
}
