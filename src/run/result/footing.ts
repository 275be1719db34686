/** What a protocol runs on. Where that differs between two protocols, their ratio is not that of the protocols alone. */

import { US_PER_S } from "../../../models/base/units.ts";
import { POWER_STATE } from "../../../sim/energy/ledger.ts";
import type { EquippedProtocol } from "../../../sim/protocol-world-spec.ts";
import { findRadio, nodePowerDbm } from "../../../sim/radio/medium-factory.ts";
import type { LinkFacts } from "../../../sim/radio/radio-model.ts";
import type { World } from "../../../sim/world.ts";
import type { WorldSpec } from "../../../sim/world-spec.ts";

/** The link, listening mode and cell of the node whose battery runs out first. */
export interface Footing extends LinkFacts {
  readonly txPowerDbm: number;
  /** The share of its cell's charge that it can use at its peak current. */
  readonly usableShare: number;
  /** The mode of the battery nodes that listen in another way, if there are any. */
  readonly otherListening?: string;
  /** Present with TSCH: what it draws beyond its sleep current while it scans for a network. */
  readonly scanA?: number;
  /** Present with `security: tls`. Messages between neighbours use a network-wide key, and need no handshake. */
  readonly security?: "handshake" | "network-key";
}

function linkOf({ spec, medium }: World, node: number): LinkFacts & { readonly listening: string } {
  return {
    link: spec.medium.kind,
    listening: medium.isAlwaysOn(node) && !medium.sleepsUnasked?.(node) ? "always-on" : "sleep",
    ...findRadio(spec.medium.kind)?.linkFacts?.(spec.medium, node, spec.usesAccessPoints === true),
  };
}

/**
 * Describes a battery node; `undefined` on links without a radio.
 * @param name without one, an access point's first station stands in, since a protocol's kind does not show that link
 * @param site the world before its cells were adapted to their peak currents
 */
export function describeFooting(
  world: World,
  site: WorldSpec,
  name: string | undefined,
  { streamPort, usesDatagrams }: EquippedProtocol,
): Footing | undefined {
  const { medium, nodes, security } = world.spec;
  if (!("rows" in medium)) return undefined;
  const node = nodes.findIndex((node) =>
    name === undefined ? world.spec.usesAccessPoints && !node.isGateway : node.name === name,
  );
  if (node < 0) return undefined;
  const own = linkOf(world, node);
  const other = nodes.findIndex(({ battery }, i) => battery && linkOf(world, i).listening !== own.listening);
  const cell = nodes[node].battery;
  return {
    ...own,
    txPowerDbm: nodePowerDbm(medium, node),
    usableShare: cell === undefined ? 1 : cell.failsFresh ? 0 : cell.capacityC / site.nodes[node].battery!.capacityC,
    ...(other >= 0 && { otherListening: linkOf(world, other).listening }),
    ...(world.linkLayer.slots && { scanA: world.ledger.chargeOfC(node, POWER_STATE.listen, US_PER_S) }),
    ...(security === "tls" && { security: streamPort !== undefined || usesDatagrams ? "handshake" : "network-key" }),
  };
}
