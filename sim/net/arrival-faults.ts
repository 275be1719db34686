/** Dependencies of the faults that duplicate or delay received frames. */

import type { RngKeyArray } from "../../models/base/random.ts";
import { deriveKeyFrom, uniformAt } from "../../models/base/random.ts";
import type { EnergyLedger } from "../energy/ledger.ts";
import { type ActiveFault, ActiveFaults, affectedNodeMask } from "../faults/active-faults.ts";
import type { DuplicateMonitor } from "../faults/duplicate-monitor.ts";
import { type ArrivalFault, faultsOfKind, type WorldFault } from "../faults/fault.ts";
import type { Address, SendOutcome } from "../host.ts";
import type { Kernel } from "../kernel/kernel.ts";
import { LinkFrameCounter } from "./link-frame-counter.ts";
import type { LinkKeyCache } from "./link-keys.ts";
import type { FrameReceiver } from "./link-layer.ts";
import type { LinkFaultsParts } from "./loss-faults.ts";
import { copyFrame } from "./packet-cache.ts";

export interface ArrivalParts extends Pick<LinkFaultsParts, "effectiveFaults"> {
  readonly copies: DuplicateMonitor | undefined;
  readonly kernel: Kernel;
  readonly ledger: Pick<EnergyLedger, "isUp">;
  readonly nodeKeys: RngKeyArray;
}

interface Arrival {
  readonly frame: Uint8Array;
  readonly from: Address;
  /** The fault that created this copy, if it is one. */
  readonly duplicatedBy: WorldFault | undefined;
}

/** Wraps a receiver with the faults that duplicate or delay frames, if there are any. */
export function withArrivalFaults(
  above: FrameReceiver,
  faults: readonly WorldFault[] | undefined,
  links: LinkKeyCache | undefined,
  parts: ArrivalParts,
): FrameReceiver {
  const arrivalFaults = faultsOfKind(faults, "arrivals");
  return links === undefined || arrivalFaults.length === 0
    ? above
    : new FaultyReceiver(above, arrivalFaults, links, parts);
}

class FaultyReceiver implements FrameReceiver {
  private readonly above: FrameReceiver;
  private readonly parts: ArrivalParts;
  private readonly links: LinkKeyCache;
  private readonly current: ActiveFaults<ArrivalFault>;
  private readonly late = new Map<number, Arrival>();
  private lateCount = 0;
  private readonly lateKind: number;
  private readonly counts: LinkFrameCounter;

  constructor(above: FrameReceiver, faults: readonly ArrivalFault[], links: LinkKeyCache, parts: ArrivalParts) {
    this.above = above;
    this.parts = parts;
    this.links = links;
    this.current = new ActiveFaults(faults, parts.kernel, (fault) => affectedNodeMask(fault, parts.nodeKeys.length));
    this.counts = new LinkFrameCounter(parts.kernel, parts.nodeKeys.length);
    this.lateKind = parts.kernel.register("late frame", (node, number) => this.deliverDelayed(node, number));
  }

  sendEnded(node: number, token: number, outcome: SendOutcome): void {
    this.above.sendEnded(node, token, outcome);
  }

  frameArrived(node: number, frame: Uint8Array, from: Address): void {
    const current = this.current.at(node);
    if (current.length === 0) this.above.frameArrived(node, frame, from);
    else this.applyFaults(node, frame, from, current);
  }

  private applyFaults(
    node: number,
    frame: Uint8Array,
    from: Address,
    current: readonly ActiveFault<ArrivalFault>[],
  ): void {
    const { effectiveFaults, ledger } = this.parts;
    const before = this.counts.add(from, node);
    const applicable = current.filter(({ fault }) => this.isAffected(fault, from, node, before));
    for (const { fault } of applicable) effectiveFaults.add(fault);
    const lateUs = applicable.reduce((sum, { fault }) => sum + fault.lateUs, 0);
    const duplicating = applicable.filter(({ fault }) => fault.lateUs === 0);
    for (const again of [undefined, ...duplicating]) {
      if (!ledger.isUp(node)) return;
      if (lateUs > 0) this.hold(node, { frame: copyFrame(frame), from, duplicatedBy: again?.fault }, lateUs);
      else this.deliver(node, { frame, from, duplicatedBy: again?.fault });
    }
  }

  /** Delay and duplication use separate RNG streams. */
  private isAffected({ lateUs, share }: ArrivalFault, from: number, to: number, before: number): boolean {
    const key = deriveKeyFrom(this.links.of(from, to).frame, { k0: lateUs === 0 ? 1 : 2, k1: 0 });
    return uniformAt(key, this.parts.kernel.nowUs, before) < share;
  }

  private hold(node: number, late: Arrival, lateUs: number): void {
    const number = this.lateCount++ | 0;
    this.late.set(number, late);
    this.parts.kernel.after(lateUs, node, this.lateKind, number);
  }

  private deliverDelayed(node: number, number: number): void {
    const late = this.late.get(number)!;
    this.late.delete(number);
    if (this.parts.ledger.isUp(node)) this.deliver(node, late);
  }

  private deliver(node: number, { frame, from, duplicatedBy: again }: Arrival): void {
    if (again === undefined) this.above.frameArrived(node, frame, from);
    else this.parts.copies!.handOver(again, () => this.above.frameArrived(node, frame, from));
  }
}
