/** Dependencies of the faults that duplicate or delay received frames. */
import { deriveKeyFrom, uniformAt } from "../base/chance.ts";
import type { Keys } from "../base/keys.ts";
import type { EnergyLedger } from "../energy/ledger.ts";
import type { Copies } from "../faults/copies.ts";
import { type Current, CurrentFaults, sidesOfStruck } from "../faults/current-faults.ts";
import { faultsOf, type SpoilsArrivals, type WorldFault } from "../faults/fault.ts";
import type { Address, SendOutcome } from "../host.ts";
import type { Kernel } from "../kernel/kernel.ts";
import type { FrameReceiver } from "./carrier.ts";
import { LinkCounts } from "./link-counts.ts";
import type { LinkFaultsParts } from "./link-faults.ts";
import type { LinkIdentities } from "./link-identities.ts";
import { keptCopy } from "./packet-memo.ts";

export interface ArrivalParts extends Pick<LinkFaultsParts, "felt"> {
  readonly copies: Copies | undefined;
  readonly kernel: Kernel;
  readonly ledger: Pick<EnergyLedger, "isUp">;
  readonly nodeKeys: Keys;
}

interface Arrival {
  readonly frame: Uint8Array;
  readonly from: Address;
  /** The fault that created this copy, if it is one. */
  readonly again: WorldFault | undefined;
}

/** Wraps a receiver with the faults that duplicate or delay frames, if there are any. */
export function arrivalsOf(
  above: FrameReceiver,
  faults: readonly WorldFault[] | undefined,
  links: LinkIdentities | undefined,
  parts: ArrivalParts,
): FrameReceiver {
  const spoiling = faultsOf(faults, "arrivals");
  return links === undefined || spoiling.length === 0 ? above : new SpoiledArrivals(above, spoiling, links, parts);
}

class SpoiledArrivals implements FrameReceiver {
  private readonly above: FrameReceiver;
  private readonly parts: ArrivalParts;
  private readonly links: LinkIdentities;
  private readonly current: CurrentFaults<SpoilsArrivals>;
  private readonly late = new Map<number, Arrival>();
  private lateCount = 0;
  private readonly lateKind: number;
  private readonly counts: LinkCounts;

  constructor(above: FrameReceiver, faults: readonly SpoilsArrivals[], links: LinkIdentities, parts: ArrivalParts) {
    this.above = above;
    this.parts = parts;
    this.links = links;
    this.current = new CurrentFaults(faults, parts.kernel, (fault) => sidesOfStruck(fault, parts.nodeKeys.length));
    this.counts = new LinkCounts(parts.kernel, parts.nodeKeys.length);
    this.lateKind = parts.kernel.register("late frame", (node, number) => this.comesLate(node, number));
  }

  sendEnded(node: number, token: number, outcome: SendOutcome): void {
    this.above.sendEnded(node, token, outcome);
  }

  frameArrived(node: number, frame: Uint8Array, from: Address): void {
    const current = this.current.at(node);
    if (current.length === 0) this.above.frameArrived(node, frame, from);
    else this.spoil(node, frame, from, current);
  }

  private spoil(node: number, frame: Uint8Array, from: Address, current: readonly Current<SpoilsArrivals>[]): void {
    const { felt, ledger } = this.parts;
    const before = this.counts.add(from, node);
    const striking = current.filter(({ fault }) => this.strikes(fault, from, node, before));
    for (const { fault } of striking) felt.add(fault);
    const lateUs = striking.reduce((sum, { fault }) => sum + fault.lateUs, 0);
    const doubling = striking.filter(({ fault }) => fault.lateUs === 0);
    for (const again of [undefined, ...doubling]) {
      if (!ledger.isUp(node)) return;
      if (lateUs > 0) this.hold(node, { frame: keptCopy(frame), from, again: again?.fault }, lateUs);
      else this.handOver(node, { frame, from, again: again?.fault });
    }
  }

  /** Delay and duplication use separate RNG streams. */
  private strikes({ lateUs, share }: SpoilsArrivals, from: number, to: number, before: number): boolean {
    const key = deriveKeyFrom(this.links.of(from, to).frame, { k0: lateUs === 0 ? 1 : 2, k1: 0 });
    return uniformAt(key, this.parts.kernel.nowUs, before) < share;
  }

  private hold(node: number, late: Arrival, lateUs: number): void {
    const number = this.lateCount++ | 0;
    this.late.set(number, late);
    this.parts.kernel.after(lateUs, node, this.lateKind, number);
  }

  private comesLate(node: number, number: number): void {
    const late = this.late.get(number)!;
    this.late.delete(number);
    if (this.parts.ledger.isUp(node)) this.handOver(node, late);
  }

  private handOver(node: number, { frame, from, again }: Arrival): void {
    if (again === undefined) this.above.frameArrived(node, frame, from);
    else this.parts.copies!.handOver(again, () => this.above.frameArrived(node, frame, from));
  }
}
