/** Assembles a world's network stack: routes, link layer, fault injection, security and IP. */
import type { RngKeyArray } from "../../models/base/random.ts";
import type { EnergyLedger } from "../energy/ledger.ts";
import type { DuplicateMonitor } from "../faults/duplicate-monitor.ts";
import { faultsOfKind, type WorldFault } from "../faults/fault.ts";
import type { Kernel } from "../kernel/kernel.ts";
import { FrameTrace } from "../trace/frame-trace.ts";
import type { WorldSpec } from "../world-spec.ts";
import { withArrivalFaults } from "./arrival-faults.ts";
import { startBabbling } from "./babble-faults.ts";
import { withCorruptionFaults } from "./corruption-faults.ts";
import type { DuplicateFilter } from "./duplicate-filter.ts";
import { expectedTransmissions, type LinkLoss } from "./etx-tree.ts";
import { IpNetwork, type IpNetworkParts } from "./ip-network.ts";
import { JoiningRoutes } from "./joining-routes.ts";
import type { FrameReceiver, LinkLayerListener, StochasticLinkLayer } from "./link-layer.ts";
import { LinkFaults } from "./loss-faults.ts";
import type { Medium } from "./medium.ts";
import type { Network, NetworkListener } from "./network.ts";
import { deriveNodeKeys } from "./purpose-keys.ts";
import { createReplayLayer } from "./replay-faults.ts";
import { buildRoutes, type Routes } from "./routes.ts";
import { Rpl } from "./rpl/rpl.ts";
import { SecureLinkLayer, SecureReceiver } from "./security/secure-link-layer.ts";
import { TlsNetwork } from "./security/tls-network.ts";
import { computeSegmentSizes } from "./tcp/segment-sizes.ts";

/** Dependencies and listeners of the stack. */
export interface NetworkParts {
  readonly kernel: Kernel;
  readonly ledger: EnergyLedger;
  readonly nodeKeys: RngKeyArray;
  readonly echoes: DuplicateFilter;
  readonly carrierListener: LinkLayerListener;
  readonly networkListener: NetworkListener;
  readonly packetArrived: IpNetworkParts["packetArrived"];
  /** Whether the protocol detects corruption with an integrity code. */
  readonly detectsCorruption: () => boolean;
  /** Collects the faults that had an effect. */
  readonly effectiveFaults: Set<WorldFault>;
  /** Set if faults duplicate frames. */
  readonly copies: DuplicateMonitor | undefined;
}

export interface NetworkStack {
  /** The top of the stack: the network layer, or its TLS wrapper. */
  readonly network: Network;
  /** The underlying link layer. */
  readonly carrier: StochasticLinkLayer;
  /** Receives the link layer's callbacks. */
  readonly receiver: FrameReceiver;
  /** Called when nodes join the network. */
  joined(): void;
}

export function buildNetworkStack(spec: WorldSpec, medium: Medium, given: NetworkParts): NetworkStack {
  const { nodes, seed, security, durationUs: endUs } = spec;
  const faults = LinkFaults.of(spec.faults, { ...given, seed });
  const networkListener = withCorruptionFaults(given.networkListener, spec.faults, faults?.links, given);
  const parts = { ...given, networkListener };
  const reachability = medium.reachability();
  const usesRpl = spec.routing === "rpl" && nodes.some(({ isGateway }) => isGateway);
  const hasJoins = faultsOfKind(spec.faults, "join").length > 0;
  const routes = buildRoutes(nodes, reachability, usesRpl || hasJoins);
  const joining = JoiningRoutes.of(spec.faults, { nodes, medium, routes });
  const clockDriftPpm = (node: number) => nodes[node].clockDriftPpm;
  const frames = spec.trace === undefined ? undefined : new FrameTrace(spec.trace, parts.kernel, nodes.length);
  const listener = frames?.listener(parts.carrierListener) ?? parts.carrierListener;
  const isSecured = security === "link";
  const carrier = medium.carrier({ ...parts, listener, seed, routes, clockDriftPpm, endUs, isSecured, faults });
  const rpl = usesRpl ? createRpl(spec, medium, reachability.meanLoss, { ...parts, routes, carrier }) : undefined;
  const traced = frames?.carrier(carrier) ?? carrier;
  const replaying = createReplayLayer(traced, spec.faults, parts);
  const recorded = replaying?.carrier ?? traced;
  const sealed = security === "tls" ? new TlsNetwork(parts.kernel, parts.networkListener) : undefined;
  const ip = new IpNetwork({
    kernel: parts.kernel,
    carrier: isSecured ? new SecureLinkLayer(recorded) : recorded,
    routes,
    listener: sealed ?? parts.networkListener,
    packetArrived: parts.packetArrived,
    isGateway: (node) => nodes[node].isGateway,
    segmentSizes: computeSegmentSizes(medium, spec.segmentBytes, security),
    medium: carrier,
    rpl,
  });
  if (rpl !== undefined) rpl.transport = ip;
  if (sealed !== undefined) sealed.inner = ip;
  const faultyReceiver = withArrivalFaults(isSecured ? new SecureReceiver(ip) : ip, spec.faults, faults?.links, parts);
  const receiver = startBabbling(
    replaying?.wrapReceiver(faultyReceiver) ?? faultyReceiver,
    spec.faults,
    carrier,
    parts,
  );
  const joined = () => {
    if (!usesRpl) joining?.joined(parts.kernel.nowUs, carrier);
  };
  return { network: sealed ?? ip, carrier, receiver, joined };
}

function createRpl(
  { nodes, seed }: WorldSpec,
  medium: Medium,
  meanLoss: LinkLoss,
  parts: NetworkParts & { readonly routes: Routes; readonly carrier: StochasticLinkLayer },
): Rpl {
  const { kernel, routes, carrier } = parts;
  return new Rpl({
    kernel,
    routes,
    keys: deriveNodeKeys(parts, seed, "routing"),
    linkEtx: (from, to) => expectedTransmissions(from, to, meanLoss),
    isGateway: (node) => nodes[node].isGateway,
    isLeaf: (node) => nodes[node].isLeaf === true,
    hearsBroadcasts: (node) => medium.hearsBroadcasts?.(node) !== false,
    radio: carrier,
  });
}
