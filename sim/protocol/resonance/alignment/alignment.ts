/**
 * Alignment: nodes whose encoders differ learn a map between their embedding spaces, so that they can read each other's vectors.
 *
 * Anchors are inputs that both sides encode. By default (`neighbour-aligned-node.ts`), a node fetches the anchors' vectors in the common
 * space from a neighbour, encodes the same anchors itself, and solves for the rotation between the two sets (`procrustes.ts`). It rejects a
 * solution whose residual is too large. From then on it maps the vectors that it sends and receives (`common-space-codec.ts`), and serves the
 * anchors to others. The common space is the gateways' or, without one, the oldest that a node has introduced (`space-election.ts`).
 *
 * With `with: gateway` (`gateway-aligned-node.ts`), sensors send their anchors to the gateway instead, which solves and rotates for them.
 * In the control (`unaligned-codec.ts`), nobody aligns. Encoders differ by a random rotation (`rotated-spaces.ts`) or by their training
 * (`trained-spaces.ts`). This file assembles the nodes for each of these cases.
 */

import { deriveKey, type RngKey, streamKey } from "../../../../models/base/random.ts";
import { US_PER_MS } from "../../../../models/base/units.ts";
import type { Host, Protocol } from "../../../host.ts";
import type { ProtocolContext } from "../../framework/protocol-model.ts";
import { frameReaders } from "../../gossip/settings.ts";
import type { ResonanceNetwork } from "../resonance-node.ts";
import { isAnchorExchange, peekStreamId } from "../stream-ids.ts";
import type { Packing } from "../vector/packing.ts";
import { AlignmentNetwork } from "./alignment-network.ts";
import { anchorPlan } from "./anchor-chunks.ts";
import { CommonSpaces } from "./common-space.ts";
import { NodeEmbeddingSpaces } from "./embedding-space.ts";
import { GatewayAlignedNode, type GatewayAlignedState, persistentGatewayAlignedState } from "./gateway-aligned-node.ts";
import {
  NeighbourAlignedNode,
  type NeighbourAlignedState,
  persistentNeighbourAlignedState,
} from "./neighbour-aligned-node.ts";
import { RotatedSpaces } from "./rotated-spaces.ts";
import { isEnvelope } from "./session-routes.ts";
import {
  type AlignmentSetting,
  type AlignmentValues,
  checkAnchors,
  checkKind,
  checkReaders,
  chooseAnchorPlan,
  comparesStates,
  drawWordAnchors,
  isElected,
  trainedSamples,
  UNICAST_FRAME_BYTES,
} from "./settings.ts";
import { TrainedSpaces } from "./trained-spaces.ts";
import { unalignedCodecs } from "./unaligned-codec.ts";

/** Our choice: for metrics, a node is aligned when its true cosine error is below this fraction of the threshold. */
const ERROR_FRACTION = 0.1;
/** Replaces a threshold of 0. Our choice: half a level at 96 dimensions. */
const NO_FILTER_THRESHOLD = 0.01;

/** What alignment needs of the protocol around it. */
export interface AlignedStack {
  /** The configuration for each encoder, usually one. */
  readonly networks: readonly ResonanceNetwork[];
  readonly packing: Packing;
  /** Whether the packing carries only −1, 0 and 1. */
  readonly isTernary: boolean;
  /** Whether an event's framing names its space. */
  readonly namesSpace: boolean;
  /** The time that phase locking usually takes after a boot; 0 if there is none to wait for. */
  readonly lockingUs: number;
}

/**
 * Builds the node factory for a network whose sensors have their own embedding spaces.
 * @throws ProtocolSettingError
 */
export function alignedNodeFactory(
  settings: AlignmentValues,
  stack: AlignedStack,
  context: ProtocolContext,
): Pick<Protocol, "create" | "restore" | "storedOf" | "isSetUp" | "purposeOf"> {
  const [resonance] = stack.networks;
  const { audience, isAudienceMember } = context;
  checkKind(settings, context);
  checkReaders(settings, resonance, context);
  const { isRouting } = frameReaders(resonance.framing, resonance.route, resonance);
  const purposeOf: Protocol["purposeOf"] = (frame) => (isRouting?.(frame) ? "routing" : undefined);
  if (settings.with === "gateway") {
    const network = buildRotatedNetwork(settings, stack, context);
    return {
      isSetUp: isEnvelope,
      purposeOf,
      storedOf: persistentGatewayAlignedState,
      create: (host) => new GatewayAlignedNode(host, resonance, network),
      restore: (host, state) => new GatewayAlignedNode(host, resonance, network, state as GatewayAlignedState),
    };
  }
  const spaces = new CommonSpaces({
    encoders:
      trainedSamples(context) === undefined
        ? new RotatedSpaces(buildRotatedNetwork(settings, stack, context))
        : buildTrainedSpaces(settings, stack, context),
    planFor: (anchorBytes) => chooseAnchorPlan(settings, anchorBytes, context),
    packing: stack.packing,
    gatewayHash: resonance.vectors.spaceHash32,
    isElected: isElected(settings, context),
    isPreloaded: settings.preloaded,
    lockingUs: stack.lockingUs,
    marksEvents: isElected(settings, context) && !stack.namesSpace,
    residualMax: settings.residual,
    probeEveryUs: settings.probe === "off" ? undefined : settings.probe,
    isConsumer: (node) => comparesStates(resonance) || (audience !== "sink" && (isAudienceMember?.(node) ?? true)),
  });
  const networkOf = ({ name }: Host) => stack.networks[context.encoder?.indexOf?.(name) ?? 0];
  return {
    isSetUp: (datagram) => isAnchorExchange(peekStreamId(datagram)),
    purposeOf,
    storedOf: persistentNeighbourAlignedState,
    create: (host) => new NeighbourAlignedNode(host, networkOf(host), spaces),
    restore: (host, state) => new NeighbourAlignedNode(host, networkOf(host), spaces, state as NeighbourAlignedState),
  };
}

/**
 * Gives each node its configuration where none aligns: with `off`, or in the control.
 * @throws ProtocolSettingError
 */
export function unalignedNetworks(
  settings: AlignmentSetting | "off",
  { networks, packing }: AlignedStack,
  context: ProtocolContext,
): (host: Host) => ResonanceNetwork {
  if (settings !== "off") checkKind(settings, context);
  if (settings === "off" || trainedSamples(context) !== undefined)
    return ({ name }) => networks[context.encoder!.indexOf?.(name) ?? 0];
  const [network] = networks;
  const spaces = new NodeEmbeddingSpaces({
    encoder: network.encoder,
    networkKey: keyOf(context),
    noise: 0,
    encoders: settings.encoders,
    isGatewayUnrotated: true,
  });
  const codecOf = unalignedCodecs(spaces, network.vectors, packing);
  return (host) => ({ ...network, vectors: codecOf(host) });
}

function buildRotatedNetwork(
  settings: AlignmentValues,
  stack: AlignedStack,
  context: ProtocolContext,
): AlignmentNetwork {
  const [{ encoder, threshold }] = stack.networks;
  const { frame, noise, residual, probe, replaced, encoders, map } = settings;
  checkAnchors(settings, encoder.dimensions);
  const isGatewayUnrotated = settings.with === "neighbour";
  return new AlignmentNetwork({
    plan: chooseAnchorPlan(settings, encoder.dimensions, context),
    probePlan: anchorPlan(1, encoder.dimensions, frame ?? UNICAST_FRAME_BYTES),
    spaces: new NodeEmbeddingSpaces({ encoder, networkKey: keyOf(context), noise, encoders, isGatewayUnrotated }),
    residualMax: residual,
    probeEveryUs: probe === "off" ? undefined : probe,
    replacedAtUs: replaced === "never" ? undefined : context.epochMs * US_PER_MS + replaced,
    errorMax: ERROR_FRACTION * (threshold || NO_FILTER_THRESHOLD),
    packing: stack.packing,
    map,
  });
}

function buildTrainedSpaces(settings: AlignmentValues, stack: AlignedStack, context: ProtocolContext): TrainedSpaces {
  const { anchors, from = "recordings", map, residual } = settings;
  return new TrainedSpaces({
    encoders: stack.networks.map(({ encoder }) => ({
      local: encoder,
      sent: encoder.windowModel?.encoder(0, stack.isTernary) ?? encoder,
    })),
    indexOf: context.encoder!.indexOf ?? (() => 0),
    samples: trainedSamples(context)!,
    networkKey: keyOf(context),
    anchors,
    from,
    sentences: from === "words" ? drawWordAnchors(settings, context) : undefined,
    map,
    residualMax: residual,
  });
}

function keyOf({ networkKey }: ProtocolContext): RngKey {
  return deriveKey(networkKey ?? streamKey("alignment", "encoder"), "alignment");
}
