/** Fixes what follows from a site's links on `plannedChannel`, so that `channel` disturbs a site that is already built. */

import type { Medium } from "../../../sim/net/medium.ts";
import { createMedium } from "../../../sim/radio/medium-factory.ts";
import type { Settings } from "../../scenario/resolved.ts";
import type { NetworkPlan } from "./link-network.ts";
import { hasRoleGroups } from "./node-groups.ts";
import { findSurveyedRelays } from "./node-roles.ts";

export interface BuiltSite {
  /** The settings with lists of names in place of roles. */
  readonly settings: Settings;
  /** The medium on the planned channel. */
  readonly medium: Medium;
}

/** Returns `undefined` if there is no planned channel, or if nothing follows from the links. */
export function planBuiltSite(settings: Settings, plan: (settings: Settings) => NetworkPlan): BuiltSite | undefined {
  const { plannedChannel, nodes, audience, radio } = settings;
  const hasLeafMode = "leaves" in radio && radio.leaves !== undefined;
  const followsLinks = nodes.mains === "relays" || hasRoleGroups(nodes) || audience.hops !== undefined || hasLeafMode;
  if (plannedChannel === undefined || !followsLinks) return undefined;
  const { vertices, medium: spec } = plan({ ...settings, channel: plannedChannel });
  const medium = createMedium(spec);
  const namesOf = (isNamed: (vertex: (typeof vertices)[number]) => boolean | undefined) =>
    vertices.flatMap((vertex) => (!vertex.isGateway && isNamed(vertex) ? vertex.name : []));
  const relays = hasLeafMode ? findSurveyedRelays(vertices, medium) : undefined;
  const groups = nodes.groups?.map((group, at) =>
    typeof group.who === "string" ? { ...group, who: namesOf((vertex) => vertex.groups?.includes(at)) } : group,
  );
  const fixed = {
    ...(nodes.mains === "relays" && { mains: namesOf(({ isOnMains }) => isOnMains) }),
    ...(relays && { relays }),
    ...(groups && { groups }),
  };
  return { settings: { ...settings, nodes: { ...nodes, ...fixed }, outOfRange: "simulate" }, medium };
}
