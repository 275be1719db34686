/** Measures the phase coherence of the nodes' oscillators against simulation time. */
import { sumBy } from "../../../models/base/sums.ts";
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
/** The lock has settled below this jitter. Our choice: 1 % of the default guard time. */
const SETTLED_JITTER_US = 50;
/**
 * Our choices: it must stay there for 15 default beacon intervals, or to the end of a run and for this share of it. A brief dip thus does
 * not count, and a later disturbance does not undo the settling.
 */
const SETTLED_FOR = { us: 1800 * US_PER_S, lastShare: 0.1 };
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

/** The nodes' squared offsets from the mean phase at one instant. */
export interface JitterSample {
  readonly atUs: number;
  readonly squaresUs2: number;
  readonly count: number;
}

/** The RMS offset in some samples; `null` without any. */
export function jitterUsOf(samples: readonly JitterSample[]): number | null {
  const offsets = sumBy(samples, ({ count }) => count);
  return offsets === 0 ? null : Math.sqrt(sumBy(samples, ({ squaresUs2 }) => squaresUs2) / offsets);
}

export class CoherenceRecord implements Recorder {
  readonly snapshots: PhaseSnapshot[] = [];
  /** Time at which the network first locked, or NaN. */
  lockedUs = Number.NaN;
  /** The same for each node, in its own view. */
  readonly firstLockedUs: Float64Array;
  /** Evenly spaced samples since the network locked, and since the warm-up. */
  jitterSamples: JitterSample[] = [];
  /** Whether enough nodes have considered themselves locked, but only while neighbours kept different phases. */
  staysSplit = false;
  private readonly isSplit: (atUs: number) => boolean;
  private readonly beatUs: Float64Array;
  private readonly periodUs: Float64Array;
  private readonly isLocked: Uint8Array;
  private readonly isDead: Uint8Array;
  private readonly excluded = new Set<number>();
  /** Since when the locked network's jitter has been below {@link SETTLED_JITTER_US}, or NaN. */
  private calmSinceUs = Number.NaN;
  /** Whether that has lasted long enough. */
  private hasSettled = false;
  /** Sum and count of the squared offsets between neighbours, at the instants of {@link jitterSamples}. */
  private links = { squaresUs2: 0, count: 0 };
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
    this.firstLockedUs = new Float64Array(nodes).fill(Number.NaN);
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
    if (guardUs !== undefined && Number.isNaN(this.firstLockedUs[node])) this.firstLockedUs[node] = atUs;
    if (Number.isNaN(this.lockedUs) && this.lockedCount >= LOCKED_SHARE * this.alive) {
      this.staysSplit = this.isSplit(atUs);
      if (!this.staysSplit) this.lockedUs = atUs;
    }
    if (atUs < this.nextEarlyUs) return;
    this.nextEarlyUs = atUs + Math.max(EARLY_US, EARLY_SHARE * atUs);
    this.takeSnapshot(atUs);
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

  /** The RMS offset from the mean phase in the measured time; `null` before the lock. */
  get jitterUs(): number | null {
    return jitterUsOf(this.jitterSamples);
  }

  /** When the lock settled; `null` if it has not. */
  get settledUs(): number | null {
    const endUs = this.snapshots.at(-1)?.atUs ?? 0;
    return this.hasSettled || this.calmSinceUs <= (1 - SETTLED_FOR.lastShare) * endUs ? this.calmSinceUs : null;
  }

  /** The RMS offset between neighbours; `null` if none was sampled. */
  get neighbourOffsetUs(): number | null {
    return this.links.count === 0 ? null : Math.sqrt(this.links.squaresUs2 / this.links.count);
  }

  /** Offsets count from the end of the warm-up. */
  warmupEnds(): void {
    this.jitterSamples = [];
    this.links = { squaresUs2: 0, count: 0 };
  }

  /** Takes one of the evenly spaced phase snapshots. */
  sliceEnds(_slice: number, { kernel: { nowUs }, linkLayer }: World): void {
    const sample = this.takeSnapshot(nowUs);
    if (sample === undefined) return;
    this.jitterSamples.push(sample);
    // Only the links of the plotted nodes, so that a large network costs no more.
    for (const node of this.shown)
      for (const other of this.periodUs[node] > 0 ? linkLayer.neighbours(node) : []) {
        if (this.periodUs[other] <= 0) continue;
        const offsetUs = wrapPhaseDifference(this.phase(other, nowUs) - this.phase(node, nowUs)) * this.periodUs[node];
        this.links.squaresUs2 += offsetUs * offsetUs;
        this.links.count++;
      }
  }

  /** @returns the jitter, once the network has locked */
  private takeSnapshot(nowUs: number): JitterSample | undefined {
    if (this.nextEarlyUs === 0) return undefined; // no oscillator has started
    const oscillating: number[] = [];
    for (let node = 0; node < this.periodUs.length; node++) if (this.periodUs[node] > 0) oscillating.push(node);
    if (oscillating.length === 0) return undefined;
    const phases = new Float64Array(oscillating.length).map((_, i) => this.phase(oscillating[i], nowUs));
    const { orderParameter, meanPhase } = phaseCoherence(phases);
    const hasMeanPhase = orderParameter > MIN_ORDER_PARAMETER;
    const aheadUs = (node: number) => wrapPhaseDifference(this.phase(node, nowUs) - meanPhase) * this.periodUs[node];
    this.snapshots.push({
      atUs: nowUs,
      orderParameter,
      lockedShare: this.alive === 0 ? 0 : this.lockedCount / this.alive,
      aheadUs: Float64Array.from(this.shown, (node) =>
        this.periodUs[node] > 0 && hasMeanPhase ? aheadUs(node) : Number.NaN,
      ),
    });
    if (!(nowUs >= this.lockedUs && hasMeanPhase)) return undefined;
    const squaresUs2 = sumBy(oscillating, (node) => {
      const offsetUs = aheadUs(node);
      return offsetUs * offsetUs;
    });
    const sample = { atUs: nowUs, squaresUs2, count: oscillating.length };
    if (!this.hasSettled) this.followSettling(sample);
    return sample;
  }

  private followSettling(sample: JitterSample): void {
    if (jitterUsOf([sample])! >= SETTLED_JITTER_US) this.calmSinceUs = Number.NaN;
    else if (Number.isNaN(this.calmSinceUs)) this.calmSinceUs = sample.atUs;
    this.hasSettled = sample.atUs - this.calmSinceUs >= SETTLED_FOR.us;
  }

  private phase(node: number, atUs: number): number {
    return wrapPhase((atUs - this.beatUs[node]) / this.periodUs[node]);
  }

  private setLocked(node: number, locked: 0 | 1): void {
    this.lockedCount += locked - this.isLocked[node];
    this.isLocked[node] = locked;
  }
}
