/** The assumptions about a mesh and the findings from its graph, as questions and answers. */

import { count, formatCountOf } from "../../../../models/base/number-format.ts";
import { capital, formatNameList } from "../../../../models/base/text-format.ts";
import { meshDiagnostics } from "../../../../models/data/site/site-notes.ts";
import type { QuestionAndAnswer } from "../../../views/study/advice.ts";
import type { LinkBasis, MeshAnalysis } from "./index.ts";
import type { GatewayReason, MeshSystem } from "./mesh-plan.ts";
import type { TopologyFindings } from "./topology-findings.ts";

/** Names per list, except in the file of all answers. */
export const MAX_NAMES = 5;
const MAX_CRITICAL_NODES = 3;

const GATEWAY_REASONS: { readonly [why in GatewayReason]: string } = {
  asked: "",
  named: "",
  own: " (the node that exported the file)",
  middle: " (the most central node)",
};

const NO_TERRAIN = "Terrain and buildings are not modelled; neighbour tables would be more reliable.";
const LINK_BASIS_TEXTS: { readonly [basis in LinkBasis]: string } = {
  good: "Links count if they deliver most frames, and weaker ones only if half of the nodes need them",
  all: "All links in the file count, however weak, since the good ones alone leave most nodes unreachable.",
  unrated: "All links in the file count, since it gives no link quality.",
  town: `Links are estimated from distances, for a flat town. ${NO_TERRAIN}`,
  open: `Links are estimated from distances, for line of sight. ${NO_TERRAIN}`,
};

/** Describes the mesh, its gateway and which links count. */
export function formatMeshAssumptions({ plan, topology, basis, leavesListen }: MeshAnalysis): string {
  const { mesh, system, gateways, why } = plan;
  const preset = system === "meshtastic" ? " at the default preset, LongFast" : "";
  const links = basis === "good" ? `: ${formatCountOf(topology!.links, "link")}${preset}.` : "";
  const leaves = leavesListen ? " Some leaves have no parent, so all leaves listen, which shortens lifetimes." : "";
  const notes = ["", ...meshDiagnostics(mesh).map(({ text }) => text)].join(" ");
  return `${capital(mesh.kind)}, with ${count(mesh.nodes.length)} nodes. Gateway: ${formatNameList(gateways)}${GATEWAY_REASONS[why]}. ${LINK_BASIS_TEXTS[basis]}${links}${notes}${leaves}`;
}

/** Explains why a mesh has no scenario. */
export function whyNotSimulated({ basis }: MeshAnalysis): string {
  return basis === "all"
    ? "Nothing was simulated, since most nodes are out of reach. --gateway selects another gateway."
    : "Nothing was simulated: that needs a file with link quality, as SNR, RSSI or loss.";
}

const NEIGHBOUR_TABLE = "a table with the columns node, neighbour and snr";

/** How to collect all neighbour tables. Meshtastic: meshtastic.org/docs/configuration/module/neighbor-info. */
const LINK_SURVEY_HINTS: { readonly [system in MeshSystem]: string } = {
  meshtastic: `enable the Neighbor Info module on each node, with "Transmit over LoRa" (it needs a channel with your own key). After some hours, save your gateway's MQTT output as JSON, or write ${NEIGHBOUR_TABLE}`,
  meshcore: `query each repeater for its neighbours, and write ${NEIGHBOUR_TABLE}`,
  thread: `save Zigbee2MQTT's network map, the neighbour tables of OpenThread, or ${NEIGHBOUR_TABLE}`,
};

/** How to configure relays. Meshtastic: meshtastic.org/docs/configuration/radio/device, roles. */
const RELAY_ROLE_HINTS: { readonly [system in MeshSystem]: string } = {
  meshtastic:
    " In the Meshtastic app, keep the role CLIENT for these (ROUTER only with a high antenna and permanent power) and set all others to CLIENT_MUTE.",
  meshcore: " These need MeshCore's repeater firmware.",
  thread: "",
};

/** Answers the topology questions if links were measured; otherwise explains how to measure them. */
export function topologyQuestions(
  { topology, plan: { system, why } }: MeshAnalysis,
  maxNames = MAX_NAMES,
): readonly QuestionAndAnswer[] {
  if (topology === undefined) {
    const answer = `Not known: no links were measured. To measure them, ${LINK_SURVEY_HINTS[system]}.`;
    return [{ question: "Which nodes are single points of failure, isolated or needed as relays?", answer }];
  }
  const { splitByGateway: split, isolated, unreachable } = topology;
  const gateways = formatNameList(topology.gateways);
  // A guessed gateway is an ordinary node.
  const outage = why === "middle" ? "" : "No readings are delivered until it is back. ";
  const partition = split?.length
    ? `The rest loses ${formatCountOf(split.length, "node")} (${formatNameList(split, maxNames)}).`
    : "The other nodes stay connected.";
  const noRoute = unreachable.length === 0 ? "" : ` No route to ${gateways}: ${formatNameList(unreachable, maxNames)}.`;
  return [
    { question: "Which nodes are single points of failure?", answer: criticalText(topology, maxNames) },
    ...(split === null ? [] : [{ question: `What if ${gateways} fails?`, answer: outage + partition }]),
    { question: "Which nodes are isolated?", answer: `${formatNameList(isolated, maxNames) || "None"}.${noRoute}` },
    { question: "Which nodes should relay?", answer: relayText(topology, system, maxNames + MAX_CRITICAL_NODES) },
  ];
}

/** Lists the single points of failure with the nodes that depend on them. */
export function criticalText({ critical, gateways, nodes }: TopologyFindings, maxNames: number): string {
  const sinks = formatNameList(gateways);
  if (critical.length === 0) return `None: every node that reaches ${sinks} has a second route.`;
  const shown = maxNames < nodes + gateways.length ? critical.slice(0, MAX_CRITICAL_NODES) : critical;
  const clauses = shown.map(({ node, cutOff }, i) => {
    const verb = i > 0 ? "" : ` ${cutOff.length === 1 ? "is" : "are"} cut off from ${sinks}`;
    return `without ${node}, ${formatCountOf(cutOff.length, "node")}${verb} (${formatNameList(cutOff, maxNames)})`;
  });
  const rest = critical.slice(shown.length);
  const text = `${capital(clauses.join("; "))}.`;
  if (rest.length === 0) return text;
  return `${text} Not listed: ${count(rest.length)} more, with at most ${formatCountOf(rest[0].cutOff.length, "dependent node")}.`;
}

function relayText(topology: TopologyFindings, system: MeshSystem, maxNames: number): string {
  const { relays, gateways, onBattery, nodes, connected } = topology;
  const sinks = formatNameList(gateways);
  if (relays.length === 0) return `None: all nodes that reach ${sinks} do so directly.`;
  const batteryRelays = relays.filter((name) => onBattery.includes(name));
  const power =
    batteryRelays.length === 0 ? "" : ` Battery-powered among them: ${formatNameList(batteryRelays, maxNames)}.`;
  return `With ${formatCountOf(relays.length, "relay")} (${formatNameList(relays, maxNames)}), ${count(connected)} of ${formatCountOf(nodes, "node")} reach ${sinks}.${power}${RELAY_ROLE_HINTS[system]}`;
}
