/** Detects whether frames duplicated by faults affect a protocol, or are all dropped as duplicates. */
import type { Fact } from "../host.ts";
import type { Observer } from "../observer.ts";
import { faultsOfKind, type WorldFault } from "./fault.ts";

export class DuplicateMonitor implements Observer {
  /** Faults with at least one frame that was not dropped. */
  readonly noticed = new Set<WorldFault>();
  private dropped = 0;

  /** Returns `undefined` if no fault repeats frames. */
  static of(faults: readonly WorldFault[] | undefined): DuplicateMonitor | undefined {
    const repeating = faultsOfKind(faults, "replay").length + faultsOfKind(faults, "arrivals").length;
    return repeating === 0 ? undefined : new DuplicateMonitor();
  }

  noted(_node: number, fact: Fact): void {
    if (fact === "duplicate") this.dropped++;
  }

  /** Delivers a frame that a fault duplicated, and records whether it was dropped. */
  handOver(fault: WorldFault, handOver: () => void): void {
    const before = this.dropped;
    handOver();
    if (this.dropped === before) this.noticed.add(fault);
  }
}

/** Whether a fault's only effect is to repeat frames. */
export function onlyDuplicatesFrames(fault: WorldFault): boolean {
  return fault.kind === "replay" || (fault.kind === "arrivals" && fault.lateUs === 0);
}
