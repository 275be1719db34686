import { SATURATED_RETRY_US } from "../../models/sensor/traffic.ts";
import { faultsOfKind } from "../faults/fault.ts";
import { FrameTrace } from "../trace/frame-trace.ts";
import { PacketLabels } from "../trace/packet-labels.ts";
import type { NodeSpec, WorldSpec } from "../world-spec.ts";
import { withArrivalFaults } from "./arrival-faults.ts";
import { startBabbling } from "./babble-faults.ts";
import { withCorruptionFaults } from "./corruption-faults.ts";
import type { DuplicateFilter } from "./duplicate-filter.ts";
import { expectedTransmissions } from "./etx-tree.ts";
import { IpNetwork, type IpNetworkParts } from "./ip-network.ts";
import type { FrameReceiver, LinkLayerListener, StochasticLinkLayer } from "./link-layer.ts";
import { type FaultParts, LinkFaults } from "./loss-faults.ts";
import type { LinkLayerParts, Medium } from "./medium.ts";
import type { Network, NetworkListener } from "./network.ts";
import { NetworkServers } from "./network-server.ts";
import { interceptOwnMacs } from "./own-mac-faults.ts";
import { PlannedRoutes } from "./planned-routes.ts";
import { deriveNodeKeys } from "./purpose-keys.ts";
import type { Reachability } from "./reachability.ts";
import { createReplayLayer } from "./replay-faults.ts";
import { buildRoutes, hasBackbone, type RoutingRole } from "./routes.ts";
import { RplCounters } from "./rpl/counters.ts";
import { Rpl } from "./rpl/rpl.ts";
import { RPL_DEFAULTS } from "./rpl/settings.ts";
import { SecureLinkLayer, SecureReceiver } from "./security/secure-link-layer.ts";
import { TlsNetwork } from "./security/tls-network.ts";
import { computeSegmentSizes } from "./tcp/segment-sizes.ts";

/** Dependencies and listeners of the stack. */
export interface NetworkParts extends FaultParts, Pick<LinkLayerParts, "clocks"> {
  readonly echoes: DuplicateFilter;
  readonly linkListener: LinkLayerListener;
  readonly networkListener: NetworkListener;
  readonly packetArrived: IpNetworkParts["packetArrived"];
  readonly queueWatcher?: IpNetworkParts["queueWatcher"];
  /** The share of a node's battery that is left, for RPL's objective; 1 without one. */
  readonly batteryLeft: (node: number) => number;
  /** Whether the protocol detects corruption with an integrity code. */
  readonly detectsCorruption: () => boolean;
  /** The protocol's name for bytes that a node sends; for traces. */
  readonly frameName: (bytes: Uint8Array) => string | undefined;
}

export interface NetworkStack {
  /** The top of the stack: the network layer, or its TLS wrapper. */
  readonly network: Network;
  /** The underlying link layer. */
  readonly linkLayer: StochasticLinkLayer;
  /** Receives the link layer's callbacks. */
  readonly receiver: FrameReceiver;
  /** `undefined` without RPL. */
  readonly rplCounters: RplCounters | undefined;
  /** Only on LoRaWAN. */
  readonly servers: NetworkServers | undefined;
  /** Called when nodes join the network. */
  joined(): void;
}

export function buildNetworkStack(spec: WorldSpec, medium: Medium, baseParts: NetworkParts): NetworkStack {
  const { nodes, seed, security, movement, durationUs: endUs } = spec;
  const { kernel } = baseParts;
  const faults = LinkFaults.of(spec.faults, { ...baseParts, seed });
  const networkListener = withCorruptionFaults(baseParts.networkListener, spec.faults, faults?.links, baseParts);
  const parts = { ...baseParts, networkListener };
  const isStar = spec.usesAccessPoints === true || spec.hasDirectRoutes === true;
  // A moving node may come into range.
  const hasNominalLinks = spec.isUnrouted !== true || movement !== undefined;
  const reachability = isStar ? accessPointLinks(nodes, medium.reachability(), hasNominalLinks) : medium.reachability();
  // With precomputed routes, only moving leaves run RPL, and the others while they repair them.
  const keepsRoute = (node: number) => spec.routing !== "rpl" && movement?.tracks[node] === undefined;
  const hasRoot = !isStar && nodes.some(({ isGateway }) => isGateway);
  const usesRpl = hasRoot && (spec.routing === "rpl" || movement !== undefined);
  const isRepaired = hasRoot && spec.routing === "repaired";
  const hasJoins = faultsOfKind(spec.faults, "join").length > 0;
  const isOneNetwork = usesRpl || hasJoins || movement !== undefined || spec.isUnrouted === true;
  const routes = buildRoutes(nodes, reachability, isOneNetwork);
  const planned = isStar ? undefined : new PlannedRoutes(spec.faults, { nodes, medium, routes, keepsRoute });
  const clockDriftPpm = (node: number) => nodes[node].clockDriftPpm;
  const nextSampleUs = (node: number) => firstSampleAfterUs(nodes[node].sensor, kernel.nowUs);
  const frameTrace =
    spec.trace &&
    new FrameTrace(spec.trace, kernel, nodes.length, new PacketLabels(parts.frameName, security === "tls"));
  const listener = frameTrace?.listener(parts.linkListener) ?? parts.linkListener;
  const isSecured = security === "link";
  const nodeParts = { seed, clockDriftPpm, nextSampleUs, endUs, usesAccessPoints: spec.usesAccessPoints };
  const linkLayer = medium.carrier({ ...parts, ...nodeParts, listener, routes, isSecured, faults });
  const hasOwnMacs = linkLayer.phy !== undefined;
  if (hasOwnMacs) interceptOwnMacs(linkLayer, spec.faults, faults?.links, { ...parts, frameTrace });
  const frameFaults = hasOwnMacs ? undefined : spec.faults;
  const replan = (): void => planned?.replan(kernel.nowUs, linkLayer);
  const rplCounters = usesRpl || isRepaired ? new RplCounters(kernel, spec.warmupUs) : undefined;
  const rpl = rplCounters
    ? new Rpl({
        kernel,
        routes,
        settings: spec.rpl ?? RPL_DEFAULTS,
        keepsRoute,
        repair: isRepaired
          ? {
              neighboursOf: (node) => reachability.graph.neighbours[node],
              isUp: (node) => parts.ledger.isUp(node),
              isCut: (from, to) => faults?.isCut([from, to]) === true,
              hasLossFault: () => faults?.isCut() === true,
              replan,
            }
          : undefined,
        isMovingLink: (node, parent) => (movement?.tracks[node] ?? movement?.tracks[parent]) !== undefined,
        counters: rplCounters,
        keys: deriveNodeKeys(parts, seed, "routing"),
        // Of a changing link, a node knows only the direction that it has just received.
        linkEtx: (from, to) =>
          expectedTransmissions(from, to, movement ? () => reachability.meanLoss(to, from) : reachability.meanLoss),
        batteryLeft: parts.batteryLeft,
        isGateway: (node) => nodes[node].isGateway,
        isLeaf: (node) => nodes[node].isLeaf === true,
        hearsBroadcasts: (node) => medium.hearsBroadcasts?.(node) !== false,
        radio: linkLayer,
      })
    : undefined;
  if (rpl?.repair !== undefined) reportBreaks(spec, faults, rpl);
  const traced = frameTrace?.wrapLinkLayer(linkLayer) ?? linkLayer;
  const replaying = createReplayLayer(traced, frameFaults, parts);
  const recorded = replaying?.linkLayer ?? traced;
  const isGateway = (node: number): boolean => nodes[node].isGateway;
  const servers = medium.isStar
    ? new NetworkServers([...nodes.keys()].filter(isGateway), routes.networkOf, (node) => parts.ledger.isUp(node))
    : undefined;
  const tls =
    security === "tls" ? new TlsNetwork(kernel, parts.networkListener, linkLayer, { isGateway, servers }) : undefined;
  const ip = new IpNetwork({
    kernel: kernel,
    linkLayer: isSecured ? new SecureLinkLayer(recorded) : recorded,
    routes,
    listener: tls ?? parts.networkListener,
    packetArrived: parts.packetArrived,
    queueWatcher: parts.queueWatcher,
    isGateway,
    servers,
    isOnBackbone: hasBackbone(nodes) ? (node) => nodes[node].isGateway && parts.ledger.isUp(node) : undefined,
    segmentSizes: computeSegmentSizes(medium, spec.segmentBytes, security),
    mtuBytes: medium.ipMtuBytes,
    medium: linkLayer,
    rpl,
    frameTrace,
  });
  if (rpl !== undefined) rpl.transport = ip;
  if (tls !== undefined) tls.inner = ip;
  const faultyReceiver = withArrivalFaults(isSecured ? new SecureReceiver(ip) : ip, frameFaults, faults?.links, parts);
  const recordingReceiver = replaying?.wrapReceiver(faultyReceiver) ?? faultyReceiver;
  const receiver = startBabbling(recordingReceiver, frameFaults, linkLayer, parts);
  const joined = () => {
    if (spec.routing !== "rpl" && !rpl?.repair?.isUnderWay) replan();
  };
  return { network: tls ?? ip, linkLayer, receiver, rplCounters, servers, joined };
}

/** Tells RPL of the breaks that it does not see itself. */
function reportBreaks({ nodes, faults }: WorldSpec, linkFaults: LinkFaults | undefined, rpl: Rpl): void {
  if (linkFaults !== undefined) linkFaults.frameLost = (from) => rpl.repair!.broke(from);
  // A node that fails before its boot is never halted.
  for (const { node, atUs, untilUs = Infinity } of faultsOfKind(faults, "down"))
    if (atUs <= nodes[node].bootUs && nodes[node].bootUs < untilUs) rpl.nodeDown(node);
}

/** The time of a series' first sample after `nowUs`, if there is one. */
function firstSampleAfterUs(series: NodeSpec["sensor"], nowUs: number): number | undefined {
  if (series === undefined) return undefined;
  if (series.traffic?.isSaturated) return nowUs + SATURATED_RETRY_US;
  let low = 0;
  let high = series.count;
  while (low < high) {
    const middle = Math.floor((low + high) / 2);
    if (series.timeUs(middle) > nowUs) high = middle;
    else low = middle + 1;
  }
  return low < series.count ? series.timeUs(low) : undefined;
}

/**
 * Keeps only the links between stations and access points. A station with none in range gets a nominal link to one, so that its packets
 * reach its radio, which then searches in vain.
 * @param hasNominalLinks false if such a station gets no link
 */
function accessPointLinks(
  nodes: readonly RoutingRole[],
  { graph, meanLoss }: Reachability,
  hasNominalLinks: boolean,
): Reachability {
  const accessPoints = [...nodes.keys()].filter((node) => nodes[node].isGateway);
  const neighbours = graph.neighbours.map((all, node) =>
    all.filter((other) => nodes[other].isGateway !== nodes[node].isGateway),
  );
  const beyond = new Set<number>();
  for (const [node, { isGateway }] of nodes.entries()) {
    if (isGateway || neighbours[node].length > 0 || accessPoints.length === 0 || !hasNominalLinks) continue;
    const accessPoint = accessPoints[node % accessPoints.length];
    beyond.add(node);
    neighbours[node].push(accessPoint);
    neighbours[accessPoint].push(node);
  }
  const loss = (from: number, to: number) => (beyond.has(from) || beyond.has(to) ? 0 : meanLoss(from, to));
  return { graph: { order: graph.order, neighbours }, meanLoss: Object.assign(loss, { strength: meanLoss.strength }) };
}
