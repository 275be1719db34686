/** Measures how many nodes really wake within the guard time of their neighbours, whatever the nodes themselves conclude. */

import { type Diagnostic, diagnose } from "../../../models/base/diagnostics/diagnostic.ts";
import { formatShare } from "../../../models/base/number-format.ts";
import { US_PER_DAY } from "../../../models/base/units.ts";
import { isPowerFault, type WorldFault } from "../../../sim/faults/fault.ts";
import type { Fact } from "../../../sim/host.ts";
import { wrapPhaseDifference } from "../../../sim/protocol/resonance/phase-locking/phase-math.ts";
import type { World } from "../../../sim/world.ts";
import type { Recorder } from "./recorder.ts";

/** Each sample visits every link, so only this many are taken. Our choice. */
const SAMPLES = 20;

/** Our choice: below this share, the lock does not hold. */
const SHARE_MIN = 0.9;
/**
 * The lost locks per node that are tolerated in any run, and per day of a long one. Our choice: each costs several strobes of a whole
 * interval, which is a few per cent of a coin cell's daily charge.
 */
const LOST_LOCKS_MAX = { perRun: 0.05, perDay: 0.5 };

export class GuardRecord implements Recorder {
  readonly #beatUs: Float64Array;
  /** 0 while a node has no oscillator. */
  readonly #periodUs: Float64Array;
  /** 1 once a node has considered itself locked since its boot. */
  readonly #hasLocked: Uint8Array;
  /** The living nodes that have lost their lock, and have not regained it. */
  readonly #unlockedNodes = new Set<number>();
  #world!: World;
  /** The node at which the last search found a split. */
  #splitNode = 0;
  /** The longest guard time that a node has declared. */
  #guardUs = 0;
  #isUsed = false;
  #taken = 0;
  #within = 0;
  #unlocked = 0;
  #running = 0;

  constructor(nodes: number) {
    this.#beatUs = new Float64Array(nodes);
    this.#periodUs = new Float64Array(nodes);
    this.#hasLocked = new Uint8Array(nodes);
  }

  begin(world: World): void {
    this.#world = world;
  }

  keptRhythm(node: number, beatUs: number, periodUs: number, guardUs = 0): void {
    this.#beatUs[node] = beatUs;
    this.#periodUs[node] = periodUs;
    this.#guardUs = Math.max(this.#guardUs, guardUs);
    if (guardUs > 0) this.#hasLocked[node] = 1;
    this.#isUsed = true;
  }

  noted(node: number, fact: Fact): void {
    if (fact === "out-of-step") this.#unlockedNodes.add(node);
    else if (fact === "in-step") this.#unlockedNodes.delete(node);
  }

  died(node: number): void {
    this.#unlockedNodes.delete(node);
    this.#periodUs[node] = 0;
    this.#hasLocked[node] = 0;
  }

  /** Whether any two neighbours are more than the guard time apart. Nodes that still search for their first lock are left out. */
  isSplit(nowUs: number): boolean {
    const { spec, linkLayer } = this.#world;
    // Moving nodes have no fixed neighbours.
    if (spec.movement !== undefined) return false;
    const hasLocked = this.#hasLocked;
    // A split moves slowly, so a search from its last place usually ends at once.
    for (let i = 0; i < hasLocked.length; i++) {
      const node = (this.#splitNode + i) % hasLocked.length;
      const isApart = (other: number) => hasLocked[other] === 1 && !this.#areClose(node, other, nowUs);
      if (hasLocked[node] === 0 || !linkLayer.neighbours(node).some(isApart)) continue;
      this.#splitNode = node;
      return true;
    }
    return false;
  }

  #areClose(node: number, other: number, nowUs: number): boolean {
    const phaseOf = (oscillator: number) => (nowUs - this.#beatUs[oscillator]) / this.#periodUs[oscillator];
    return Math.abs(wrapPhaseDifference(phaseOf(other) - phaseOf(node))) * this.#periodUs[node] <= this.#guardUs;
  }

  /** Takes a sample if one is due; they are evenly spaced from the warm-up to the end. */
  sliceEnds(_slice: number, { spec, kernel: { nowUs }, linkLayer }: World): void {
    const { durationUs, warmupUs = 0 } = spec;
    const due = Math.floor((SAMPLES * (nowUs - warmupUs)) / (durationUs - warmupUs));
    if (!this.#isUsed || due <= this.#taken) return;
    this.#taken = due;
    this.#periodUs.forEach((periodUs, node) => {
      if (periodUs === 0) return;
      const isClose = (other: number) => this.#periodUs[other] === 0 || this.#areClose(node, other, nowUs);
      this.#running++;
      if (this.#unlockedNodes.has(node)) this.#unlocked++;
      if (linkLayer.neighbours(node).every(isClose)) this.#within++;
    });
  }

  /**
   * Warns if the nodes believe in a lock that does not hold, or lose it often.
   * @param lockedUs when the network first locked; after a long start-up, a low share has its own warning
   * @param lostLocks how often a node lost its lock after the warm-up
   * @param followsRoot whether the nodes run FTSP, in which only the loss of a root ends a lock
   */
  diagnostics(world: World, lockedUs: number, lostLocks: number, followsRoot = false): Diagnostic[] {
    const unlockedShare = this.#unlocked / this.#running;
    if (followsRoot && unlockedShare > 1 - SHARE_MIN) return [diagnoseLostRoot(unlockedShare)];
    const { durationUs, warmupUs = 0 } = world.spec;
    const { share } = this;
    if (share === null || !(lockedUs <= Math.max(warmupUs, durationUs / SAMPLES))) return [];
    const values = { share, lostLocks };
    if (share >= SHARE_MIN) {
      // Groups that merge during start-up lose their locks too.
      if (lockedUs > warmupUs || !areLossesNotable(world, lostLocks)) return [];
      const text = `nodes lost their phase lock ${lostLocks === 1 ? "once" : `${lostLocks} times`} after the warm-up.`;
      return [diagnose("outside-guard", text, { values })];
    }
    const text = `only ${formatShare(share)} of the nodes are within the guard time of their neighbours (phase.guard).`;
    return [diagnose("outside-guard", text, { values })];
  }

  /** The mean over the samples; `null` without oscillators. */
  get share(): number | null {
    return this.#running === 0 ? null : this.#within / this.#running;
  }
}

function diagnoseLostRoot(unlockedShare: number): Diagnostic {
  const text = `nodes lost the gateway whose clock they followed (\`coupling: root\`), and were unlocked for about ${formatShare(unlockedShare)} of the measured time. Unlocked nodes strobe whole intervals.`;
  return diagnose("no-time-root", text, { values: { unlockedShare } });
}

/** Lost locks cost little without strobes, and are expected under movement and faults. */
function areLossesNotable({ spec, linkLayer }: World, lostLocks: number): boolean {
  const { nodes, faults = [], movement, durationUs, warmupUs = 0 } = spec;
  if (!linkLayer.strobeUs || faults.some((fault) => excusesLosses(fault, warmupUs)) || movement !== undefined)
    return false;
  const days = (durationUs - warmupUs) / US_PER_DAY;
  return lostLocks > nodes.length * Math.max(LOST_LOCKS_MAX.perRun, LOST_LOCKS_MAX.perDay * days);
}

/** Whether a fault can keep beacons from a node after the warm-up. A lock exists to follow the clocks, so their faults excuse nothing. */
function excusesLosses(fault: WorldFault, warmupUs: number): boolean {
  if (fault.kind === "clock" || fault.kind === "sensor" || fault.kind === "uptime-wrap") return false;
  return (isPowerFault(fault) || fault.kind === "join" ? fault.atUs : fault.untilUs) >= warmupUs;
}
