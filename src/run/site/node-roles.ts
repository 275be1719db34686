/** Assigns node roles: mains-powered nodes, battery-powered relays, and leaves. */

import { type Diagnostic, diagnose } from "../../../models/base/diagnostics/diagnostic.ts";
import { etxTree } from "../../../sim/net/etx-tree.ts";
import type { Medium } from "../../../sim/net/medium.ts";
import type { Reachability } from "../../../sim/net/reachability.ts";
import { createMedium } from "../../../sim/radio/medium-factory.ts";
import type { SiteRoles } from "../../../sim/radio/radio-site.ts";
import type { WorldSpec } from "../../../sim/world-spec.ts";
import type { Settings } from "../../scenario/resolved.ts";
import { SetupError } from "../base/setup-error.ts";
import type { NetworkPlan } from "./link-network.ts";
import { assignGroups, findRelays, type GroupSettings, hasRoleGroups, ownPowersDbm } from "./node-groups.ts";
import { checkReachability, type UnreachableAdvice } from "./node-placement.ts";
import type { Vertex } from "./nodes.ts";

/** The settings that determine roles and groups. */
export interface RoleSettings extends GroupSettings {
  readonly mains: Settings["nodes"]["mains"];
  /** Battery-powered relays. */
  readonly relays?: Settings["nodes"]["relays"];
  /** Whether the roles and links may leave most nodes without a path to a gateway. */
  readonly simulatesOutOfRange?: boolean | undefined;
}

/**
 * Assigns the roles; `undefined` if no node is mains-powered and all may relay.
 * @param knownRelays 1 per node already known to relay
 * @throws SetupError if relays are to be mains-powered but there is no gateway, or a node is listed as both
 */
export function assignRoles(
  { mains = "none", relays }: RoleSettings,
  vertices: readonly Vertex[],
  reachability: () => Reachability,
  knownRelays?: Uint8Array,
): SiteRoles | undefined {
  if (mains === "none" && (relays === undefined || relays === "all")) return undefined;
  const onBattery = new Set(typeof relays === "object" ? relays : []);
  const onMains = new Set(typeof mains === "object" ? mains : []);
  const both = [...onMains].find((name) => onBattery.has(name));
  if (both !== undefined)
    throw new SetupError(
      ["nodes", "relays"],
      `${both}, which is mains-powered (nodes.mains)`,
      "battery-powered relay nodes",
      "omit it: mains-powered nodes always relay",
    );
  const inTree = mains === "relays" ? relaysInTree(vertices, reachability()) : undefined;
  const isOnMains = Uint8Array.from(vertices, ({ name, isGateway }, vertex) => {
    const isChosen = onMains.has(name) || (inTree !== undefined && (inTree.has(vertex) || knownRelays?.[vertex] === 1));
    return isGateway || (isChosen && !onBattery.has(name)) ? 1 : 0;
  });
  const isLeaf = isOnMains.map((is, vertex) =>
    is === 1 || relays === "all" || onBattery.has(vertices[vertex].name) ? 0 : 1,
  );
  return { isOnMains, isLeaf };
}

function relaysInTree(vertices: readonly Vertex[], { graph, meanLoss }: Reachability): ReadonlySet<number> {
  const gateways = vertices.flatMap(({ isGateway }, vertex) => (isGateway ? [vertex] : []));
  if (gateways.length > 0) return new Set(etxTree(graph, gateways, meanLoss));
  throw new SetupError(
    ["nodes", "mains"],
    "relays, but no gateway to relay to",
    "the names of the mains-powered nodes, or a gateway",
    "write for example `mains: [node-1]`, or `gateways: 1`",
  );
}

/** Extends the advice for unreachable nodes, which may be behind leaves. */
export function withRelayAdvice({ mains, relays }: RoleSettings, unreachable: UnreachableAdvice): UnreachableAdvice {
  const keys = [
    ...(typeof mains === "object" ? ["nodes.mains"] : []),
    ...(typeof relays === "object" ? ["nodes.relays"] : []),
  ];
  if (keys.length === 0 || relays === "all") return unreachable;
  return {
    ...unreachable,
    advice: `list more nodes in ${keys.join(" or ")}, since no others relay, or ${unreachable.advice}`,
  };
}

/** Adds roles and groups to the vertices. */
export function withRoles(
  vertices: readonly Vertex[],
  roles: SiteRoles | undefined,
  groups: readonly (readonly number[])[],
): readonly Vertex[] {
  return vertices.map((vertex, at) => ({
    ...vertex,
    ...(roles && { isLeaf: roles.isLeaf[at] === 1, isOnMains: roles.isOnMains[at] === 1 }),
    groups: groups[at],
  }));
}

/**
 * Assigns roles and groups in a network of links.
 * @throws SetupError if most nodes could reach a gateway only through a leaf
 */
export function withRolesOverLinks(plan: NetworkPlan, settings: RoleSettings): NetworkPlan {
  const reachability = createMedium(plan.medium).reachability();
  const roles = assignRoles(settings, plan.vertices, () => reachability);
  const relays = hasRoleGroups(settings) ? findRelays(roles?.isLeaf, plan.vertices, reachability) : undefined;
  const groups = assignGroups(settings, plan.vertices, relays);
  const vertices = withRoles(plan.vertices, roles, groups);
  const powers = ownPowersDbm(settings, groups);
  const medium = powers === undefined ? plan.medium : { ...plan.medium, ownPowersDbm: powers };
  const { simulatesOutOfRange } = settings;
  if (roles === undefined && !simulatesOutOfRange) return { ...plan, vertices, medium };
  const path = ["nodes", settings.relays === undefined ? "mains" : "relays"];
  const unreachable = withRelayAdvice(settings, { path, advice: "add links or gateways", simulatesOutOfRange });
  const diagnostics = checkReachability(reachability.graph, plan.vertices, unreachable, roles?.isLeaf);
  return { ...plan, vertices, medium, diagnostics: [...plan.diagnostics, ...diagnostics] };
}

/** Warns about always-on relays on batteries, which real deployments usually put on mains power. */
export function mainsWarnings(nodes: WorldSpec["nodes"], { isAlwaysOn }: Medium): readonly Diagnostic[] {
  const onBattery = nodes.flatMap(({ battery, isLeaf }, node) =>
    battery === undefined ? [] : [{ mayRelay: isLeaf !== true, isListening: isAlwaysOn(node) }],
  );
  const listening = onBattery.filter(({ mayRelay, isListening }) => mayRelay && isListening).length;
  if (listening === 0 || listening === onBattery.length) return [];
  const text = `Relays always listen here (${listening} of ${onBattery.length}), which quickly drains their batteries (nodes.mains).`;
  return [diagnose("relays-on-battery", text, { path: "nodes.mains", values: { listening, total: onBattery.length } })];
}

/** The names of the relays that the simulator picked among sleeping leaves; `undefined` if the scenario gives the roles, or no node sleeps. */
export function findSurveyedRelays(
  nodes: readonly Pick<Vertex, "name" | "isGateway" | "isLeaf">[],
  medium: Medium,
): readonly string[] | undefined {
  const listens = (node: number): boolean => medium.hearsBroadcasts?.(node) !== false;
  if (medium.isStar || nodes.some(({ isLeaf }) => isLeaf) || nodes.every((_, node) => listens(node))) return undefined;
  return nodes.flatMap(({ name, isGateway }, node) => (!isGateway && listens(node) ? name : []));
}

/** Notes that sleeping leaves rely on relays which the simulator picked, since the scenario names none. */
export function surveyNotes({ nodes, seed }: WorldSpec, medium: Medium): readonly Diagnostic[] {
  const relays = findSurveyedRelays(nodes, medium) ?? [];
  if (relays.length === 0) return [];
  const text = "Sleeping leaves assume a site survey: the relays are picked from the seed's true links.";
  return [diagnose("relays-surveyed", text, { path: "radio.leaves", values: { seed, relays, total: relays.length } })];
}

/** Describes which nodes are mains-powered and which relay. */
export function mainsAssumptions(
  { mains = "none", relays }: RoleSettings,
  vertices: readonly Vertex[],
): readonly string[] {
  const nodes = vertices.filter(({ isGateway }) => !isGateway);
  const powered = nodes.filter(({ isOnMains }) => isOnMains === true).length;
  const onBattery = nodes.filter(({ isOnMains, isLeaf }) => isOnMains !== true && isLeaf === false).length;
  if (mains === "none")
    return onBattery === 0 ? [] : [`${onBattery} of ${nodes.length} nodes are battery-powered relays (nodes.relays).`];
  const which = mains === "relays" ? "those through which others reach a gateway" : "those listed in the scenario";
  if (powered === 0 && relays === undefined)
    return [
      `None of the ${nodes.length} nodes needs mains power (nodes.mains): all that reach a gateway do so directly.`,
    ];
  const others = onBattery === 0 ? "which do not relay" : `of which ${onBattery} relay too (nodes.relays)`;
  return [
    `${powered} of ${nodes.length} nodes ${powered === 1 ? "is" : "are"} mains-powered, ${which} (nodes.mains): lifetimes and energy are those of the other ${nodes.length - powered}, ${others}.`,
  ];
}
