/** Frame loss caused by faults: jammed receivers, degraded links and partitions. */
import { uniformAt } from "../base/chance.ts";
import type { Keys } from "../base/keys.ts";
import { type Current, CurrentFaults } from "../faults/current-faults.ts";
import { faultsOf, type LosesFrames, type WorldFault } from "../faults/fault.ts";
import type { Kernel } from "../kernel/kernel.ts";
import { LinkIdentities } from "./link-identities.ts";

/** Our choice: longer than the airtime of any frame or train of copies. */
const LONGEST_FRAME_US = 60_000_000;
/** A node's role in a fault: affected itself, or at the far end of the affected links. */
const STRUCK = 1;
const OTHER = 2;

export interface LinkFaultsParts {
  readonly kernel: Pick<Kernel, "nowUs">;
  readonly nodeKeys: Keys;
  readonly seed: string;
  /** Collects the faults that had an effect. */
  readonly felt: Set<WorldFault>;
}

export class LinkFaults {
  private readonly felt: Set<WorldFault>;
  /** RNG keys of the faults' draws. */
  readonly links: LinkIdentities;
  private readonly current: CurrentFaults<LosesFrames>;

  /** Returns `undefined` if no fault affects frames. */
  static of(faults: readonly WorldFault[] | undefined, parts: LinkFaultsParts): LinkFaults | undefined {
    const losing = faultsOf(faults, "loss");
    const isCalm = losing.length + faultsOf(faults, "arrivals").length + faultsOf(faults, "corrupt").length === 0;
    return isCalm ? undefined : new LinkFaults(losing, parts);
  }

  private constructor(faults: readonly LosesFrames[], { kernel, nodeKeys, seed, felt }: LinkFaultsParts) {
    this.felt = felt;
    this.links = new LinkIdentities(seed, nodeKeys, "faults");
    this.current = new CurrentFaults(faults, kernel, (fault) => sidesOf(fault, nodeKeys.length), {
      lingersUs: LONGEST_FRAME_US,
    });
  }

  /** Reseeds all later draws. */
  reseed(seed: string): void {
    this.links.reseed(seed);
  }

  /**
   * Whether faults destroy a frame that has been on a link from `startUs` until now.
   * @param repeat the frame's index among those that its sender began at that instant
   */
  isLost(from: number, to: number, startUs: number, repeat: number): boolean {
    const current = this.current.now();
    return current.length > 0 && this.isLostTo(current, from, to, startUs, repeat);
  }

  /** One draw covers all faults on the link, whose losses are independent. */
  private isLostTo(
    current: readonly Current<LosesFrames>[],
    from: number,
    to: number,
    startUs: number,
    repeat: number,
  ): boolean {
    let kept = 1;
    for (const one of current) if (strikes(one, from, to, startUs)) kept *= 1 - one.fault.share;
    if (kept === 1 || (kept > 0 && uniformAt(this.links.of(from, to).frame, startUs, repeat) < kept)) return false;
    for (const one of current) if (strikes(one, from, to, startUs)) this.felt.add(one.fault);
    return true;
  }
}

function sidesOf({ nodes, others }: LosesFrames, count: number): Uint8Array {
  const isNamed = typeof others !== "string";
  const sides = new Uint8Array(count).fill(isNamed ? 0 : OTHER);
  if (isNamed) for (const node of others) sides[node] = OTHER;
  for (const node of nodes) sides[node] = others === "rest" ? STRUCK : sides[node] | STRUCK;
  return sides;
}

function strikes({ fault, sides }: Current<LosesFrames>, from: number, to: number, startUs: number): boolean {
  if (startUs >= fault.untilUs) return false;
  const isIn = fault.isInwards && (sides[to] & STRUCK) > 0 && (sides[from] & OTHER) > 0;
  return isIn || (fault.isOutwards && (sides[from] & STRUCK) > 0 && (sides[to] & OTHER) > 0);
}

/** Tests for radio frame loss other than by noise and interference; `undefined` if there is none. */
export type Taking = ((from: number, to: number, startUs: number) => boolean) | undefined;

/** Combines a loss model's test with the faults'. */
export function takenBy(isLost: Taking, faults: LinkFaults | undefined): Taking {
  if (faults === undefined) return isLost;
  if (isLost === undefined) return (from, to, startUs) => faults.isLost(from, to, startUs, 0);
  return (from, to, startUs) => isLost(from, to, startUs) || faults.isLost(from, to, startUs, 0);
}
