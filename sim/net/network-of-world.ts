/** Assembles a world's network stack: routes, link layer, fault injection, security and IP. */
import type { Keys } from "../base/keys.ts";
import type { EnergyLedger } from "../energy/ledger.ts";
import type { Copies } from "../faults/copies.ts";
import { faultsOf, type WorldFault } from "../faults/fault.ts";
import type { Kernel } from "../kernel/kernel.ts";
import { FrameTrace } from "../trace/frame-trace.ts";
import type { WorldSpec } from "../world-spec.ts";
import type { CarrierListener, ChanceCarrier, FrameReceiver } from "./carrier.ts";
import type { Echoes } from "./echoes.ts";
import { IpNetwork, type IpNetworkParts } from "./ip-network.ts";
import { JoiningRoutes } from "./joining.ts";
import { arrivalsOf } from "./link-arrivals.ts";
import { babblingBelow } from "./link-babble.ts";
import { LinkFaults } from "./link-faults.ts";
import { replayingOver } from "./link-replay.ts";
import type { Medium } from "./medium.ts";
import type { Network, NetworkListener } from "./network.ts";
import { keysOf } from "./purpose-keys.ts";
import { type Routes, routesAmong } from "./routes.ts";
import { expectedTransmissions, type LinkLoss } from "./routing.ts";
import { Rpl } from "./rpl/rpl.ts";
import { SealedNetwork } from "./security/sealed-network.ts";
import { SecureCarrier, SecureReceiver } from "./security/secure-carrier.ts";
import { segmentSizesOf } from "./tcp/carriage.ts";
import { wrongBytesBefore } from "./wrong-bytes.ts";

/** Dependencies and listeners of the stack. */
export interface NetworkParts {
  readonly kernel: Kernel;
  readonly ledger: EnergyLedger;
  readonly nodeKeys: Keys;
  readonly echoes: Echoes;
  readonly carrierListener: CarrierListener;
  readonly networkListener: NetworkListener;
  readonly packetArrived: IpNetworkParts["packetArrived"];
  /** Whether the protocol detects corruption with an integrity code. */
  readonly tellsWrongBytes: () => boolean;
  /** Collects the faults that had an effect. */
  readonly felt: Set<WorldFault>;
  /** Set if faults duplicate frames. */
  readonly copies: Copies | undefined;
}

export interface WorldNetwork {
  /** The top of the stack: the network layer, or its TLS wrapper. */
  readonly network: Network;
  /** The underlying link layer. */
  readonly carrier: ChanceCarrier;
  /** Receives the link layer's callbacks. */
  readonly receiver: FrameReceiver;
  /** Called when nodes join the network. */
  joined(): void;
}

export function networkOf(spec: WorldSpec, medium: Medium, given: NetworkParts): WorldNetwork {
  const { nodes, seed, security, durationUs: endUs } = spec;
  const faults = LinkFaults.of(spec.faults, { ...given, seed });
  const networkListener = wrongBytesBefore(given.networkListener, spec.faults, faults?.links, given);
  const parts = { ...given, networkListener };
  const reachability = medium.reachability();
  const isSought = spec.routing === "rpl" && nodes.some(({ isGateway }) => isGateway);
  const isJoined = faultsOf(spec.faults, "join").length > 0;
  const routes = routesAmong(nodes, reachability, isSought || isJoined);
  const joining = JoiningRoutes.of(spec.faults, { nodes, medium, routes });
  const clockDriftPpm = (node: number) => nodes[node].clockDriftPpm;
  const frames = spec.trace === undefined ? undefined : new FrameTrace(spec.trace, parts.kernel, nodes.length);
  const listener = frames?.listener(parts.carrierListener) ?? parts.carrierListener;
  const isSecured = security === "link";
  const carrier = medium.carrier({ ...parts, listener, seed, routes, clockDriftPpm, endUs, isSecured, faults });
  const rpl = isSought ? rplOf(spec, medium, reachability.meanLoss, { ...parts, routes, carrier }) : undefined;
  const traced = frames?.carrier(carrier) ?? carrier;
  const replaying = replayingOver(traced, spec.faults, parts);
  const recorded = replaying?.carrier ?? traced;
  const sealed = security === "tls" ? new SealedNetwork(parts.kernel, parts.networkListener) : undefined;
  const ip = new IpNetwork({
    kernel: parts.kernel,
    carrier: isSecured ? new SecureCarrier(recorded) : recorded,
    routes,
    listener: sealed ?? parts.networkListener,
    packetArrived: parts.packetArrived,
    isGateway: (node) => nodes[node].isGateway,
    segmentSizes: segmentSizesOf(medium, spec.segmentBytes, security),
    medium: carrier,
    rpl,
  });
  if (rpl !== undefined) rpl.carriage = ip;
  if (sealed !== undefined) sealed.inner = ip;
  const spoiled = arrivalsOf(isSecured ? new SecureReceiver(ip) : ip, spec.faults, faults?.links, parts);
  const receiver = babblingBelow(replaying?.below(spoiled) ?? spoiled, spec.faults, carrier, parts);
  const joined = () => {
    if (!isSought) joining?.joined(parts.kernel.nowUs, carrier);
  };
  return { network: sealed ?? ip, carrier, receiver, joined };
}

function rplOf(
  { nodes, seed }: WorldSpec,
  medium: Medium,
  meanLoss: LinkLoss,
  parts: NetworkParts & { readonly routes: Routes; readonly carrier: ChanceCarrier },
): Rpl {
  const { kernel, routes, carrier } = parts;
  return new Rpl({
    kernel,
    routes,
    keys: keysOf(parts, seed, "routing"),
    linkEtx: (from, to) => expectedTransmissions(from, to, meanLoss),
    isGateway: (node) => nodes[node].isGateway,
    isLeaf: (node) => nodes[node].isLeaf === true,
    hearsAll: (node) => medium.hearsBroadcasts?.(node) !== false,
    radio: carrier,
  });
}
