/** Notes a hop limit that makes more nodes relay a message than most messages need. */

import { type Diagnostic, diagnose } from "../../../models/base/diagnostics/diagnostic.ts";
import { sumOf } from "../../../models/base/sums.ts";
import { formatNameList } from "../../../models/base/text-format.ts";
import type { ProtocolContext } from "../../../sim/protocol/framework/protocol-model.ts";
import type { ProtocolTraits } from "../../../sim/protocol/framework/protocol-traits.ts";
import type { World } from "../../../sim/world.ts";
import { forwardingTests, hopsToTargets } from "../plan/flood-hops.ts";
import { ORIGINS_MAX } from "./hop-limit.ts";

/** Our choices: the factor by which the relays must grow, through a written limit and through far nodes. */
const RELAYS_FACTOR = { written: 2, far: 1.5 };
/** Our choice: far nodes are few up to this share of the sensing nodes. */
const FAR_SHARE = 0.05;

/** Notes a limit beyond the site's need, or else the few far nodes that set that need. */
export function wideFloodNotes(
  world: World,
  { hopLimit, relays }: ProtocolTraits,
  { floodHops, audience }: Pick<ProtocolContext, "floodHops" | "audience">,
): Diagnostic[] {
  const { nodes, movement, faults = [] } = world.spec;
  if (hopLimit?.setting !== "ttl" || movement !== undefined || floodHops === undefined) return [];
  const ttl = hopLimit.hops;
  const needed = floodHops(faults.length > 0) + 1;
  if (ttl <= needed && audience !== "sink") return [];
  const { neighbours } = world.medium.reachability().graph;
  const tests = forwardingTests(world, relays);
  const forwards = nodes.map((_, node) => tests.every((test) => test(node)));
  const hopsTo = (targets: readonly number[], rank = 1) =>
    hopsToTargets(neighbours, targets, (node) => forwards[node], rank);
  /** How many times as many nodes may relay a message as with a lower limit. */
  const relaysOver = (lowerTtl: number): number => {
    const origins = [...nodes.keys()].filter((node) => node % Math.ceil(nodes.length / ORIGINS_MAX) === 0);
    const distances = origins.map((origin) => hopsTo([origin]));
    const sendersWithin = (limit: number): number =>
      sumOf(distances.map((hops) => 1 + hops.filter((own, node) => own < limit && forwards[node]).length));
    return sendersWithin(ttl) / sendersWithin(lowerTtl);
  };
  if (ttl > needed && relaysOver(needed) >= RELAYS_FACTOR.written) {
    const text = `its floods cross up to ${ttl} hops (ttl), where ${needed} would do. That makes most of their cost.`;
    return [diagnose("wide-flood", text, { path: "protocols.*.ttl", values: { ttl, needed } })];
  }
  if (audience !== "sink") return [];
  const failsOver = faults.length > 0 && ttl > floodHops(false) + 1;
  const hops = hopsTo(world.gateways, failsOver ? 2 : 1);
  const byDistance = [...nodes.keys()]
    .filter((node) => !nodes[node].isGateway && Number.isFinite(hops[node]))
    .sort((a, b) => hops[b] - hops[a]);
  const othersHops = hops[byDistance[Math.floor(FAR_SHARE * byDistance.length)]];
  const far = byDistance.filter((node) => hops[node] > othersHops);
  // The limit may have another cause, such as messages to other nodes than the gateways.
  if (far.length === 0 || hops[far[0]] + 1 !== ttl || relaysOver(othersHops + 1) < RELAYS_FACTOR.far) return [];
  const names = far.map((node) => nodes[node].name);
  const text = `its floods cross up to ${ttl} hops (ttl) only for the sake of ${formatNameList(names)}. For the other nodes, ${othersHops + 1} would do.`;
  return [
    diagnose("wide-flood", text, { path: "nodes", values: { ttl, neededByOthers: othersHops + 1, nodes: names } }),
  ];
}
