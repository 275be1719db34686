/** Radios over a topology: its edges, and their qualities where a file has them, replace distance and path loss. */

import { type Diagnostic, diagnose } from "../../../models/base/diagnostics/diagnostic.ts";
import type { Graph, MeasuredGraph } from "../../../models/topology/topology.ts";
import { aboveNoiseDb } from "../../../sim/net/air/physical-layer.ts";
import { buildRowsFromLinks } from "../../../sim/net/air/power-rows.ts";
import { createMedium, type RadioChoice } from "../../../sim/radio/medium-factory.ts";
import {
  buildGraph,
  buildLinkLoss,
  buildLoss,
  checkConnected,
  type LinkNetworkOptions,
  type NetworkPlan,
} from "./link-network.ts";
import { mapPositions } from "./map-positions.ts";
import {
  buildLayer,
  type EdgePowers,
  measuredPowers,
  powersAtSite,
  type SitePowers,
  unmeasuredChannelWarnings,
  withMeasuredChannels,
  withResidualLoss,
} from "./measured-powers.ts";
import { hasPowerGroups } from "./node-groups.ts";
import { measuredTopologyAdvice, TOPOLOGY_ADVICE } from "./node-placement.ts";
import { planSite, type SiteRadioSettings } from "./radio-network.ts";
import { buildFading, nodeGainsDb } from "./site-channel.ts";

const ONLY_NEIGHBOURS =
  "Nodes that are not listed as neighbours do not interfere with each other, which favours protocols that send more.";
/**
 * How far above the receiver's sensitivity an edge without a quality is, dB. Own choice: noise then loses no frame, every
 * CCA threshold is exceeded (at most 10 dB, IEEE 802.15.4-2006, 6.9.9), and LoRaWAN's ADR has its margin (15 dB) at SF7.
 */
const LINK_MARGIN_DB = 30;
const UNIFORM = `Neighbours in the topology receive each other ${LINK_MARGIN_DB} dB above their sensitivity, regardless of radio.txPower, so colliding frames are equally strong. Other nodes neither hear nor interfere with each other, which favours protocols that send more.`;
const GROUP_POWERS =
  "A group's txPower changes the strength of its nodes' frames by its difference from radio.txPower.";
const ONLY_LOSS =
  "In topology.link only loss applies: the radio sets bit rate, latency, headers, retries and queues, and every neighbour hears a transmission, regardless of topology.medium.";

export interface RadioTopologyOptions extends Omit<LinkNetworkOptions, "transmitPowerDbm">, SiteRadioSettings {}

/**
 * Builds a network of radios that hear each other along the edges of a topology.
 * @throws SetupError if the graph cannot be built, most nodes reach no gateway, or the radio's settings conflict
 */
export function buildRadioTopology(options: RadioTopologyOptions): NetworkPlan {
  const { radio, topology, channel } = options;
  const { graph, vertices } = buildGraph(options);
  // Real meshes have isolated nodes, which get a warning.
  if (topology.kind !== "file" && !options.simulatesOutOfRange) checkConnected({ graph, vertices }, topology);
  const fading = buildFading(options, vertices, graph);
  const gainsDb = nodeGainsDb(options, vertices);
  // Only a file has qualities.
  const source = { path: ["topology"], snrBandwidth: (topology as { readonly snrBandwidth?: number }).snrBandwidth };
  const powers =
    graph.measured === undefined ? uniformPowers(graph, radio) : measuredPowers(graph, radio, fading, source);
  const rowsFrom = (edges: EdgePowers) => {
    const powersOf = powersAtSite(edges);
    return (radios: SitePowers) => {
      const receivedDbm = powersOf(radios).map((row, from) =>
        row.map((dbm, i) => dbm + gainsDb[from] + gainsDb[graph.neighbours[from][i]]),
      );
      const { noiseDbm, lockThresholdDb } = radios;
      const rows = buildRowsFromLinks({ graph, receivedDbm, noiseDbm, lockThresholdDb, fading });
      return withResidualLoss(rows, edges, radios);
    };
  };
  const rowsOnOne = (own: MeasuredGraph) => rowsFrom(measuredPowers(own, radio, fading, source));
  const rowsOfSite = () => withMeasuredChannels(rowsFrom(powers), graph, rowsOnOne);
  const { positions, assumptions } = mapPositions(options, graph, vertices);
  const hasLoss = channel !== undefined && channel.loss.kind !== "none";
  const loss = hasLoss ? buildLoss(channel.loss, ["channel", "loss"]) : buildLinkLoss(topology.link);
  const hasDeadLinks = graph.measured?.kind === "loss" && graph.measured.qualities.some((row) => row.includes(1));
  const advice =
    graph.measured === undefined
      ? TOPOLOGY_ADVICE
      : measuredTopologyAdvice(radio, graph.measured.kind, graph.measured.byChannel !== undefined);
  const unreachable = { ...advice, isIntended: hasDeadLinks };
  const plan = planSite(options, { vertices, positions, loss, unreachable, rowsOfSite });
  const asMeasured = `Link strengths come from the topology file${powers.followsPower ? "" : ", regardless of radio.txPower"}. ${ONLY_NEIGHBOURS}`;
  return {
    ...plan,
    givenLinks: graph.measured?.kind ?? "uniform",
    diagnostics: [...unmeasuredChannelWarnings(graph, radio), ...plan.diagnostics, ...sleepingRelayWarnings(plan)],
    assumptions: [
      graph.measured === undefined ? UNIFORM : asMeasured,
      ...powers.assumptions,
      ...(hasPowerGroups(options) && !powers.followsPower ? [GROUP_POWERS] : []),
      ONLY_LOSS,
      ...assumptions,
    ],
  };
}

function uniformPowers({ neighbours }: Graph, radio: RadioChoice): EdgePowers {
  const snrDb = aboveNoiseDb(buildLayer(radio), LINK_MARGIN_DB);
  return {
    receivedDbm: ({ noiseDbm }) => neighbours.map((row) => row.map((to) => noiseDbm(to) + snrDb)),
    assumptions: [],
  };
}

/** Warns of nodes whose edges all lead to receivers that sleep, as Wi-Fi stations do. */
function sleepingRelayWarnings({ medium: spec, vertices }: NetworkPlan): Diagnostic[] {
  const medium = createMedium(spec);
  if (medium.sleepsUnasked === undefined) return [];
  const { neighbours } = medium.reachability().graph;
  const sensing = vertices.flatMap(({ isGateway }, vertex) => (isGateway ? [] : [neighbours[vertex]]));
  const cutOff = sensing.filter((others) => others.length > 0 && others.every((other) => medium.sleepsUnasked!(other)));
  if (cutOff.length === 0) return [];
  const text = `${cutOff.length} of ${sensing.length} nodes have only neighbours that sleep and do not relay, so their messages are lost.`;
  return [
    diagnose("neighbours-asleep", text, { path: "topology", values: { count: cutOff.length, total: sensing.length } }),
  ];
}
