/** Assigns nodes to `nodes.groups` and validates the groups. */

import { type Diagnostic, diagnose } from "../../../models/base/diagnostics/diagnostic.ts";
import { etxTree } from "../../../sim/net/etx-tree.ts";
import type { Reachability } from "../../../sim/net/reachability.ts";
import type { Settings } from "../../scenario/resolved.ts";
import { SetupError } from "../base/setup-error.ts";
import type { Vertex } from "./nodes.ts";

/** The settings that determine group membership. */
export interface GroupSettings {
  readonly groups?: Settings["nodes"]["groups"];
  /** Maps a copied node to its original, whose groups it shares. */
  readonly originals?: ReadonlyMap<string, string> | undefined;
}

/**
 * Each node's group indices, ascending.
 * @param relays 1 per relay; if omitted, groups of relays or leaves are empty
 */
export function assignGroups(
  { groups = [], originals }: GroupSettings,
  vertices: readonly Vertex[],
  relays?: Uint8Array,
): readonly (readonly number[])[] {
  if (groups.length === 0) return new Array(vertices.length).fill([]);
  const nameSets = groups.map(({ who }) => (typeof who === "string" ? undefined : new Set(who)));
  return vertices.map(({ name, isGateway }, vertex) =>
    groups.flatMap(({ who }, group) => {
      const names = nameSets[group];
      const isMember =
        names === undefined
          ? relays !== undefined && !isGateway && (relays[vertex] === 1) === (who === "relays")
          : names.has(name) || names.has(originals?.get(name) ?? name);
      return isMember ? [group] : [];
    }),
  );
}

/** A node's transmit power by its groups; `undefined` if it has the radio's. */
export function groupPowerDbm({ groups = [] }: GroupSettings, own: readonly number[]): number | undefined {
  return own.map((group) => groups[group].txPower).findLast((dbm) => dbm !== undefined);
}

/**
 * By vertex, the transmit powers that groups set; `undefined` if there are none.
 * @param groups of each vertex
 */
export function ownPowersDbm(
  settings: GroupSettings,
  groups: readonly (readonly number[])[],
  maxDbm = Number.POSITIVE_INFINITY,
): ReadonlyMap<number, number> | undefined {
  if (!hasPowerGroups(settings)) return undefined;
  const powers = new Map<number, number>();
  groups.forEach((own, vertex) => {
    const dbm = groupPowerDbm(settings, own);
    if (dbm !== undefined) powers.set(vertex, Math.min(dbm, maxDbm));
  });
  return powers;
}

/** Whether any group has its own transmit power. */
export function hasPowerGroups({ groups = [] }: GroupSettings): boolean {
  return groups.some(({ txPower }) => txPower !== undefined);
}

/** Whether any group selects relays or leaves. */
export function hasRoleGroups({ groups = [] }: GroupSettings): boolean {
  return groups.some(({ who }) => typeof who === "string");
}

/**
 * 1 per relay. If any node may relay, the relays are the parents in the routing tree.
 * @param leaves 1 per node that never relays
 * @throws SetupError if the tree is needed and there is no gateway
 */
export function findRelays(
  leaves: Uint8Array | undefined,
  vertices: readonly Vertex[],
  { graph, meanLoss }: Reachability,
): Uint8Array {
  if (leaves?.includes(1)) return leaves.map((isLeaf) => 1 - isLeaf);
  const gateways = vertices.flatMap(({ isGateway }, vertex) => (isGateway ? [vertex] : []));
  if (gateways.length === 0)
    throw new SetupError(
      ["nodes", "groups"],
      "relays or leaves, but no gateway to relay to",
      "the names of the nodes, or a gateway",
      "write for example `who: [node-1]`, or `gateways: 1`",
    );
  const relays = new Set(etxTree(graph, gateways, meanLoss));
  return Uint8Array.from(vertices, (_, vertex) => (relays.has(vertex) ? 1 : 0));
}

/**
 * Warns about empty groups, as relays can depend on the seed.
 * @throws SetupError if a group contains a gateway, or gives a battery to a mains-powered node
 */
export function checkGroups({ groups = [] }: GroupSettings, vertices: readonly Vertex[]): readonly Diagnostic[] {
  return groups.flatMap(({ who, mobility, name, traffic, ...others }, group) => {
    const { battery } = others;
    const suitsGateways =
      Object.values(others).every((value) => value === undefined) && (mobility ?? name ?? traffic) !== undefined;
    const members = vertices.filter((vertex) => vertex.groups?.includes(group));
    const gateway = members.find(({ isGateway }) => isGateway);
    if (gateway !== undefined && !suitsGateways)
      throw new SetupError(
        ["nodes", "groups", group, "who"],
        `${gateway.name}, a gateway`,
        "nodes that sense",
        "gateways are mains-powered and use the board in nodes.board; a group may set only their name, mobility and traffic",
      );
    if (members.length === 0)
      return [
        diagnose(
          "empty-group",
          `No node matches ${who} in nodes.groups.${group}, so the group has no effect. Change its who, or remove it.`,
          { path: `nodes.groups.${group}.who` },
        ),
      ];
    const mainsPowered = members.filter(({ isOnMains }) => isOnMains === true);
    // A role group may include some mains-powered nodes; a named node may not be one.
    if (battery === undefined || mainsPowered.length === 0) return [];
    if (typeof who === "string" && mainsPowered.length < members.length) return [];
    throw new SetupError(
      ["nodes", "groups", group, "battery"],
      `a battery for ${mainsPowered[0].name}, which is mains-powered (nodes.mains)`,
      "a battery only for battery-powered nodes",
      "omit the battery, or list the node in nodes.relays (battery-powered relays)",
    );
  });
}

/** The node indices of each named group. Groups may overlap. */
export type NamedGroups = ReadonlyMap<string, readonly number[]>;

/** The members of each group that has a name. */
export function namedGroups({ groups = [] }: GroupSettings, vertices: readonly Vertex[]): NamedGroups {
  const members = groups.map((): number[] => []);
  for (const [node, vertex] of vertices.entries()) for (const group of vertex.groups ?? []) members[group].push(node);
  return new Map(groups.flatMap(({ name }, group) => (name === undefined ? [] : [[name, members[group]] as const])));
}

/** The roles by which a group can select its nodes. */
export type GroupRole = "relays" | "leaves";

/** Each node's role according to its groups; `undefined` without groups. */
export function rolesInGroups(
  { groups = [] }: GroupSettings,
  vertices: readonly Vertex[],
): readonly (GroupRole | undefined)[] | undefined {
  if (groups.length === 0) return undefined;
  return vertices.map((vertex) => {
    const roles = (vertex.groups ?? []).map((group) => groups[group].who);
    return roles.find((who) => typeof who === "string");
  });
}

/** Describes the groups whose hardware differs. */
export function groupAssumptions({ groups = [] }: GroupSettings, vertices: readonly Vertex[]): readonly string[] {
  const descriptions = groups.flatMap(({ who, name: _, mobility: _mobility, traffic, ...others }, group) => {
    const overrides = { ...others, traffic: traffic?.from === undefined ? traffic : undefined };
    const members = vertices.filter((vertex) => vertex.groups?.includes(group));
    const changed = Object.entries(overrides).flatMap(([setting, value]) => (value === undefined ? [] : [setting]));
    if (members.length === 0 || changed.length === 0) return [];
    const subject =
      members.length === 1 ? members[0].name : `${members.length} ${typeof who === "string" ? who : "nodes"}`;
    return [`${subject} (${changed.join(", ")})`];
  });
  return descriptions.length === 0 ? [] : [`Nodes with different hardware (nodes.groups): ${descriptions.join("; ")}.`];
}
