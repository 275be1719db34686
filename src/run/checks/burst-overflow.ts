/** Predicts whether one message to many destinations overflows a transmit queue, which all its copies enter at the same instant. */

import { aboutProtocol, type Diagnostic, diagnose } from "../../../models/base/diagnostics/diagnostic.ts";
import { grownQueueFrames } from "../../../sim/net/fragment-count.ts";
import { buildRoutes, type Routes } from "../../../sim/net/routes.ts";
import { findRadio } from "../../../sim/radio/medium-factory.ts";
import type { NodeSpec } from "../../../sim/world-spec.ts";
import { usesBroker } from "../../scenario/protocol-profile.ts";
import type { Settings } from "../../scenario/resolved.ts";
import type { BuiltProtocol } from "../plan/built-protocol.ts";
import type { BuiltWorld } from "../plan/built-world.ts";
import { buildProtocolWorld, type ProtocolWorld } from "../plan/protocol-world.ts";

/** The header of MQTT-SN's PUBLISH, and the sender's address. */
const PUBLISH_BYTES = 7 + 2;

/** The copies of one of `sender`'s messages that share the queue of `node`. */
interface Burst {
  readonly sender: number;
  readonly node: number;
  readonly copies: number;
}

/** Warns of the largest burst that does not fit. Floods send one copy, and TCP and QoS 1 repeat those that were dropped. */
export function burstOverflowWarnings(
  built: BuiltWorld,
  { name, protocol }: BuiltProtocol,
  settings: Settings,
): readonly Diagnostic[] {
  const { addressed, datagramFrames } = built.context;
  if (addressed === undefined || !protocol.usesDatagrams || !built.medium.takesTime) return [];
  const entry: { readonly kind: string; readonly qos?: number; readonly sleep?: unknown } = settings.protocols[name];
  const isBrokered = usesBroker(entry.kind);
  if (isBrokered ? entry.qos === 1 : protocol.messageBytesOf === undefined) return [];
  const own = buildProtocolWorld(built, protocol);
  const { nodes, medium } = own.world;
  // A network server has a queue for each device, and a broker one for each sleeping client.
  const isHeldAtGateways = own.medium.isStar || (isBrokered && typeof entry.sleep === "number");
  const overflows = findBursts(own).flatMap(({ sender, node, copies }) => {
    if (copies < 2 || (isHeldAtGateways && nodes[node].isGateway)) return [];
    const bytes =
      protocol.messageBytesOf?.(nodes[sender].name) ?? nodes[sender].sensor!.traffic!.sizeBytes + PUBLISH_BYTES;
    const packetFrames = datagramFrames?.(bytes) ?? 1;
    const frames = copies * packetFrames;
    const ownFrames = ("queueFramesOf" in medium && medium.queueFramesOf?.[node]) || 0;
    const queueFrames = Math.max(ownFrames, grownQueueFrames(own.medium, packetFrames));
    return frames > queueFrames && Number.isFinite(frames) ? [{ node: nodes[node].name, frames, queueFrames }] : [];
  });
  if (overflows.length === 0) return [];
  const values = overflows.reduce((a, b) => (b.frames > a.frames ? b : a));
  const queue = findRadio(medium.kind)?.parameters.queue;
  const mostFrames = (queue as { readonly maximum?: number } | undefined)?.maximum ?? Number.POSITIVE_INFINITY;
  const canFit = values.frames <= mostFrames;
  const setting = findRadio(medium.kind) === undefined ? "topology.link.queue" : "radio.queue";
  const text = `one message to all its destinations is ${values.frames} frames, but the queue of ${values.node} holds ${values.queueFrames} (${setting}) and drops the rest.`;
  return aboutProtocol(name, [diagnose("burst-overflow", text, { path: canFit ? setting : "traffic.to", values })]);
}

/** Counts along the routes of time 0. A gateway's copies leave through their destinations' own gateways. */
function findBursts({ world, medium }: ProtocolWorld): Burst[] {
  const { nodes } = world;
  const senders = [...nodes.keys()].filter((node) => (nodes[node].destinations?.count ?? 0) > 1);
  if (senders.length === 0) return [];
  const routes = buildRoutes(nodes, medium.reachability());
  if (!medium.isShared) return senders.flatMap((sender) => findLinkBurst(nodes, routes, sender));
  const hasChildren = findRadio(world.medium.kind)?.hasChildren === true;
  return [...Map.groupBy(senders, (node) => nodes[node].destinations!.candidates)].flatMap(([candidates, group]) => {
    const routed = candidates.filter((node) => routes.nextHopToGateway(node) !== undefined);
    const byGateway = [...Map.groupBy(routed, (node) => routes.gatewayOf(node))];
    // A parent has a separate quota for each sleeping child.
    const sleeping = routed.filter((node) => hasChildren && medium.hearsBroadcasts?.(node) === false);
    const children = Map.groupBy(sleeping, (node) => routes.nextHopToGateway(node));
    return group.flatMap((sender) => {
      const burstAt = (node: number, all: number) => ({
        sender,
        node,
        copies: all - (children.get(node)?.length ?? 0),
      });
      return nodes[sender].isGateway
        ? byGateway.map(([gateway, served]) => burstAt(gateway, served.length))
        : [burstAt(sender, nodes[sender].destinations!.count)];
    });
  });
}

/** Each point-to-point link has its own room, so only the copies with one next hop share it. */
function findLinkBurst(nodes: readonly NodeSpec[], routes: Routes, sender: number): Burst {
  const { candidates, count } = nodes[sender].destinations!;
  const routed = candidates.filter((node) => node !== sender && routes.nextHop(sender, node) !== undefined);
  const byLink = Map.groupBy(routed, (node) => routes.nextHop(sender, node));
  const copies = byLink.values().reduce((most, { length }) => Math.max(most, length), 0);
  return { sender, node: sender, copies: Math.min(count, copies) };
}
