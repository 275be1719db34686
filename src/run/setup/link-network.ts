/** Builds a network of abstract links: the graph, gateway placement and link properties. */

import { setupStream } from "../../../models/base/random.ts";
import { type LocalNetwork, localNetworks } from "../../../models/link/local-networks.ts";
import { lossCatalogue } from "../../../models/link/loss-catalogue.ts";
import type { LossModel } from "../../../models/link/loss-model.ts";
import type { Position } from "../../../models/placement/placement.ts";
import { topologyCatalogue } from "../../../models/topology/catalogue.ts";
import { unreachableName } from "../../../models/topology/graph.ts";
import type { MeasuredGraph } from "../../../models/topology/topology.ts";
import { PACKET_HEADER_BYTES } from "../../../sim/net/ethernet-overhead.ts";
import type { LinkMediumSpec } from "../../../sim/net/link-spec.ts";
import type { MediumSpec } from "../../../sim/radio/medium-factory.ts";
import { checkedGatewayNames, placeGateways } from "./gateways.ts";
import { mapPositions } from "./map-positions.ts";
import type { Vertex } from "./nodes.ts";
import { SetupError, withSetupErrors } from "./setup-error.ts";

/** A scenario's network, before nodes get their hardware. */
export interface NetworkPlan {
  readonly vertices: readonly Vertex[];
  readonly medium: MediumSpec;
  /** Each vertex's position; `undefined` with a topology. */
  readonly positions: readonly Position[] | undefined;
  readonly warnings: readonly string[];
  /** Assumptions specific to this network. */
  readonly assumptions?: readonly string[];
}

/** A switched local network; omitted values come from its preset. */
export interface SwitchedChoice {
  readonly kind: "switched";
  readonly network: keyof typeof localNetworks;
  readonly roundTrip?: number | readonly [number, number] | undefined;
  readonly bitRate?: number | undefined;
  readonly buffer?: number | undefined;
  readonly timeout: number;
}

/** Link properties; an ideal link uses only latency and header. */
export interface FrameLinkChoice {
  readonly kind: "ideal" | "lossy";
  readonly latency: readonly [number, number];
  readonly header: number;
  readonly loss?: LossChoice;
  readonly bitRate?: number | "unlimited";
  readonly retries?: number;
  readonly queue?: number;
}

export type LinkChoice = FrameLinkChoice | SwitchedChoice;

/** Settings shared by all topologies, plus the kind, whose own settings are in the same object. */
export interface TopologyChoice {
  readonly kind: keyof typeof topologyCatalogue;
  readonly medium: "point-to-point" | "broadcast";
  readonly gateway: "centre" | "first";
  readonly link: LinkChoice;
}

export interface LinkNetworkOptions {
  readonly seed: string;
  readonly topology: TopologyChoice;
  /** Only from a file, for positions on maps. */
  readonly placement?: { readonly kind: string } | undefined;
  /** Names of the sensing nodes. */
  readonly names: readonly string[];
  readonly gateways: number;
  /** If omitted, the default names. */
  readonly gatewayNames?: readonly string[] | undefined;
  readonly transmitPowerDbm: number;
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
  checkConnected({ graph, vertices }, options.topology);
  const layout = mapPositions(options, graph, vertices);
  return { vertices, medium, ...layout, warnings: [] };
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
export function checkConnected({ graph, vertices }: PopulatedGraph, { kind }: TopologyChoice): void {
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
  { medium, link }: TopologyChoice,
  transmitPowerDbm: number,
): LinkMediumSpec {
  const linkLoss = measuredLinkLoss(graph, link);
  if (link.kind === "switched") return { ...switchedMediumSpec(link, medium), graph, transmitPowerDbm };
  const { bitRate = "unlimited", retries = 0, queue = Number.POSITIVE_INFINITY } = link;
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

/** @throws SetupError for a broadcast medium, which TCP cannot use */
function switchedMediumSpec(
  { network, roundTrip, bitRate, buffer, timeout }: SwitchedChoice,
  medium: TopologyChoice["medium"],
): Omit<LinkMediumSpec, "graph" | "transmitPowerDbm"> {
  if (medium === "broadcast") {
    throw new SetupError(
      ["topology", "medium"],
      "broadcast, and programs that use TCP (link: switched)",
      "point-to-point",
    );
  }
  const preset: LocalNetwork = localNetworks[network];
  const [shortest, longest] =
    typeof roundTrip === "number" ? [roundTrip, roundTrip] : (roundTrip ?? preset.roundTripUs);
  return {
    kind: "links",
    shared: false,
    latencyUs: [shortest / 2, longest / 2],
    bitRate: bitRate ?? preset.bitRate,
    headerBytes: PACKET_HEADER_BYTES,
    loss: buildLoss({ kind: "none" }, []),
    retries: 0,
    queueFrames: Number.POSITIVE_INFINITY,
    switched: {
      bufferBytes: buffer ?? preset.bufferBytes,
      timeoutUs: timeout,
      sharesChannel: preset.sharesChannel === true,
    },
  };
}

/** @throws SetupError if the file's link qualities do not apply to these links */
function measuredLinkLoss({ measured }: MeasuredGraph, { kind }: LinkChoice): LinkMediumSpec["linkLoss"] {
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
export function buildLinkLoss(link: LinkChoice): LossModel {
  return buildLoss((link.kind === "lossy" && link.loss) || { kind: "none" }, ["topology", "link", "loss"]);
}

/**
 * Builds a loss model.
 * @throws SetupError under `path` for invalid settings
 */
export function buildLoss(loss: LossChoice, path: readonly string[]): LossModel {
  return withSetupErrors(path, () => lossCatalogue[loss.kind].build(loss as never, undefined as never));
}
