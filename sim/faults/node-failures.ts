/** Takes nodes down and restarts them according to the injected faults. */
import type { PlainData } from "../host.ts";
import type { NodeDownFault, NodeUpFault, PowerFault, WorldFault } from "./fault.ts";

/** The node operations that faults need. */
export interface FailureTarget {
  isUp(node: number): boolean;
  /** A snapshot of the node's protocol state. */
  snapshotOf(node: number): PlainData;
  /** The part of a state that survives memory loss, if any. */
  persistentState(memory: PlainData): PlainData | undefined;
  powerDown(node: number, isPermanent: boolean): void;
  /** @param memory state to restore; omitted for a cold start */
  boot(node: number, memory?: PlainData): void;
}

interface DownState {
  /** The faults that keep the node down. */
  faults: readonly NodeDownFault[];
  /** Its state when it went down; `undefined` if it was not up. */
  readonly memory: PlainData | undefined;
  /** Whether its first boot fell into the outage. */
  isFirstBootPending: boolean;
}

export class NodeFailures {
  /** Faults of any kind that had an effect. One that ends while another still keeps its node down does not count. */
  readonly effectiveFaults = new Set<WorldFault>();
  readonly #nodes: FailureTarget;
  readonly #down = new Map<number, DownState>();

  constructor(nodes: FailureTarget) {
    this.#nodes = nodes;
  }

  apply(fault: PowerFault): void {
    if (fault.kind === "down") this.#takeDown(fault);
    else this.#bringUp(fault);
  }

  /** Whether a node's first boot must wait for its faults to end. If so, it follows automatically. */
  defersBoot(node: number): boolean {
    const down = this.#down.get(node);
    if (down === undefined) return false;
    down.isFirstBootPending = true;
    this.#markLongestEffective(down);
    return true;
  }

  #takeDown(fault: NodeDownFault): void {
    const { node, isForGood: isPermanent } = fault;
    const down = this.#down.get(node);
    if (down !== undefined) {
      down.faults = [...down.faults, fault];
      return;
    }
    const isUp = this.#nodes.isUp(node);
    this.#down.set(node, {
      faults: [fault],
      memory: isUp ? this.#nodes.snapshotOf(node) : undefined,
      isFirstBootPending: false,
    });
    if (!isUp) return;
    this.effectiveFaults.add(fault);
    this.#nodes.powerDown(node, isPermanent);
  }

  #bringUp({ node, keepsMemory, atUs }: NodeUpFault): void {
    const down = this.#down.get(node)!;
    const endedIndex = down.faults.findIndex((fault) => untilUs(fault) === atUs);
    down.faults = down.faults.filter((_, i) => i !== Math.max(0, endedIndex));
    if (down.faults.length > 0) {
      if (down.memory !== undefined || down.isFirstBootPending) this.#markLongestEffective(down);
      return;
    }
    this.#down.delete(node);
    if (down.memory !== undefined) {
      this.#nodes.boot(node, keepsMemory ? down.memory : this.#nodes.persistentState(down.memory));
    } else if (down.isFirstBootPending) this.#nodes.boot(node);
  }

  /** Attributes the prevented boot to the fault that ends last. */
  #markLongestEffective({ faults }: DownState): void {
    this.effectiveFaults.add(faults.reduce((longest, fault) => (untilUs(fault) > untilUs(longest) ? fault : longest)));
  }
}

function untilUs(fault: NodeDownFault): number {
  return fault.untilUs ?? Number.POSITIVE_INFINITY;
}
