/**
 * Decides whether each node is up, and knows why it is not. A node runs from its boot time on, whenever no reason keeps it down. Its halts,
 * its boots, its death and the log of its outages all follow from that one rule.
 */
import type { NodeDownFault, PowerFault, WorldFault } from "../faults/fault.ts";
import type { PlainData } from "../host.ts";
import type { Kernel } from "../kernel/kernel.ts";
import type { NodeSpec } from "../world-spec.ts";
import { type DownReason, lengthBeforeUs, mergeOutages, type Outage, type Span } from "./outages.ts";

/** The operations that carry out the decisions. */
export interface PoweredNodes {
  isUp(node: number): boolean;
  /** A snapshot of the node's protocol state. */
  snapshotOf(node: number): PlainData;
  /** The part of a state that survives memory loss, if any. */
  persistentState(memory: PlainData): PlainData | undefined;
  /** Stops all activity of a running node. */
  halt(node: number): void;
  /** Counts as lost what a node that has died had not yet sent. */
  erase(node: number): void;
  /** Stops the battery's discharge and charging until the next boot. */
  suspendBattery(node: number): void;
  /**
   * @param memory state to restore; omitted for a cold start
   * @param isWhole whether the RAM has survived, and not only what the node stores
   */
  boot(node: number, memory?: PlainData, isWhole?: boolean): void;
}

/** One cause that keeps a node down. Several faults can do so at once. */
interface Hold {
  readonly reason: DownReason;
  /** `Infinity` if its end is not known, or lies beyond the run. */
  readonly untilUs: number;
  readonly fault?: NodeDownFault;
}

/** What is known of a node that has ever been held down. */
interface History {
  holds: readonly Hold[];
  readonly outages: Outage[];
  /** The protocol's state at the last halt; `undefined` while the node runs, and before its first boot. */
  memory: PlainData | undefined;
  /** Whether the present halt has erased the RAM, whatever a fault would keep. */
  isErased: boolean;
}

const NEVER = Number.POSITIVE_INFINITY;

export class NodePower {
  /** The time at which each node that has run stopped for good, by an empty battery or a fault; otherwise `Infinity`. */
  readonly diedUs: Float64Array;
  readonly #kernel: Pick<Kernel, "nowUs">;
  readonly #specs: readonly Pick<NodeSpec, "bootUs" | "panel">[];
  readonly #nodes: PoweredNodes;
  readonly #effectiveFaults: Set<WorldFault>;
  /** 1 once a node's boot time has come. */
  readonly #isDue: Uint8Array;
  readonly #histories = new Map<number, History>();

  /** @param effectiveFaults receives each fault that halts a node, destroys it, or delays its boot */
  constructor(
    kernel: Pick<Kernel, "nowUs">,
    specs: readonly Pick<NodeSpec, "bootUs" | "panel">[],
    nodes: PoweredNodes,
    effectiveFaults: Set<WorldFault>,
  ) {
    this.#kernel = kernel;
    this.#specs = specs;
    this.#nodes = nodes;
    this.#effectiveFaults = effectiveFaults;
    this.#isDue = new Uint8Array(specs.length);
    this.diedUs = new Float64Array(specs.length).fill(NEVER);
  }

  /** Called at a node's boot time. */
  bootTimeReached(node: number): void {
    this.#isDue[node] = 1;
    this.#bootIfFree(node, false);
  }

  /** Begins or ends an injected fault. */
  applyFault(fault: PowerFault): void {
    if (fault.kind === "down")
      this.#hold(fault.node, { reason: "fault", untilUs: fault.untilUs ?? NEVER, fault }, fault.isForGood);
    else this.#release(fault.node, "fault", fault.keepsMemory);
  }

  /** Halts a node whose guest program has crashed. The caller reports the end of that time to {@link crashEnded}. */
  crashed(node: number, untilUs: number): void {
    this.#hold(node, { reason: "crash", untilUs }, false);
  }

  crashEnded(node: number): void {
    this.#release(node, "crash", false);
  }

  /** Halts a node whose battery is empty. Without a panel, it dies. */
  emptied(node: number): void {
    this.#hold(node, { reason: "empty", untilUs: NEVER }, this.#specs[node].panel === undefined);
  }

  /** Called when a panel has charged an empty battery enough for a restart. */
  recharged(node: number): void {
    this.#release(node, "empty", false);
  }

  /** A node's outages in the order of their starts. Those that ended before its boot time did not affect it, and are left out. */
  outagesOf(node: number): readonly Outage[] {
    return this.#histories.get(node)?.outages.filter(({ toUs }) => toUs > this.#specs[node].bootUs) ?? [];
  }

  /** The disjoint spans after its boot time in which a node was down, for one reason or for any. */
  downSpansOf(node: number, reason?: DownReason): readonly Span[] {
    const outages = this.outagesOf(node).filter((outage) => outage.reason === (reason ?? outage.reason));
    return mergeOutages(outages, this.#specs[node].bootUs);
  }

  /** The length of {@link downSpansOf} before `untilUs`. */
  downtimeUs(node: number, untilUs: number, reason?: DownReason): number {
    return lengthBeforeUs(this.downSpansOf(node, reason), untilUs);
  }

  /** Whether a node is down only until its panel has recharged it. */
  awaitsSun(node: number): boolean {
    const holds = this.#histories.get(node)?.holds ?? [];
    return this.diedUs[node] === NEVER && holds.length === 1 && holds[0].reason === "empty";
  }

  /** The time at which a node's battery was first empty, or `Infinity`. */
  firstEmptyUs(node: number): number {
    return this.#histories.get(node)?.outages.find(({ reason }) => reason === "empty")?.fromUs ?? NEVER;
  }

  #hold(node: number, hold: Hold, isForGood: boolean): void {
    const { nowUs } = this.#kernel;
    const history = this.#histories.get(node) ?? { holds: [], outages: [], memory: undefined, isErased: false };
    this.#histories.set(node, history);
    const isDead = this.diedUs[node] < NEVER;
    const isNewReason = !history.holds.some(({ reason }) => reason === hold.reason);
    history.holds = [...history.holds, hold];
    // Nothing more happens to a dead node.
    if (isDead) return;
    if (isNewReason) history.outages.push({ fromUs: nowUs, toUs: NEVER, reason: hold.reason });
    const isUp = this.#nodes.isUp(node);
    const dies = isForGood && (isUp || history.memory !== undefined);
    if (dies) {
      this.diedUs[node] = nowUs;
      this.#nodes.erase(node);
      // From now on, the node is down for this reason alone.
      for (const { reason } of history.holds) if (reason !== hold.reason) this.#endOutage(history, reason);
    }
    if (hold.fault !== undefined && (isUp || dies)) this.#effectiveFaults.add(hold.fault);
    history.isErased ||= hold.fault === undefined;
    if (!isUp) return;
    if (!dies) history.memory = this.#nodes.snapshotOf(node);
    if (hold.reason !== "empty") this.#nodes.suspendBattery(node);
    this.#nodes.halt(node);
  }

  /** Ends the hold of this reason that is due first. */
  #release(node: number, reason: DownReason, keepsMemory: boolean): void {
    const history = this.#histories.get(node)!;
    const ofReason = history.holds.filter((hold) => hold.reason === reason);
    const ended = ofReason.reduce((first, hold) => (hold.untilUs < first.untilUs ? hold : first));
    history.holds = history.holds.filter((hold) => hold !== ended);
    if (ofReason.length === 1) this.#endOutage(history, reason);
    this.#bootIfFree(node, keepsMemory);
  }

  #endOutage({ outages }: History, reason: DownReason): void {
    const open = outages.findLastIndex((outage) => outage.reason === reason && outage.toUs === NEVER);
    if (open >= 0) outages[open] = { ...outages[open], toUs: this.#kernel.nowUs };
  }

  #bootIfFree(node: number, keepsMemory: boolean): void {
    const history = this.#histories.get(node);
    if (this.#isDue[node] === 0 || history?.holds.some(({ reason }) => reason === "empty")) return;
    if (history === undefined) this.#nodes.boot(node);
    else if (history.holds.length > 0) this.#blameLastHold(node, history.holds);
    else {
      const { memory, isErased } = history;
      history.memory = undefined;
      history.isErased = false;
      const isWhole = memory === undefined || (keepsMemory && !isErased);
      this.#nodes.boot(node, isWhole ? memory : this.#nodes.persistentState(memory), isWhole);
    }
  }

  /** A boot that the battery would allow is prevented by the hold that ends last. */
  #blameLastHold(node: number, holds: readonly Hold[]): void {
    const { fault } = holds.reduce((last, hold) => (hold.untilUs > last.untilUs ? hold : last));
    if (fault !== undefined && this.diedUs[node] === NEVER) this.#effectiveFaults.add(fault);
  }
}
