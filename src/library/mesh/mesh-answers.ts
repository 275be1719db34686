/** What the graph of a mesh answers at once: who is cut off if a node fails, who hears nobody, and who should relay. */
import { hopDistances, largestPiece } from "../../../models/topology/graph.ts";
import { count } from "../../../reports/number.ts";
import { capital } from "../../../reports/protocols/words.ts";
import type { Answered } from "../../../reports/study/advice.ts";
import { counted, listed } from "../../experiment/explain/words.ts";
import { dependenceIn, type Ways } from "./dependence.ts";
import type { MeshSystem } from "./mesh-plan.ts";
import { relaysFor } from "./relays.ts";

/** A question of people who own a mesh. */
export interface MeshAnswer extends Answered {
  /** The answer without the flags that it names, for pages; left out where it names none. */
  readonly pageAnswer?: string;
}

/** A mesh with names, as those see it who wait for readings. */
export interface NamedWays extends Ways {
  readonly names: readonly string[];
  readonly isOnMains: (vertex: number) => boolean;
  /** Known to have no mains power. */
  readonly isOnBattery: (vertex: number) => boolean;
}

export interface MeshQuestions {
  readonly system: MeshSystem;
  /** Where readings arrive is not known: the node that stands for it may fail like any other. */
  readonly isGatewayGuessed?: boolean;
  /** So many names are told at most; left out: all. */
  readonly most?: number | undefined;
}

/** So many nodes on which others depend are named one by one. */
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

/** Who is cut off with another preset, where that differs. */
export function cutOffWith(preset: string, other: NamedWays, ways: NamedWays, most?: number): readonly MeshAnswer[] {
  const answer = cutOffAnswer(other, most ?? other.names.length);
  if (answer === cutOffAnswer(ways, most ?? ways.names.length)) return [];
  return [{ question: `Who is cut off if a node fails, with ${preset}?`, answer }];
}

/** @param most so many names are told for each node */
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

/** What is lost with the only gateway: readings have nowhere to go, and the mesh itself may fall apart. */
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

/** How owners make nodes relay, and keep others from it. Meshtastic: meshtastic.org/docs/configuration/radio/device, roles. */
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

/** Where readings arrive. */
function goalOf({ names, gateways }: NamedWays): string {
  return listed(gateways.map((gateway) => names[gateway]!));
}
