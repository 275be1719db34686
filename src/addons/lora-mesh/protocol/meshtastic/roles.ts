/** Meshtastic device roles, which determine whether and when a node relays. */

import { describe, type Values } from "../../../../../models/base/parameters.ts";
import type { RngKey } from "../../../../../models/base/random.ts";
import { createRoleAssigner, nodeSelectionSetting } from "../../../../../sim/protocol/baseline/node-selection.ts";

export type RoleName = "client" | "clientMute" | "router" | "routerLate" | "repeater" | "sensor" | "clientBase";

/**
 * Source: meshtastic/firmware v2.7.26, src/mesh/FloodingRouter.cpp, RadioInterface.cpp and Default.cpp; v2.7.5 for repeaters, which newer
 * firmware treats as clients.
 */
export interface Role {
  readonly relays: boolean;
  /** Relays in the early contention window. */
  readonly isEarly: boolean;
  /** Relays even after a neighbour has. */
  readonly alwaysRelays: boolean;
  /** After a neighbour has relayed, waits until all others are done. */
  readonly isLate: boolean;
  /** Sends its own packets. */
  readonly originates: boolean;
  /** Broadcasts rarely and lets its processor sleep: `IF_ROUTER` in src/mesh/Default.h. */
  readonly isInfrastructure: boolean;
  /** Readings have priority and are exempt from congestion scaling. */
  readonly isSensor: boolean;
  /** Acts as a late router for its favourites. */
  readonly isBase: boolean;
  /** Keeps the hop limit of packets relayed by a favourite router or base (`shouldDecrementHopLimit` in src/mesh/Router.cpp). */
  readonly preservesHopLimit: boolean;
}

const CLIENT: Role = {
  relays: true,
  isEarly: false,
  alwaysRelays: false,
  isLate: false,
  originates: true,
  isInfrastructure: false,
  isSensor: false,
  isBase: false,
  preservesHopLimit: false,
};

export const ROLES: { readonly [name in RoleName]: Role } = {
  client: CLIENT,
  clientMute: { ...CLIENT, relays: false },
  router: { ...CLIENT, isEarly: true, alwaysRelays: true, isInfrastructure: true, preservesHopLimit: true },
  routerLate: { ...CLIENT, alwaysRelays: true, isLate: true, isInfrastructure: true, preservesHopLimit: true },
  repeater: { ...CLIENT, isEarly: true, alwaysRelays: true, originates: false },
  sensor: { ...CLIENT, isSensor: true },
  clientBase: { ...CLIENT, isBase: true, preservesHopLimit: true },
};

const SOURCE = "the firmware's default role is CLIENT";

export const ROLE_PARAMETERS = describe({
  router: nodeSelectionSetting(
    "Nodes that always relay, and do so first: for a few sites with wide coverage.",
    "0 %",
    SOURCE,
  ),
  routerLate: nodeSelectionSetting(
    "Nodes that always relay, but last if a neighbour has already done so.",
    "0 %",
    SOURCE,
  ),
  repeater: nodeSelectionSetting(
    "Nodes that relay as routers do and send nothing of their own, not even readings.",
    "0 %",
    SOURCE,
  ),
  clientMute: nodeSelectionSetting("Nodes that relay nothing.", "0 %", SOURCE),
  clientBase: nodeSelectionSetting(
    "Rooftop clients that always relay packets from or to their favourites, but last if a neighbour has already done so.",
    "0 %",
    SOURCE,
  ),
  sensor: nodeSelectionSetting(
    "Nodes with priority readings: these are sent first and more often, even in a large mesh. With powerSaving the nodes sleep between readings, and neither receive nor relay.",
    "0 %",
    SOURCE,
  ),
});

/** The role in which a base relays for its favourites (`roleAllowsCancelingDupe` in src/mesh/FloodingRouter.cpp). */
export const BASE_ROLE_FOR_FAVOURITES = ROLES.routerLate;

/** Returns a function that gives each node's role. */
export function assignRoles(settings: Values<typeof ROLE_PARAMETERS>, networkKey?: RngKey): (name: string) => Role {
  const roleOf = createRoleAssigner(settings, networkKey);
  return (name) => ROLES[roleOf(name) ?? "client"];
}
