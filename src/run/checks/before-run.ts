/** Diagnoses that need no simulation: protocols that cannot work on the radio, and limits of real stacks that the models lack. */

import { formatNameList } from "../../../models/base/text-format.ts";
import { US_PER_S } from "../../../models/base/units.ts";
import type { Protocol } from "../../../sim/host.ts";
import { grownQueueFrames } from "../../../sim/net/fragment-count.ts";
import type { Medium } from "../../../sim/net/medium.ts";
import { buildRoutes } from "../../../sim/net/routes.ts";
import type { ProtocolTraits } from "../../../sim/protocol/framework/protocol-traits.ts";
import { findRadio } from "../../../sim/radio/medium-factory.ts";
import type { WorldSpec } from "../../../sim/world-spec.ts";
import { diagnoseNodes, type NodeDiagnostic, silenceDiagnosis } from "../base/diagnosis.ts";
import type { BuiltWorld } from "../plan/built-world.ts";
import type { ProtocolWorld } from "../plan/protocol-world.ts";
import { NOT_A_SUBSCRIBER } from "../site/subscribers.ts";

interface Subject extends Pick<BuiltWorld, "context" | "members"> {
  readonly spec: WorldSpec;
  readonly medium: Medium;
  readonly protocol: Protocol;
  readonly traits: ProtocolTraits;
}

/** Diagnoses one protocol in a built network. */
export function diagnoseBeforeRun(
  { context, members }: BuiltWorld,
  { protocol, world: spec, medium }: ProtocolWorld,
  traits: ProtocolTraits,
): NodeDiagnostic[] {
  const subject = { spec, medium, context, members, protocol, traits };
  return [
    // Reach at time 0 predicts nothing for moving nodes.
    ...(spec.movement ? [] : [beyondAccessPoints, missingScanners]),
    sleepingSubscribers,
    sleepingDestinations,
    impossibleHandshake,
    oversizedStream,
    tooManyChildren,
    tooManyFriends,
    fullReplayList,
    congestionWindow,
  ].flatMap((check) => check(subject));
}

function beyondAccessPoints({ spec, medium }: Subject): NodeDiagnostic[] {
  if (spec.usesAccessPoints !== true) return [];
  const { neighbours } = medium.reachability().graph;
  const nodes = spec.nodes.flatMap(({ name, isGateway }, node) =>
    isGateway || neighbours[node].some((other) => spec.nodes[other].isGateway) ? [] : [name],
  );
  const reason = "out of range of every access point, and Wi-Fi stations do not forward IP";
  return silenceDiagnosis({ code: "beyond-access-point", path: "nodes.gateways" }, nodes, reason, "can arrive");
}

/** The network's own warnings are those of the mesh, in which more nodes scan. */
function missingScanners({ spec, medium, context, protocol }: Subject): NodeDiagnostic[] {
  if (protocol.drivesRadio === true || findRadio(spec.medium.kind)?.withoutFirmware?.(spec.medium) === undefined)
    return [];
  const { neighbours } = medium.reachability().graph;
  const { setting } = context.remedies.receiversOn;
  const reason = `only gateways scan under this protocol, unlike in the mesh (${setting})`;
  const unheard = spec.nodes.flatMap(({ name, isGateway }, node) =>
    !isGateway && neighbours[node].length === 0 ? [name] : [],
  );
  return silenceDiagnosis({ code: "no-scanner", path: setting }, unheard, reason, "can arrive");
}

/**
 * Compares the way in which a protocol reaches a node with what its MAC receives while it sleeps.
 * @param isUnicast whether the last hop is one, even in a flood
 */
function missesMessages(
  { protocol, world: spec, medium }: ProtocolWorld,
  context: Subject["context"],
  node: number,
  isUnicast = false,
): boolean {
  // A protocol's own MAC decides when it listens.
  if (protocol.usesPhy) return false;
  // Code that declares nothing may broadcast.
  const { broadcast } = protocol.needs ?? { broadcast: true };
  // LoRaWAN gateways hold a unicast until the device's next receive window, and access points while it stays associated.
  const holdsUnicasts = context.hearsAfterSending || (spec.usesAccessPoints && !context.forgetsConnections);
  if (broadcast && !isUnicast) return medium.hearsBroadcasts?.(node) === false;
  return medium.sleepsUnasked?.(node) === true && !holdsUnicasts;
}

/** The names of the destinations that sleep through a protocol's messages. */
export function findDeafDestinations(own: ProtocolWorld, context: Subject["context"]): string[] {
  const { names = [], receivers } = context.addressed ?? {};
  return names.filter(
    (name, node) => receivers!.has(name) && missesMessages(own, context, node, own.protocol.relaysDestinations),
  );
}

function sleepingDestinations({ spec, medium, context, protocol }: Subject): NodeDiagnostic[] {
  const nodes = findDeafDestinations({ protocol, world: spec, medium }, context);
  if (nodes.length === 0) return [];
  const { setting } = context.remedies.receiversOn;
  const text = `${nodes.length} destinations miss ${(protocol.needs?.broadcast ?? !protocol.needs) ? "flooded messages" : "messages"} while asleep (${setting}): ${formatNameList(nodes)}.`;
  return [diagnoseNodes("deaf-subscribers", text, setting, { nodes })];
}

function sleepingSubscribers({ spec, medium, context, members, protocol, traits }: Subject): NodeDiagnostic[] {
  // Friends store messages for their Low Power nodes.
  if (context.hasNoSamples || traits.zephyrMesh?.hasFriends) return [];
  const { broadcast } = protocol.needs ?? { broadcast: true };
  const own = { protocol, world: spec, medium };
  const nodes = spec.nodes.flatMap(({ name }, node) =>
    members[node] !== NOT_A_SUBSCRIBER && missesMessages(own, context, node) ? [name] : [],
  );
  if (nodes.length === 0) return [];
  const { setting } = context.remedies.receiversOn;
  const text = `${nodes.length} of ${spec.nodes.length} nodes subscribe to other nodes but miss ${broadcast ? "flooded messages" : "messages"} while asleep (${setting}): ${formatNameList(nodes)}.`;
  return [diagnoseNodes("deaf-subscribers", text, setting, { nodes })];
}

function impossibleHandshake({ spec, medium, context, traits }: Subject): NodeDiagnostic[] {
  if (traits.needsHandshake !== true) return [];
  const silent = (setting: string, isAffected: (node: number) => boolean, reason: string) => {
    const nodes = spec.nodes.flatMap(({ name, isGateway }, node) => (!isGateway && isAffected(node) ? [name] : []));
    return silenceDiagnosis({ code: "no-handshake", path: setting }, nodes, reason, "can arrive");
  };
  if (medium.carriesPackets === false)
    return silent("radio", () => true, "the handshake does not fit into an advertisement");
  // LoRaWAN gateways hold a reply until the device's next receive window.
  if (context.hearsAfterSending === true || traits.awaitsReplies === true) return [];
  const { setting } = context.remedies.receiversOn;
  const reason = `sleeping nodes miss the reply to their handshake (${setting})`;
  return silent(setting, (node) => medium.sleepsUnasked?.(node) === true, reason);
}

function oversizedStream({ spec, medium, context, traits: { stream } }: Subject): NodeDiagnostic[] {
  if (stream === undefined || medium.carriesPackets === false) return [];
  const nodes = spec.nodes.flatMap(({ name, isGateway }) => (isGateway ? [] : [name]));
  const frames = context.datagramFrames?.(Math.min(stream.sampleBytes, stream.packetBytes)) ?? 1;
  // One fragment may already be on the air.
  if (frames > grownQueueFrames(medium, frames) + 1) {
    const reason = `a packet needs ${frames} fragments, and a queue holds ${medium.queueFrames} (radio.queue)`;
    return silenceDiagnosis({ code: "queue-too-short", path: "radio.queue" }, nodes, reason, "can arrive");
  }
  const { slow, payloadBytes } = medium;
  if (slow === undefined || context.samplePeriodUs === undefined) return [];
  const airtimeUs = (stream.sampleBytes / payloadBytes) * slow.airtimeUs(slow.headerBytes + payloadBytes);
  const share = airtimeUs / context.samplePeriodUs;
  if (share <= slow.share) return [];
  const text = `states need ${Math.ceil(100 * share)} % of each node's time on the air, and ${100 * slow.share} % is allowed, so few or none will arrive.`;
  return [diagnoseNodes("duty-cycle", text, "sensor.every", { nodes, share, allowedShare: slow.share })];
}

/** The nodes that have more than `limit` children, and the largest number, from each child's parent. */
function crowdedParents(spec: WorldSpec, parents: readonly (number | undefined)[], limit: number) {
  const counts = new Int32Array(spec.nodes.length);
  for (const parent of parents) if (parent !== undefined) counts[parent]++;
  const nodes = spec.nodes.filter((_, node) => counts[node] > limit).map(({ name }) => name);
  return { nodes, most: counts.reduce((a, b) => Math.max(a, b), 0) };
}

/** The most of any build in Koenkk/Z-Stack-firmware, coordinator/README.md. OpenThread's default is 10 (config/mle.h). */
const CHILDREN_MAX = 50;

function tooManyChildren({ spec, medium }: Subject): NodeDiagnostic[] {
  if (findRadio(spec.medium.kind)?.hasChildren !== true) return [];
  const sleeping = [...spec.nodes.keys()].filter((node) => medium.hearsBroadcasts?.(node) === false);
  if (sleeping.length <= CHILDREN_MAX) return [];
  const routes = buildRoutes(spec.nodes, medium.reachability());
  const parents = sleeping.map((node) => routes.nextHopToGateway(node));
  const { nodes, most } = crowdedParents(spec, parents, CHILDREN_MAX);
  if (nodes.length === 0) return [];
  const text = `up to ${most} sleeping children share a parent (${formatNameList(nodes)}). The model has no limit, but Z-Stack accepts ${CHILDREN_MAX}, and OpenThread 10 by default.`;
  return [diagnoseNodes("children", text, "nodes.gateways", { nodes, most })];
}

/** Defaults in zephyrproject-rtos/zephyr, subsys/bluetooth/mesh/Kconfig: BT_MESH_FRIEND_LPN_COUNT and BT_MESH_CRPL. */
const ZEPHYR = { lowPowerNodes: 2, replayList: 10 } as const;

function tooManyFriends({ spec, medium, traits }: Subject): NodeDiagnostic[] {
  if (traits.zephyrMesh?.hasFriends !== true) return [];
  const { neighbours } = medium.reachability().graph;
  // A Low Power node polls its strongest neighbour.
  const friends = spec.nodes.map(({ isLeaf }, node) => {
    if (isLeaf !== true) return undefined;
    const dbm = new Map<number, number>();
    medium.eachReceiver(node, (other, link) => dbm.set(other, Math.round(medium.receivedDbm(link)) || 0));
    return neighbours[node].toSorted((a, b) => dbm.get(b)! - dbm.get(a)!).at(0);
  });
  const { nodes, most } = crowdedParents(spec, friends, ZEPHYR.lowPowerNodes);
  if (nodes.length === 0) return [];
  const text = `up to ${most} Low Power nodes share a Friend (${formatNameList(nodes)}). The model has no limit, but Zephyr accepts ${ZEPHYR.lowPowerNodes} by default (BT_MESH_FRIEND_LPN_COUNT).`;
  return [diagnoseNodes("friends", text, "nodes.mains", { nodes, most })];
}

function fullReplayList({ spec, members, traits }: Subject): NodeDiagnostic[] {
  if (traits.zephyrMesh === undefined) return [];
  const senders = spec.nodes.filter(({ sensor }) => sensor !== undefined).length;
  const nodes = spec.nodes.flatMap(({ name, sensor }, node) =>
    members[node] !== NOT_A_SUBSCRIBER && senders - (sensor === undefined ? 0 : 1) > ZEPHYR.replayList ? [name] : [],
  );
  if (nodes.length === 0) return [];
  const text = `${senders} nodes publish. The model has no limit, but Zephyr's replay list holds ${ZEPHYR.replayList} sources by default (BT_MESH_CRPL), and a subscriber drops all others.`;
  return [diagnoseNodes("replay-list", text, "nodes.count", { nodes, senders })];
}

/**
 * Compares each link's load with the square-root law, packet / RTT × √(3 / 2p) (M. Mathis et al., The macroscopic behavior of the TCP
 * congestion avoidance algorithm, 1997). Only abstract links state their round trip.
 */
function congestionWindow({ spec, medium, context, traits: { stream } }: Subject): NodeDiagnostic[] {
  const links = spec.medium;
  if (stream?.hasWindow !== true || links.kind !== "links" || context.samplePeriodUs === undefined) return [];
  const reachability = medium.reachability();
  const routes = buildRoutes(spec.nodes, reachability);
  const roundTripS = (links.latencyUs[0] + links.latencyUs[1]) / US_PER_S + (8 * stream.packetBytes) / links.bitRate;
  const loadBps = new Float64Array(spec.nodes.length);
  for (const [node, { sensor }] of spec.nodes.entries())
    for (let at: number | undefined = node; sensor !== undefined && at !== undefined; at = routes.nextHopToGateway(at))
      loadBps[at] += (stream.sampleBytes * US_PER_S) / context.samplePeriodUs;
  const overloaded = spec.nodes.flatMap((nodeSpec, node) => {
    const parent = routes.nextHopToGateway(node);
    const loss = parent === undefined ? 0 : reachability.meanLoss(node, parent) ** (links.retries + 1);
    const limitBps = (stream.packetBytes / roundTripS) * Math.sqrt(1.5 / loss);
    return loadBps[node] > limitBps ? [{ name: nodeSpec.name, node, limitBps }] : [];
  });
  if (overloaded.length === 0) return [];
  const [first] = overloaded;
  const rate = (bytesPerS: number) => `${Number((bytesPerS / 1000).toPrecision(3))} kB/s`;
  const text = `${first.name} sends ${rate(loadBps[first.node])}, but NewReno's congestion window allows about ${rate(first.limitBps)} at this loss and round trip. The model has no window, so delivery and latency are too good.`;
  const nodes = overloaded.map((relay) => relay.name);
  return [
    diagnoseNodes("congestion-window", text, "protocols.*.transport", {
      nodes,
      loadBytesPerS: loadBps[first.node],
      limitBytesPerS: first.limitBps,
    }),
  ];
}
