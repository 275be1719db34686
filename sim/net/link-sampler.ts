/**
 * Draws the latency and loss of frames on a graph's links, keyed by the link's endpoints and the departure time.
 * Keys are stored per edge in CSR order, and derived when a vertex first sends.
 */

import { deriveKeyFrom, type RngKey, type RngKeyArray, streamKey, uniformsAt } from "../../models/base/random.ts";
import { TWO_POW_32 } from "../../models/base/units.ts";
import type { LinkRngKeys, LossModel } from "../../models/link/loss-model.ts";
import type { Graph } from "../../models/topology/topology.ts";
import type { Kernel } from "../kernel/kernel.ts";
import { undirectedKey } from "./link-keys.ts";
import type { LinkMediumSpec } from "./link-spec.ts";
import type { LinkFaults } from "./loss-faults.ts";

export const NO_EDGE = -1;
const KEY_WORDS = 2;

export class LinkSampler {
  /** CSR offsets into {@link target}: each vertex's first edge, then the edge count. */
  readonly start: Int32Array;
  /** Destination of each edge. */
  readonly target: Int32Array;
  private readonly clock: Pick<Kernel, "nowUs">;
  private readonly loss: LossModel;
  /** Per-frame loss probability by edge; `undefined` if equal on all edges. */
  private readonly perLinkLoss: Float64Array | undefined;
  private readonly minLatencyUs: number;
  private readonly jitterUs: number;
  private readonly nodeKeys: RngKeyArray;
  private lossKey: RngKey;
  private latencyKey: RngKey;
  private readonly lossKeys: Int32Array;
  /** Empty if the latency is constant. */
  private readonly latencyKeys: Int32Array;
  private readonly hasKeys: Uint8Array;
  /** By vertex: time of its last transmission, and the number begun at that instant. */
  private readonly startedUs: Float64Array;
  private readonly startsAtInstant: Uint16Array;
  private readonly faults: LinkFaults | undefined;
  private scratchLink: ScratchLinkKeys;
  /** Draws of the current frame by edge, its first edge, and its index within this instant. */
  private readonly lossDraws: Float64Array;
  private readonly latencyDraws: Float64Array;
  private firstEdge = 0;
  private repeat = 0;

  constructor(
    spec: LinkMediumSpec,
    clock: Pick<Kernel, "nowUs">,
    seed: string,
    nodeKeys: RngKeyArray,
    faults?: LinkFaults,
  ) {
    const { order, neighbours } = spec.graph;
    const [minLatencyUs, maxLatencyUs] = spec.latencyUs;
    this.clock = clock;
    this.loss = spec.loss;
    this.minLatencyUs = minLatencyUs;
    this.jitterUs = maxLatencyUs - minLatencyUs;
    this.nodeKeys = nodeKeys;
    this.lossKey = streamKey(seed, "link-loss");
    this.latencyKey = streamKey(seed, "link-latency");
    this.start = edgeOffsets(spec.graph);
    this.target = new Int32Array(this.start[order]);
    for (let node = 0; node < order; node++) this.target.set(neighbours[node], this.start[node]);
    this.perLinkLoss = combinedLinkLoss(spec);
    this.lossKeys = new Int32Array(this.target.length * KEY_WORDS);
    this.latencyKeys = new Int32Array(this.jitterUs === 0 ? 0 : this.lossKeys.length);
    const maxDegree = neighbours.reduce((most, list) => Math.max(most, list.length), 0);
    this.lossDraws = new Float64Array(maxDegree);
    this.latencyDraws = new Float64Array(maxDegree);
    this.hasKeys = new Uint8Array(order);
    this.startedUs = new Float64Array(order).fill(-1);
    this.startsAtInstant = new Uint16Array(order);
    this.faults = faults;
    this.scratchLink = new ScratchLinkKeys(deriveKeyFrom(this.lossKey, this.latencyKey), nodeKeys);
  }

  /** Reseeds all later draws. */
  reseed(seed: string): void {
    this.faults?.reseed(seed);
    this.lossKey = streamKey(seed, "link-loss");
    this.latencyKey = streamKey(seed, "link-latency");
    this.scratchLink = new ScratchLinkKeys(deriveKeyFrom(this.lossKey, this.latencyKey), this.nodeKeys);
    for (let node = 0; node < this.hasKeys.length; node++) {
      if (this.hasKeys[node] === 0) continue;
      this.hasKeys[node] = 0;
      this.deriveEdgeKeys(node);
    }
  }

  /** The edge from one vertex to a neighbour, or {@link NO_EDGE}. */
  edgeOf(from: number, to: number): number {
    for (let edge = this.start[from]; edge < this.start[from + 1]; edge++) if (this.target[edge] === to) return edge;
    return NO_EDGE;
  }

  private deriveEdgeKeys(node: number): void {
    if (this.hasKeys[node] === 1) return;
    this.hasKeys[node] = 1;
    const loss = deriveKeyFrom(this.lossKey, this.nodeKeys.at(node));
    const latency = deriveKeyFrom(this.latencyKey, this.nodeKeys.at(node));
    for (let edge = this.start[node]; edge < this.start[node + 1]; edge++) {
      const other = this.nodeKeys.at(this.target[edge]);
      const edgeLossKey = deriveKeyFrom(loss, other);
      this.lossKeys[edge * KEY_WORDS] = edgeLossKey.k0;
      this.lossKeys[edge * KEY_WORDS + 1] = edgeLossKey.k1;
      if (this.jitterUs === 0) continue;
      const edgeLatencyKey = deriveKeyFrom(latency, other);
      this.latencyKeys[edge * KEY_WORDS] = edgeLatencyKey.k0;
      this.latencyKeys[edge * KEY_WORDS + 1] = edgeLatencyKey.k1;
    }
  }

  /** Numbers a vertex's transmissions within one instant, so that each gets its own draws. */
  nextRepeat(node: number): number {
    const { nowUs } = this.clock;
    if (this.startedUs[node] !== nowUs) {
      this.startedUs[node] = nowUs;
      this.startsAtInstant[node] = 0;
    }
    return this.startsAtInstant[node]++;
  }

  /**
   * Draws for a frame leaving now over `count` edges from `first`; {@link latencyUs} and {@link isLost} then return the results. Drawing in
   * bulk takes half the time.
   */
  drawForFrame(node: number, first: number, count: number, repeat: number): void {
    this.deriveEdgeKeys(node);
    const { nowUs } = this.clock;
    const low = nowUs | 0;
    const high = (nowUs / TWO_POW_32) | 0;
    this.firstEdge = first;
    this.repeat = repeat;
    this.scratchLink.from = node;
    if (this.jitterUs > 0) uniformsAt(this.latencyKeys, first, count, low, high, repeat, this.latencyDraws);
    if (this.loss.frameRate !== undefined || this.perLinkLoss !== undefined)
      uniformsAt(this.lossKeys, first, count, low, high, repeat, this.lossDraws);
  }

  /** The frame's latency on an edge, at least 1 µs. */
  latencyUs(edge: number): number {
    if (this.jitterUs === 0) return Math.max(1, this.minLatencyUs);
    const draw = this.latencyDraws[edge - this.firstEdge];
    return Math.max(1, this.minLatencyUs + Math.floor(draw * (this.jitterUs + 1)));
  }

  /** Whether the frame is lost on an edge, at random or to a fault. */
  isLost(edge: number): boolean {
    if (this.isLostAtRandom(edge)) return true;
    return this.faults?.isLost(this.scratchLink.from, this.target[edge], this.clock.nowUs, this.repeat) === true;
  }

  private isLostAtRandom(edge: number): boolean {
    const { frameRate } = this.loss;
    if (this.perLinkLoss !== undefined && this.lossDraws[edge - this.firstEdge] < this.perLinkLoss[edge]) return true;
    return frameRate === undefined
      ? this.isLostByStatefulModel(edge)
      : this.lossDraws[edge - this.firstEdge] < frameRate;
  }

  /** Whether an ACK sent now is lost, which only faults cause. */
  isAckLost(from: number, to: number): boolean {
    return this.faults?.isLost(from, to, this.clock.nowUs, 0) === true;
  }

  private isLostByStatefulModel(edge: number): boolean {
    const link = this.scratchLink;
    link.to = this.target[edge];
    link.frame.k0 = this.lossKeys[edge * KEY_WORDS];
    link.frame.k1 = this.lossKeys[edge * KEY_WORDS + 1];
    return this.loss.isLost(link, this.clock.nowUs, this.repeat);
  }
}

/** A reused object for the link being queried. Its state key is shared by both directions. */
class ScratchLinkKeys implements LinkRngKeys {
  readonly frame = { k0: 0, k1: 0 };
  from = -1;
  to = -1;
  private readonly stateKey: RngKey;
  private readonly nodeKeys: RngKeyArray;
  private stateFrom = -1;
  private stateTo = -1;
  private stateOfLink: RngKey;

  constructor(stateKey: RngKey, nodeKeys: RngKeyArray) {
    this.stateKey = stateKey;
    this.nodeKeys = nodeKeys;
    this.stateOfLink = stateKey;
  }

  get state(): RngKey {
    if (this.stateFrom !== this.from || this.stateTo !== this.to) {
      this.stateFrom = this.from;
      this.stateTo = this.to;
      this.stateOfLink = undirectedKey(this.stateKey, this.nodeKeys.at(this.from), this.nodeKeys.at(this.to));
    }
    return this.stateOfLink;
  }
}

/** Folds the common per-frame loss into each link's own, so that one draw covers both. */
function combinedLinkLoss({ loss, linkLoss }: LinkMediumSpec): Float64Array | undefined {
  const common = loss.frameRate ?? 0;
  return linkLoss && Float64Array.from(linkLoss.flat(), (own) => 1 - (1 - own) * (1 - common));
}

function edgeOffsets({ order, neighbours }: Graph): Int32Array {
  const start = new Int32Array(order + 1);
  for (let node = 0; node < order; node++) start[node + 1] = start[node] + neighbours[node].length;
  return start;
}
