/**
 * Decides how a protocol gets its routes, by one rule for all. The rule reads what the protocol needs, what the link layer provides and which
 * nodes move, never the protocol's kind.
 */

import { type Diagnostic, diagnose } from "../../../models/base/diagnostics/diagnostic.ts";
import { ADDRESS_MAX } from "../../../sim/net/sixlowpan/address-and-checksum.ts";
import type { RouteService } from "../../../sim/protocol-world-spec.ts";
import { findRadio } from "../../../sim/radio/medium-factory.ts";
import { SetupError } from "../base/setup-error.ts";
import type { BuiltWorld } from "./built-world.ts";
import type { ProtocolWorld } from "./protocol-world.ts";

export interface RoutingPlan {
  readonly routes: RouteService;
  readonly notes: readonly string[];
  readonly diagnostics: readonly Diagnostic[];
}

/** Whether a protocol or its link layer sends along routes. Code that declares nothing may do so. */
export function needsRoutes({ needs }: ProtocolWorld["protocol"], medium: ProtocolWorld["medium"]): boolean {
  return Boolean(needs === undefined || needs.routes || medium.needsParents);
}

/**
 * Plans one protocol's routing.
 * @throws SetupError if it would rely on precomputed routes among moving nodes
 */
export function planRouting(
  built: BuiltWorld,
  name: string,
  { protocol, world: spec, medium }: ProtocolWorld,
): RoutingPlan {
  const { nodes, movement, routing } = built.world;
  const plan = (routes: RouteService): RoutingPlan => ({
    routes,
    notes: routing === "rpl" && routes !== "rpl" ? ["It needs no multi-hop routes, so it runs without RPL."] : [],
    diagnostics: [],
  });

  const gateways = nodes.filter(({ isGateway }) => isGateway).length;
  const hasOwnFrames = protocol.usesPhy || (protocol.drivesRadio && findRadio(spec.medium.kind)?.isDrivable);
  if (gateways === 0 || hasOwnFrames) return plan(movement === undefined ? "precomputed" : "none");

  const hasNoRelays = nodes.every(({ isGateway }, node) => isGateway || medium.sleepsUnasked?.(node));
  if (spec.usesAccessPoints || medium.isStar || (hasNoRelays && (gateways === 1 || medium.findsGateways)))
    return plan("star");

  const canSearch = medium.carriesPackets !== false;
  const isRepaired =
    routing === "repaired" && canSearch && needsRoutes(protocol, medium) && nodes.length <= ADDRESS_MAX;
  const fixed = plan(isRepaired ? "repaired" : "precomputed");
  if (routing !== "rpl" && movement === undefined) return fixed;
  if (!needsRoutes(protocol, medium)) return plan("none");
  if (routing === "rpl") return plan("rpl");

  const findsOwnParent = (node: number) =>
    canSearch && (nodes[node].isLeaf || medium.hearsBroadcasts?.(node) === false);
  const relay = nodes.find((_, node) => movement!.tracks[node] && !findsOwnParent(node));
  if (relay === undefined)
    return {
      ...fixed,
      notes: ["Relays have precomputed routes. Moving leaves find new parents with RPL's messages."],
    };
  if (protocol.needs === undefined) {
    const warning = diagnose(
      "moving-relays",
      "relays move, so there are no precomputed routes, and a node's next hop is the gateway itself (routing).",
      { path: "routing", values: { node: relay.name } },
    );
    return { ...plan("none"), diagnostics: [warning] };
  }
  if (isRepaired)
    return {
      ...plan("battery-rpl"),
      notes: ["Relays move, so it runs RPL, with slow timers for batteries. To set the timers, write routing: rpl."],
    };
  throw new SetupError(
    ["routing"],
    `precomputed routes for ${name}, while ${relay.name} moves${canSearch && !relay.isGateway ? " and may relay" : ""}`,
    "routes that the nodes pay to maintain",
    canSearch
      ? `remove routing: known, or move only leaves (nodes.mains, nodes.relays)${medium.slow ? ", or use lorawan" : ""}`
      : `this radio cannot run RPL: write protocols.${name}.route: flood`,
  );
}
