/** Records the ground-truth error of each node's embedding alignment. */
import { US_PER_S } from "../../../models/base/units.ts";
import type { Fact } from "../../../sim/host.ts";
import type { Observer } from "../../../sim/observer.ts";
import type { Quantiles } from "../base/metric-types.ts";
import { computeQuantiles } from "../base/number-column.ts";

/** The network counts as aligned once this share of its living nodes is, as for phase locking. */
export const ALIGNED_SHARE = 0.95;
/** The share is sampled from this time on, about 50 times per decade. Our choices. */
const FIRST_SAMPLE_US = 100_000;
const SAMPLE_GROWTH = 1.05;

interface AlignmentSample {
  readonly atS: number;
  readonly alignedShare: number;
}

export class AlignmentRecord implements Observer {
  /** Whether the protocol aligns embedding spaces at all. */
  isUsed = false;
  /** Time at which the network was first aligned, or NaN. */
  alignedUs = Number.NaN;
  /** The same for each node. */
  readonly firstAlignedUs: Float64Array;
  /** When the first and the last new chunk of anchors arrived until the network was aligned; 0 if none did. */
  firstChunkUs = 0;
  lastChunkUs = 0;
  /** Cosine error of each node's rotation; NaN where it has none. */
  private readonly errors: Float64Array;
  private readonly isAligned: Uint8Array;
  private readonly isUp: Uint8Array;
  private readonly gateways: ReadonlySet<number>;
  /** The hash of each node's space, 0 for the gateways'; and the aligned nodes in each space. */
  private readonly spaces: Uint32Array;
  private readonly alignedIn = new Map<number, number>();
  private readonly firstMapUs = new Map<number, number>();
  private isElected = false;
  private rejections = 0;
  private alive = 0;
  /** Nodes yet to boot; they count as unaligned. */
  /** The nodes that have postponed a request for anchors, to spare their batteries. */
  readonly pausedNodes = new Set<number>();
  private unbooted: number;
  private readonly hasBooted: Uint8Array;
  private readonly samples: AlignmentSample[] = [];
  private nextSampleUs = FIRST_SAMPLE_US;

  /** @param gateways these define the common space and are not counted */
  constructor(nodes: number, gateways: ReadonlySet<number>) {
    this.errors = new Float64Array(nodes).fill(Number.NaN);
    this.firstAlignedUs = new Float64Array(nodes).fill(Number.NaN);
    this.isAligned = new Uint8Array(nodes);
    this.spaces = new Uint32Array(nodes);
    this.isUp = new Uint8Array(nodes);
    this.gateways = gateways;
    this.unbooted = nodes - gateways.size;
    this.hasBooted = new Uint8Array(nodes);
  }

  noted(node: number, fact: Fact, atUs: number, error?: number, limit?: number): void {
    this.sampleBefore(atUs);
    if (fact === "aligning") {
      this.isUsed = true;
      this.set(node, Number.NaN, false);
    } else if (fact === "alignment-rejected") this.rejections++;
    else if (fact === "anchors-paused") this.pausedNodes.add(node);
    else if (fact === "anchor-chunk" && Number.isNaN(this.alignedUs)) {
      this.firstChunkUs ||= atUs;
      this.lastChunkUs = atUs;
    } else if (fact === "space-in-use") {
      this.isElected = true;
      this.set(node, Number.NaN, false);
      this.spaces[node] = error!;
    } else if (fact === "alignment-error") {
      if (!this.firstMapUs.has(node)) this.firstMapUs.set(node, atUs);
      this.set(node, error!, error! < limit!);
      if (error! < limit! && Number.isNaN(this.firstAlignedUs[node])) this.firstAlignedUs[node] = atUs;
      this.checkAligned(atUs);
    }
  }

  /** Stops waiting for a node that will never be up again. It may have been the last one that was unaligned. */
  exclude(node: number, atUs: number): void {
    if (this.gateways.has(node)) return;
    this.unbooted -= 1 - this.hasBooted[node];
    this.hasBooted[node] = 1;
    if (this.aligned > 0) this.checkAligned(atUs);
  }

  private checkAligned(atUs: number): void {
    if (Number.isNaN(this.alignedUs) && this.aligned >= ALIGNED_SHARE * (this.alive + this.unbooted))
      this.alignedUs = atUs;
  }

  died(node: number, atUs: number): void {
    this.sampleBefore(atUs);
    if (this.isUp[node] === 0) return;
    this.isUp[node] = 0;
    this.alive--;
    this.set(node, Number.NaN, false);
  }

  booted(node: number, atUs: number): void {
    this.sampleBefore(atUs);
    if (this.gateways.has(node) || this.isUp[node] === 1) return;
    this.isUp[node] = 1;
    this.alive++;
    this.unbooted -= 1 - this.hasBooted[node];
    this.hasBooted[node] = 1;
    // After a power cut, the first node to return is not the whole network.
    if (atUs !== this.alignedUs) return;
    this.alignedUs = Number.NaN;
    this.checkAligned(atUs);
  }

  /** Whether a live node still awaited its first map at a time. Rejections are not known by node, so after one, none is said to. */
  wasWaiting(node: number, atUs: number): boolean {
    return this.isUp[node] === 1 && (this.firstMapUs.get(node) ?? Infinity) > atUs && this.rejections === 0;
  }

  /** The share over a finished run; empty if alignment is unused. */
  history(endUs: number): readonly AlignmentSample[] {
    this.sampleBefore(endUs);
    return this.isUsed ? [...this.samples, this.sampleAt(endUs)] : [];
  }

  /** Takes the samples that are due, before the share changes. */
  private sampleBefore(atUs: number): void {
    while (this.nextSampleUs < atUs) {
      this.samples.push(this.sampleAt(this.nextSampleUs));
      this.nextSampleUs = Math.round(this.nextSampleUs * SAMPLE_GROWTH);
    }
  }

  private sampleAt(atUs: number): AlignmentSample {
    return { atS: atUs / US_PER_S, alignedShare: this.aligned / Math.max(1, this.alive + this.unbooted) };
  }

  /** Nodes that are aligned with the most widely used space. */
  private get aligned(): number {
    return Math.max(0, ...this.alignedIn.values());
  }

  /** Number of spaces that live nodes are mapped into; `null` unless nodes introduce them. */
  get spaceCount(): number | null {
    return this.isElected ? new Set(this.spaces.filter((_, node) => !Number.isNaN(this.errors[node]))).size : null;
  }

  /** {@link alignedUs} in seconds, or `null`. */
  get alignedS(): number | null {
    return Number.isNaN(this.alignedUs) ? null : this.alignedUs / US_PER_S;
  }

  /** Share of live nodes that are aligned; `null` if alignment is unused or no node is alive. */
  get share(): number | null {
    return this.isUsed && this.alive > 0 ? this.aligned / this.alive : null;
  }

  /**
   * The nodes whose solutions were rejected or are too inaccurate, if they alone keep the network from being aligned. More time then does
   * not help.
   */
  get failures(): { readonly rejected: number; readonly inaccurate: number } | undefined {
    const inaccurate = this.errors.filter((error, node) => !Number.isNaN(error) && this.isAligned[node] === 0).length;
    // A gateway reports the rejections of its sensors, so they are not known by node.
    const unmapped = this.errors.filter((error, node) => Number.isNaN(error) && this.isUp[node] === 1).length;
    const rejected = Math.min(this.rejections, unmapped);
    const nodes = this.alive + this.unbooted;
    return nodes - rejected - inaccurate < ALIGNED_SHARE * nodes ? { rejected, inaccurate } : undefined;
  }

  /** Distribution of the errors of the nodes that have a rotation now. */
  errorQuantiles(): Quantiles | null {
    return computeQuantiles(this.errors.filter((error) => !Number.isNaN(error)));
  }

  /**
   * Mean error by hop count from the gateway.
   * @param nextHop a node's parent in the routing tree
   */
  errorByHops(nextHop: (node: number) => number | undefined): { readonly [hops: string]: number } {
    const sums = new Map<number, { sum: number; count: number }>();
    this.errors.forEach((error, node) => {
      if (Number.isNaN(error)) return;
      let hops = 0;
      for (let at = nextHop(node); at !== undefined; at = nextHop(at)) hops++;
      const { sum = 0, count = 0 } = sums.get(hops) ?? {};
      if (hops > 0) sums.set(hops, { sum: sum + error, count: count + 1 });
    });
    return Object.fromEntries([...sums].map(([hops, { sum, count }]) => [hops, sum / count]));
  }

  private set(node: number, error: number, isAligned: boolean): void {
    this.errors[node] = error;
    const space = this.spaces[node];
    this.alignedIn.set(space, (this.alignedIn.get(space) ?? 0) + Number(isAligned) - this.isAligned[node]);
    this.isAligned[node] = Number(isAligned);
  }
}
