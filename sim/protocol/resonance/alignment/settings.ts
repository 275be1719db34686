/** Settings, validation and node factory for Resonance's embedding-space alignment. */

import { choice, describe, integer, quantity, real, type Values } from "../../../../models/base/parameters.ts";
import { deriveKey, streamKey } from "../../../../models/base/random.ts";
import { US_PER_MS } from "../../../../models/base/units.ts";
import type { Protocol } from "../../../host.ts";
import { type Facts, OVERFLOW_COUNTER } from "../../mesh/counters.ts";
import { type ProtocolContext, ProtocolSettingError } from "../../mesh/protocol-model.ts";
import type { ResonanceNetwork } from "../resonance-node.ts";
import { isAnchorExchange, peekStreamId } from "../stream-ids.ts";
import type { Packing } from "../vector/packing.ts";
import { AlignmentNetwork, solvingMemoryBytes } from "./alignment-network.ts";
import { type AnchorPlan, anchorPlan, planBytes, storedAnchorPlan } from "./anchor-chunks.ts";
import { NodeEmbeddingSpaces } from "./embedding-space.ts";
import { GatewayAlignedNode, type GatewayAlignedState, persistentGatewayAlignedState } from "./gateway-aligned-node.ts";
import {
  NeighbourAlignedNode,
  type NeighbourAlignedState,
  persistentNeighbourAlignedState,
} from "./neighbour-aligned-node.ts";
import { isEnvelope } from "./session-routes.ts";

/** Our choice: the largest healthy residual relative to the noise. Both sides add noise (√2), and single anchors vary around the mean. */
const RESIDUAL_NOISE_FACTOR = 2;

/** Our choice: for metrics, a node is aligned when its true cosine error is below this fraction of the threshold. */
const ERROR_FRACTION = 0.1;
/** Replaces a threshold of 0. Our choice: half a level at 96 dimensions. */
const NO_FILTER_THRESHOLD = 0.01;

/** Noise from int8 rounding (1/√12 of a step) and clipping at ±4σ. */
const ROUNDING_NOISE = 0.01;
const FRAME_BYTES_MIN = 64;
const FRAME_BYTES_MAX = 1152;
/** Our choice: 5 IEEE 802.15.4 frames, of the 8 that Contiki-NG can queue. */
const UNICAST_FRAME_BYTES = 384;

export const alignmentParameters = describe({
  with: choice(["neighbour", "gateway"], {
    doc: "Which node solves the Procrustes problem. `neighbour`: each node, using a neighbour's anchors; all send in a common space. `gateway`: the gateway, for each sensor, and it alone can read events.",
    default: "neighbour",
    source: "own choice: works for any set of subscribers, and one anchor broadcast serves many nodes",
  }),
  encoders: integer({
    doc: "Number of distinct sensor embedding spaces, excluding the gateways'. Default: one per sensor.",
    minimum: 1,
    optional: true,
  }),
  anchors: integer({
    doc: "Number of anchors for the Procrustes fit; at least the encoder's dimension count.",
    minimum: 2,
    default: 1000,
    source: "nick-yudin/resonance-protocol, SEP Level 1: 1000 anchors for 384 dimensions",
  }),
  frame: quantity("size", {
    doc: "Maximum anchor V-Frame size; must fit an IPv6 packet and a node's queue. Default: one link-layer frame with `neighbour`, 384 B with `gateway`.",
    minimum: FRAME_BYTES_MIN,
    maximum: FRAME_BYTES_MAX,
    optional: true,
  }),
  noise: real({
    doc: "Encoder noise on anchors, relative to a component's standard deviation.",
    minimum: 0,
    maximum: 1,
    default: 0.01,
    source: "own choice: encoders of one architecture, trained separately",
  }),
  residual: real({
    doc: "Anchor residual above which an alignment is rejected: 0 is perfect, about 1.4 is random.",
    exclusiveMinimum: 0,
    maximum: 2,
    default: 0.1,
    source: "own choice: ten times the noise, and a fourteenth of the residual of random spaces",
  }),
  probe: {
    type: "one-of",
    doc: "Drift probe interval; each probe rechecks one anchor. With `gateway`, the anchor is transmitted.",
    options: [
      choice(["off"], { doc: "No drift detection." }),
      quantity("time", { doc: "Probe interval.", minimum: 1_000_000 }),
    ],
    default: "1 h",
    source: "own choice: one anchor an hour is a fortieth of a set a day",
  },
  replaced: {
    type: "one-of",
    doc: "When the encoders of all sensors are replaced without notice.",
    options: [
      choice(["never"], { doc: "They are not replaced." }),
      quantity("time", { doc: "Time from the start of the run.", exclusiveMinimum: 0 }),
    ],
    default: "never",
    source: "own choice",
  },
});

export type AlignmentValues = Values<typeof alignmentParameters>;

function checkReaders(settings: AlignmentValues, resonance: ResonanceNetwork, context: ProtocolContext): void {
  const { audience, gateways } = context;
  if (settings.with === "gateway" && audience !== "sink")
    throw new ProtocolSettingError(
      "Sensors align only with the gateway, but other nodes subscribe too.",
      [],
      "write alignment: { with: neighbour }, or audience: sink",
    );
  if (settings.with === "gateway" && comparesStates(resonance))
    throw new ProtocolSettingError(
      "Sensors aligned only with the gateway cannot compare each other's states.",
      resonance.scope === "mesh" ? ["filter", "scope"] : ["semanticDedup"],
      "write alignment: { with: neighbour }, or leave this setting out",
    );
  if (gateways === 0)
    throw new ProtocolSettingError(
      "There is no gateway to align with.",
      [],
      "write nodes: { gateways: 1 }, or use resonance without alignment",
    );
}

function comparesStates({ scope, dedupDepth }: ResonanceNetwork): boolean {
  return scope === "mesh" || dedupDepth > 0;
}

function checkAnchors(settings: AlignmentValues, dimensions: number): void {
  const { anchors, residual } = settings;
  // Rounding to signed bytes adds to the noise of one side.
  const noise = Math.max(settings.noise, settings.with === "neighbour" ? ROUNDING_NOISE : 0);
  if (anchors < dimensions)
    throw new ProtocolSettingError(
      `${anchors} anchors are too few for ${dimensions} dimensions.`,
      ["alignment", "anchors"],
      `Use at least ${dimensions} anchors, or an encoder with fewer dimensions.`,
    );
  if (residual <= RESIDUAL_NOISE_FACTOR * noise)
    throw new ProtocolSettingError(
      `Noise of ${noise} leaves a residual of about ${Number((Math.sqrt(2) * noise).toPrecision(2))} by itself.`,
      ["alignment", "residual"],
      `Use a residual above ${RESIDUAL_NOISE_FACTOR * noise}, or less noise.`,
    );
}

/** Neighbour chunks are unfragmented: broadcasts are not acknowledged, and one lost fragment loses the chunk. */
function chooseAnchorPlan(settings: AlignmentValues, dimensions: number, context: ProtocolContext): AnchorPlan {
  if (settings.with === "gateway")
    return anchorPlan(settings.anchors, dimensions, settings.frame ?? UNICAST_FRAME_BYTES);
  let frameBytes = FRAME_BYTES_MAX;
  while (frameBytes > FRAME_BYTES_MIN && (context.datagramFrames?.(frameBytes) ?? 1) > 1) frameBytes--;
  return storedAnchorPlan(settings.anchors, dimensions, settings.frame ?? frameBytes);
}

/**
 * Builds the node factory for a network whose sensors have their own embedding spaces.
 * @throws ProtocolSettingError
 */
export function alignedNodeFactory(
  settings: AlignmentValues,
  resonance: ResonanceNetwork,
  packing: Packing,
  context: ProtocolContext,
): Pick<Protocol, "create" | "restore" | "storedOf" | "isSetUp"> {
  const { encoder, threshold } = resonance;
  const { frame, noise, residual, probe, replaced, encoders } = settings;
  const { audience, isAudienceMember } = context;
  checkReaders(settings, resonance, context);
  checkAnchors(settings, encoder.dimensions);
  const networkKey = deriveKey(context.networkKey ?? streamKey("alignment", "encoder"), "alignment");
  const isGatewayUnrotated = settings.with === "neighbour";
  const network = new AlignmentNetwork({
    plan: chooseAnchorPlan(settings, encoder.dimensions, context),
    probePlan: anchorPlan(1, encoder.dimensions, frame ?? UNICAST_FRAME_BYTES),
    spaces: new NodeEmbeddingSpaces({ encoder, networkKey, noise, encoders, isGatewayUnrotated }),
    residualMax: residual,
    probeEveryUs: probe === "off" ? undefined : probe,
    replacedAtUs: replaced === "never" ? undefined : context.epochMs * US_PER_MS + replaced,
    errorMax: ERROR_FRACTION * (threshold || NO_FILTER_THRESHOLD),
    packing,
    isConsumer: (node) => comparesStates(resonance) || (audience !== "sink" && (isAudienceMember?.(node) ?? true)),
  });
  if (settings.with === "gateway")
    return {
      isSetUp: isEnvelope,
      storedOf: persistentGatewayAlignedState,
      create: (host) => new GatewayAlignedNode(host, resonance, network),
      restore: (host, state) => new GatewayAlignedNode(host, resonance, network, state as GatewayAlignedState),
    };
  return {
    isSetUp: (datagram) => isAnchorExchange(peekStreamId(datagram)),
    storedOf: persistentNeighbourAlignedState,
    create: (host) => new NeighbourAlignedNode(host, resonance, network),
    restore: (host, state) => new NeighbourAlignedNode(host, resonance, network, state as NeighbourAlignedState),
  };
}

/** Describes the cost of alignment for the user. */
export function alignmentNotes(settings: AlignmentValues, dimensions: number, context: ProtocolContext): string[] {
  const plan = chooseAnchorPlan(settings, dimensions, context);
  const set = `${plan.count} anchors of ${dimensions} dimensions are sent in ${plan.chunks} frames totalling ${planBytes(plan)} bytes`;
  if (settings.with === "gateway") return [`A sensor's ${set}, before the gateway can read its events.`];
  return [
    `The gateways' ${set}, from neighbour to neighbour. Each node keeps them in flash and needs ${solvingMemoryBytes(dimensions)} bytes of RAM to solve; neither is checked against the board.`,
  ];
}

export const ALIGNMENT_COUNTERS = {
  ...OVERFLOW_COUNTER,
  agreed: "a handshake succeeded",
  aligned: "a node's embedding space is aligned with the network's",
  aligning: "a node started aligning its embedding space with the network's",
  "alignment-error": "the true error of a node's alignment changed",
  drifted: "a node detected that it is misaligned",
  "not-aligned": "an event could not be read, because its sender or its receiver was not aligned yet",
} as const satisfies Facts;
