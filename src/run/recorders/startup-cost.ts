/** Measures the start-up: from the start of the run until 95 % of the nodes are connected, aligned and phase-locked. */
import { US_PER_S } from "../../../models/base/units.ts";
import type { WorldFault } from "../../../sim/faults/fault.ts";
import type { Fact, SessionEvent } from "../../../sim/host.ts";
import type { Observer } from "../../../sim/observer.ts";
import type { NodeSpec } from "../../../sim/world-spec.ts";
import type { AlignmentRecord } from "./alignment-record.ts";
import type { CoherenceRecord } from "./phase-coherence.ts";

/** Cumulative cost since the start of the run. */
export interface StartupCost {
  /** On the air. */
  readonly bytes: number;
  /** Of battery-powered nodes. */
  readonly energyJ: number;
}

/** The cost of the run up to an instant. */
interface Phase extends StartupCost {
  readonly endUs: number;
}

/** Must be registered after the alignment and coherence observers. */
export class StartupRecord implements Observer {
  /** When each node first connected, registered or joined. */
  readonly connectedUs = new Map<number, number>();
  readonly costSoFar: () => StartupCost;
  readonly #alignment: AlignmentRecord;
  readonly #coherence: CoherenceRecord;
  readonly #nodes: readonly NodeSpec[];
  #cost: StartupCost | undefined;
  #isLocking = false;
  /** When each node first went down. What it does later is recovery, not start-up. */
  readonly downUs = new Map<number, number>();

  constructor(
    nodes: readonly NodeSpec[],
    alignment: AlignmentRecord,
    coherence: CoherenceRecord,
    costSoFar: () => StartupCost,
    faults: readonly WorldFault[] = [],
  ) {
    this.#alignment = alignment;
    this.#coherence = coherence;
    this.costSoFar = costSoFar;
    this.#nodes = nodes;
    // Observers get no event from a node that goes down before its boot, and stays down for the rest of the run.
    for (const fault of faults) {
      if (fault.kind !== "down" || fault.untilUs !== undefined || fault.atUs > nodes[fault.node].bootUs) continue;
      this.downUs.set(fault.node, fault.atUs);
      coherence.died(fault.node);
      alignment.exclude(fault.node, fault.atUs);
    }
  }

  died(node: number, atUs: number): void {
    if (!this.downUs.has(node)) this.downUs.set(node, atUs);
    if (atUs !== this.#nodes[node].destroyedUs) return;
    this.#alignment.exclude(node, atUs);
    if (atUs === this.#alignment.alignedUs) this.#cost = this.costSoFar();
  }

  sessionEvent(node: number, event: SessionEvent, atUs: number): void {
    if (event === "connected" && !this.connectedUs.has(node)) this.connectedUs.set(node, atUs);
  }

  noted(node: number, fact: Fact, atUs: number): void {
    if (fact === "joined") this.sessionEvent(node, "connected", atUs);
    if (fact === "alignment-error" && atUs === this.#alignment.alignedUs) this.#cost = this.costSoFar();
  }

  keptRhythm(_node: number, _beatUs: number, _periodUs: number, _guardUs: number | undefined, atUs: number): void {
    this.#isLocking = true;
    if (atUs === this.#coherence.lockedUs) this.#cost = this.costSoFar();
  }

  /** End time and cost of alignment and phase locking; `undefined` if they are unfinished or unused. */
  get completed(): Phase | undefined {
    const endUs = Math.max(...this.goals.map((goal) => goal.endUs));
    return this.#cost === undefined || Number.isNaN(endUs) ? undefined : { ...this.#cost, endUs };
  }

  /** Whether the nodes locked only in groups with different phases. */
  get staysSplit(): boolean {
    return this.#coherence.staysSplit;
  }

  /** When the last node boots, which may be after the run. */
  get lastBootUs(): number {
    return this.#nodes.reduce((lastUs, { bootUs }) => Math.max(lastUs, bootUs), 0);
  }

  /** When a finished run last came closer to a goal: by a boot, by new anchors, or by a higher share of nodes than ever before. */
  lastProgressUs(goal: "alignment" | "phase-lock", endUs: number): number {
    const shares =
      goal === "alignment"
        ? this.#alignment.history(endUs).map(({ atS, alignedShare }) => ({ atUs: atS * US_PER_S, share: alignedShare }))
        : this.#coherence.snapshots.map(({ atUs, lockedShare }) => ({ atUs, share: lockedShare }));
    const peak = shares.reduce((best, share) => (share.share > best.share ? share : best), { atUs: 0, share: 0 });
    // Anchors count for the lock too, since their bursts crowd out its beacons.
    return Math.max(peak.atUs, this.lastBootUs, this.#alignment.lastChunkUs);
  }

  /** When 95 % of the nodes met each goal that the protocol has; NaN if they never did. */
  get goals(): { readonly reason: "alignment" | "phase-lock"; readonly endUs: number }[] {
    return [
      ...(this.#alignment.isUsed ? [{ reason: "alignment" as const, endUs: this.#alignment.alignedUs }] : []),
      ...(this.#isLocking ? [{ reason: "phase-lock" as const, endUs: this.#coherence.lockedUs }] : []),
    ];
  }
}
