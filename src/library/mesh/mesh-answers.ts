/** Advice from a mesh's graph alone: single points of failure, isolated nodes and choice of relays. */
import { hopDistances, largestPiece } from "../../../models/topology/graph.ts";
import { count } from "../../../reports/number.ts";
import { capital } from "../../../reports/protocols/words.ts";
import type { Answered } from "../../../reports/study/advice.ts";
import { counted, listed } from "../../experiment/explain/words.ts";
import { dependenceIn, type Ways } from "./dependence.ts";
import type { MeshSystem } from "./mesh-plan.ts";
import { relaysFor } from "./relays.ts";

export interface MeshAnswer extends Answered {
  /** The answer without the flags that it names, for pages; left out where it names none. */
  readonly pageAnswer?: string;
}

export interface NamedWays extends Ways {
  readonly names: readonly string[];
  readonly isOnMains: (vertex: number) => boolean;
  /** Known to have no mains power. */
  readonly isOnBattery: (vertex: number) => boolean;
}

export interface MeshQuestions {
  readonly system: MeshSystem;
  /** The gateway was guessed, so its failure is treated like any node's. */
  readonly isGatewayGuessed?: boolean;
  /** Maximum number of names listed. Default: all. */
  readonly most?: number | undefined;
}

const NAMED = 3;

export function meshAnswers(ways: NamedWays, questions: MeshQuestions): readonly MeshAnswer[] {
  const { most = ways.names.length } = questions;
  return [
    { question: "Who is cut off if a node fails?", answer: cutOffAnswer(ways, most) },
    ...gatewayLoss(ways, questions),
    { question: "Who hears nobody?", answer: aloneAnswer(ways, most) },
    { question: "Who should relay?", answer: relayAnswer(ways, questions) },
  ];
}

/** Lists the single points of failure under another preset, if they differ. */
export function cutOffWith(preset: string, other: NamedWays, ways: NamedWays, most?: number): readonly MeshAnswer[] {
  const answer = cutOffAnswer(other, most ?? other.names.length);
  if (answer === cutOffAnswer(ways, most ?? ways.names.length)) return [];
  return [{ question: `Who is cut off if a node fails, with ${preset}?`, answer }];
}

/** @param most maximum number of names per critical node */
function cutOffAnswer(ways: NamedWays, most: number): string {
  const { names, gateways } = ways;
  const vital = dependenceIn(ways)
    .cutOff.map((others, node) => ({ node, others: others.map((other) => names[other]!) }))
    .filter(({ node, others }) => others.length > 0 && (gateways.length > 1 || !gateways.includes(node)))
    .toSorted((a, b) => b.others.length - a.others.length);
  if (vital.length === 0) return `Nobody: each node that reaches ${goalOf(ways)} has another way there.`;
  const told = vital.slice(0, most < names.length ? NAMED : vital.length).map(({ node, others }, place) => {
    const are = place > 0 ? "" : ` ${others.length === 1 ? "is" : "are"} cut off from ${goalOf(ways)}`;
    return `without ${names[node]}, ${counted(others.length, "node")}${are} (${listed(others, most)})`;
  });
  const rest = vital.length - told.length;
  const more = rest === 0 ? "" : ` ${counted(rest, "node")} more cut off ${vital[NAMED]!.others.length} or fewer.`;
  return `${capital(told.join("; "))}.${more}`;
}

/** The effect of losing the only gateway, which may also partition the mesh. */
function gatewayLoss(ways: NamedWays, { isGatewayGuessed, most }: MeshQuestions): readonly MeshAnswer[] {
  const [gateway, ...others] = ways.gateways;
  if (others.length > 0) return [];
  const hops = hopDistances(ways.graph, gateway!);
  const neighbours = ways.graph.neighbours.map((own, node) =>
    node === gateway ? [] : own.filter((other) => other !== gateway),
  );
  const rest = new Set(largestPiece({ order: ways.graph.order, neighbours }).vertices);
  const lost = ways.names.filter((_, node) => node !== gateway && hops[node]! >= 0 && !rest.has(node));
  const apart = `${counted(lost.length, "node")} ${lost.length === 1 ? "loses" : "lose"} the others (${listed(lost, most)})`;
  const mesh = lost.length === 0 ? "All others still reach each other." : `${apart}.`;
  const readings = isGatewayGuessed ? "" : "No readings arrive until it is back. ";
  return [{ question: `And if ${goalOf(ways)} itself fails?`, answer: `${readings}${mesh}` }];
}

function aloneAnswer(ways: NamedWays, most: number): string {
  const { names, graph } = ways;
  const { isReached } = dependenceIn(ways);
  const alone = names.filter((_, node) => graph.neighbours[node]!.length === 0);
  const apart = names.filter((_, node) => !isReached[node] && graph.neighbours[node]!.length > 0);
  const first = alone.length === 0 ? "Each node hears another." : `${listed(alone, most)}.`;
  if (apart.length === 0) return first;
  return `${first} No way leads from ${listed(apart, most)} to ${goalOf(ways)}.`;
}

/** How to configure relays. Meshtastic: meshtastic.org/docs/configuration/radio/device, roles. */
const ROLES: { readonly [system in MeshSystem]: string } = {
  meshtastic:
    " To try it in the Meshtastic app, these keep the role CLIENT (ROUTER only where the antenna stands high and power never ends), and all others get CLIENT_MUTE.",
  meshcore: " These need MeshCore's firmware for repeaters.",
  thread: "",
};

function relayAnswer(ways: NamedWays, { system, most }: MeshQuestions): string {
  const { names, gateways } = ways;
  const { relays, reached } = relaysFor(ways, ways.isOnMains);
  const goal = goalOf(ways);
  if (relays.length === 0) return `Nobody has to: all that reach ${goal} do so directly.`;
  const named = (some: readonly number[]) =>
    listed(
      some.map((relay) => names[relay]!),
      most && most + NAMED,
    );
  const all = counted(names.length - gateways.length, "node");
  const many = relays.length > 8 ? `${counted(relays.length, "node")}, ${named(relays)},` : named(relays);
  const enough = `${many} ${relays.length === 1 ? "is" : "are"} enough: ${count(reached)} of ${all} then reach ${goal}, even if no other node forwards.`;
  const weak = relays.filter(ways.isOnBattery);
  const power =
    weak.length === 0 ? "" : ` Of these, ${named(weak)} ${weak.length === 1 ? "runs" : "run"} on batteries.`;
  return `${enough}${power}${ROLES[system]}`;
}

function goalOf({ names, gateways }: NamedWays): string {
  return listed(gateways.map((gateway) => names[gateway]!));
}
