/** The roles that a site's files state, and the warnings where the simulation has others. */
import { type Diagnostic, diagnose } from "../../../models/base/diagnostics/diagnostic.ts";
import type { MeshHeader } from "../../../models/data/site/mesh-table.ts";
import { shortList } from "../../../models/data/table/name-text.ts";
import type { Medium } from "../../../sim/net/medium.ts";
import type { ProtocolTraits } from "../../../sim/protocol/framework/protocol-traits.ts";
import { findRadio } from "../../../sim/radio/medium-factory.ts";
import type { WorldSpec } from "../../../sim/world-spec.ts";
import type { Settings } from "../../scenario/resolved.ts";

/** The names of the nodes by role, without the gateways. */
export interface StatedRoles {
  readonly mains: readonly string[];
  /** All that forward, routers included. */
  readonly relays: readonly string[];
  readonly leaves: readonly string[];
  /** Whether the radio has routers and end devices, as in Thread and Zigbee. Its routers are mains-powered. */
  readonly hasChildren: boolean;
}

/** Joins the roles in the headers of a site's files. */
export function statedRoles(headers: readonly MeshHeader[], { radio }: Pick<Settings, "radio">): StatedRoles {
  const hasChildren = findRadio(radio.kind)?.hasChildren === true;
  const under = (...keys: readonly ("mains" | "routers" | "relays" | "leaves")[]) => [
    ...new Set(headers.flatMap((header) => keys.flatMap((key) => header[key] ?? []))),
  ];
  return {
    mains: under(hasChildren ? "routers" : "mains"),
    relays: under("routers", "relays"),
    leaves: under("leaves"),
    hasChildren,
  };
}

/** Compares the stated roles with those under one protocol, which may select its own relays. */
export function unusedRoleWarnings(
  stated: StatedRoles | undefined,
  { world, medium }: { readonly world: WorldSpec; readonly medium: Medium },
  { relays: own }: ProtocolTraits,
): Diagnostic[] {
  if (stated === undefined) return [];
  const indices = new Map(
    world.nodes.flatMap(({ name, isGateway }, node) => (isGateway ? [] : [[name, node] as const])),
  );
  const nodeOf = (name: string) => world.nodes[indices.get(name)!];
  const isStar = medium.isStar === true || world.usesAccessPoints === true;
  const canForward = (name: string) =>
    !isStar && !nodeOf(name).isLeaf && medium.hearsBroadcasts?.(indices.get(name)!) !== false;
  const reported = new Set<string>();
  const check = (
    role: "mains" | "relays" | "leaves",
    differs: (name: string) => boolean,
    path: string,
    remedy: string,
  ) => {
    const nodes = stated[role].filter((name) => indices.has(name) && !reported.has(name) && differs(name));
    for (const name of nodes) reported.add(name);
    const text = `${DIFFERENCES[role]}: ${shortList(nodes, 5)}. ${remedy}.`;
    return nodes.length === 0 ? [] : [diagnose("roles-unused", text, { path, values: { role, nodes } })];
  };
  const ownSetting =
    own && ([`protocols.*.${own.setting}`, `Give them that role in the protocol's setting ${own.setting}`] as const);
  const [leafPath, leafRemedy] = ownSetting ?? [
    "nodes.relays",
    "List the nodes that forward in nodes.relays or nodes.mains, without these",
  ];
  const relayRemedy = isStar
    ? "This network is a star: make them gateways, or remove the role"
    : "List them in nodes.relays or nodes.mains, and let the radio listen";
  return [
    ...check("mains", (name) => nodeOf(name).battery !== undefined, "nodes.mains", "List them in nodes.mains"),
    ...check("relays", (name) => !canForward(name), "nodes.relays", relayRemedy),
    ...(ownSetting ? check("relays", (name) => !(own.isDedicated ?? own.includes)(name), ...ownSetting) : []),
    ...check("leaves", (name) => canForward(name) && own?.includes(name) !== false, leafPath, leafRemedy),
  ];
}

const DIFFERENCES = {
  mains: "Mains-powered in the site's file, but on batteries here",
  relays: "Routers or relays in the site's file, but not here",
  leaves: "Leaves in the site's file, but free to forward here",
};
