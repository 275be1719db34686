/** The modelling assumptions listed with every result. */

import type { Processor } from "../../../models/accelerator/processor.ts";
import { formatShare } from "../../../models/base/number-format.ts";
import { DTLS, LINK_SECURITY_BYTES, type Security, TLS } from "../../../models/security/security-overhead.ts";
import { hasBackbone } from "../../../sim/net/routes.ts";
import { COMPRESSED_BYTES } from "../../../sim/net/sixlowpan/iphc.ts";
import { HEADER_BYTES } from "../../../sim/net/tcp/segment.ts";
import { findRadio } from "../../../sim/radio/medium-factory.ts";
import type { WorldSpec } from "../../../sim/world-spec.ts";
import type { BuiltWorld } from "../plan/built-world.ts";
import type { ProtocolWorld } from "../plan/protocol-world.ts";
import type { RunResult } from "../result/result.ts";
import type { AssumedFigure } from "./assumed-figures.ts";

/** The bound is tested in test/run/tie-shuffle.test.ts. */
export const TIE_SHUFFLE_NOTE =
  "Where nodes contend, tieShuffle changes single runs as another seed does, but should not shift the mean over seeds.";

/**
 * The assumptions that affect all protocols.
 * @param compared the protocols; network-layer assumptions are listed only if one uses that layer
 */
export function describeAssumptions(
  built: Pick<BuiltWorld, "world" | "medium">,
  compared: readonly ProtocolWorld[],
): string[] {
  const { medium, nodes, tieShuffle, security, routing, rpl, movement } = built.world;
  const protocols = compared.map(({ protocol }) => protocol);
  const usesNetwork = protocols.some(({ drivesRadio, usesPhy }) => drivesRadio !== true && usesPhy !== true);
  const hasGateway = nodes.some(({ isGateway }) => isGateway);
  const network = (protocols.every(({ usesLorawan }) => usesLorawan) ? compared[0] : built).medium;
  const ownMacs = protocols.filter(({ usesPhy }) => usesPhy).length;
  const bare = compared.find(({ protocol }) => protocol.usesPhy)?.medium;
  const media = [...(ownMacs === 0 || ownMacs < protocols.length ? [network] : []), ...(bare ? [bare] : [])];
  return [
    ...(tieShuffle === undefined
      ? []
      : [
          `Simultaneous events of different nodes are ordered randomly by tieShuffle ${tieShuffle}, not by node.`,
          TIE_SHUFFLE_NOTE,
        ]),
    ...("rows" in medium && medium.rows.fading === undefined ? [IDEALISED_NOTE] : []),
    ...new Set(media.flatMap((medium) => medium.assumptions(security))),
    ...[...new Set(nodes.map(({ accelerator }) => accelerator))].flatMap(describeAccelerator),
    ...(usesNetwork && network.carriesPackets !== false
      ? [findRadio(medium.kind)?.carriesStreams === false ? DATAGRAM_NOTE : STREAM_NOTE]
      : []),
    SECURITY_NOTES[media.includes(network) ? (security ?? "none") : "none"],
    ...(hasGateway && usesNetwork
      ? [ROUTING_NOTES[movement ? "moving" : rpl?.isColdStart ? "coldRpl" : (routing ?? "known")]]
      : []),
    ...(hasGateway ? ["Gateways are mains-powered: their energy is not counted, their airtime is."] : []),
    ...(usesNetwork && hasBackbone(nodes) ? [BACKBONE_NOTE] : []),
    ...describeCharging(nodes),
    "Nodes boot one after the other (nodes.bootSpread); frames to a node that has not booted are lost.",
    ...(usesNetwork ? [describeFlooding(nodes)] : []),
    "Messages in flight when the run ends count as not delivered in the raw PDR; the PDR leaves them out.",
  ];
}

const BACKBONE_NOTE =
  "Gateways forward IP packets to each other without delay, so sessions survive a change of gateway.";

const IDEALISED_NOTE =
  "The channel is idealised: links never fade, so most are perfect or dead. Set channel.environment, or fit the channel to measurements with resonance calibrate.";

const UDP_BYTES = `${COMPRESSED_BYTES.udp} bytes of IPv6 and UDP headers (${COMPRESSED_BYTES.udpToAll} to all)`;
const DATAGRAM_NOTE = `Datagrams are sent as 6LoWPAN packets, unless a protocol defines its own frames: ${UDP_BYTES}.`;
const STREAM_NOTE = `Datagrams and streams travel in 6LoWPAN packets: ${UDP_BYTES}, ${COMPRESSED_BYTES.tcp} of IPv6 (up to ${COMPRESSED_BYTES.tcpRelayed} over several hops) and ${HEADER_BYTES} of TCP.`;

function describeFlooding(nodes: WorldSpec["nodes"]): string {
  if (!nodes.some(({ isLeaf }) => isLeaf === true)) return "In a flood every node forwards messages, the gateway too.";
  const onBattery = nodes.some(({ isLeaf, battery }) => isLeaf !== true && battery !== undefined);
  const relays = onBattery ? "nodes that relay (nodes.relays)" : "mains-powered nodes";
  return `In a flood the ${relays} and the gateway forward messages; other nodes do not.`;
}

const NO_HARVESTING_NOTE =
  "Batteries self-discharge (battery.selfDischarge), and no energy is harvested; projected lifetimes are capped at the shelf life (battery.shelfLife), which hides differences between low-power protocols.";
const HARVESTING_NOTE =
  "Batteries self-discharge (battery.selfDischarge), and solar panels charge them from epoch on (battery.solar), with the same weather for all nodes. A node whose battery is empty is down until it is recharged, and then reboots. Projected lifetimes end when a node would be down for the first time, with the same weather every year; where a node harvests less than it consumes in the run, or in 30 days from its start if it is shorter, they are extrapolated at that rate.";

function describeCharging(nodes: WorldSpec["nodes"]): readonly string[] {
  const batteryNodes = nodes.filter(({ battery }) => battery !== undefined);
  const panelCount = batteryNodes.filter(({ panel }) => panel !== undefined).length;
  if (panelCount === 0) return [NO_HARVESTING_NOTE];
  return panelCount === batteryNodes.length
    ? [HARVESTING_NOTE]
    : [HARVESTING_NOTE, `${panelCount} of ${batteryNodes.length} battery-powered nodes have a panel.`];
}

const ROUTING_NOTES = {
  repaired:
    "Routes to and from the gateway (least expected transmissions) are known from the start and cost nothing, which favours protocols that need them. Where one breaks, nodes repair it with RPL's messages, and pay for those.",
  known:
    "Routes to and from the gateway (least expected transmissions) are known from the start and cost nothing, which favours protocols that need them.",
  rpl: "Routes to and from the gateway (least expected transmissions) are known at the start. Where a parent fails, nodes find another as in RPL, with the messages and timers of Contiki-NG; only protocols that use routes pay for them. A gateway learns a new route immediately.",
  moving:
    "Where a protocol needs multi-hop routes, moving nodes boot without one, except sleeping leaves, and find parents as in RPL. RPL's timers are not tuned for movement, which favours floods. A gateway learns a new route immediately.",
  coldRpl:
    "Nodes boot without a route, except sleeping leaves, and find a parent as in RPL, with the messages and timers of Contiki-NG; only protocols that use routes pay for them. A link's estimate starts at its true ETX. A gateway learns a new route immediately.",
} as const;

const SECURITY_NOTES = {
  none: "The network adds no encryption or authentication (security), and so no bytes or handshakes for them. Only a protocol that encrypts its own messages pays for that.",
  link: `Each frame is encrypted and authenticated on each hop, which adds ${LINK_SECURITY_BYTES} bytes; keys are pre-installed.`,
  tls: `Streams use TLS 1.3 (${TLS.recordBytes} bytes a record), datagrams to and from the gateway use DTLS 1.3 (${DTLS.recordBytes} bytes), each after a handshake with the message sizes of a pre-shared key. Messages between neighbours are sealed with a network-wide key (${DTLS.recordBytes} bytes) and need no handshake, which favours neighbour-to-neighbour protocols.`,
} as const satisfies { readonly [security in Security]: string };

function describeAccelerator(accelerator: Processor | undefined): string[] {
  if (accelerator === undefined) return [];
  const { wakeUs, activeA } = accelerator;
  return [
    `An accelerator only encodes: each sample wakes it (${wakeUs / 1000} ms) and adds ${Number((activeA * 1000).toPrecision(5))} mA to the sleeping node until it is done.`,
  ];
}

/** Describes an assumed figure of an accelerator, and how much depends on it. */
export function describeAssumedFigure({ path, figure, parameter, value, isDefault, share }: AssumedFigure): string {
  const { plausible = [] } = parameter;
  const origin = isDefault ? "an assumption" : "as set in the scenario";
  const effect = figure === "load" ? "the model is reloaded for each sample, which takes" : "it accounts for";
  const whole = figure === "sleepCurrent" ? "the accelerator's energy" : "each call's time and energy";
  const others = plausible.map(formatFigure).join(", ");
  return `${path} is ${formatFigure(value)}, ${origin}: ${effect} up to ${formatShare(share)} of ${whole}. sweep --flip tries ${others}.`;
}

function formatFigure(value: string | number): string {
  return typeof value === "number" ? value.toExponential().replace("+", "") : value;
}

const NO_PARTS_NOTE =
  "The current of sensors, regulators, displays and other parts is not counted (nodes.draws); it would shorten every lifetime.";

/** Describes the energy share of sensors and other parts; empty without battery-powered nodes. */
export function describeParts(
  { nodes }: Pick<WorldSpec, "nodes">,
  protocols: RunResult["protocols"],
): readonly string[] {
  const batteryNodes = nodes.filter(({ battery }) => battery !== undefined);
  if (batteryNodes.length === 0) return [];
  const shares = Object.entries(protocols).flatMap(([name, { metrics }]) => {
    const { parts } = metrics.energyByStateJ;
    return parts === undefined || metrics.energyJ === 0 ? [] : [{ name, share: parts / metrics.energyJ }];
  });
  if (shares.length === 0) return [NO_PARTS_NOTE];
  shares.sort((a, b) => a.share - b.share);
  const lowest = shares[0];
  const highest = shares.at(-1)!;
  const isUniform = Math.round(100 * lowest.share) === Math.round(100 * highest.share);
  // Name a lone protocol: a sweep may simulate others separately, and shows this note for all.
  const lowText = `${formatShare(lowest.share)} of the energy${isUniform && shares.length > 1 ? "" : ` with ${lowest.name}`}`;
  const range = isUniform ? lowText : `from ${lowText} to ${formatShare(highest.share)} with ${highest.name}`;
  const withoutParts = batteryNodes.filter(({ parts = [] }) => parts.length === 0).length;
  return [
    `Sensors and other parts (nodes.draws) take ${range}, independently of the protocol.`,
    ...(withoutParts === 0
      ? []
      : [`${withoutParts} of ${batteryNodes.length} battery-powered nodes have no such parts in the energy model.`]),
  ];
}
