/** Detects whether frames duplicated by faults affect a protocol, or are all dropped as duplicates. */
import type { Fact } from "../host.ts";
import type { Observer } from "../observer.ts";
import { faultsOfKind, type WorldFault } from "./fault.ts";

export class DuplicateMonitor implements Observer {
  /** Faults with at least one frame that was not dropped. */
  readonly effectiveFaults = new Set<WorldFault>();
  private droppedCount = 0;

  /** Returns `undefined` if no fault repeats frames. */
  static of(faults: readonly WorldFault[] | undefined): DuplicateMonitor | undefined {
    const repeating = faultsOfKind(faults, "replay").length + faultsOfKind(faults, "arrivals").length;
    return repeating === 0 ? undefined : new DuplicateMonitor();
  }

  noted(_node: number, counter: Fact): void {
    if (counter === "duplicate") this.droppedCount++;
  }

  /** Delivers a frame that a fault duplicated, and records whether it was dropped. */
  deliverCopy(fault: WorldFault, deliver: () => void): void {
    const before = this.droppedCount;
    deliver();
    if (this.droppedCount === before) this.effectiveFaults.add(fault);
  }
}

/** Whether a fault's only effect is to repeat frames. */
export function onlyDuplicatesFrames(fault: WorldFault): boolean {
  return fault.kind === "replay" || (fault.kind === "arrivals" && fault.delayUs === 0);
}
