/** Measures the phase coherence of the nodes' oscillators against simulation time. */
import { US_PER_S } from "../../../models/base/units.ts";
import {
  phaseCoherence,
  wrapPhase,
  wrapPhaseDifference,
} from "../../../sim/protocol/resonance/phase-locking/phase-math.ts";
import type { World } from "../../../sim/world.ts";
import type { Recorder } from "./recorder.ts";

/** Maximum number of nodes whose phases are kept for plots. */
const NODES_SHOWN = 48;
/** The network is locked once this share of live nodes is, unless it is split; in a large one, some may have just booted. */
const LOCKED_SHARE = 0.95;
/** Spacing of extra snapshots, as a share of elapsed time and as a minimum, to resolve the fast initial locking. */
const EARLY_SHARE = 0.05;
const EARLY_US = US_PER_S;
const NO_PERIOD = -1;
/** Below this order parameter the mean phase is undefined (evenly spread phases). */
const MIN_ORDER_PARAMETER = 1e-9;

export interface PhaseSnapshot {
  readonly atUs: number;
  /** Kuramoto's r over the nodes with a running oscillator. */
  readonly orderParameter: number;
  /** Share of live nodes that consider themselves phase-locked. */
  readonly lockedShare: number;
  /** Lead of each plotted node over the mean phase, µs; NaN without an oscillator. */
  readonly aheadUs: Float64Array;
}

export class CoherenceRecord implements Recorder {
  readonly snapshots: PhaseSnapshot[] = [];
  /** Time at which the network first locked, or NaN. */
  lockedUs = Number.NaN;
  /** Sum and count of squared offsets from the mean phase since then. */
  squaresUs2 = 0;
  offsetCount = 0;
  /** Whether enough nodes have considered themselves locked, but only while neighbours kept different phases. */
  staysSplit = false;
  private readonly isSplit: (atUs: number) => boolean;
  private readonly beatUs: Float64Array;
  private readonly periodUs: Float64Array;
  private readonly isLocked: Uint8Array;
  private readonly isDead: Uint8Array;
  private readonly excluded = new Set<number>();
  private lockedCount = 0;
  private alive: number;
  private nextEarlyUs = 0;
  private shownNodes: readonly number[] | undefined;

  /**
   * @param nodes node count, including gateways
   * @param isSplit whether any neighbours are more than the guard time apart
   */
  constructor(nodes: number, isSplit: (atUs: number) => boolean = () => false) {
    this.isSplit = isSplit;
    this.beatUs = new Float64Array(nodes);
    this.periodUs = new Float64Array(nodes).fill(NO_PERIOD);
    this.isLocked = new Uint8Array(nodes);
    this.isDead = new Uint8Array(nodes);
    this.alive = nodes;
  }

  /** Nodes whose phases are kept: all that take part, or an evenly spaced subset. */
  get shown(): readonly number[] {
    if (this.shownNodes === undefined) {
      const nodes = [...this.periodUs.keys()].filter((node) => !this.excluded.has(node));
      const length = Math.min(nodes.length, NODES_SHOWN);
      this.shownNodes = Array.from({ length }, (_, i) => nodes[Math.floor((i * nodes.length) / length)]);
    }
    return this.shownNodes;
  }

  keptRhythm(node: number, beatUs: number, periodUs: number, guardUs: number | undefined, atUs: number): void {
    this.beatUs[node] = beatUs;
    this.periodUs[node] = periodUs;
    this.setLocked(node, guardUs === undefined ? 0 : 1);
    if (Number.isNaN(this.lockedUs) && this.lockedCount >= LOCKED_SHARE * this.alive) {
      this.staysSplit = this.isSplit(atUs);
      if (!this.staysSplit) this.lockedUs = atUs;
    }
    if (atUs < this.nextEarlyUs) return;
    this.nextEarlyUs = atUs + Math.max(EARLY_US, EARLY_SHARE * atUs);
    this.takeSnapshot(atUs, false);
  }

  /** Such a node never counts as live. */
  excludedFromLock(node: number): void {
    this.excluded.add(node);
    this.died(node);
  }

  died(node: number): void {
    if (this.isDead[node] === 1) return;
    this.isDead[node] = 1;
    this.alive--;
    this.setLocked(node, 0);
    this.periodUs[node] = NO_PERIOD;
  }

  /** Handles the restart of a dead node. */
  booted(node: number): void {
    if (this.isDead[node] === 0 || this.excluded.has(node)) return;
    this.isDead[node] = 0;
    this.alive++;
  }

  /** Share of running oscillators that are locked; `null` if there are none. */
  get lockedShare(): number | null {
    const running = this.periodUs.filter((period) => period > 0).length;
    return running === 0 ? null : this.lockedCount / running;
  }

  /** The residual jitter counts from the end of the warm-up. */
  warmupEnds(): void {
    this.squaresUs2 = 0;
    this.offsetCount = 0;
  }

  /** Takes one of the evenly spaced phase snapshots. */
  sliceEnds(_slice: number, { kernel }: World): void {
    this.takeSnapshot(kernel.nowUs, true);
  }

  private takeSnapshot(nowUs: number, isPeriodic: boolean): void {
    if (this.nextEarlyUs === 0) return; // no oscillator has started
    const oscillating = [...this.periodUs.keys()].filter((node) => this.periodUs[node] > 0);
    if (oscillating.length === 0) return;
    const phases = Float64Array.from(oscillating, (node) => this.phase(node, nowUs));
    const { orderParameter, meanPhase } = phaseCoherence(phases);
    const hasMeanPhase = orderParameter > MIN_ORDER_PARAMETER;
    const aheadUs = (node: number) => wrapPhaseDifference(this.phase(node, nowUs) - meanPhase) * this.periodUs[node];
    if (isPeriodic && nowUs >= this.lockedUs && hasMeanPhase)
      for (const node of oscillating) {
        this.squaresUs2 += aheadUs(node) * aheadUs(node);
        this.offsetCount++;
      }
    this.snapshots.push({
      atUs: nowUs,
      orderParameter,
      lockedShare: this.alive === 0 ? 0 : this.lockedCount / this.alive,
      aheadUs: Float64Array.from(this.shown, (node) =>
        this.periodUs[node] > 0 && hasMeanPhase ? aheadUs(node) : Number.NaN,
      ),
    });
  }

  private phase(node: number, atUs: number): number {
    return wrapPhase((atUs - this.beatUs[node]) / this.periodUs[node]);
  }

  private setLocked(node: number, locked: 0 | 1): void {
    this.lockedCount += locked - this.isLocked[node];
    this.isLocked[node] = locked;
  }
}
