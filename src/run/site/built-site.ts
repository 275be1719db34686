/** Fixes what follows from a site's links as it was planned, so that neither `channel` nor a protocol's MAC mode changes that. */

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

/**
 * Returns the medium of a protocol's radio in the scenario's MAC modes; `undefined` if it has those, or if no audience depends on its links.
 * A node that must be woken has fewer links, so a protocol's own mode would otherwise change who subscribes.
 */
export function planCommonListening(
  settings: Settings,
  common: Settings["radio"] | undefined,
  plan: (settings: Settings) => NetworkPlan,
): Medium | undefined {
  const { radio, audience, channel, plannedChannel = channel } = settings;
  if (audience.hops === undefined || common === undefined) return undefined;
  const { listening, leaves } = common as RadioModes;
  const own = radio as RadioModes;
  if (own.listening?.kind === listening?.kind && own.leaves?.kind === leaves?.kind) return undefined;
  const changed = {
    ...settings,
    radio: { ...radio, listening, leaves },
    channel: plannedChannel,
    outOfRange: "simulate",
  };
  return createMedium(plan(changed as Settings).medium);
}

type RadioModes = { readonly [role in "listening" | "leaves"]?: { readonly kind: string } };
