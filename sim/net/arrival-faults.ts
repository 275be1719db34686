/** Injects the faults that duplicate or delay received frames. A fault with `delayUs` 0 duplicates; any other delays. */

import { deriveKeyFrom, uniformAt } from "../../models/base/random.ts";
import { sumBy } from "../../models/base/sums.ts";
import { ActiveFaults, affectedNodeMask } from "../faults/active-faults.ts";
import { type ArrivalFault, faultsOfKind, type WorldFault } from "../faults/fault.ts";
import type { Address, SendOutcome } from "../host.ts";
import type { PhyFrame } from "../phy.ts";
import { LinkFrameCounter } from "./link-frame-counter.ts";
import type { LinkKeys } from "./link-keys.ts";
import type { FrameReceiver } from "./link-layer.ts";
import type { FaultParts } from "./loss-faults.ts";
import { copyFrame } from "./packet-cache.ts";

interface Arrival {
  readonly frame: Uint8Array;
  readonly from: Address;
  readonly received: PhyFrame | undefined;
  /** The fault that created this copy, if it is one. */
  readonly duplicatedBy: WorldFault | undefined;
}

/** Wraps a receiver with the faults that duplicate or delay frames, if there are any. */
export function withArrivalFaults(
  upper: FrameReceiver,
  faults: readonly WorldFault[] | undefined,
  links: LinkKeys | undefined,
  parts: FaultParts,
): FrameReceiver {
  const arrivalFaults = faultsOfKind(faults, "arrivals");
  if (links === undefined || arrivalFaults.length === 0) return upper;
  return new FaultyReceiver(upper, arrivalFaults, links, parts);
}

class FaultyReceiver implements FrameReceiver {
  private readonly upper: FrameReceiver;
  private readonly parts: FaultParts;
  private readonly links: LinkKeys;
  private readonly activeFaults: ActiveFaults<ArrivalFault>;
  private readonly delayed = new Map<number, Arrival>();
  private delayedCount = 0;
  private readonly delayedKind: number;
  private readonly counts: LinkFrameCounter;

  constructor(upper: FrameReceiver, faults: readonly ArrivalFault[], links: LinkKeys, parts: FaultParts) {
    this.upper = upper;
    this.parts = parts;
    this.links = links;
    this.activeFaults = new ActiveFaults(faults, parts.kernel, (fault) =>
      affectedNodeMask(fault, parts.nodeKeys.length),
    );
    this.counts = new LinkFrameCounter(parts.kernel, parts.nodeKeys.length);
    this.delayedKind = parts.kernel.register("late frame", (node, id) => this.deliverDelayed(node, id));
  }

  sendEnded(node: number, token: number, outcome: SendOutcome, transmissions?: number): void {
    this.upper.sendEnded(node, token, outcome, transmissions);
  }

  frameArrived(node: number, frame: Uint8Array, from: Address, received?: PhyFrame): void {
    const current = this.activeFaults.at(node);
    if (current.length === 0) {
      this.upper.frameArrived(node, frame, from, received);
      return;
    }
    const { effectiveFaults, ledger } = this.parts;
    const repeat = this.counts.add(from, node);
    const applicable = current.filter(({ fault }) => this.isAffected(fault, from, node, repeat));
    for (const { fault } of applicable) effectiveFaults.add(fault);
    const delayUs = sumBy(applicable, ({ fault }) => fault.delayUs);
    const duplicating = applicable.filter(({ fault }) => fault.delayUs === 0);
    // The original, then one copy for each duplicating fault.
    for (const duplicate of [undefined, ...duplicating]) {
      if (!ledger.isUp(node)) return;
      const arrival = { frame, from, received, duplicatedBy: duplicate?.fault };
      if (delayUs > 0) this.hold(node, { ...arrival, frame: copyFrame(frame) }, delayUs);
      else this.deliver(node, arrival);
    }
  }

  /** Delay and duplication use separate RNG streams. */
  private isAffected({ delayUs, share }: ArrivalFault, from: number, to: number, repeat: number): boolean {
    const key = deriveKeyFrom(this.links.of(from, to).frame, { k0: delayUs === 0 ? 1 : 2, k1: 0 });
    return uniformAt(key, this.parts.kernel.nowUs, repeat) < share;
  }

  private hold(node: number, arrival: Arrival, delayUs: number): void {
    const id = this.delayedCount++ | 0;
    this.delayed.set(id, arrival);
    this.parts.kernel.after(delayUs, node, this.delayedKind, id);
  }

  private deliverDelayed(node: number, id: number): void {
    const arrival = this.delayed.get(id)!;
    this.delayed.delete(id);
    if (this.parts.ledger.isUp(node)) this.deliver(node, arrival);
  }

  private deliver(node: number, { frame, from, received, duplicatedBy }: Arrival): void {
    if (duplicatedBy === undefined) this.upper.frameArrived(node, frame, from, received);
    else this.parts.copies!.deliverCopy(duplicatedBy, () => this.upper.frameArrived(node, frame, from, received));
  }
}
