/** State shared by all nodes of a network with embedding-space alignment: anchors, cached solutions and true errors. */
import { catchExpected } from "../../../../models/base/codec-errors.ts";
import { setAndReturn } from "../../../../models/base/set-and-return.ts";
import type { Host, Work } from "../../../host.ts";
import type { Capabilities } from "../handshake/capabilities.ts";
import { PLAIN_CAPABILITIES } from "../handshake/capabilities.ts";
import type { Packing } from "../vector/packing.ts";
import { decodeFloat16, encodeFloat16 } from "../vframe/float16-array.ts";
import { spaceHash32 } from "../vframe/space-hash.ts";
import type { AnchorCollectionState, AnchorPlan } from "./anchor-chunks.ts";
import { AnchorCollection } from "./anchor-chunks.ts";
import type { NodeEmbeddingSpace, NodeEmbeddingSpaces } from "./embedding-space.ts";
import type { Alignment, PointSet } from "./procrustes.ts";
import { AlignmentError, alignmentResidual, cachedProcrustes, HALF_PRECISION } from "./procrustes.ts";

/** Fires when the node's encoder is replaced, to record the new true error. */
export const REPLACED_TIMER = 15;
/** Token for work that costs time and energy but needs no completion handler. */
export const BACKGROUND_WORK = 0;

/**
 * Anchors travel between neighbours as int8, with this many steps per σ. Our choice: a range of ±4σ, a rounding error (0.009σ) within the
 * default noise, and half the airtime of float16.
 */
const STEPS_PER_SIGMA = 32;

function quantiseAnchors(values: ArrayLike<number>): Uint8Array {
  return Uint8Array.from(values, (value) => Math.max(-127, Math.min(127, Math.round(value * STEPS_PER_SIGMA))));
}

function dequantiseAnchors(bytes: Uint8Array): Float64Array {
  const values = new Float64Array(new Int8Array(bytes.buffer, bytes.byteOffset, bytes.length));
  for (let i = 0; i < values.length; i++) values[i] /= STEPS_PER_SIGMA;
  return values;
}

/** A rotation into the gateways' space, with its true error for each encoder that it was applied to. */
export interface Solution {
  readonly alignment: Alignment;
  readonly errors: Map<NodeEmbeddingSpace, number>;
}

export interface AlignmentSettings {
  readonly plan: AnchorPlan;
  /** The plan of a single anchor, for probes. */
  readonly probePlan: AnchorPlan;
  readonly spaces: NodeEmbeddingSpaces;
  /** Residual above which an alignment is rejected. */
  readonly residualMax: number;
  /** Interval between a sensor's drift probes, µs; `undefined` for none. */
  readonly probeEveryUs: number | undefined;
  /** When the sensors' encoders are replaced, µs since the Unix epoch; undefined: never. */
  readonly replacedAtUs: number | undefined;
  /** The true cosine error below which a node counts as aligned in the metrics. */
  readonly errorMax: number;
  /** Wire packing of the vectors in events. */
  readonly packing: Packing;
  /** Whether a sensor uses other nodes' states, and so pays for rotating them. */
  readonly isConsumer: (node: string) => boolean;
}

export class AlignmentNetwork {
  readonly settings: AlignmentSettings;
  /** Hash identifying the exchanged anchor set and its chunking. */
  readonly anchorSpace: number;
  #commonAnchors: AnchorCollection | undefined;
  /** Broadcast frames of the common anchors by chunk, so that each is encoded and decoded once. */
  readonly commonChunkFrames: Uint8Array[] = [];
  /** Cache by target anchors, then by encoder. Each node is still charged the simulated work. */
  readonly #solutions = new WeakMap<object, Map<NodeEmbeddingSpace, Solution | undefined>>();

  constructor(settings: AlignmentSettings) {
    const { count, dimensions, chunkComponents } = settings.plan;
    const dataSig = `${count}/${chunkComponents}/${settings.spaces.baseAnchors(1)[0]}`;
    this.settings = settings;
    this.anchorSpace = spaceHash32({ spaceId: "anchors", arch: `${dimensions}`, dataSig });
  }

  /** A node's current embedding space. */
  spaceOf(host: Pick<Host, "name" | "isGateway" | "clockUs">): NodeEmbeddingSpace {
    const { spaces } = this.settings;
    return host.isGateway ? spaces.gatewaySpace() : spaces.sensorSpace(host.name, this.generationOf(host));
  }

  /** Number of times a sensor's encoder has been replaced so far. */
  generationOf(host: Pick<Host, "clockUs">): number {
    const { replacedAtUs } = this.settings;
    return replacedAtUs !== undefined && host.clockUs() >= replacedAtUs ? 1 : 0;
  }

  /** The anchors in the gateways' space. */
  get gatewayAnchors(): PointSet {
    return this.#anchorsOf(this.settings.spaces.gatewaySpace());
  }

  #anchorsOf(space: NodeEmbeddingSpace): PointSet {
    const { count, dimensions } = this.settings.plan;
    return { count, dimensions, values: space.anchorSet(count) };
  }

  /** The same, quantised for transmission. */
  get commonAnchors(): AnchorCollection {
    const { plan } = this.settings;
    this.#commonAnchors ??= new AnchorCollection(plan, {
      bytes: quantiseAnchors(this.gatewayAnchors.values),
      held: new Uint8Array(plan.chunks).fill(1),
    });
    return this.#commonAnchors;
  }

  /** A sensor's collection of the common anchors, empty or restored. */
  collectAnchors(state: AnchorCollectionState | undefined): AnchorCollection {
    return this.intern(new AnchorCollection(this.settings.plan, state, this.commonAnchors.bytes));
  }

  /** Shares one object among all complete copies of the common anchors, to save repeated solving. */
  intern(anchors: AnchorCollection): AnchorCollection {
    return anchors.isComplete && anchors.bytes === this.commonAnchors.bytes ? this.commonAnchors : anchors;
  }

  /** A sensor's solution from the anchors it received; `undefined` if the residual is too high. */
  solveAtNode(node: string, generation: number, received: AnchorCollection): Solution | undefined {
    return this.#solve(received, this.settings.spaces.sensorSpace(node, generation), (local) => [
      local,
      { ...local, values: dequantiseAnchors(received.bytes) },
    ]);
  }

  /** The gateway's solution for a sensor. Only for {@link recordTrueError}: the sensor has no access to it. */
  solveAtGateway(node: string, generation: number): Solution | undefined {
    return this.#solve(this, this.settings.spaces.sensorSpace(node, generation), (local) => [
      { ...local, values: decodeFloat16(encodeFloat16(local.values)) },
      this.gatewayAnchors,
    ]);
  }

  /** The first anchor's residual under the node's current encoder. */
  probeResidual(host: Host, { alignment }: Solution, received: AnchorCollection): number {
    const { dimensions } = alignment;
    const point = (values: ArrayLike<number>): PointSet => ({ count: 1, dimensions, values });
    const common = dequantiseAnchors(received.bytes.subarray(0, dimensions));
    return alignmentResidual(alignment, point(this.spaceOf(host).anchor(0)), point(common));
  }

  /** Records the true error of a sensor's rotation, and arms the timer for its next change. For metrics only. */
  recordTrueError(host: Host, solution: Solution | undefined): void {
    if (solution === undefined) return;
    const { spaces, errorMax, replacedAtUs } = this.settings;
    const { alignment, errors } = solution;
    const space = this.spaceOf(host);
    const error =
      errors.get(space) ?? setAndReturn(errors, space, space.trueError(alignment.rotation, spaces.gatewaySpace()));
    host.note("alignment-error", error, errorMax);
    if (replacedAtUs !== undefined && host.clockUs() < replacedAtUs)
      host.setTimer(REPLACED_TIMER, replacedAtUs - host.clockUs(), "encoder replacement");
  }

  #solve(
    target: object,
    space: NodeEmbeddingSpace,
    pair: (local: PointSet) => [PointSet, PointSet],
  ): Solution | undefined {
    const cache = this.#solutions.get(target) ?? new Map<NodeEmbeddingSpace, Solution | undefined>();
    this.#solutions.set(target, cache);
    if (cache.has(space)) return cache.get(space);
    const [from, to] = pair(this.#anchorsOf(space));
    space.releaseAnchorSet();
    const alignment = this.fit(from, to);
    return setAndReturn(cache, space, alignment && { alignment, errors: new Map() });
  }

  /** Solves Procrustes; `undefined` if the anchors are unusable or the residual is too high. */
  fit(from: PointSet, to: PointSet): Alignment | undefined {
    const alignment = catchExpected([AlignmentError], () => cachedProcrustes(from, to, { precision: HALF_PRECISION }));
    return alignment !== undefined && alignment.residual <= this.settings.residualMax ? alignment : undefined;
  }

  /** Cost of encoding anchors; by default the whole set. */
  encodingWork(anchors = this.settings.plan.count): Work {
    const { work } = this.settings.spaces.settings.encoder;
    return { ...work, operations: anchors * work.operations, bytes: anchors * work.bytes };
  }

  /** A node's handshake capabilities. */
  capabilitiesOf({ spaceId, spaceHash32 }: NodeEmbeddingSpace): Capabilities {
    return { ...PLAIN_CAPABILITIES, dModel: this.settings.plan.dimensions, spaceId, spaceHash32, align: true };
  }
}

// Processing cost of alignment. Aᵀ B takes 2 N d² operations. The Golub-Reinsch SVD of an m × n matrix takes 4 m² n + 8 m n² + 9 n³ (G.
// Golub, C. Van Loan, "Matrix Computations", 4th edition, Figure 8.6.1), or 21 d³ for m = n = d. U Vᵀ takes 2 d³.
// Bytes are a lower bound: both anchor sets once as float32, three d × d matrices once as float64.

const SINGLE_BYTES = 4;
const DOUBLE_BYTES = 8;

/** Cost of solving for the rotation. */
export function solvingWork(anchors: number, dimensions: number): Work {
  const square = dimensions * dimensions;
  return {
    operations: 2 * anchors * square + 23 * square * dimensions,
    bytes: 2 * anchors * dimensions * SINGLE_BYTES + solvingMemoryBytes(dimensions),
  };
}

/** The solver's working memory: Aᵀ B, U and V. */
export function solvingMemoryBytes(dimensions: number): number {
  return 3 * dimensions * dimensions * DOUBLE_BYTES;
}

/** Cost of rotating a vector, for which the matrix is read once. */
export function rotationWork(dimensions: number): Work {
  const square = dimensions * dimensions;
  return { operations: 2 * square, bytes: (square + 2 * dimensions) * SINGLE_BYTES };
}
