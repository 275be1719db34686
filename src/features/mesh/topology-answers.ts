/** Advice from a mesh's graph alone: single points of failure, isolated nodes and choice of relays. */
import { hopDistances, largestComponent } from "../../../models/topology/graph.ts";
import { count } from "../../../reports/number-format.ts";
import { formatCountOf, formatNameList } from "../../run/text/text-format.ts";
import { capital } from "../../views/protocols/metric-text.ts";
import type { Answered } from "../../views/study/advice.ts";
import { computeRelayDependence, type MeshTopology } from "./dominators.ts";
import type { MeshSystem } from "./mesh-plan.ts";
import { selectRelays } from "./relay-selection.ts";

export interface MeshAnswer extends Answered {
  /** The answer without the flags that it names, for pages; left out where it names none. */
  readonly pageAnswer?: string;
}

export interface NamedTopology extends MeshTopology {
  readonly names: readonly string[];
  readonly isOnMains: (vertex: number) => boolean;
  /** Known to have no mains power. */
  readonly isOnBattery: (vertex: number) => boolean;
}

export interface TopologyAnswerOptions {
  readonly system: MeshSystem;
  /** The gateway was guessed, so its failure is treated like any node's. */
  readonly isGatewayGuessed?: boolean;
  /** Maximum number of names listed. Default: all. */
  readonly most?: number | undefined;
}

const MAX_CRITICAL_NODES = 3;

export function buildTopologyAnswers(ways: NamedTopology, questions: TopologyAnswerOptions): readonly MeshAnswer[] {
  const { most = ways.names.length } = questions;
  return [
    { question: "Who is cut off if a node fails?", answer: cutOffAnswer(ways, most) },
    ...gatewayLossAnswer(ways, questions),
    { question: "Who hears nobody?", answer: isolatedAnswer(ways, most) },
    { question: "Who should relay?", answer: relayAnswer(ways, questions) },
  ];
}

/** Lists the single points of failure under another preset, if they differ. */
export function cutOffAnswerForPreset(
  preset: string,
  other: NamedTopology,
  ways: NamedTopology,
  most?: number,
): readonly MeshAnswer[] {
  const answer = cutOffAnswer(other, most ?? other.names.length);
  if (answer === cutOffAnswer(ways, most ?? ways.names.length)) return [];
  return [{ question: `Who is cut off if a node fails, with ${preset}?`, answer }];
}

/** @param most maximum number of names per critical node */
function cutOffAnswer(ways: NamedTopology, most: number): string {
  const { names, gateways } = ways;
  const critical = computeRelayDependence(ways)
    .cutOff.map((others, node) => ({ node, others: others.map((other) => names[other]!) }))
    .filter(({ node, others }) => others.length > 0 && (gateways.length > 1 || !gateways.includes(node)))
    .toSorted((a, b) => b.others.length - a.others.length);
  if (critical.length === 0) return `Nobody: each node that reaches ${gatewayNames(ways)} has another way there.`;
  const clauses = critical
    .slice(0, most < names.length ? MAX_CRITICAL_NODES : critical.length)
    .map(({ node, others }, place) => {
      const are = place > 0 ? "" : ` ${others.length === 1 ? "is" : "are"} cut off from ${gatewayNames(ways)}`;
      return `without ${names[node]}, ${formatCountOf(others.length, "node")}${are} (${formatNameList(others, most)})`;
    });
  const rest = critical.length - clauses.length;
  const more =
    rest === 0
      ? ""
      : ` ${formatCountOf(rest, "node")} more cut off ${critical[MAX_CRITICAL_NODES]!.others.length} or fewer.`;
  return `${capital(clauses.join("; "))}.${more}`;
}

/** The effect of losing the only gateway, which may also partition the mesh. */
function gatewayLossAnswer(
  ways: NamedTopology,
  { isGatewayGuessed, most }: TopologyAnswerOptions,
): readonly MeshAnswer[] {
  const [gateway, ...others] = ways.gateways;
  if (others.length > 0) return [];
  const hops = hopDistances(ways.graph, gateway!);
  const neighbours = ways.graph.neighbours.map((own, node) =>
    node === gateway ? [] : own.filter((other) => other !== gateway),
  );
  const rest = new Set(largestComponent({ order: ways.graph.order, neighbours }).vertices);
  const lost = ways.names.filter((_, node) => node !== gateway && hops[node]! >= 0 && !rest.has(node));
  const apart = `${formatCountOf(lost.length, "node")} ${lost.length === 1 ? "loses" : "lose"} the others (${formatNameList(lost, most)})`;
  const mesh = lost.length === 0 ? "All others still reach each other." : `${apart}.`;
  const readings = isGatewayGuessed ? "" : "No readings arrive until it is back. ";
  return [{ question: `And if ${gatewayNames(ways)} itself fails?`, answer: `${readings}${mesh}` }];
}

function isolatedAnswer(ways: NamedTopology, most: number): string {
  const { names, graph } = ways;
  const { isReached } = computeRelayDependence(ways);
  const alone = names.filter((_, node) => graph.neighbours[node]!.length === 0);
  const apart = names.filter((_, node) => !isReached[node] && graph.neighbours[node]!.length > 0);
  const first = alone.length === 0 ? "Each node hears another." : `${formatNameList(alone, most)}.`;
  if (apart.length === 0) return first;
  return `${first} No way leads from ${formatNameList(apart, most)} to ${gatewayNames(ways)}.`;
}

/** How to configure relays. Meshtastic: meshtastic.org/docs/configuration/radio/device, roles. */
const RELAY_ROLE_HINTS: { readonly [system in MeshSystem]: string } = {
  meshtastic:
    " To try it in the Meshtastic app, these keep the role CLIENT (ROUTER only where the antenna stands high and power never ends), and all others get CLIENT_MUTE.",
  meshcore: " These need MeshCore's firmware for repeaters.",
  thread: "",
};

function relayAnswer(ways: NamedTopology, { system, most }: TopologyAnswerOptions): string {
  const { names, gateways } = ways;
  const { relays, reached } = selectRelays(ways, ways.isOnMains);
  const gatewayList = gatewayNames(ways);
  if (relays.length === 0) return `Nobody has to: all that reach ${gatewayList} do so directly.`;
  const named = (some: readonly number[]) =>
    formatNameList(
      some.map((relay) => names[relay]!),
      most && most + MAX_CRITICAL_NODES,
    );
  const all = formatCountOf(names.length - gateways.length, "node");
  const many = relays.length > 8 ? `${formatCountOf(relays.length, "node")}, ${named(relays)},` : named(relays);
  const enough = `${many} ${relays.length === 1 ? "is" : "are"} enough: ${count(reached)} of ${all} then reach ${gatewayList}, even if no other node forwards.`;
  const onBattery = relays.filter(ways.isOnBattery);
  const power =
    onBattery.length === 0
      ? ""
      : ` Of these, ${named(onBattery)} ${onBattery.length === 1 ? "runs" : "run"} on batteries.`;
  return `${enough}${power}${RELAY_ROLE_HINTS[system]}`;
}

function gatewayNames({ names, gateways }: NamedTopology): string {
  return formatNameList(gateways.map((gateway) => names[gateway]!));
}
